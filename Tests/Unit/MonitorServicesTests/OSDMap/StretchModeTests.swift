import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct StretchModeTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    /// Two sites with two OSDs and one monitor each, and the tiebreaker `c` at a third.
    init() throws {
        cluster = try OSDCluster(osds: 4, release: .tentacle)
        try cluster.createPool("p")
        for osd in 0..<4 {
            let site = osd < 2 ? "east" : "west"
            try monitor.run(
                "osd crush move",
                ["name": .string("host\(osd)"), "args": .strings(["root=default", "datacenter=\(site)"])])
        }
        try monitor.run(
            "osd crush rule create-replicated", ["name": "wide", "root": "default", "type": "host"])
        try monitor.run("mon add", ["name": "b", "addr": "127.0.0.2"])
        try monitor.run("mon add", ["name": "c", "addr": "127.0.0.3"])
        for (name, site) in [("a", "east"), ("b", "west"), ("c", "north")] { try place(name, at: site) }
        try monitor.run("mon set election_strategy", ["strategy": "connectivity"])
    }

    private func place(_ name: String, at site: String) throws {
        try monitor.run(
            "mon set_location", ["name": .string(name), "args": .strings(["datacenter=\(site)"])])
    }

    private func enable(tiebreaker: CommandValue = "c") throws -> String {
        try monitor.refusal(
            "mon enable_stretch_mode",
            ["tiebreaker_mon": tiebreaker, "new_crush_rule": "wide", "dividing_bucket": "datacenter"]) ?? ""
    }

    @Test func `the monitors must be at two sites, with the tiebreaker at a third`() throws {
        #expect(try enable(tiebreaker: "z").contains("does not seem to exist"))
        try place("c", at: "east")
        #expect(try enable().contains("in the same CRUSH bucket east"))
        #expect(try enable(tiebreaker: "b").contains("not enough monitor buckets"))
        try monitor.run(
            "mon add", ["name": "d", "addr": "127.0.0.4", "location": .strings(["datacenter=south"])])
        #expect(try enable().contains("too many monitor buckets"))
        try monitor.run("mon set election_strategy", ["strategy": "classic"])
        #expect(try enable().contains("connectivity strategy"))
        #expect(!monitor.monmap.stretchModeEnabled)
        #expect(!cluster.map.stretchModeEnabled)
    }

    @Test func `the OSDs must be at two sites, in pools of the default size`() throws {
        try monitor.run("osd pool set", ["pool": "p", "var": "size", "val": "3"])
        #expect(try enable().contains("default size/min_size"))
        try monitor.run("osd pool set", ["pool": "p", "var": "size", "val": "2"])
        try monitor.run(
            "osd crush move", ["name": "host0", "args": .strings(["root=default", "datacenter=south"])])
        #expect(try enable().contains("only works with 2"))
    }

    @Test func `an OSD without support for stretch mode prevents it`() throws {
        let service = monitor.services.osdMaps
        let features = CephFeatures.nautilus.rawValue
        service.drafts.add { $0.withXInfo(of: 1, in: service.pending.next) { $0.features = features } }
        #expect(try enable().hasSuffix("unsupported by: osd.1"))
    }

    @Test func `stretch mode keeps its tiebreaker, its strategy and its pool size`() throws {
        #expect(try enable() == "")
        #expect(try enable() == "stretch mode is already engaged")
        #expect(monitor.monmap.tiebreakerMonitor == "c")
        #expect(monitor.monmap.disallowedLeaders == ["c"])
        #expect(try monitor.refusal("mon rm", ["name": "c"])?.contains("tiebreaker") == true)
        #expect(
            try monitor.refusal("mon add", ["name": "d", "addr": "127.0.0.4"])?.contains(
                "must have a location") == true)
        #expect(try monitor.refusal("mon set election_strategy", ["strategy": "classic"]) != nil)
        #expect(
            try monitor.refusal("osd pool create", ["pool": "q", "size": 3])?.contains(
                "size 3 does not match") == true)
        #expect(
            try monitor.refusal("osd pool create", ["pool": "q", "pool_type": "erasure"])?.contains(
                "cannot create EC pools") == true)
    }

    @Test func `a new tiebreaker must be a monitor outside both sites`() throws {
        func choose(_ name: CommandValue) throws -> String {
            try monitor.refusal("mon set_new_tiebreaker", ["name": name]) ?? ""
        }
        #expect(try enable() == "")
        #expect(try choose("d") == "mon.d does not exist")
        try monitor.run(
            "mon add", ["name": "d", "addr": "127.0.0.4", "location": .strings(["datacenter=east"])])
        #expect(try choose("d").contains("matches mons a"))
        try place("d", at: "north")
        #expect(try choose("d") == "")
        #expect(monitor.monmap.tiebreakerMonitor == "d")
        #expect(monitor.monmap.disallowedLeaders.contains("d"))
    }

    @Test func `leaving stretch mode needs a replicated rule, and gives the pools their default size`() throws
    {
        func disable(_ rule: CommandValue) throws -> String? {
            try monitor.refusal(
                "mon disable_stretch_mode", ["crush_rule": rule, "yes_i_really_mean_it": true])
        }
        try monitor.run("osd crush rule create-erasure", ["name": "e"])
        #expect(try enable() == "")
        #expect(try monitor.pool("p").size == 4)
        #expect(try disable("e") == "crush rule e type does not match pool type")
        #expect(try disable("replicated_rule") == nil)
        #expect(try monitor.pool("p").size == 2)
        #expect(try disable("wide") == "stretch mode is already disabled")
    }

    @Test func `a pool created while a site is lost needs only the other site, and has copies for both`()
        throws
    {
        #expect(try enable() == "")
        try monitor.run("osd down", ["ids": .strings(["2", "3"])])
        try cluster.environment.advance(by: .seconds(12))
        try #require(cluster.map.degradedStretchMode == 1)
        try monitor.run("osd pool create", ["pool": "q", "pg_num": 1, "rule": "wide"])
        let pool = try monitor.pool("q")
        #expect(pool.peeringCrushBucketCount == 1)
        #expect(pool.peeringCrushBucketTarget == 2)
        #expect(pool.size == 4)
        #expect(pool.minSize == 1)
        #expect(
            try monitor.ask("osd force_recovery_stretch_mode", ["yes_i_really_mean_it": true]).code == -16)
    }

    @Test func `a monitor at a location that CRUSH lacks is reported`() throws {
        #expect(try enable() == "")
        try place("b", at: "nowhere")
        try cluster.environment.advance(by: .seconds(6))
        let check = monitor.services.health.report.checks.checks["NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE"]
        #expect(check?.detail == ["CRUSH location nowhere does not exist"])
    }
}
