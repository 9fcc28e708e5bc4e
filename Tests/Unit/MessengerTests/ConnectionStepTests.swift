import CephAuth
import CephCluster
import CephEncoding
import NIOConcurrencyHelpers
import NIOCore
import Testing

@testable import Messenger

/// The changes that each step of a handshake makes to a connection.
@Suite struct ConnectionStepTests {
    private let keys = TestKeys(modes: [.crc])

    private func monitor(_ rank: Int64, isV1: Bool = false) -> OfflineEndpoint {
        OfflineEndpoint(EntityName(.mon, rank), nonce: UInt32(rank + 1), keys: keys, isV1: isV1)
    }

    @Test func `a socket gives its connection an address and a protocol, and starts the handshake`() throws {
        let a = monitor(0)
        let other = try a.accept()
        let connection = a.messenger.connect(to: OfflineEndpoint.addresses(9), type: .mon)
        let transport = Transport(other.handler, on: other.channel)
        #expect(connection.attach(transport, attempt: 1, at: TestAddress.v1(6789), isV2: false))
        #expect(connection.socketAddress == TestAddress.v1(6789))
        #expect(!connection.isV2)
        #expect(connection.state.withLockedValue { $0.phase } == .handshaking)
    }

    @Test func `a closed connection accepts no socket, and no step of the socket that it had`() throws {
        let a = monitor(0)
        let socket = try a.accept()
        let transport = Transport(socket.handler, on: socket.channel)
        socket.connection.state.withLockedValue { $0.phase = .closed }
        #expect(!socket.connection.follow(transport))
        socket.connection.markDown()
        socket.connection.state.withLockedValue { $0.transport = nil }
        let attempt = socket.connection.state.withLockedValue { $0.attempt }
        #expect(!socket.connection.attach(transport, attempt: attempt, at: TestAddress.v2(3300), isV2: true))
        #expect(socket.connection.isClosed)
    }

    @Test func `the peer's type selects the policy of an accepted connection only`() throws {
        let link = try OfflineLink(from: monitor(0), to: monitor(1))
        let policy = ConnectionPolicy.statefulServer()
        for socket in [link.outgoing, link.incoming] {
            socket.connection.recordPeer(type: .mon, policy: policy, over: socket.handler.id)
        }
        #expect(link.incoming.connection.state.withLockedValue { $0.policy } == policy)
        #expect(link.outgoing.connection.state.withLockedValue { $0.policy } == PolicySet.monitor[.mon])
    }

    @Test(arguments: [false, true])
    func `a session is identified by cookies in msgr v2, and by its connect sequence in v1`(isV1: Bool) throws
    {
        let link = try OfflineLink.open(from: monitor(0, isV1: isV1), to: monitor(1, isV1: isV1))
        for socket in [link.outgoing, link.incoming] {
            let session = socket.connection.state.withLockedValue { $0.session }
            #expect((session.clientCookie == 0) == isV1)
            #expect(session.connectSeq == (isV1 ? 1 : 0))
        }
    }

    @Test func `an opened session clears the backoff, and counts as a sign of life`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let connection = a.connect(to: b)
        connection.send(ping(1))
        #expect(connection.state.withLockedValue { $0.backoff } == .milliseconds(200))
        let link = try OfflineLink(from: a, to: b)
        connection.state.withLockedValue { $0.lastKeepalive = .distantPast }
        let began = NIODeadline.now()
        try link.run()
        #expect(connection.lastKeepalive >= began)
        #expect(connection.state.withLockedValue { $0.backoff } == .zero)
    }

    @Test func `an opened session reports the compression of its socket`() throws {
        let link = try OfflineLink(from: monitor(0), to: monitor(1))
        let connection = link.outgoing.connection
        connection.state.withLockedValue { $0.compression = .snappy }
        try link.run()
        #expect(connection.state.withLockedValue { $0.compression } == nil)
    }

    @Test(arguments: [(EntityType.client, true, false), (.client, false, true), (.mon, true, true)])
    func `a server compares the names of its clients, but not those of monitors`(
        type: EntityType, isServer: Bool, isAccepted: Bool
    ) throws {
        let a = monitor(0)
        let connection = try a.accept().connection
        func identity(_ id: String) -> AuthResult {
            AuthResult(entityName: AuthEntityName(type, id), peerType: type)
        }
        connection.state.withLockedValue { state in
            state.peerName.type = type
            state.policy.isServer = isServer
            state.authentication = identity("first")
        }
        #expect(connection.hasPeer(type, identity("first")))
        #expect(connection.hasPeer(type, identity("second")) == isAccepted)
        #expect(!connection.hasPeer(.osd, identity("first")))
    }

    @Test func `waking a connection in its handshake starts no second attempt`() throws {
        let (a, b) = (monitor(0), monitor(1))
        a.connect(to: b).send(ping(1))
        let link = try OfflineLink(from: a, to: b)
        let attempt = link.outgoing.connection.state.withLockedValue { $0.attempt }
        link.outgoing.connection.wake()
        #expect(link.outgoing.connection.state.withLockedValue { $0.attempt } == attempt)
        try link.run()
        #expect(a.events == [.ready])
    }

    @Test func `a session that was closed as its socket became ready is not announced`() throws {
        let (a, b) = (monitor(0), monitor(1))
        let link = try OfflineLink(from: a, to: b)
        while !link.incoming.connection.isReady, try link.step() {}
        // Another thread has closed the connection, and the socket's loop has not heard of it yet.
        link.outgoing.connection.state.withLockedValue { $0.phase = .closed }
        try link.run()
        #expect(a.events.isEmpty)
        #expect(!link.outgoing.isOpen)
    }
}
