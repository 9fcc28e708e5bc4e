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
}
