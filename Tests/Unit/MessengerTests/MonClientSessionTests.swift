import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import Foundation
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Messenger

/// What a client does besides sending commands to its monitor.
@Suite(.ownThreads) struct MonClientSessionTests {
    private typealias Cluster = MonClientTests.Cluster

    @Test(arguments: [false, true])
    func `a command for one daemon has a connection of its own, which ends with the reply`(isV1: Bool)
        async throws
    {
        let cluster = try await Cluster(1)
        let client = cluster.client()
        try await client.connect()
        let addresses = TestAddress.only(isV1, of: cluster.messengers[0].ownAddresses)
        let reply = try await client.tell(.mon, at: addresses, "{}", input: ByteBuffer(string: "input"))
        #expect(reply == MonClientReply(code: 0, status: "{}", output: ByteBuffer(string: "input")))
        #expect(client.messenger?.connections == client.connection.map { [$0] })
        await client.shutdown()
        client.hunt()
        await #expect(throws: MonClientError.shutDown) { try await client.connect() }
        await #expect(throws: MonClientError.shutDown) { try await client.tell(.mon, at: addresses, "{}") }
        await cluster.shutdown()
    }

    @Test(arguments: [MonClientError.interrupted, .shutDown])
    func `an unanswered command for one daemon ends with its task, or with the client`(error: MonClientError)
        async throws
    {
        let cluster = try await Cluster(1)
        cluster.scripts[0].state.withLockedValue { $0.isMute = true }
        let client = cluster.client()
        try await client.connect()
        let addresses = cluster.messengers[0].ownAddresses
        let task = Task(executorPreference: OwnThreads.executor) {
            try await client.tell(.mon, at: addresses, "{}")
        }
        try await eventually("the command has arrived") {
            cluster.scripts[0].state.withLockedValue { $0.commands } == ["{}"]
        }
        if error == .shutDown { await client.shutdown() } else { task.cancel() }
        await #expect(throws: error) { try await task.value }
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a ping gets the status of a running monitor, and nothing from a stopped one`() async throws {
        let cluster = try await Cluster(1)
        let ping = MonitorPing(cluster.client().configuration)
        let addresses = cluster.messengers[0].ownAddresses
        #expect(await ping.ask(addresses, TestNetwork.group, timeout: .seconds(60)) == "scripted")
        await cluster.shutdown()
        #expect(await ping.ask(addresses, TestNetwork.group) == nil)
    }

    @Test func `a monitor that accepts a socket and says nothing is given up`() async throws {
        let cluster = try await Cluster(1)
        let silent = try await ServerBootstrap(group: TestNetwork.group).bind(host: "127.0.0.1", port: 0)
            .get()
        let addresses = EntityAddressVector([TestAddress.v2(UInt16(try #require(silent.localAddress?.port)))])
        let client = cluster.client {
            $0.discovered = [MonInfo(name: "last", publicAddresses: $0.monitors[0], priority: 1, weight: 0)]
            $0.monitors.append(addresses)
            $0.huntInterval = .milliseconds(300)
        }
        #expect(try await client.command(MonClientTests.status).code == 0)
        #expect(client.state.withLockedValue { $0.attempt } >= 2)
        #expect(client.state.withLockedValue { $0.lateAttempts } == 0)
        await client.shutdown()
        await cluster.shutdown()
        try await silent.close()
    }

    @Test func `a client sends keepalives, and resumes its subscriptions with the next session`() async throws
    {
        let cluster = try await Cluster(1)
        let sessions = NIOLockedValueBox(0)
        let client = cluster.client {
            $0.pingInterval = .milliseconds(10)
            $0.subscriptions = ["osdmap": MMonSubscribe.Item(start: 3)]
            $0.onSession = { sessions.withLockedValue { $0 += 1 } }
        }
        try await client.connect()
        let connection = try #require(client.connection)
        try await eventually("a keepalive is acknowledged") {
            !connection.lastKeepaliveAcknowledgement.isZero
        }
        client.received("osdmap", upTo: 7)
        client.lost(connection, .lossy)
        _ = try await client.command(MonClientTests.status)
        let asked = cluster.scripts[0].state.withLockedValue { $0.subscriptions }
        #expect(asked == [["monmap": 0, "osdmap": 3], ["monmap": 2, "osdmap": 8]])
        #expect(sessions.withLockedValue { $0 } == 2)
        #expect(connection.isClosed)
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test(arguments: [nil, EntityAddress.Kind.legacy])
    func `a wrong key fails the commands, as does a lack of monitors`(kind: EntityAddress.Kind?) async throws
    {
        let cluster = try await Cluster(1)
        let impostor = cluster.client {
            $0.onlyKind = kind
            $0.keyring = KeyRing(TestKeys().keys.data)
        }
        await #expect(throws: MonClientError.authentication(errno: 13)) { try await impostor.command("{}") }
        let lost = cluster.client { $0.monitors = [] }
        await #expect(throws: MonClientError.noMonitors) { try await lost.connect() }
        for client in [impostor, lost] { await client.shutdown() }
        await cluster.shutdown()
    }

    @Test func `a client reconnects when its ping timeout expires`() async throws {
        let cluster = try await Cluster(1)
        let client = cluster.client { ($0.pingInterval, $0.pingTimeout) = (.milliseconds(10), .zero) }
        try await client.connect()
        try await eventually("the client has returned") {
            cluster.scripts[0].state.withLockedValue { $0.subscriptions.count > 1 }
        }
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a session outlives the timeout of its hunt, and the loss of another connection`() async throws
    {
        let cluster = try await Cluster(1)
        let client = cluster.client { $0.huntInterval = .milliseconds(200) }
        try await client.connect()
        let session = try #require(client.connection)
        client.lost(try #require(client.messenger).connect(to: session.peerAddresses, type: .mon), .lossy)
        try await OwnThreads.sleep(for: .milliseconds(300))
        #expect(client.connection == session)
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test(arguments: [nil, EntityAddress.Kind.legacy])
    func `commands that wait for a session are sent once`(kind: EntityAddress.Kind?) async throws {
        let cluster = try await Cluster(1)
        let client = cluster.client { $0.onlyKind = kind }
        let count = NIOLockedValueBox(0)
        // One command per millisecond meets every step of the handshake.
        for number in 0..<50 {
            client.command("\(number)") { _ in count.withLockedValue { $0 += 1 } }
            try await OwnThreads.sleep(for: .milliseconds(1))
        }
        try await eventually("all commands have replies") { count.withLockedValue { $0 } == 50 }
        let commands = cluster.scripts[0].state.withLockedValue { $0.commands }
        #expect(commands.compactMap { Int($0) }.sorted() == Array(0..<50))
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a monitor that sends an unreadable monmap is left`() async throws {
        let cluster = try await Cluster(1)
        let lines = NIOLockedValueBox<[String]>([])
        let client = cluster.client { $0.log = { _, line in lines.withLockedValue { $0.append(line) } } }
        try await client.connect()
        let session = try #require(client.connection)
        client.received(MessageEnvelope(MMonMap(monMap: ByteBuffer(string: "x"))), on: session)
        #expect(session.isClosed)
        #expect(lines.withLockedValue { $0 }.contains { $0.hasPrefix("cannot decode the monmap") })
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a command that is issued as the session opens follows those that have waited`() async throws {
        let cluster = try await Cluster(1)
        let (opening, issued) = (DispatchSemaphore(value: 0), DispatchSemaphore(value: 0))
        let client = cluster.client {
            $0.onSession = {
                opening.signal()
                _ = issued.wait(timeout: .now() + 60)
            }
        }
        Thread.detachNewThread {
            _ = opening.wait(timeout: .now() + 60)
            client.command("second") { _ in }
            issued.signal()
        }
        _ = try await client.command("first")
        _ = try await client.command("third")
        #expect(cluster.scripts[0].state.withLockedValue { $0.commands } == ["first", "second", "third"])
        await client.shutdown()
        await cluster.shutdown()
    }
}
