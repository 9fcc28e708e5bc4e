import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// A cluster whose one OSD reports its one PG to the monitors, as before luminous. No tick happens.
@Suite struct PGReportTests {
    private let cluster: OSDCluster
    private let pg = PGID(pool: 1, seed: 0)
    private var monitor: StubMonitor { cluster.monitor }
    private var service: PGMapService { monitor.services.pgMaps }

    init() throws {
        cluster = try OSDCluster(osds: 1, settings: ["mon_tick_interval": "600"])
        try monitor.run("osd pool create", ["pool": "p", "pg_num": 1])
        try report(.peering, sequence: 1)
    }

    private func report(_ state: PGState, sequence: UInt64) throws {
        var stat = PGStat()
        stat.state = state
        stat.reportedEpoch = cluster.map.epoch
        stat.reportedSeq = sequence
        stat.up = [0]
        stat.acting = [0]
        stat.upPrimary = 0
        stat.actingPrimary = 0
        let message = MPGStats(fsid: monitor.monmap.fsid, pgStat: [pg: stat], epoch: cluster.map.epoch)
        try cluster.tell(message, from: cluster.osd(0))
    }

    @Test func `the sums follow each report`() throws {
        #expect(service.digest?.numPGActive == 0)
        try report([.active, .clean], sequence: 2)
        #expect(service.digest?.numPGActive == 1)
    }

    @Test func `a new OSD map adds the PGs of new pools, and marks those of down OSDs stale`() throws {
        try monitor.run("osd pool create", ["pool": "q", "pg_num": 1])
        try monitor.run("osd down", ["ids": .strings(["0"])])
        try cluster.environment.advance(by: .seconds(3))
        #expect(service.map.lastOSDMapEpoch == cluster.map.epoch)
        #expect(service.map.digest.numPG == 2)
        #expect(service.map.pgStats[pg]?.state == [.peering, .stale])
    }

    @Test func `a monitor that lacks a version reads the whole map`() throws {
        let reader = PGMapService(context: monitor.services.context) { [cluster] in cluster.map }
        try reader.refresh()
        try report([.active, .clean], sequence: 2)
        var loss = StoreTransaction()
        loss.erase(StorePrefix.pgMap, String(service.lastCommitted))
        try cluster.environment.memory.apply(loss)
        try reader.refresh()
        #expect(reader.map.version == service.lastCommitted)
        #expect(reader.map.pgStats[pg]?.state == [.active, .clean])
    }

    @Test(arguments: [("pgs", true), ("pgs_brief", false)])
    func `a plain dump ends with the note on omap only if it has omap columns`(
        _ what: String, _ hasNote: Bool
    ) throws {
        let reply = try monitor.ask("pg dump", ["dumpcontents": .strings([what])])
        let text = String(buffer: reply.output)
        #expect(reply.status == "dumped \(what)")
        #expect(text.hasPrefix("PG_STAT"))
        #expect(text.hasSuffix(PGMap.omapNote) == hasNote)
    }

    @Test func `a formatted dump begins with pg_ready`() throws {
        let text = try monitor.output("pg dump", ["dumpcontents": .strings(["pgs_brief"]), "format": "json"])
        #expect(text.hasPrefix(#"{"pg_ready":true,"pg_stats":[{"pgid":"1.0","state":"peering","#))
    }

    @Test func `a plain list is a table with the note on omap, or empty`() throws {
        let text = try monitor.output("pg ls")
        #expect(text.contains("\n1.0 "))
        #expect(text.hasSuffix(PGMap.omapNote))
        #expect(try monitor.ask("pg ls", ["states": .strings(["clean"])]) == CommandReply())
    }

    @Test func `stuck PGs are selected by state, and their JSON ends on a line of its own`() throws {
        let text = try monitor.output(
            "pg dump_stuck", ["stuckops": .strings(["inactive"]), "format": "json"])
        #expect(text.hasPrefix(#"{"pg_ready":true,"stuck_pg_stats":[{"pgid":"1.0","#))
        #expect(text.hasSuffix("}]\n}"))
    }
}
