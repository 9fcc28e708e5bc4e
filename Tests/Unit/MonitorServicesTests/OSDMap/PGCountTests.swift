import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct PGCountTests {
    private let cluster: OSDCluster
    private let last = PGID(pool: 1, seed: 3)

    init() throws {
        cluster = try OSDCluster(osds: 2)
        try cluster.createPool("p")
    }

    private var pool: PGPool { get throws { try cluster.monitor.pool("p") } }

    @discardableResult private func set(_ variable: String, _ value: Int) throws -> String? {
        try cluster.monitor.refusal(
            "osd pool set", ["pool": "p", "var": .string(variable), "val": .string("\(value)")])
    }

    private func prepareMerge() throws {
        try #require(try set("pgp_num_actual", 3) == nil)
        try #require(try set("pg_num_actual", 3) == nil)
    }

    private func report(_ pg: PGID, isReady: Bool) throws -> [any CephMessage] {
        let message = MOSDPGReadyToMerge(
            pgid: pg, sourceVersion: EVersion(epoch: 1, version: 2),
            targetVersion: EVersion(epoch: 3, version: 4),
            lastEpochStarted: 5, lastEpochClean: 6, isReady: isReady)
        return try cluster.tell(message, from: cluster.osd(0))
    }

    @Test func `PGs merge one at a time, and only once their placement is the same`() throws {
        #expect(try set("pg_num_actual", 3) == "specified pg_num 3 < pgp_num 4")
        try set("pgp_num_actual", 2)
        #expect(try set("pg_num_actual", 2)?.contains("only single pg decrease") == true)
        #expect(try set("pg_num_actual", 3) == nil)
        #expect(try pool.pgNum == 4)
        #expect(try pool.pgNumPending == 3)
        #expect(try pool.lastForceOpResendPreNautilus == cluster.map.epoch)
        #expect(try pool.lastForceOpResendPreLuminous == cluster.map.epoch)
        #expect(try set("pgp_num_actual", 4) == "specified pgp_num 4 > pg_num_pending 3")
    }

    @Test func `a merge that is ready removes the PG and records what its target needs`() throws {
        try prepareMerge()
        #expect(try report(last, isReady: true).contains { $0 is MOSDMap })
        let (merge, epoch) = (try pool.lastPGMergeMeta, cluster.map.epoch)
        #expect(try pool.pgNum == 3)
        #expect(try pool.lastChange == epoch)
        #expect(try pool.lastForceOpResendPreNautilus == epoch)
        #expect(merge.sourcePGID == last)
        #expect(merge.readyEpoch == epoch)
        #expect(merge.sourceVersion.version == 2)
        #expect(merge.targetVersion.version == 4)
        #expect(merge.lastEpochStarted == 5)
        #expect(merge.lastEpochClean == 6)
    }

    @Test func `a merge that is not ready is called off`() throws {
        try prepareMerge()
        _ = try report(last, isReady: false)
        #expect(try pool.pgNum == 4)
        #expect(try pool.pgNumPending == 4)
    }

    @Test func `a report on a PG that is not about to merge changes nothing`() throws {
        _ = try report(last, isReady: true)
        try prepareMerge()
        let epoch = cluster.map.epoch
        for pg in [PGID(pool: 1, seed: 2), PGID(pool: 9, seed: 3)] { _ = try report(pg, isReady: true) }
        #expect(try pool.pgNum == 4)
        #expect(cluster.map.epoch == epoch)
    }

    @Test func `a split calls off a pending merge, and then old clients resend`() throws {
        try set("pg_num_actual", 5)
        #expect(try pool.pgNum == 5)
        #expect(try pool.lastForceOpResendPreNautilus < cluster.map.epoch)
        try set("pg_num_actual", 4)
        try set("pg_num_actual", 6)
        #expect(try pool.pgNum == 6)
        #expect(try pool.pgNumPending == 6)
        #expect(try pool.lastForceOpResendPreNautilus == cluster.map.epoch)
    }

    @Test(arguments: ["pg_num", "pg_num_actual"]) func `the present count makes no epoch`(_ variable: String)
        throws
    {
        let epoch = cluster.map.epoch
        #expect(try set(variable, 4) == nil)
        #expect(cluster.map.epoch == epoch)
    }

    @Test(arguments: [("pg_num", 0), ("pg_num_actual", 65537), ("pgp_num_actual", 0)])
    func `a count out of range is refused`(_ variable: String, _ count: Int) throws {
        let before = try pool
        #expect(try set(variable, count) != nil)
        #expect(try pool == before)
    }

    @Test func `OSDs before Nautilus split at once and cannot merge`() throws {
        try cluster.monitor.editOSDMap { $0.draft.requireOSDs(.mimic) }
        #expect(try set("pg_num_actual", 3) == "nautilus OSDs are required to adjust pg_num_pending")
        #expect(try set("pg_num", 8) == nil)
        #expect(try pool.pgNum == 8)
        #expect(try pool.pgNumPending == 8)
        #expect(try pool.lastForceOpResendPreNautilus == cluster.map.epoch)
        #expect(try pool.lastForceOpResendPreLuminous == cluster.map.epoch)
        #expect(try set("pgp_num", 3) == nil)
        #expect(try pool.pgpNum == 3)
        #expect(try set("target_size_bytes", 6)?.hasPrefix("must set require_osd_release") == true)
    }
}
