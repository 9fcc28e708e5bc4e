import Testing

@testable import Consensus

@Suite struct SlowDiskTests {
    /// Returns whether a member leaves within 4 s, while its database is stalled or takes 0.2 s for each sync.
    private func leaves(_ rank: Int, isStalled: Bool, probed: (DiskActivity) -> DiskActivity?) throws -> Bool
    {
        let network = try TestNetwork()
        let (suspect, step) = (network[rank], Duration.milliseconds(200))
        for _ in 0..<20 where !suspect.member.isAwayForSlowDisk {
            if isStalled {
                suspect.diskActivity.currentWrite += step
            } else {
                suspect.diskActivity.syncCount += 1
                suspect.diskActivity.latestSync = step
            }
            suspect.probedDisk = probed(suspect.diskActivity)
            network.run(0.2)
        }
        return suspect.member.isAwayForSlowDisk
    }

    @Test(arguments: [0, 2], [true, false])
    func `a member stays while its database delays writes to a fast disk`(rank: Int, isStalled: Bool) throws {
        var fast = DiskActivity()
        fast.latestSync = .milliseconds(2)
        #expect(try !leaves(rank, isStalled: isStalled) { _ in fast })
    }

    @Test(arguments: [0, 2], [true, false])
    func `a member leaves if the disk itself is as slow, or cannot be tested`(rank: Int, isStalled: Bool)
        throws
    {
        #expect(try leaves(rank, isStalled: isStalled) { $0 })
        #expect(try leaves(rank, isStalled: isStalled) { _ in nil })
    }

    /// Returns the ranks in the order in which they leave, while the first two of five members take 0.2 s for each sync.
    private func departures(cut: (from: Int, to: Int)?, isLeaderStalled: Bool = false) throws -> [Int] {
        let (network, step) = (try TestNetwork(count: 5), Duration.milliseconds(200))
        network.cut = cut
        var order: [Int] = []
        for _ in 0..<(isLeaderStalled ? 6 : 30) {
            if isLeaderStalled { network[0].diskActivity.currentWrite += step }
            for rank in isLeaderStalled ? [1] : [0, 1] {
                network[rank].diskActivity.syncCount += 1
                network[rank].diskActivity.latestSync = step
            }
            network.run(0.2)
            order += (0..<5).filter { network[$0].member.isAwayForSlowDisk && !order.contains($0) }
        }
        return order
    }

    @Test func `a slow leader leaves only after its equally slow successor`() throws {
        #expect(try departures(cut: nil).sorted() == [0, 1])
        // The successor hears too few faster monitors to leave.
        #expect(try departures(cut: (from: 3, to: 1)) == [])
    }

    @Test func `a stalled leader leaves although its successor is slow`() throws {
        #expect(try departures(cut: nil, isLeaderStalled: true) == [0])
    }
}
