import CephEncoding
import CephMessages
import Testing

@testable import Messenger

/// Tests the accepting side's decisions at their boundaries, and the bookkeeping of a session's messages.
@Suite struct SessionDecisionTests {
    private typealias Existing = SessionRules.Existing
    private static let wait = SessionRules.Decision.answer(.wait, isWoken: true)

    /// The decision about a peer with the higher address, which loses a connection race.
    private func decide(
        _ kind: SessionRequest.Kind, globalSeq: UInt64 = 10, policy: ConnectionPolicy = .losslessPeerReuse(),
        _ change: (inout Existing) -> Void = { _ in }
    ) -> SessionRules.Decision {
        var existing = Existing(
            phase: .connecting, isV2: true, isLossy: false, isServer: false, clientCookie: 1, serverCookie: 2,
            connectSeq: 3, peerGlobalSeq: 10)
        if case .v1 = kind { existing.isV2 = false }
        change(&existing)
        let request = SessionRequest(kind: kind, addresses: EntityAddressVector(), globalSeq: globalSeq)
        return SessionRules.decide(request, existing: existing, policy: policy, peerPrecedesOwn: false)
    }

    private func resumed(_ connectSeq: UInt64) -> SessionRequest.Kind {
        .resumed(clientCookie: 1, serverCookie: 2, connectSeq: connectSeq, messageSeq: 30)
    }

    @Test func `a request with the last global sequence number is not outdated`() {
        #expect(decide(.new(clientCookie: 1)) { $0.phase = .ready } == .takeOver(isReset: false))
        #expect(decide(resumed(4)) == .resume(acknowledged: 30, connectSeq: 4))
        #expect(decide(.v1(connectSeq: 4)) == .continueV1)
    }

    @Test func `a lossy connection is replaced by the peer's next one`() {
        #expect(decide(.new(clientCookie: 9)) { $0.isLossy = true } == .replace)
        #expect(decide(.v1(connectSeq: 4)) { $0.isLossy = true } == .replace)
    }

    @Test func `a session cannot be resumed over another protocol or with a stateless server`() {
        #expect(decide(resumed(4)) { $0.isV2 = false } == .answer(.reset(isFull: true)))
        #expect(decide(resumed(4), policy: .statelessServer()) == .answer(.reset(isFull: true)))
        #expect(decide(.new(clientCookie: 1)) { $0.isV2 = false } == .replace)
    }

    @Test func `a different cookie means a restart only if both sides had cookies`() {
        let new = SessionRequest.Kind.new(clientCookie: 9)
        #expect(decide(new) == .takeOver(isReset: true))
        #expect(decide(new) { $0.clientCookie = 0 } == Self.wait)
        #expect(decide(new) { $0.serverCookie = 0 } == Self.wait)
    }

    @Test func `there is no race with the peer's own session, or while this side is not connecting`() {
        #expect(decide(.new(clientCookie: 1)) == .takeOver(isReset: false))
        let idle = decide(.new(clientCookie: 9)) {
            $0.serverCookie = 0
            $0.phase = .standby
        }
        #expect(idle == .takeOver(isReset: false))
    }

    @Test func `a side that never connects loses every race`() {
        let new = decide(.new(clientCookie: 9)) {
            $0.serverCookie = 0
            $0.isServer = true
        }
        #expect(new == .takeOver(isReset: false))
        #expect(decide(resumed(3)) { $0.isServer = true } == .resume(acknowledged: 30, connectSeq: 3))
        #expect(decide(.v1(connectSeq: 3)) { $0.isServer = true } == .continueV1)
    }

    @Test(arguments: [false, true])
    func `an unused session of msgr v1 follows the policy's check for resets`(checksReset: Bool) {
        let policy: ConnectionPolicy = checksReset ? .losslessPeerReuse() : .losslessPeer()
        func decision(_ connectSeq: UInt32) -> SessionRules.Decision {
            decide(.v1(connectSeq: connectSeq), policy: policy) {
                $0.connectSeq = 0
                $0.phase = .standby
            }
        }
        #expect(decision(0) == (checksReset ? .continueV1 : .answer(.retry(connectSeq: 0))))
        #expect(decision(1) == (checksReset ? .answer(.reset(isFull: true)) : .continueV1))
    }

    @Test(arguments: [false, true], [false, true])
    func `only a lossy server that registers no clients is anonymous`(isLossy: Bool, isServer: Bool) {
        for registers in [false, true] {
            let policy = ConnectionPolicy(
                isLossy: isLossy, isServer: isServer, standsBy: false, checksReset: false,
                registersLossyClients: registers)
            let isAnonymous = [isLossy, isServer, registers] == [true, true, false]
            #expect((decide(.new(clientCookie: 1), policy: policy) == .open) == isAnonymous)
        }
    }

    @Test(arguments: [nil, CephFeatures.own])
    func `a queued message keeps its own source, or gets the sender's name`(features: CephFeatures?) {
        let own = EntityName(.mon, 0)
        func source(of envelope: MessageEnvelope) -> EntityName {
            QueuedMessage(envelope, madeFor: features).encoded(.own, seq: 1, source: own).header.source
        }
        var forwarded = ping(1)
        forwarded.source = EntityName(.osd, 4)
        #expect(source(of: forwarded) == EntityName(.osd, 4))
        #expect(source(of: ping(1)) == own)
    }

    @Test func `a socket that breaks during a resend leaves all messages their order and numbers`() {
        var session = MessengerSession()
        for tid: UInt64 in 1...3 {
            session.queue.append(OutgoingQueue.Item(.single(ping(tid)), size: 0, nil), priority: 127)
            _ = session.next(isLossy: false)
        }
        session.interrupt()
        _ = session.next(isLossy: false)
        session.interrupt()
        var headers: [MessageHeader] = []
        while let sent = session.next(isLossy: false) {
            headers.append(sent.item.message.encoded(.own, seq: sent.seq, source: EntityName(.mon, 0)).header)
        }
        #expect(headers.map(\.tid) == [1, 2, 3])
        #expect(headers.map(\.seq) == [1, 2, 3])
    }
}
