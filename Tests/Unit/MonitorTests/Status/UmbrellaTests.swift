import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// What Ceph 21 adds to the monitor. Debian lacks that release, so no ceph-mon is a referee in CI.
@Suite struct UmbrellaTests {
    private let monitor: Monitor
    private let environment: TestEnvironment

    /// The osdmap still requires 20.2.
    init() throws {
        let options = MonitorOptions([
            "mon_debug_no_require_umbrella": "true", "mon_warn_on_colocated_monitors": "true",
        ])
        (monitor, environment) = try TestEnvironment.newCluster(options: options, release: .umbrella)
    }

    private func finishUpgrade() throws {
        try monitor.run(
            "osd require-osd-release", ["release": "umbrella", "yes_i_really_mean_it": .bool(true)])
    }

    private func createPool(_ name: String, type: String = "replicated") throws {
        try monitor.run("osd pool create", ["pool": .string(name), "pool_type": .string(type)])
    }

    private func pool(_ name: String) throws -> PGPool {
        let number = try #require(monitor.osdMap.poolNames.first { $0.value == name }?.key)
        return try #require(monitor.osdMap.pools[number])
    }

    private func abilities(of name: String) throws -> String {
        try pool(name).flags.intersection([.splitReads, .supportsOmap]).names(at: .umbrella)
    }

    private func setProfile(_ words: [String], isForced: Bool = false) throws -> CommandReply {
        try monitor.ask(
            "osd erasure-code-profile set",
            [
                "name": "p", "profile": .strings(words), "force": .bool(isForced),
                "yes_i_really_mean_it": .bool(isForced),
            ])
    }

    @Test func `the end of the upgrade gives existing pools their shard counts and omap`() throws {
        try createPool("plain")
        try createPool("coded", type: "erasure")
        #expect(try abilities(of: "plain").isEmpty && pool("coded").dataShardCount == nil)
        try finishUpgrade()
        #expect(try abilities(of: "plain") == "supports_omap")
        #expect(try abilities(of: "coded").isEmpty)
        #expect(try pool("coded").dataShardCount == 2 && pool("coded").codingShardCount == 2)
    }

    @Test func `a new replicated pool allows split reads, and an erasure coded one once it is optimized`()
        throws
    {
        try finishUpgrade()
        try createPool("plain")
        try createPool("coded", type: "erasure")
        #expect(try abilities(of: "plain") == "split_reads,supports_omap")
        #expect(try abilities(of: "coded").isEmpty)
        try monitor.run("osd pool set", ["pool": "coded", "var": "allow_ec_optimizations", "val": "true"])
        #expect(try abilities(of: "coded") == "split_reads,supports_omap")
    }

    @Test func `a client of 20.2 receives a pool without the flag for split reads`() throws {
        try finishUpgrade()
        try createPool("plain")
        let older = try PGPool.decode(from: CephEncoder.encode(pool("plain"), features: .tentacle))
        #expect(older.flags.intersection([.splitReads, .supportsOmap]) == .supportsOmap)
    }

    @Test(arguments: [(false, 8192), (true, 32768)] as [(Bool, UInt32)])
    func `the default stripe is wider for a pool that is optimized from the start`(
        isOptimized: Bool, width: UInt32
    ) throws {
        try monitor.run(
            "config set",
            [
                "who": "mon", "name": "osd_pool_default_flag_ec_optimizations",
                "value": .string("\(isOptimized)"),
            ])
        try createPool("coded", type: "erasure")
        #expect(try pool("coded").stripeWidth == width)
    }

    @Test func `an unsafe Blaum-Roth profile needs both flags, and raises two health checks`() throws {
        let words = ["plugin=jerasure", "technique=blaum_roth", "k=2", "m=2", "w=7"]
        #expect(try setProfile(words).code == -22)
        #expect(try setProfile(words, isForced: true).code == 0)
        try environment.advance(by: .seconds(11))
        let codes = monitor.services.health.report.checks.checks.keys
        #expect(codes.contains("BLAUM_ROTH_W_IS_NOT_PRIME") && codes.contains("DEPRECATED_EC_PLUGIN"))
        #expect(!codes.contains("MON_COLOCATED"))
    }

    @Test func `an ISA profile with too many coding chunks gets a Cauchy matrix`() throws {
        #expect(try setProfile(["plugin=isa", "k=4", "m=5"]).code == 0)
        #expect(monitor.osdMap.erasureCodeProfiles["p"]?["technique"] == "cauchy")
    }

    @Test(
        arguments: [
            ("", ["east", "west", "far"], "c"), ("c", ["east", "west", "far"], "c"),
            ("a", ["east", "west", "far"], nil),
            ("", ["east", "west", "west"], nil), ("", ["east", "far", "farther"], nil),
        ] as [(String, [String], String?)])
    func `the tiebreaker is the monitor outside both sites`(name: String, sites: [String], expected: String?)
        throws
    {
        var crush = monitor.osdMap.crush
        for (osd, site) in ["east", "west"].enumerated() {
            try crush.insertItem(
                Int32(osd), weight: 1, name: "osd.\(osd)", at: ["root": "default", "datacenter": site])
        }
        var map = MonMap()
        for (member, site) in zip(["a", "b", "c"], sites) {
            var info = MonInfo(
                name: member,
                publicAddresses: EntityAddressVector("v2:10.0.0.\(map.count + 1):3300/0") ?? .init())
            info.crushLocation = ["datacenter": site]
            _ = map.add(info)
        }
        let choice = TiebreakerChoice(monMap: map, crush: crush, siteType: "datacenter")
        #expect((try? choice.tiebreaker(named: name)) == expected)
    }
}
