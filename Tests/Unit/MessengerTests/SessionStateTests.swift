import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import NIOEmbedded
import Testing

@testable import Messenger

/// What each step of a handshake, and each message, records in a connection. No socket is open.
@Suite struct SessionStateTests {
    private static let peer = TestAddress.both(4400)
    private let messenger: Messenger
    private let wire: any WireProtocol

    init() throws {
        let keys = TestKeys()
        let configuration = MessengerConfiguration.monitor(
            rank: 0, authServer: keys.server, authClient: keys.monitor("a"))
        messenger = Messenger(group: TestNetwork.group, configuration: configuration, dispatcher: Recorder())
        var v2 = try #require(WirePair(isV1: false, keys: keys, clientType: .mon).client as? WireV2)
        v2.peerType = .mon
        wire = v2
    }

    /// A connection whose socket has the connection's id, and comes from the port with that number.
    private func socket(
        _ id: UInt64, policy: ConnectionPolicy = .statelessServer(), announced: EntityAddressVector? = nil
    ) -> (connection: Connection, transport: Transport) {
        let address = TestAddress.v2(UInt16(id))
        let state = ConnectionState(
            policy: policy, phase: .connecting, peer: EntityName(.client, -1),
            addresses: EntityAddressVector([address]))
        let connection = Connection(
            id: id, messenger: messenger, target: nil, announced: announced, state: state)
        let handler = ConnectionHandler(
            id: id, messenger: messenger, connection: connection, wire: wire, isServer: true, attempt: 0,
            peerAddress: address, counters: LoopCounters())
        let transport = Transport(handler, on: EmbeddedChannel())
        #expect(!connection.attach(transport, attempt: 1, at: address, isV2: true))
        #expect(connection.attach(transport, attempt: 0, at: address, isV2: true))
        return (connection, transport)
    }

    private func accept(
        _ kind: SessionRequest.Kind, over id: UInt64, number: Int64? = nil,
        announced: EntityAddressVector? = nil
    ) throws -> (verdict: Messenger.Verdict, fresh: Connection) {
        let (fresh, transport) = socket(id, announced: announced)
        messenger.registry.withLockedValue { _ = $0.accepting.insert(fresh) }
        let request = SessionRequest(kind: kind, addresses: Self.peer, number: number, globalSeq: id * 10)
        return (try messenger.decide(request, from: fresh, over: transport, wire), fresh)
    }

    private func state(of connection: Connection) -> ConnectionState {
        connection.state.withLockedValue { $0 }
    }

    private func numbers(of connection: Connection) -> [UInt64] {
        let session = state(of: connection).session
        return [session.serverCookie, session.connectSeq, session.peerGlobalSeq, session.inSeq]
    }

    // MARK: The accepting side

    @Test func `a new session takes the peer's name, addresses and numbers`() throws {
        let connection = try accept(.new(clientCookie: 5), over: 1, number: 2).verdict.connection
        #expect(connection.peerName == EntityName(.mon, 2))
        #expect(connection.peerAddresses == Self.peer)
        #expect(!connection.isLossy)
        let state = state(of: connection)
        #expect(state.policy == PolicySet.monitor[.mon])
        #expect([state.session.clientCookie, state.session.peerGlobalSeq] == [5, 10])
        #expect(state.session.serverCookie != 0)
        #expect(messenger.connections == [connection])
        #expect(messenger.registry.withLockedValue { $0.accepting.isEmpty })
    }

    @Test func `a resumed session moves to the new socket, and resends what the peer lacks`() throws {
        let connection = try accept(.new(clientCookie: 5), over: 1).verdict.connection
        for tid: UInt64 in 1...3 { connection.send(ping(tid)) }
        #expect(connection.becameReady(wire, acknowledged: nil, over: 1))
        #expect(connection.takeBatch(over: 1)?.messages.count == 3)
        connection.state.withLockedValue { ($0.isFlushing, $0.isBackingOff) = (true, true) }
        let cookie = numbers(of: connection)[0]

        let (verdict, fresh) = try accept(
            .resumed(clientCookie: 5, serverCookie: cookie, connectSeq: 4, messageSeq: 1), over: 2)
        #expect(verdict.connection === connection)
        #expect(verdict.answer == .resumed(inSeq: 0))
        #expect(numbers(of: connection) == [cookie, 4, 20, 0])
        let moved = state(of: connection)
        #expect(moved.phase == .handshaking)
        #expect(moved.attempt == 1)
        #expect(moved.socketAddress == TestAddress.v2(2))
        #expect([moved.isFlushing, moved.isBackingOff] == [false, false])
        #expect(fresh.isClosed)
        #expect(state(of: fresh).transport == nil)
        #expect(messenger.registry.withLockedValue { $0.accepting.isEmpty })
        #expect(connection.becameReady(wire, acknowledged: nil, over: 2))
        #expect(connection.takeBatch(over: 2)?.messages.map(\.seq) == [2, 3])
    }

