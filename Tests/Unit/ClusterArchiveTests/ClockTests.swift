import CephEncoding
import CephTypes
import MonitorStore
import NIOCore
import Testing

@testable import ClusterArchive

@Suite struct ClockTests {
    private static let start: UInt32 = 1_800_000_000

    /// A commit that a monitor made some seconds after the start.
    private func stamped(_ seconds: UInt32) -> StoreTransaction {
        var commit = StoreTransaction()
        commit.put(
            StorePrefix.configKeys, "config-history/1/",
            CephEncoder.encode(UTime(seconds: Self.start + seconds)))
        return commit
    }

    private func seconds(_ times: [UTime]?) -> [Int]? { times?.map { Int($0.seconds) - Int(Self.start) } }

    @Test(arguments: [-86400, -300, 0, 300, 400 * 86400])
    func `Commits get the monitors' time whatever the local clock says`(skew: Int) {
        var clock = CommitTimes(after: .zero, wall: UTime(seconds: UInt32(Int(Self.start) + skew)), uptime: 0)
        #expect(clock.timeOfCopy(stamp: UTime(seconds: Self.start), uptime: 0).seconds == Self.start)
        #expect(seconds(clock.times(of: [stamped(5)], uptime: 5, isLive: true)) == [5])
        #expect(seconds(clock.times(of: [StoreTransaction()], uptime: 100, isLive: true)) == [100])
    }

    @Test func `A commit without a timestamp waits for one while the clock is in doubt`() {
        var clock = CommitTimes(
            after: UTime(seconds: Self.start), wall: UTime(seconds: Self.start + 86400), uptime: 0)
        #expect(clock.times(of: [StoreTransaction()], uptime: 1, isLive: true) == nil)
        var idle = clock
        #expect(
            seconds(clock.times(of: [StoreTransaction(), stamped(2)], uptime: 2, isLive: true)) == [2, 2])
        #expect(seconds(idle.times(of: [StoreTransaction()], uptime: 12, isLive: true)) == [86412])
    }

    @Test func `An archive that was dated in the future returns to the present with a new copy`() {
        var clock = CommitTimes(
            after: UTime(seconds: Self.start + 86400), wall: UTime(seconds: Self.start), uptime: 0)
        _ = clock.times(of: [stamped(1)], uptime: 1, isLive: true)
        #expect(clock.isArchiveAhead(uptime: 1))
        #expect(clock.timeOfCopy(stamp: nil, uptime: 2).seconds == Self.start + 2)
    }

    @Test func `A jump of ten years expires nothing`() throws {
        let scratch = Scratch()
        var cluster = RecordedCluster(seed: 1)
        let writer = try ArchiveWriter(path: scratch.path)
        _ = try cluster.commit()
        for delay: UInt32 in [60, 60, 3650 * 86400, 60] {
            try cluster.copy(to: writer)
            try writer.append([cluster.commit(), cluster.commit(after: delay)])
        }
        try RetentionPolicy().apply(to: scratch.path, secret: nil, now: cluster.time)
        let archive = try Archive(path: scratch.path)
        for state in cluster.states {
            #expect(try archive.state(at: state.time).mark.version == state.version)
        }
    }
}
