import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorHarness
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A monitor that has taken the place of the last ceph-mon.
@Suite struct TakeoverTests {
    private func versions(_ monitor: Monitor) -> [String] {
        Array(monitor.services.daemonsByVersion().keys)
    }

    @Test(arguments: ["18.2.4", "18.2.11"])
    func `the reported version follows the managers without a restart, and survives one`(number: String)
        throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster(release: .reef)
        let version = ProgramVersion(number: number, commit: "abc", release: .reef)
        try monitor.startManager(
            named: "x", metadata: ["ceph_version": version.pretty, "ceph_version_short": number])
        try environment.advance(by: .seconds(12))
        #expect(versions(monitor) == [number])
        monitor.shutDown()
        #expect(try TestEnvironment.start(environment).version == version)
    }

    @Test func `the installed version is reported only if it belongs to the cluster's release`() throws {
        let (monitor, _) = try TestEnvironment.newCluster(release: .reef)
        monitor.installedVersion = ProgramVersion(number: "19.2.1", commit: "abc", release: .squid)
        monitor.chooseVersion()
        #expect(monitor.version == .typical(of: .reef))
        monitor.installedVersion = ProgramVersion(number: "18.2.9", commit: "abc", release: .reef)
        monitor.chooseVersion()
        #expect(monitor.version.short == "18.2.9")
    }

    @Test func `features of a later point release are enabled only by a command`() throws {
        let (first, environment) = try TestEnvironment.newCluster(release: .tentacle)
        first.shutDown()
        var (map, change) = (first.monmap, StoreTransaction())
        map.persistentFeatures.subtract([.cephxAES256K, .nvmeofBeaconDiff])
        change.put("monmap", UInt64(map.epoch), first.encoded(map))
        try environment.memory.apply(change)
        let monitor = try TestEnvironment.start(environment)
        try environment.advance(by: .seconds(10))
        #expect(monitor.monmap.persistentFeatures == map.persistentFeatures)
        _ = try monitor.ask(
            "mon feature set", ["feature_name": "cephx_auth_aes256k", "yes_i_really_mean_it": .bool(true)])
        #expect(monitor.monmap.hasCiphers)
    }

    @Test func `a newer monmap that ceph-mon has saved for its restart is used`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        var (map, change) = (monitor.monmap, StoreTransaction())
        map.epoch += 1
        change.put("mon_sync", "temp_newer_monmap", monitor.encoded(map))
        try environment.memory.apply(change)
        #expect(try MonMap.stored(in: environment.store).epoch == map.epoch)
    }

    @Test func `a store that was erased for a forced sync keeps its monmap`() throws {
        let first = try SteppedQuorum(settings: [:]).monitors[0]
        let environment = try #require(first.environment as? TestEnvironment)
        first.shutDown()
        var change = StoreTransaction()
        change.put("mon_sync", "force_sync", version: 1)
        try environment.memory.apply(change)
        let monitor = try TestEnvironment.start(environment)
        try #require(monitor.paxos.lastCommitted == 0)
        #expect(try MonMap.stored(in: environment.store) == first.monmap)
    }

    @Test func `clog_to_monitors keeps a channel out of the cluster log`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster(
            options: MonitorOptions(["clog_to_monitors": "default=true audit=false"]))
        monitor.turn {
            for channel in ["audit", "cluster"] { monitor.clusterLog(.info, channel: channel, "hello") }
        }
        try environment.advance(by: .seconds(10))
        #expect(environment.clusterLog.filter { $0.message == "hello" }.map(\.channel) == ["cluster"])
    }

    @Test func `warnings of a clock that is ahead become rarer`() throws {
        let quorum = try SteppedQuorum(settings: [:])
        let (leader, peon) = (
            try #require(quorum.monitors[0].environment as? TestEnvironment),
            try #require(quorum.monitors[1].environment as? TestEnvironment)
        )
        peon.now = peon.now.advanced(by: .seconds(2))
        try quorum.advance(seconds: 20)
        #expect(leader.clusterLog.count { $0.message.hasPrefix("the clock of mon.1") } == 2)
    }

    @Test func `a first quorum at 19.2 keeps the ciphers of its first monmap`() throws {
        var map = try TestEnvironment.newCluster(release: .squid).0.monmap
        map.ciphers = .strict
        let environment = TestEnvironment()
        try environment.memory.apply(MonitorMkfs(monmap: map, keyring: nil).transaction)
        #expect(try TestEnvironment.start(environment).monmap.ciphers.allowed == [.aes256k])
    }
}