    @Test(arguments: [5, 6] as [UInt64])
    func `a peer that opens a session again loses the queued messages only if it has restarted`(
        cookie: UInt64
    ) throws {
        let connection = try accept(.new(clientCookie: 5), over: 1, number: 1).verdict.connection
        connection.send(ping(1))
        #expect(connection.receive(MessageHeader(seq: 7), over: 1))
        let verdict = try accept(.new(clientCookie: cookie), over: 2, number: 2).verdict
        #expect(verdict.isReset == (cookie == 6))
        #expect(state(of: connection).session.hasMessages == (cookie == 5))
        #expect(numbers(of: connection).suffix(2) == [20, 0])
        #expect(connection.peerName.number == 2)
    }

    @Test func `a peer that changes its protocol gets a new connection, and the old one ends`() throws {
        let old = try accept(.new(clientCookie: 5), over: 1).verdict.connection
        old.send(ping(1))
        let (verdict, fresh) = try accept(.v1(connectSeq: 0), over: 2)
        #expect(verdict.connection === fresh)
        #expect(numbers(of: fresh) == [0, 1, 20, 0])
        #expect(messenger.connections == [fresh])
        let ended = state(of: old)
        #expect(ended.phase == .closed)
        #expect(ended.transport == nil)
        #expect(ended.attempt == 1)
        #expect(!ended.session.hasMessages)
    }

