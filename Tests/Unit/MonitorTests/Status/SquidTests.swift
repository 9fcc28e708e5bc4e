import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Releases and point releases that Debian lacks, so that no ceph-mon is a referee in CI.
@Suite struct SquidTests {
    private func cluster(_ release: CephRelease, version: String? = nil) throws -> (
        monitor: Monitor, environment: TestEnvironment
    ) {
        let (monitor, environment) = try TestEnvironment.newCluster(release: release)
        monitor.installedVersion = version.map { ProgramVersion(number: $0, commit: "abc", release: release) }
        monitor.chooseVersion()
        return (monitor, environment)
    }

    private func setFeature(_ name: String, on monitor: Monitor) throws -> CommandReply {
        try monitor.ask(
            "mon feature set", ["feature_name": .string(name), "yes_i_really_mean_it": .bool(true)])
    }

    @Test func `every upgrade from 16.2 to 21.2 can be completed, and enables no feature of a point release`()
        throws
    {
        let monitor = try cluster(.pacific).monitor
        for release in [CephRelease.quincy, .reef, .squid, .tentacle, .umbrella] {
            #expect(try setFeature(release.name, on: monitor).code == 0)
            #expect(
                monitor.commands["osd require-osd-release"]?.description.signature.contains("|\(release)")
                    == true)
            _ = try monitor.ask(
                "osd require-osd-release",
                ["release": .string(release.name), "yes_i_really_mean_it": .bool(true)])
            #expect(monitor.osdMap.requireOSDRelease == release)
        }
        #expect(monitor.monmap.requiredFeatures.isDisjoint(with: .ofPointReleases))
    }

    @Test(arguments: [CephRelease.reef, .squid], ["cephx_auth_aes256k", "nvmeof_beacon_diff"])
    func `a feature of a point release never raises the release`(release: CephRelease, feature: String) throws
    {
        let monitor = try cluster(release).monitor
        let isAvailable = release == .squid && feature == "cephx_auth_aes256k"
        #expect((try setFeature(feature, on: monitor).code == 0) == isAvailable)
        #expect(monitor.release == release && monitor.monmap.hasCiphers == isAvailable)
    }

    @Test func `a store of 19.2 gets no gateway map`() throws {
        #expect(try cluster(.squid).environment.store.version("nvmeofgw", "last_committed") == nil)
        #expect(try cluster(.tentacle).environment.store.version("nvmeofgw", "last_committed") != nil)
    }

    @Test(arguments: [(CephRelease.reef, "18.2.7", false), (.reef, "18.2.8", true), (.squid, "19.2.3", true)])
    func `commands follow the point release`(release: CephRelease, version: String, exist: Bool) throws {
        let monitor = try cluster(release, version: version).monitor
        for command in ["auth rotate", "mgr module force disable", "mon disable_stretch_mode"] {
            #expect((monitor.commands[command] != nil) == exist)
        }
    }

    @Test(arguments: [
        ("osd_recovery_sleep_degraded", "0", ["18.2.8", "19.2.9", "20.2.4", "20.2.5", "19.2.1-222.el9cp"]),
        (
            "bluestore_allocator", "hybrid_btree2",
            ["18.2.8", "19.2.9", "20.2.4", "20.2.5", "19.2.1-222.el9cp"]
        ),
        ("bdev_discard_max_bytes", "1G", ["19.2.9", "20.2.5", "19.2.1-222.el9cp"]),
        ("rgw_crypt_sse_algorithm", "aes-256-gcm", ["20.2.5", "19.2.1-222.el9cp"]),
    ])
    func `options follow the point release, and a vendor's build may have later ones`(
        name: String, value: String, accepting: [String]
    ) throws {
        let versions = ["18.2.7", "18.2.8", "19.2.9", "20.2.4", "20.2.5", "19.2.1-222.el9cp"]
        let accepted = try versions.filter { version in
            let release = CephRelease(rawValue: try #require(UInt8(version.prefix(2))))
            let monitor = try cluster(release, version: version).monitor
            return try monitor.ask(
                "config set", ["who": "osd", "name": .string(name), "value": .string(value)]
            ).code == 0
        }
        #expect(accepted == accepting)
    }

    @Test(arguments: [("19.2.5", true), ("19.2.6", false), ("20.2.3", true), ("20.2.4", false)])
    func `auth_supported exists until the point release that removed it`(version: String, exists: Bool) throws
    {
        let monitor = try cluster(version.hasPrefix("19") ? .squid : .tentacle, version: version).monitor
        #expect((monitor.options.table.option(named: "auth_supported") != nil) == exists)
    }

    @Test(arguments: [("20.2.4", false), ("20.2.5", true)])
    func `the disk has counters from their point release on`(version: String, exist: Bool) throws {
        let counters = MonitorPerfCounters(monitor: try cluster(.tentacle, version: version).monitor).all
        #expect(counters.contains { $0.name == "data_disk_avail_bytes" } == exist)
    }

    @Test func `a backport begins with its point release`() throws {
        #expect(
            try ["19.2.3", "19.2.4", "19.2.10"].map {
                try cluster(.squid, version: $0).monitor.has(.netsplitCheck)
            } == [false, true, true])
    }

    @Test(arguments: [("19.2.6", false), ("19.2.7", true), ("20.2.4", false), ("20.2.5", true)])
    func `the command that clears all primaries offers a pool from its point release on`(
        version: String, hasPool: Bool
    ) throws {
        let monitor = try cluster(version.hasPrefix("19") ? .squid : .tentacle, version: version).monitor
        let command = try #require(monitor.commands["osd rm-pg-upmap-primary-all"])
        #expect(command.description.signature.contains("name=pool") == hasPool)
    }

    @Test func `a daemon of Ceph 22 is served, and the operator is told to switch back`() throws {
        let (monitor, environment) = try cluster(.umbrella)
        try monitor.startManager(named: "x", metadata: ["ceph_version_short": "22.2.0"])
        try environment.advance(by: .seconds(17))
        #expect(monitor.services.managers.map.activeName == "x")
        #expect(
            String(buffer: try monitor.ask("health").output).contains(
                "mon a must be switched back to ceph-mon"))
        #expect(
            try monitor.ask("osd require-osd-release", ["release": "vampire"]).status.contains(
                "back to ceph-mon"))
        #expect(try setFeature("vampire", on: monitor).status.contains("back to ceph-mon"))
    }
}
