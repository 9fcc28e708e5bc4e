import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

@Suite struct LogLineTests {
    @Test func `a monitor without a quorum logs the missing monitors every 30 seconds`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let name = monitor.name
        for other in ["y", "z"] {
            let address =
                EntityAddressVector("[v2:127.0.0.2:330\(other == "y" ? 1 : 2)/0]") ?? EntityAddressVector()
            monitor.uncommittedMonMap.add(MonInfo(name: other, publicAddresses: address))
        }
        environment.lines = []
        monitor.member.bootstrap()
        try environment.advance(by: .seconds(70))
        let lines = environment.lines.filter { $0.contains("quorum") }
        #expect(lines.first == "looking for a quorum: probing mon.y, mon.z")
        let missing =
            "No quorum: 2 of 3 monitors are required. mon.y at v2:127.0.0.2:3301/0 has not answered. "
            + "mon.z at v2:127.0.0.2:3302/0 has not answered."
        #expect(lines.dropFirst() == [missing, missing])
        #expect(
            monitor.logPrefix(for: .mon) == "mon.\(name)@\(monitor.rank)(probing) e\(monitor.monmap.epoch) ")
    }

    @Test func `audit lines follow a change of the session's identity`() throws {
        let session = Session(connection: ConnectionID(0), name: EntityName(.client, 1))
        #expect(session.auditPrefix.hasPrefix("from='client.1 "))
        session.name = EntityName(.client, 2)
        #expect(session.auditPrefix.hasPrefix("from='client.2 "))
        session.authName = AuthEntityName(.client, "rbd")
        #expect(session.auditPrefix.hasSuffix("' entity='client.rbd' "))
        session.addresses = try #require(EntityAddressVector("[v2:127.0.0.2:3301/0]"))
        #expect(session.auditPrefix.contains("127.0.0.2:3301"))
    }

    /// Operators search for the same words as in ceph-mon's log.
    @Test func `a request is logged with its command, but without secrets`() {
        var message = MMonCommand()
        message.command = [#"{"prefix": "osd pool create", "pool": "POOL1"}"#]
        #expect(
            MessageEnvelope(message).logged
                == #"mon_command({"prefix": "osd pool create", "pool": "POOL1"} v 0)"#)
        message.command = [#"{"prefix": "config-key set", "key": "a", "val": "b"}"#]
        #expect(MessageEnvelope(message).logged == "mon_command([{prefix=config-key set, …}] v 0)")
        #expect(MessageEnvelope(MMonSubscribe()).logged == "MMonSubscribe")
    }

    @Test func `at level 10 the log shows what the monitor does, and no secrets`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        environment.lines = []
        _ = try monitor.ask("config-key set", ["key": "color", "val": "secret"])
        // Debug lines are not even formatted at the default level.
        #expect(!environment.lines.contains { $0.contains("proposes") })
        environment.logLevel = 20
        _ = try monitor.ask("config-key set", ["key": "color", "val": "secret"])
        monitor.member.bootstrap()
        try environment.advance(by: .seconds(1))
        for part in ["config-key set", " proposes ", "begin for", "is committed"] {
            #expect(environment.lines.contains { $0.contains(part) }, "\(part)")
        }
        #expect(!environment.lines.contains { $0.contains("secret") })
    }

    @Test(arguments: [
        (CephRelease.reef, #"cmd=[{"prefix": "fsid"}]: dispatch"#),
        (.tentacle, #"cmd={"prefix": "fsid"} : dispatch"#),
    ])
    func `an audit line has the format of the cluster's release`(release: CephRelease, ending: String) throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster(release: release)
        let session = Session(connection: ConnectionID(11), name: EntityName(.client, 11))
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        let command = MMonCommand(fsid: monitor.monmap.fsid, command: [#"{"prefix": "fsid"}"#])
        monitor.receive(MessageEnvelope(command, tid: 1), on: session.connection)
        try environment.advance(by: .seconds(10))
        #expect(environment.clusterLog.contains { $0.message.hasSuffix(ending) })
    }

    /// Health probes run every few seconds, and must not cost a log commit each time.
    @Test func `the audit log records tell commands at once, and batches read-only ones`()
        throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster()
        func lines() -> [String] {
            environment.clusterLog.filter { $0.message.contains("admin socket") }
                .map { "\($0.priority) \($0.message)" }
        }
        let who = "from='admin socket' entity='admin socket'"
        let question = CommandArguments(prefix: "sessions", ["format": "json"])
        monitor.auditTell(question, .dispatch)
        try environment.advance(by: .seconds(2))
        #expect(lines().isEmpty)
        try environment.advance(by: .seconds(5))
        #expect(lines() == ["[DBG] \(who) cmd='sessions' args=[json]: dispatch"])

        let change = CommandArguments(prefix: "sync_force", ["yes_i_really_mean_it": .bool(true)])
        monitor.auditTell(question, .finished)
        monitor.auditTell(change, .finished)
        monitor.auditTell(CommandArguments(prefix: "version"), .dispatch)
        try environment.advance(by: .seconds(2))
        #expect(
            lines().dropFirst() == [
                "[DBG] \(who) cmd=sessions args=[json]: finished",
                "[INF] \(who) cmd=sync_force args=[1]: finished",
            ])
    }
}