    @Test func `a monitor is not accepted at a former address`() {
        let error = #expect(throws: WireError.self) {
            try accept(.new(clientCookie: 5), over: 1, announced: TestAddress.both(3300))
        }
        #expect(error?.description.hasPrefix("this monitor has moved") == true)
    }

    // MARK: The connecting side

    @Test func `each answer to a session request changes the numbers for the next one`() {
        let connection = socket(1, policy: .losslessPeerReuse()).connection
        func answer(_ reply: SessionReply) -> SessionReplyOutcome? {
            connection.apply(reply, messenger, over: 1)
        }
        connection.send(ping(1))
        #expect(
            answer(.accepted(SessionAcceptance(number: 3, globalSeq: 8, serverCookie: 9, connectSeq: 4)))
                == .agreed)
        #expect(connection.receive(MessageHeader(seq: 2), over: 1))
        #expect(numbers(of: connection) == [9, 0, 8, 2])
        #expect(answer(.accepted(SessionAcceptance(number: -1, globalSeq: 8, serverCookie: 9))) == .agreed)
        #expect(connection.peerName.number == 3)

        #expect(answer(.retry(connectSeq: 5)) == .again(isReset: false))
        #expect(answer(.retryGlobal(globalSeq: 1 << 40)) == .again(isReset: false))
        let opening = connection.makeOpening(Self.peer.front, messenger, over: 1)
        #expect(opening?.kind == .resumed(serverCookie: 9))
        #expect([opening?.connectSeq, opening?.globalSeq, opening?.inSeq] == [6, 1 << 40 + 1, 2])

        #expect(answer(.reset(isFull: false)) == .again(isReset: false))
        #expect(numbers(of: connection) == [0, 0, 8, 0])
        #expect(
            connection.makeOpening(Self.peer.front, messenger, over: 1)?.clientCookie == opening?.clientCookie
        )
        #expect(state(of: connection).session.hasMessages)
        #expect(answer(.reset(isFull: true)) == .again(isReset: true))
        #expect(!state(of: connection).session.hasMessages)
    }

    @Test func `an open connection forgets its backoff, and a closed one its socket and messages`() {
        let connection = socket(1, policy: .losslessPeerReuse()).connection
        #expect(connection.socketAddress == TestAddress.v2(1))
        connection.state.withLockedValue { ($0.backoff, $0.lastKeepalive) = (.seconds(3), .distantPast) }
        #expect(connection.becameReady(wire, acknowledged: nil, over: 1))
        #expect(state(of: connection).backoff == .zero)
        #expect(connection.lastKeepalive > .distantPast)
        connection.send(ping(1))
        connection.markDown()
        connection.send(ping(2))
        let closed = state(of: connection)
        #expect(closed.transport == nil)
        #expect(closed.attempt == 1)
        #expect(!closed.session.hasMessages)
    }

    // MARK: Messages

    @Test(arguments: [false, true]) func `only a lossless peer is owed an acknowledgement, once`(
        isLossy: Bool
    ) {
        let connection = socket(1, policy: isLossy ? .lossyClient() : .losslessPeerReuse()).connection
        let isNew = [1, 2, 2].map { connection.receive(MessageHeader(seq: $0), over: 1) }
        #expect(isNew == [true, true, false])
        connection.acknowledgementSent(1, over: 1)
        #expect(connection.takeAcknowledgement(over: 1) == (isLossy ? nil : 2))
        #expect(connection.takeAcknowledgement(over: 1) == nil)
        _ = connection.receive(MessageHeader(seq: 3), over: 1)
        connection.acknowledgementSent(3, over: 1)
        #expect(!connection.owesAcknowledgement)
    }

    @Test func `a batch is limited in messages and bytes, and has a keepalive once`() {
        let connection = socket(1, policy: .lossyClient()).connection
        #expect(connection.becameReady(wire, acknowledged: nil, over: 1))
        connection.sendKeepalive()
        for size in Array(repeating: 1, count: 33) + Array(repeating: 200_000, count: 3) {
            connection.send(ping(1, size: size))
        }
        #expect([connection.waitingBytes, messenger.waitingBytes] == [600_033, 600_033])
        var batches: [OutgoingBatch] = []
        while batches.count < 9, let batch = connection.takeBatch(over: 1) { batches.append(batch) }
        #expect(batches.map(\.messages.count) == [32, 3, 1])
        #expect(batches.map(\.hasKeepalive) == [true, false, false])
        #expect(connection.waitingBytes == 0)
        #expect(state(of: connection).session.sent.isEmpty)
        batches = []
        #expect(messenger.waitingBytes == 0)
    }

    @Test func `shared maps count against the budget, but not as copies`() {
        let budget = OutgoingBudget(maximumBytes: 100)
        var charges = [budget.charge(80, isShared: true), budget.charge(80, isShared: false)]
        #expect([budget.isExceeded, budget.isExceededByCopies] == [true, false])
        charges[0] = budget.charge(80, isShared: false)
        #expect([budget.isExceeded, budget.isExceededByCopies] == [true, true])
        charges.removeLast()
        #expect(budget.waitingBytes == 80)
        extendLifetime(charges)
    }

    @Test func `a throttle limits messages too, and counts each wait`() {
        let throttle = MessageThrottle(name: "test", maximumBytes: 0, maximumMessages: 2)
        let fits = (0..<3).map { _ in throttle.take(10) {} }
        #expect(fits == [true, true, false])
        for _ in 0..<2 { throttle.give(10) }
        #expect([throttle.totals.refused, throttle.totals.woken, throttle.totals.given] == [1, 1, 2])
    }

    @Test(arguments: [false, true])
    func `a peer of msgr v1 may name its own number, but not another type's`(isV2: Bool) {
        let connection = socket(1).connection
        connection.recordPeer(type: .mon, policy: .losslessPeerReuse(), over: 1)
        connection.state.withLockedValue { $0.isV2 = isV2 }
        #expect(!connection.isLossy)
        for (seq, source) in [(UInt64(1), EntityName(.mon, 4)), (2, EntityName(.osd, 5))] {
            #expect(connection.receive(MessageHeader(seq: seq, source: source), over: 1))
        }
        #expect(connection.peerName == EntityName(.mon, isV2 ? -1 : 4))
    }

    @Test func `nothing is sent before a session is open, and several messages cause one flush`() {
        let connection = socket(1, policy: .losslessPeerReuse()).connection
        connection.send(ping(1))
        #expect(state(of: connection).phase == .handshaking)
        #expect(connection.takeBatch(over: 1) == nil)
        #expect(connection.becameReady(wire, acknowledged: nil, over: 1))
        func isFlushDue() -> Bool { connection.state.withLockedValue { "\($0.work())" } != "none" }
        #expect(!isFlushDue())
        _ = connection.takeBatch(over: 1)
        #expect([isFlushDue(), isFlushDue()] == [true, false])
    }

    @Test(arguments: [false, true])
    func `only a lossless session has a cookie, and the accepting side decides which it is`(isLossy: Bool) {
        let connection = socket(1, policy: isLossy ? .lossyClient() : .losslessClient()).connection
        #expect((connection.makeOpening(Self.peer.front, messenger, over: 1)?.clientCookie == 0) == isLossy)
        _ = connection.apply(.accepted(SessionAcceptance(isLossy: !isLossy)), messenger, over: 1)
        #expect(connection.isLossy == !isLossy)
    }

    @Test func `a lossy connection is closed by the first message beyond the limit`() {
        let connection = socket(1).connection
        for _ in 0..<messenger.configuration.maximumQueuedMessages { connection.send(ping(1)) }
        #expect(!connection.isClosed)
        connection.send(ping(1))
        #expect(connection.isClosed)
    }

    @Test func `closing a replaced connection leaves its successor registered`() throws {
        let old = try accept(.new(clientCookie: 5), over: 1).verdict.connection
        let new = try accept(.v1(connectSeq: 0), over: 2).verdict.connection
        old.markDown()
        #expect(messenger.connections == [new])
    }

    @Test func `the oldest unprotected socket is evicted, and only monitors exceed the limit of peers`() {
        var limits = SocketLimits(unauthenticated: 1, peers: 1)
        limits.protectedUnauthenticated = 1
        let budget = SocketBudget(limits)
        #expect([1, 2, 3].map { budget.enter(socket($0).transport)?.id } == [nil, nil, 2])
        #expect(budget.makeEvictable(1)?.id == 3)
        let admitted = [(1, false), (4, false), (5, true)].map { budget.markAuthenticated($0, isMonitor: $1) }
        #expect(admitted == [true, false, true])
        for id: UInt64 in [1, 5] { budget.leave(id) }
        #expect(!budget.isFull)
    }
}
