import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import MonitorServices

/// Commands for pools and tiers that must be refused, and the nearest ones that must not.
@Suite struct PoolRefusalTests {
    private let cluster: FileSystemCluster
    private var map: OSDMap { cluster.osdMaps.committed }

    init() throws {
        cluster = try FileSystemCluster(
            settings: [
                "mon_allow_pool_size_one": "true", "mon_allow_pool_delete": "true",
                "mon_fake_pool_delete": "true",
            ],
            release: .reef)
    }

    private func ask(_ prefix: String, _ arguments: [String: CommandValue]) throws -> String {
        let reply = try cluster.ask(prefix, arguments)
        return "\(reply.code) \(reply.status)"
    }

    private func set(_ pool: String, _ name: String, _ value: String, isSure: Bool = false) throws -> String {
        try ask(
            "osd pool set",
            [
                "pool": .string(pool), "var": .string(name), "val": .string(value),
                "yes_i_really_mean_it": .bool(isSure),
            ])
    }

    @Test func `risky settings need confirmation`() throws {
        _ = try ask("osd tier cache-mode", ["pool": "tier", "mode": "writeback"])
        for (pool, name, value) in [("r", "size", "1"), ("tier", "pg_num", "16")] {
            #expect(try set(pool, name, value).hasPrefix("-1 "))
            #expect(try set(pool, name, value, isSure: true).hasPrefix("0 "))
        }
    }

    @Test func `pg_num may reach its limits, and not pass them`() throws {
        _ = try set("r", "pg_num_min", "4")
        _ = try set("r", "pg_num_max", "16")
        let codes = try ["3", "4", "16", "17"].map { try set("r", "pg_num", $0).prefix { $0 != " " } }
        #expect(codes == ["-22", "0", "0", "-22"])
    }

    @Test func `applications belong to the base of a tier`() throws {
        #expect(
            try ask("osd pool application enable", ["pool": "tier", "app": "rbd"])
                == "-22 application must be enabled on base tier")
        #expect(
            try ask("osd pool application set", ["pool": "tier", "app": "rbd", "key": "k", "value": "v"])
                == "-22 application metadata must be set on base tier")
    }

    @Test func `a pool has one overlay at a time`() throws {
        _ = try ask("osd tier add", ["pool": "base", "tierpool": "r"])
        #expect(try ask("osd tier set-overlay", ["pool": "base", "overlaypool": "tier"]).hasPrefix("0 "))
        #expect(
            try ask("osd tier set-overlay", ["pool": "base", "overlaypool": "r"])
                == "-22 pool 'base' has overlay 'tier'; please remove-overlay first")
    }

    @Test func `a pool of CephFS keeps its writeback cache, and gets no unmanaged snapshot`() throws {
        try #require(try ask("fs new", ["fs_name": "f", "metadata": "m", "data": "base"]).hasPrefix("0 "))
        _ = try ask("osd tier cache-mode", ["pool": "tier", "mode": "writeback"])
        #expect(
            try ask("osd tier remove", ["pool": "base", "tierpool": "tier"]).contains(
                "still in use as a writeback cache"))

        let session = try cluster.server(1)
        let request = MPoolOp(fsid: cluster.monitor.monmap.fsid, pool: 1, op: 0x21)
        cluster.monitor.deliver(MessageEnvelope(request), on: session.connection)
        try cluster.environment.advance(by: .seconds(2))
        let reply = try #require(cluster.last(MPoolOpReply.self, to: session))
        #expect(reply.replyCode != 0)
        #expect(map.pools[1]?.snapSeq == 0)
    }

    /// As in Ceph, the flag says the opposite of what it does.
    @Test func `a faked deletion only renames the pool`() throws {
        let number = try #require(map.pool(named: "r"))
        _ = try ask(
            "osd pool rm", ["pool": "r", "pool2": "r", "yes_i_really_really_mean_it_not_faking": .bool(true)])
        #expect(map.pool(named: "r.\(number).DELETED") == number)
    }

    @Test(arguments: [0, 1]) func `a new erasure pool takes fast_read from the command`(value: Int64) throws {
        _ = try ask("osd pool create", ["pool": "new", "pool_type": "erasure", "fast_read": .int(value)])
        #expect(map.pool(named: "new").flatMap { map.pools[$0]?.fastRead } == (value == 1))
    }

    @Test func `negative numbers and absent PGs are refused`() throws {
        #expect(
            try ask("osd pool create", ["pool": "new", "expected_num_objects": .int(-1)]).hasPrefix("-22 "))
        let filesystem: [String: CommandValue] = [
            "fs_name": "f", "metadata": "m", "data": "d", "force": .bool(true), "fscid": .int(-1),
        ]
        #expect(try ask("fs new", filesystem) == "-22 file system ID '-1' is out of range")
        #expect(try ask("pg map", ["pgid": "1.7"]).hasPrefix("0 "))
        #expect(try ask("pg map", ["pgid": "1.8"]).hasPrefix("-2 "))
    }
}
