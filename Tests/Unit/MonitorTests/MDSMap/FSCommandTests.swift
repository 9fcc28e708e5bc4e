import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct FSCommandTests {
    /// Removes timestamps, which are the only allowed difference.
    private func timeless(_ text: String) -> String {
        text.replacing(#/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}\+0000/#, with: "TIME")
    }

    @Test func `Two hundred commands are answered as the real monitor answered them`() throws {
        let cluster = try FileSystemCluster()
        for (index, expected) in try MDSMapFixtures.answers().enumerated() {
            let reply = try cluster.monitor.ask(json: expected.command)
            let place: Comment = "\(index): \(expected.command)"
            // librados treats a positive code, which Ceph returns for balancers, as 0.
            #expect(min(reply.code, 0) == expected.code, place)
            #expect(reply.status == expected.status, place)
            #expect(timeless(String(buffer: reply.output)) == timeless(expected.output), place)
        }
    }

    @Test func `The first map of a new cluster has the real monitor's bytes`() throws {
        let cluster = try FileSystemCluster()
        var map = FSMap()
        map.epoch = 1
        let stored = cluster.environment.memory.value(of: StoreKey("mdsmap", "1"))
        #expect(stored == CephEncoder.encode(map) && stored?.readableBytes == 366)
        #expect(cluster.environment.memory.value(of: StoreKey("health", "mdsmap"))?.readableBytes == 10)
    }

    @Test func `A new file system's pools are marked, and prepared for metadata`() throws {
        let cluster = try FileSystemCluster()
        try cluster.ask("fs new", ["fs_name": .string("a"), "metadata": .string("m"), "data": .string("d")])
        let pools = cluster.osdMaps.committed.pools
        #expect(pools[1]?.applicationMetadata["cephfs"] == ["metadata": "a"])
        #expect(pools[2]?.applicationMetadata["cephfs"] == ["data": "a"])
        let key = try #require(PoolOptions.Key(name: "pg_autoscale_bias"))
        #expect(pools[1]?.options[key] == .double(4) && pools[2]?.options[key] == nil)
        #expect(pools[2]?.lastChange == cluster.osdMaps.committed.epoch)
    }

    @Test func `A command that would break the map is refused and changes nothing`() throws {
        let cluster = try FileSystemCluster()
        let server = try cluster.server(11)
        try cluster.beacon(server, .boot)
        let epoch = cluster.map.epoch
        let reply = try cluster.ask("mds set_state", ["gid": .int(11), "state": .int(13)])
        #expect(reply.code == -22 && reply.status.hasPrefix("refused: standby gid 11 is up:active"))
        #expect(cluster.map.epoch == epoch && cluster.monitor.isLeader)
        let huge = try cluster.ask(
            "fs new", ["fs_name": .string("a"), "metadata": .string("m"), "data": .string("d")])
        #expect(huge.code == 0)
    }

    @Test func `An MDS that left the map is forgotten after the prune threshold`() throws {
        let cluster = try FileSystemCluster(settings: ["mon_fsmap_prune_threshold": "20"], release: .tentacle)
        let session = try cluster.server(11)
        try cluster.beacon(session, .boot)
        try cluster.keepAlive([session], for: .seconds(40))
        #expect(try cluster.ask("mds last-seen", ["id": "s11"]).output == ByteBuffer(string: "0s\n"))
        try cluster.ask("mds fail", ["role_or_gid": "s11"])
        #expect(cluster.map.info(ofGID: 11) == nil)
        #expect(try cluster.ask("mds last-seen", ["id": "s11"]).code == 0)
        try cluster.environment.advance(by: .seconds(21))
        let reply = try cluster.ask("mds last-seen", ["id": "s11"])
        #expect(reply == CommandReply(code: -2, status: "mds s11 not found in recent FSMaps"))
    }

    /// Such a number crashes ceph-mon.
    @Test(arguments: [64, Int64.max]) func `A feature without a bit is refused`(_ feature: Int64) throws {
        let cluster = try FileSystemCluster()
        try cluster.ask("fs new", ["fs_name": .string("a"), "metadata": .string("m"), "data": .string("d")])
        let reply = try cluster.ask(
            "fs compat",
            [
                "fs_name": .string("a"), "subop": .string("add_compat"), "feature": .int(feature),
                "feature_str": .string("x"),
            ])
        #expect(reply == CommandReply(code: -22, status: "Invalid feature"))
    }

    @Test(arguments: [CephRelease.pacific, .reef])
    func `A client restricted to one file system can neither see nor change another`(release: CephRelease)
        throws
    {
        let cluster = try FileSystemCluster(release: release)
        for (name, metadata, data) in [("a", "m", "d"), ("b", "r", "bulk")] {
            try cluster.ask(
                "fs new", ["fs_name": .string(name), "metadata": .string(metadata), "data": .string(data)])
        }
        let session = Session(connection: ConnectionID(77), name: EntityName(.client, 5))
        session.authName = AuthEntityName(.client, "fs")
        session.caps = try MonCap("allow rw fsname=a")
        func answer(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> CommandReply {
            var reply: CommandReply?
            cluster.monitor.execute(CommandArguments(prefix: prefix, arguments), session: session) {
                reply = $0
            }
            try cluster.environment.advance(by: .seconds(5))
            return try #require(reply)
        }
        #expect(
            String(buffer: try answer("fs ls").output) == "name: a, metadata pool: m, data pools: [d ]\n")
        #expect(try answer("fs get", ["fs_name": .string("b")]).code == -2)
        let status = String(buffer: try answer("status", ["format": "json"]).output)
        #expect(status.contains(#""id":1,"up":0"#) && !status.contains(#""id":2,"up":0"#))
        let refused = try answer(
            "fs set", ["fs_name": .string("b"), "var": .string("max_mds"), "val": .string("2")])
        #expect(
            refused
                == (release < .reef
                    ? CommandReply(code: -2, status: "Filesystem not found: 'b'")
                    : CommandReply(code: -1, status: "Permission denied: 'b'")))
        #expect(try answer("fs rm", ["fs_name": .string("b")]).code == refused.code)
        let done = try answer(
            "fs set", ["fs_name": .string("a"), "var": .string("max_mds"), "val": .string("2")])
        #expect(done.code == 0 && cluster.map.filesystem(named: "a")?.mdsMap.maxMDS == 2)
    }
}
