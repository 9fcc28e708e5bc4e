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

@Suite struct ManagerMembershipTests {
    private let bench: ServiceBench
    private var managers: MgrService { bench.services.managers }

    init() throws { bench = try ServiceBench(.reef, ["mgr_initial_modules": "iostat"]) }

    private func beacon(_ gid: UInt64, _ name: String, commits: Bool = true) throws {
        var beacon = MMgrBeacon(
            gid: gid, name: name, fsid: bench.member.monmap.fsid, metadata: ["gid": "\(gid)"])
        var module = ModuleInfo(name: "extra")
        module.canRun = true
        beacon.modules = [module]
        _ = try managers.prepare(ServiceBench.request(beacon))
        if commits { try bench.commit(managers) }
    }

    private func subscribeToDigests() {
        let session = ServiceBench.session(.mgr)
        session.subscribe(to: "mgrdigest", Subscription(next: 0, isOneTime: false))
        bench.member.inOrder = [session]
        managers.checkSubscriptions(of: session)
    }

    @Test func `a standby that restarts replaces its earlier process`() throws {
        try beacon(1, "x")
        try beacon(2, "y")
        try beacon(3, "y")
        #expect(managers.map.standbys.keys == [3])
        #expect(try managers.metadata(of: "y")?["gid"] == "3")
        #expect(bench.logged.contains("Standby manager daemon y restarted"))
    }

    @Test func `failing a standby removes it and its metadata, and leaves the active manager`() throws {
        for (gid, name) in [(1, "x"), (2, "y"), (3, "z")] { try beacon(UInt64(gid), name) }
        #expect(try bench.ask("mgr fail", ["who": "y"]) == CommandReply())
        #expect(managers.map.activeGID == 1)
        #expect(managers.map.standbys.keys == [3])
        #expect(try managers.metadata(of: "y") == nil)
    }

    @Test func `a standby that fails before its commit leaves no metadata`() throws {
        try beacon(1, "x")
        try beacon(2, "y", commits: false)
        try bench.begin("mgr fail", ["who": "y"])
        #expect(managers.pendingMetadata.isEmpty)
    }

    @Test func `a standby that is activated by its beacon leaves the standbys`() throws {
        managers.pending.isDown = true
        try beacon(1, "x")
        managers.pending.isDown = false
        try beacon(1, "x")
        #expect(managers.map.activeGID == 1)
        #expect(managers.map.standbys.isEmpty)
    }

    @Test func `a module that can run is enabled without force, once`() throws {
        try beacon(1, "x")
        #expect(try bench.ask("mgr module enable", ["module": "extra"]) == CommandReply())
        #expect(managers.map.modules.contains("extra"))
        #expect(
            try bench.ask("mgr module enable", ["module": "extra"])
                == CommandReply(status: "module 'extra' is already enabled"))
    }

    @Test func `only an always-on module is disabled by force`() throws {
        #expect(
            try bench.ask("mgr module force disable", ["module": "iostat", "yes_i_really_mean_it": true])
                == CommandReply(code: -22, status: "Always-on module named \"iostat\" does not exist"))
    }

    @Test func `since reef the modules are listed as a table`() throws {
        try beacon(1, "x")
        let lines = String(buffer: try bench.ask("mgr module ls").output).split(separator: "\n")
        let rows = lines.map { $0.split(separator: " ").joined(separator: " ") }
        #expect(rows.prefix(2) == ["MODULE", "balancer on (always on)"])
        #expect(rows.suffix(2) == ["iostat on", "extra -"])
    }

    @Test func `no map has a negative epoch`() throws {
        #expect(
            try bench.ask("mgr dump", ["epoch": -1])
                == CommandReply(code: -2, status: "there is no map for epoch -1"))
    }

    @Test(arguments: [(CephRelease.nautilus, true, true), (.octopus, true, false), (.octopus, false, true)])
    func `since octopus a tick that can write drops the old orchestrator module`(
        _ release: CephRelease, _ canWrite: Bool, _ isKept: Bool
    ) {
        bench.member.monmap.minMonRelease = release
        managers.pending.modules.insert("orchestrator_cli")
        managers.hasPending = canWrite
        managers.tick()
        #expect(managers.pending.modules.contains("orchestrator_cli") == isKept)
    }

    @Test func `an empty list of stored commands does not hide the built-in ones`() throws {
        try bench.store {
            $0.put(StorePrefix.mgrCommands, "", bench.context.encoded(CommandDescriptions([])))
        }
        managers.forgetState()
        try managers.refresh()
        #expect(!managers.commandDescriptions.isEmpty)
    }

    @Test func `a commit sends a digest at once only if the health has changed`() throws {
        subscribeToDigests()
        try bench.ask("config-key set", ["key": "a", "val": "b"])
        #expect(bench.sent(MMgrDigest.self).count == 1)
        bench.services.health.leaderChecks.add("TEST", .warning, "slow", count: 1)
        try bench.commit(bench.services.health)
        let digests = bench.sent(MMgrDigest.self)
        #expect(digests.map { String(buffer: $0.health).contains("TEST") } == [false, true])
    }

    @Test func `digests pause during a proposal, and stop with the last subscriber`() throws {
        subscribeToDigests()
        managers.isProposing = true
        try bench.environment.advance(by: .seconds(6))
        #expect(bench.sent(MMgrDigest.self).count == 1)
        managers.isProposing = false
        bench.member.inOrder = []
        try bench.environment.advance(by: .seconds(6))
        #expect(managers.digestTimer == nil)
        #expect(managers.sentHealth == nil)
    }

    @Test func `pool availability is counted at most once in its interval`() throws {
        let bench = try ServiceBench(.tentacle, ["enable_availability_tracking": "true"]) {
            try $0.run("osd pool create", ["pool": "rbd", "pg_num": 1])
        }
        let stats = bench.services.managerStats
        var states: [Bool?] = []
        for lost in [[], [PGID(pool: 1, seed: 0)], [PGID(pool: 1, seed: 0)]] {
            var digest = PGMapDigest()
            digest.unavailablePGs = [1: lost]
            var report = MMonMgrReport()
            report.data = bench.context.encoded(digest, features: .tentacle)
            _ = try stats.prepare(ServiceBench.request(report))
            try bench.commit(stats)
            states.append(stats.poolAvailability[1]?.isAvailable)
            try bench.environment.advance(by: .milliseconds(500))
        }
        #expect(states == [true, true, false])
        let lines = String(buffer: try bench.ask("osd pool availability-status").output).split(
            separator: "\n")
        #expect(
            lines.first?.split(separator: " ").joined(separator: " ")
                == "POOL UPTIME DOWNTIME NUMFAILURES MTBF MTTR SCORE AVAILABLE")
        #expect(lines.last?.hasPrefix("rbd ") == true)
    }
}
