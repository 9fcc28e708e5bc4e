import CephEncoding
import MonitorStore
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Releases and point releases for which no ceph-mon is available as a referee.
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

    @Test func `every upgrade from 16.2 to 20.2 can be completed, and enables no feature of a point release`()
        throws
    {
        let monitor = try cluster(.pacific).monitor
        for release in [CephRelease.quincy, .reef, .squid, .tentacle] {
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
    func `commands and options follow the point release`(release: CephRelease, version: String, exist: Bool)
        throws
    {
        let monitor = try cluster(release, version: version).monitor
        for command in ["auth rotate", "mgr module force disable", "mon disable_stretch_mode"] {
            #expect((monitor.commands[command] != nil) == exist)
        }
        for option in ["bluestore_elastic_shared_blobs", "bdev_aio_submit_retry_max"] {
            #expect(
                (try monitor.ask("config set", ["who": "osd", "name": .string(option), "value": "0"]).code
                    == 0) == exist)
        }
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

    @Test func `a daemon of Ceph 21 is served, and the operator is told to switch back`() throws {
        let (monitor, environment) = try cluster(.tentacle)
        try monitor.startManager(named: "x", metadata: ["ceph_version_short": "21.2.0"])
        try environment.advance(by: .seconds(17))
        #expect(monitor.services.managers.map.activeName == "x")
        #expect(
            String(buffer: try monitor.ask("health").output).contains(
                "mon a must be switched back to ceph-mon"))
        #expect(
            try monitor.ask("osd require-osd-release", ["release": "umbrella"]).status.contains(
                "back to ceph-mon"))
        #expect(try setFeature("umbrella", on: monitor).status.contains("back to ceph-mon"))
    }
}
