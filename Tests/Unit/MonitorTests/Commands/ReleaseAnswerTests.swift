import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests replies that Ceph's own tests receive but do not check. The expected values are those of ceph-mon
/// 16.2.15, 18.2.7 and 20.2.4.
@Suite struct ReleaseAnswerTests {

    private func said(
        _ monitor: Monitor, _ prefix: String, _ arguments: [String: CommandValue] = [:]
    ) throws -> String {
        let answer = try monitor.ask(prefix, arguments)
        return "\(answer.code) \(answer.status)"
    }

    @Test(arguments: [CephRelease.pacific, .reef, .tentacle])
    func `since 18 keyring export and import print no status message`(_ release: CephRelease) throws {
        let (monitor, _) = try TestEnvironment.newCluster(release: release)
        _ = try monitor.ask("auth add", ["entity": "client.a", "caps": .strings(["mon", "allow r"])])
        let one = try monitor.ask("auth export", ["entity": "client.a"])
        let answers = [
            one, try monitor.ask("auth export"), try monitor.ask("auth import", input: one.output),
        ]
        #expect(answers.map(\.code) == [0, 0, 0])
        let words = answers.map { String($0.status.prefix(11)) }
        #expect(
            words == (release == .pacific ? ["export auth", "exported ma", "imported ke"] : ["", "", ""]))
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `since 20 the status shows stretch mode`(_ release: CephRelease) throws {
        let (monitor, _) = try TestEnvironment.newCluster(release: release)
        func thirdLine() throws -> Substring {
            String(buffer: try monitor.ask("status").output).split(separator: "\n")[2]
        }
        #expect(try thirdLine().hasPrefix("    health: "))
        monitor.uncommittedMonMap.stretchModeEnabled = true
        #expect(try thirdLine().hasPrefix("    health: "))
        monitor.services.osdMaps.committed.stretchModeEnabled = true
        #expect(try thirdLine().hasPrefix(release == .reef ? "    health: " : "    stretch_mode: ENABLED"))
    }

    @Test func `a monitor reports its uptime in milliseconds`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: .reef)
        try environment.advance(by: monitor.began + .milliseconds(7250) - environment.monotonicTime)
        let status = try monitor.ask("mon_status", ["format": "json"])
        #expect(String(buffer: status.output).contains(#""uptime":7250,"#))
    }

    @Test(arguments: [
        (CephRelease.pacific, 2_449_958_747_317_026_820 as UInt64), (.tentacle, 2_451_647_607_914_708_996),
    ])
    func `monitors require the same features of each other as ceph-mon`(
        _ release: CephRelease, _ bits: UInt64
    )
        throws
    {
        let (monitor, _) = try TestEnvironment.newCluster(release: release)
        #expect(monitor.requiredFeatures.rawValue == bits)
    }

    @Test func `a crimson pool cannot change its PG count or join a tier`() throws {
        let world = try OSDCluster(osds: 3, release: .tentacle)
        world.monitor.services.osdMaps.edit { draft, _ in draft.allowCrimson() }
        let monitor = world.monitor
        #expect(try monitor.ask("osd pool create", ["pool": "c", "crimson": .bool(true)]).code == 0)
        #expect(try monitor.ask("osd pool create", ["pool": "p"]).code == 0)
        #expect(
            try said(monitor, "osd pool set", ["pool": "c", "var": "nopgchange", "val": "false"])
                == "-22 cannot clear FLAG_NOPGCHANGE on a crimson pool")
        let refusal = "-22 pool 'c' is a crimson pool, tiering features are not supported"
        #expect(try said(monitor, "osd tier add", ["pool": "p", "tierpool": "c"]) == refusal)
        #expect(try said(monitor, "osd tier add", ["pool": "c", "tierpool": "p"]) == refusal)
    }

    @Test func `a primary is not chosen from OSDs that its rule uses only for other replicas`() throws {
        let world = try OSDCluster(osds: 2, release: .tentacle)
        let monitor = world.monitor
        let text = """
            device 0 osd.0
            device 1 osd.1
            type 0 osd
            type 1 root
            root fast { id -1 alg straw2 hash 0 item osd.0 weight 1 }
            root slow { id -2 alg straw2 hash 0 item osd.1 weight 1 }
            rule both {
                id 0 type replicated
                step take fast step choose firstn 1 type osd step emit
                step take slow step choose firstn 1 type osd step emit
            }
            """
        let crush = CephEncoder.encode(try CrushMap(text: text))
        #expect(try monitor.ask("osd setcrushmap", input: crush).code == 0)
        _ = try monitor.ask("osd set-require-min-compat-client", ["version": "reef"])
        let made = try monitor.ask("osd pool create", ["pool": "p", "size": .int(2), "rule": "both"])
        #expect(made.code == 0, "\(made.status)")
        let pg = "\(try #require(world.map.pool(named: "p"))).0"
        #expect(
            try said(monitor, "osd pg-upmap-primary", ["pgid": .string(pg), "id": .int(1)])
                == "-22 can't change primary for pg \(pg) to osd.1 - illegal pg after the change")
    }

    @Test(arguments: ["pg repeer", "pg map", "osd force-create-pg", "osd pg-temp"])
    func `since 18 a nonexistent PG is always rejected with the same message`(_ command: String) throws {
        let (monitor, _) = try TestEnvironment.newCluster(release: .reef)
        #expect(try said(monitor, command, ["pgid": "99.0"]) == "-2 pgid '99.0' does not exist")
    }

    @Test func `since 18 a rule that is in use is not called a ruleset`() throws {
        let monitor = try OSDCluster(osds: 2, release: .reef).monitor
        #expect(try monitor.ask("osd pool create", ["pool": "p"]).code == 0)
        #expect(
            try said(monitor, "osd crush rule rm", ["name": "replicated_rule"])
                == "-16 crush rule replicated_rule (0) is in use")
    }

    @Test func `a malformed range is not blocklisted as a single address`() throws {
        let (monitor, _) = try TestEnvironment.newCluster(release: .reef)
        #expect(
            try said(
                monitor, "osd blocklist", ["range": "rnage", "blocklistop": "add", "addr": "10.0.0.0/8"])
                == "-22 Did you mean to specify \"osd blocklist range\"?")
        #expect(monitor.services.osdMaps.committed.blocklist.isEmpty)
    }

    @Test func `a log subscriber is notified of trimmed lines`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        for line in ["one", "two", "three"] { _ = try monitor.ask("log", ["logtext": .strings([line])]) }
        let log = monitor.services.log
        log.firstCommitted = 3
        let session = Session(connection: ConnectionID(7), name: EntityName(.client, 7))
        session.subscribe(to: "log-info", Subscription(next: 2, isOneTime: false))
        log.checkSubscriptions(of: session)
        let news = try #require(environment.sent.last?.message.body as? MLog)
        #expect(news.entries.first?.message == "skipped log messages from 2 to 3")
        #expect(news.entries.first?.priority == .warn)
    }
}
