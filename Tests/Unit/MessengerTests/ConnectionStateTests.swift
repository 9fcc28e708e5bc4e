import CephEncoding
import NIOCore
import Testing

@testable import Messenger

/// The life of a connection between its sockets.
@Suite struct ConnectionStateTests {
    private func state(_ policy: ConnectionPolicy, _ phase: ConnectionState.Phase) -> ConnectionState {
        ConnectionState(
            policy: policy, phase: phase, peer: EntityName(.mon, 1), addresses: TestAddress.both(3300))
    }

    private func lose(_ state: inout ConnectionState, mustWait: Bool = false) -> ConnectionState.Loss {
        state.loseTransport(initialBackoff: .seconds(1), maximumBackoff: .seconds(5), mustWait: mustWait)
    }

    private func decide(
        _ kind: SessionRequest.Kind, globalSeq: UInt64 = 10, _ change: (inout SessionRules.Existing) -> Void
    ) -> SessionRules.Decision {
        var existing = SessionRules.Existing(
            phase: .ready, isV2: true, isLossy: false, isServer: false, clientCookie: 1, serverCookie: 2,
            connectSeq: 3, peerGlobalSeq: 10)
        change(&existing)
        let request = SessionRequest(kind: kind, addresses: TestAddress.both(3300), globalSeq: globalSeq)
        return SessionRules.decide(
            request, existing: existing, policy: .losslessPeerReuse(), peerPrecedesOwn: false)
    }

    @Test func `the pause between failed attempts doubles up to its maximum, and each attempt has a number`()
    {
        var state = state(.lossyClient(), .connecting)
        let losses = (0..<5).map { _ in lose(&state) }
        #expect(losses == [1, 2, 4, 5, 5].map { .reconnect(after: .seconds($0)) })
        #expect(state.attempt == 5)
        #expect(state.phase == .connecting)
    }

    @Test func `a peer that waits cuts the pause short, unless its own attempt is to win`() {
        var state = state(.losslessClient(), .connecting)
        _ = lose(&state)
        #expect("\(state.wake())" == "connect")
        #expect(state.attempt == 2)
        #expect("\(state.wake())" == "none")
        #expect(lose(&state, mustWait: true) == .reconnect(after: .seconds(5)))
        #expect("\(state.wake())" == "none")
    }

    @Test func `an open lossy connection ends with its socket, and a lossless one reconnects at once`() {
        var lossy = state(.lossyClient(), .ready)
        #expect(lose(&lossy) == .ended)
        #expect(lossy.existing == nil)
        #expect("\(lossy.requestKeepalive())" == "none")
        #expect(!lossy.wantsKeepalive)

        var lossless = state(.losslessClient(), .ready)
        lossless.backoff = .seconds(4)
        lossless.socketAddress = TestAddress.v2(3300)
        lossless.isFlushing = true
        #expect(lose(&lossless) == .reconnect(after: .zero))
        #expect(lossless.session.connectSeq == 1)
        #expect(lossless.socketAddress == EntityAddress())
        #expect(!lossless.isFlushing)
    }

    @Test(arguments: [0, 7] as [UInt64])
    func `an idle peer reconnects when it has something to send, and a server never does`(cookie: UInt64) {
        var peer = state(.losslessPeerReuse(), .ready)
        peer.session.serverCookie = cookie
        #expect(lose(&peer) == .standby)
        #expect("\(peer.requestKeepalive())" == "connect")
        #expect(peer.phase == .connecting)
        #expect(peer.session.connectSeq == (cookie == 0 ? 0 : 1))

        var server = state(.statefulServer(), .ready)
        #expect(lose(&server) == .standby)
        #expect("\(server.requestKeepalive())" == "none")
        #expect(server.phase == .standby)
    }

    @Test func `a new session counts from the beginning, and drops duplicates`() {
        var session = MessengerSession()
        let isNew = [1, 1, 3, 2].map { session.receive($0) }
        #expect(isNew == [true, false, true, false])
        session.unacknowledged = 2
        session.resume(acknowledged: 9)
        session.begin()
        #expect([session.inSeq, session.outSeq] == [0, 0])
        #expect(session.unacknowledged == 0)
    }

    @Test func `a peer that changes its protocol, or had a lossy connection, starts afresh`() {
        let resumed = SessionRequest.Kind.resumed(
            clientCookie: 1, serverCookie: 2, connectSeq: 4, messageSeq: 6)
        #expect(decide(.new(clientCookie: 1)) { $0.isV2 = false } == .replace)
        #expect(decide(resumed) { $0.isV2 = false } == .answer(.reset(isFull: true)))
        #expect(decide(.v1(connectSeq: 4)) { _ in } == .replace)
        #expect(decide(.new(clientCookie: 1)) { $0.isLossy = true } == .replace)
        #expect(decide(.v1(connectSeq: 4)) { ($0.isV2, $0.isLossy) = (false, true) } == .replace)
    }

    @Test func `an attempt is outdated only if its number is below that of the existing connection`() {
        let resumed = SessionRequest.Kind.resumed(
            clientCookie: 1, serverCookie: 2, connectSeq: 4, messageSeq: 6)
        #expect(decide(resumed) { _ in } == .resume(acknowledged: 6, connectSeq: 4))
        #expect(decide(resumed, globalSeq: 9) { _ in } == .answer(.retryGlobal(globalSeq: 10)))
        #expect(decide(.v1(connectSeq: 4)) { $0.isV2 = false } == .continueV1)
        #expect(decide(.new(clientCookie: 1)) { _ in } == .takeOver(isReset: false))
        #expect(decide(.new(clientCookie: 1)) { $0.phase = .connecting } == .takeOver(isReset: false))
    }
}
