import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct ClusterLogLimitTests {
    private func send(_ numbers: Range<UInt64>, to cluster: OSDCluster, fsid: CephUUID? = nil) throws {
        let entries = numbers.map {
            LogEntry(
                stamp: cluster.environment.now, sequence: 100 + $0, priority: .info, message: "line \($0);",
                channel: "own")
        }
        try cluster.tell(
            MLog(fsid: fsid ?? cluster.monitor.monmap.fsid, entries: entries), from: cluster.client())
    }

    @Test func `a channel keeps its newest lines, and none of another cluster`() throws {
        let cluster = try OSDCluster(osds: 0, settings: ["mon_log_max": "3"], release: .tentacle)
        try send(1..<7, to: cluster)
        try send(7..<8, to: cluster)
        try send(8..<9, to: cluster, fsid: .zero)
        // Lines are removed with the version after the one that made them too many.
        try cluster.monitor.run("log", ["logtext": .strings(["next"])])
        let output = try cluster.monitor.output("log last", ["num": 100, "channel": "own"])
        #expect((1...8).filter { output.contains("line \($0);") } == [5, 6, 7])
        #expect(cluster.monitor.services.log.summary.channelBounds["own"]?.first == 4)
    }

    @Test func `a monitor that cannot commit keeps only its newest lines`() {
        var lines = OwnLogLines()
        lines.append((0...10_000).map { LogEntry(sequence: $0) })
        let kept = lines.takeUnsent()
        #expect(kept.count == 10_000)
        #expect(kept.first?.sequence == 1)
    }
}
