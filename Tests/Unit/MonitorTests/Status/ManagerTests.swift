import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct ManagerTests {
    private let monitor: Monitor
    private let environment: TestEnvironment
    init() throws { (monitor, environment) = try TestEnvironment.newCluster() }

    private var service: MgrService { monitor.services.managers }

    private func session(_ number: UInt64) -> Session {
        let session = Session(connection: ConnectionID(number), name: EntityName(.mgr, Int64(number)))
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        return session
    }

    private func beacon(_ name: String, gid: UInt64, available: Bool = false) -> MMgrBeacon {
        var beacon = MMgrBeacon()
        beacon.fsid = monitor.monmap.fsid
        beacon.name = name
        beacon.gid = gid
        beacon.isAvailable = available
        beacon.serverAddresses =
            EntityAddressVector("v2:127.0.0.1:6800/\(gid)") ?? EntityAddressVector()
        beacon.metadata = ["hostname": "vm", "ceph_version": "ceph version 16.2.15"]
        return beacon
    }

    private func send(_ body: any CephMessage, from session: Session) throws {
        monitor.receive(MessageEnvelope(body, source: session.name), on: session.connection)
        try environment.completeWrites()
        try environment.advance(by: .seconds(2))
    }

    /// Sends beacons every two seconds for `span` seconds.
    private func live(_ span: Int, _ managers: [(Session, MMgrBeacon)]) throws {
        for _ in 0..<span / 2 {
            for (session, beacon) in managers {
                monitor.receive(MessageEnvelope(beacon, source: session.name), on: session.connection)
            }
            try environment.advance(by: .seconds(2))
        }
    }

    @Test func `a new cluster starts with the initial modules and the built-in manager commands`()
        throws
    {
        #expect(service.map.epoch == 1)
        #expect(Array(service.map.modules) == ["iostat", "nfs", "restful"])
        #expect(service.map.alwaysOnModules.count == 3)
        #expect(service.commandDescriptions.count == 50)
        let stored = try #require(environment.memory.value(of: StoreKey("mgr_command_descs", "")))
        // Ceph's monitor writes the same number of bytes, apart from the help texts.
        let help = service.commandDescriptions.map(\.help.utf8.count).reduce(0, +)
        #expect(stored.readableBytes - help == 5770)
    }

    @Test func `the first manager becomes active, and the second is a standby that takes over`() throws {
        let (first, second) = (session(4100), session(4200))
        try send(beacon("x", gid: 4100), from: first)
        #expect(service.map.activeName == "x" && !service.map.isAvailable)
        try send(beacon("x", gid: 4100, available: true), from: first)
        #expect(service.map.isAvailable && service.map.activeGID == 4100)
        try send(beacon("y", gid: 4200), from: second)
        #expect(service.map.standbys.values.map(\.name) == ["y"])
        let metadata = try monitor.ask("mgr metadata", ["who": .string("y"), "format": .string("json")])
        #expect(
            String(buffer: metadata.output)
                == #"{"name":"y","ceph_version":"ceph version 16.2.15","hostname":"vm"}"#)

        // The first one falls silent.
        try live(40, [(second, beacon("y", gid: 4200))])
        #expect(service.map.activeName == "y" && service.map.standbys.isEmpty)
        #expect(service.map.lastFailureOSDEpoch > 0)
        #expect(monitor.osdMap.blocklist.contains { $0.address.description.contains("6800/4100") })
        #expect(try service.metadata(of: "x") == nil)
    }

    @Test func `a manager that comes back with a new gid replaces itself`() throws {
        let (first, again) = (session(4100), session(4300))
        try send(beacon("x", gid: 4100), from: first)
        try send(beacon("x", gid: 4300), from: again)
        #expect(service.map.activeGID == 4300 && service.map.activeName == "x")
        #expect(try service.metadata(of: "x") != nil)
    }

    @Test func `a manager that wrongly believes it is active gets an empty map`() throws {
        let (first, second) = (session(4100), session(4200))
        try send(beacon("x", gid: 4100), from: first)
        try send(beacon("y", gid: 4200, available: true), from: second)
        let told = environment.sent.filter { $0.connection == second.connection }
        var expected = MgrMap()
        expected.epoch = .max
        #expect((told.last?.message.body as? MMgrMap)?.map == expected)
    }

    @Test func `subscribers get each new map, and managers get the health digest`() throws {
        let manager = session(4100)
        manager.subscriptions["mgrmap"] = Subscription(next: 0, isOneTime: false)
        manager.subscriptions["mgrdigest"] = Subscription(next: 0, isOneTime: false)
        try send(beacon("x", gid: 4100), from: manager)
        let bodies = environment.sent.map(\.message.body)
        let epochs = bodies.compactMap { ($0 as? MMgrMap)?.map.epoch }
        #expect(epochs == Array(CephSet(epochs)) && epochs.last == service.map.epoch)
        let digest = try #require(bodies.lazy.compactMap { $0 as? MMgrDigest }.last)
        #expect(String(buffer: digest.health).hasPrefix(#"{"status":"HEALTH_"#))
        #expect(String(buffer: digest.monStatus).contains(#""state":"leader""#))
    }

    @Test func `managers are failed and modules enabled by command`() throws {
        func ask(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> String {
            let answer = try monitor.ask(prefix, arguments)
            return "\(answer.code) \(answer.status)"
        }
        #expect(try ask("mgr fail") == "0 Currently no active mgr")
        #expect(try ask("mgr fail", ["who": .string("nope")]) == "0 Daemon not found 'nope', already failed?")
        #expect(try ask("mgr fail", ["who": .string("999")]) == "0 Daemon not found '999', already failed?")
        #expect(
            try ask("mgr module enable", ["module": .string("nope")])
                == "-2 all mgr daemons do not support module 'nope', pass --force to force enablement")
        #expect(
            try ask("mgr module disable", ["module": .string("nope")])
                == "0 module 'nope' is already disabled")
        #expect(
            try ask("mgr module disable", ["module": .string("pg_autoscaler")])
                == "-22 module 'pg_autoscaler' cannot be disabled (always-on)")
        #expect(
            try ask("mgr module enable", ["module": .string("balancer")])
                == "0 module 'balancer' is already enabled (always-on)")
        #expect(try ask("mgr module disable", ["module": .string("iostat")]) == "0 ")
        #expect(Array(service.map.modules) == ["nfs", "restful"])
        #expect(
            try ask("mgr metadata", ["who": .string("nope")]) == "-2 mgr.nope does not exist")
        #expect(try ask("mgr dump", ["epoch": .int(9999)]) == "-2 there is no map for epoch 9999")
        try send(beacon("x", gid: 4100), from: session(4100))
        #expect(try ask("mgr fail", ["who": .string("x")]) == "0 ")
        #expect(service.map.activeGID == 0)
    }

    @Test func `what a manager reports is stored and shown`() throws {
        let manager = session(4100)
        try send(beacon("x", gid: 4100), from: manager)
        var digest = PGMapDigest()
        digest.numPG = 7
        var report = MMonMgrReport()
        report.gid = 4100
        report.data = CephEncoder.encode(digest)
        var services = ServiceMap()
        services.epoch = 3
        report.serviceMap = CephEncoder.encode(services)
        report.progressEvents["1"] = ProgressEvent(message: "Going on", progress: 0.5, isInStatus: true)
        report.healthChecks.add("PG_DEGRADED", .warning, "few", count: 1)
        try send(report, from: manager)
        try environment.advance(by: .seconds(10))
        let stat = monitor.services.managerStats
        #expect(stat.digest.numPG == 7 && stat.serviceMap.epoch == 3)
        #expect(String(buffer: try monitor.ask("status").output).contains("\n  progress:\n    Going on\n"))
        #expect(
            String(buffer: try monitor.ask("health").output)
                == "HEALTH_WARN mon is allowing insecure global_id reclaim; few\n")
        // A report from a manager that is not active.
        report.gid = 9
        report.healthChecks = HealthCheckMap()
        try send(report, from: manager)
        #expect(stat.storedHealth.checks["PG_DEGRADED"] != nil)
    }

    @Test func `pool availability is tracked if enabled, and can be reset`() throws {
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        let pool = ["pool": CommandValue.string("p")]
        _ = try monitor.ask("osd pool create", ["pool": .string("p"), "pg_num": .int(8)])
        let manager = session(4100)
        try send(beacon("x", gid: 4100), from: manager)
        func report(_ unavailable: [PGID]) throws {
            var digest = PGMapDigest()
            digest.unavailablePGs[1] = unavailable
            var report = MMonMgrReport()
            report.gid = 4100
            report.data = monitor.encoded(digest)
            try send(beacon("x", gid: 4100), from: manager)
            try send(report, from: manager)
            try environment.advance(by: .seconds(6))
        }
        func status() throws -> String {
            let answer = try monitor.ask("osd pool availability-status", ["format": .string("json")])
            return answer.code == 0 ? String(buffer: answer.output) : "\(answer.code)"
        }
        try report([])
        #expect(try status() == "-95")
        #expect(try monitor.ask("osd pool clear-availability-status", pool).code == -95)
        try monitor.changeOptions { options throws(MonitorOptions.SetError) in
            try options.set("enable_availability_tracking", to: "true", at: .file)
        }
        for unavailable in [[], [], [PGID(pool: 1, seed: 3)], [PGID(pool: 1, seed: 3)]] {
            try report(unavailable)
        }
        let expected =
            #"[{"pool":"p","uptime":20,"downtime":10,"mtbf":20,"mttr":10,"num_failures":1,"score":0.666"#
        #expect(try status().hasPrefix(expected))
        #expect(try monitor.ask("osd pool clear-availability-status", pool).code == 0)
        #expect(try status().contains(#""uptime":0,"downtime":0,"#))
    }

    @Test func `no manager is active while the down flag is set, and an always-on module can be disabled`()
        throws
    {
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        try live(4, [(session(1), beacon("x", gid: 1))])
        #expect(service.map.activeName == "x")
        func set(_ value: String) throws -> Int32 {
            try monitor.ask("mgr set", ["var": .string("down"), "val": .string(value)]).code
        }
        #expect(try set("perhaps") == -22)
        #expect(try set("true") == 0)
        try live(4, [(session(2), beacon("y", gid: 2))])
        #expect(service.map.activeGID == 0 && service.map.isDown)
        #expect(try set("false") == 0)
        #expect(service.map.activeName == "y" && !service.map.isDown)

        func balancer(_ command: String, isSure: Bool = false) throws -> String {
            let answer = try monitor.ask(
                command,
                ["module": .string("balancer"), "yes_i_really_mean_it": .bool(isSure), "force": .bool(true)])
            return "\(answer.code) \(answer.status)"
        }
        #expect(try balancer("mgr module disable").hasSuffix("command to disable an always-on module"))
        #expect(try balancer("mgr module force disable").hasPrefix("-1 This command will disable operations"))
        #expect(try balancer("mgr module force disable", isSure: true) == "0 ")
        #expect(service.map.forceDisabledModules == ["balancer"])
        #expect(
            try balancer("mgr module force disable") == "0 Module \"balancer\" is already disabled")
        #expect(try balancer("mgr module enable") == "0 ")
        #expect(service.map.forceDisabledModules.isEmpty)
    }
}
