import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorHarness
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Tests what happens to the requests of a peer that disconnects.
@Suite struct DisconnectTests {
    private func open(_ type: EntityType, on monitor: Monitor) -> Session {
        let session = Session(connection: ConnectionID(70), name: EntityName(type, 70))
        (session.caps, session.isAuthenticated) = (.allowAll, true)
        monitor.sessionOpened(session)
        return session
    }

    private func setKey(from session: Session, on monitor: Monitor) {
        let command = [#"{"prefix":"config-key set","key":"k","val":"x"}"#]
        monitor.receive(
            MessageEnvelope(MMonCommand(fsid: monitor.monmap.fsid, command: command), tid: 5),
            on: session.connection)
    }

    private func hasKey(_ monitor: Monitor) throws -> Bool {
        try monitor.environment.store.value(of: StoreKey("mon_config_key", "k")) != nil
    }

    @Test func `A command that did not have to wait is committed after its client has disconnected`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let session = open(.client, on: monitor)
        setKey(from: session, on: monitor)
        monitor.sessionClosed(session.connection)
        try environment.advance(by: .seconds(2))
        #expect(try hasKey(monitor))
    }

    @Test(arguments: [EntityType.client, .mon], [true, false])
    func `A waiting command is dropped only if a client has disconnected`(type: EntityType, closes: Bool)
        throws
    {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let session = open(type, on: monitor)
        monitor.turn { monitor.member.joinElection() }
        setKey(from: session, on: monitor)
        if closes { monitor.sessionClosed(session.connection) }
        monitor.turn { monitor.member.startElection() }
        try environment.advance(by: .seconds(2))
        let isDropped = closes && type == .client
        #expect(try hasKey(monitor) != isDropped)
    }

    @Test func `A command that has reached the leader is committed after its client has disconnected`() throws
    {
        let quorum = try SteppedQuorum(settings: [:])
        let peon = quorum.monitors[2]
        let session = open(.client, on: peon)
        setKey(from: session, on: peon)
        peon.sessionClosed(session.connection)
        try quorum.advance(seconds: 2)
        #expect(try hasKey(quorum.monitors[0]))
    }

    @Test func `A monitor that rejoins does not forward the commands of the clients that left it`() throws {
        let quorum = try SteppedQuorum(settings: [:])
        let peon = quorum.monitors[2]
        let session = open(.client, on: peon)
        quorum.isolated = 2
        setKey(from: session, on: peon)
        try quorum.advance(seconds: 40)
        try #require(peon.sessions[session.connection] == nil)
        quorum.isolated = nil
        try quorum.advance(seconds: 30)
        try #require(peon.isInQuorum)
        #expect(try !hasKey(quorum.monitors[0]))
    }
}
