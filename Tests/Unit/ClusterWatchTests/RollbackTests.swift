import CephEncoding
import ClusterArchive
import MonitorStore
import NIOCore
import StoreBlame
import StoreHistory
import TestClusters
import TestSupport
import Testing

/// An archive of a cluster that was recovered from an older backup, so that versions repeat.
@Suite struct RollbackTests {
    private let cluster: FollowedCluster

    init() throws {
        cluster = try FollowedCluster()
        for number in 1...4 { try Self.change(cluster, "before\(number)", backfills: number) }
        try cluster.record()
        let recovered = try FollowedCluster(writer: cluster.writer)
        try recovered.environment.advance(by: .seconds(600))
        try Self.change(recovered, "early", backfills: 7)
        try recovered.copyAll()
        try Self.change(recovered, "late", backfills: 8)
        try recovered.record()
        try recovered.copyAll()
    }

    private static func change(_ cluster: FollowedCluster, _ name: String, backfills: Int) throws {
        try cluster.ask(
            #"{"prefix":"auth get-or-create","entity":"client.\#(name)","caps":["mon","allow r"]}"#)
        try cluster.ask(#"{"prefix":"config-key set","key":"key-\#(name)","val":"x"}"#)
        try cluster.ask(
            #"{"prefix":"config set","who":"osd","name":"osd_max_backfills","value":"\#(backfills)"}"#)
    }

    @Test(arguments: [false, true])
    func `The history has each change before and after a recovery once`(isExtracted: Bool) throws {
        if isExtracted { try RetentionPolicy().apply(to: cluster.path, secret: nil, now: cluster.now) }
        var lines: [String] = []
        try ArchiveHistory(Archive(path: cluster.path), services: ["auth", "config", "kv"], log: LogChoice())
            .forEach(since: nil, until: nil) { lines += $0.changes }
        for name in ["before1", "before4", "early", "late"] {
            #expect(lines.count { $0.hasPrefix("client.\(name) added") } == 1, "\(name): \(lines)")
            #expect(lines.count { $0.hasPrefix("key-\(name) set") } == 1, "\(name): \(lines)")
        }
        #expect(lines.count { $0.contains("osd_max_backfills") } == 6, "\(lines)")
    }

    @Test func `Blame ignores changes that a recovery discarded, and changes after the requested time`()
        throws
    {
        let archive = try Archive(path: cluster.path)
        for (time, value) in [(nil, "8"), (cluster.now, "4")] as [(UTime?, String)] {
            let (store, order) = try archive.ancestry(of: archive.state(at: time), without: ["paxos"]) {
                Issue.record("\($0)")
            }
            let subject = try BlameSubject(["config", "osd", "osd_max_backfills"])
            #expect(try Blame(subject, in: store, order: order).changes(last: 1).shown.map(\.new) == [value])
        }
    }
}
