import CephEncoding
import NIOCore

// Opening a session, or resuming one after its last socket broke.

extension WireV2 {
    // MARK: the connecting side

    mutating func open(_ opening: SessionOpening) throws(WireError) {
        guard state == .openingPending else { throw WireError("cannot open a session in state \(state)") }
        switch opening.kind {
        case .new:
            let offer = SessionOffer(
                number: configuration.ownNumber, globalSeq: opening.globalSeq, supported: policy.supported,
                required: required, isLossy: opening.isLossy, cookie: opening.clientCookie)
            state = .opening(isNew: true)
            try send(
                ClientIdentFrame(addresses: opening.addresses, target: opening.target, offer: offer).frame)
        case .resumed(let serverCookie):
            var reconnect = ReconnectFrame()
            reconnect.addresses = opening.addresses
            reconnect.clientCookie = opening.clientCookie
            reconnect.serverCookie = serverCookie
            reconnect.globalSeq = opening.globalSeq
            reconnect.connectSeq = opening.connectSeq
            reconnect.messageSeq = opening.inSeq
            state = .opening(isNew: false)
            try send(reconnect.frame)
        }
    }

    mutating func handleAnswer(_ frame: Frame, isNew: Bool) throws(WireError) -> WireEvent? {
        state = .openingPending
        switch frame.tag {
        case .serverIdent where isNew:
            return try handle(ServerIdentFrame.read(frame.first))
        case .identMissingFeatures where isNew:
            let missing = try NumberFrame.read(frame)
            throw WireError("the peer requires features that this side lacks: \(String(missing, radix: 16))")
        case .sessionReconnectOK where !isNew:
            let seq = try NumberFrame.read(frame)
            state = .ready
            waiting.append(.ready(acknowledged: seq))
            return .sessionAnswered(.resumed(inSeq: seq))
        case .sessionReset where !isNew:
            guard let isFull = frame.first.readableBytesView.first else {
                throw WireError("frame \(frame.tag) is truncated")
            }
            return .sessionAnswered(.reset(isFull: isFull != 0))
        case .sessionRetry where !isNew:
            return .sessionAnswered(.retry(connectSeq: try NumberFrame.read(frame)))
        case .sessionRetryGlobal where !isNew:
            return .sessionAnswered(.retryGlobal(globalSeq: try NumberFrame.read(frame)))
        case .wait:
            return .sessionAnswered(.wait)
        default:
            throw WireError("unexpected frame \(frame.tag) in reply to a session request")
        }
    }

    private mutating func handle(_ ident: ServerIdentFrame) throws(WireError) -> WireEvent? {
        guard ident.addresses.addresses.contains(configuration.peerAddress) else {
            throw WireError("the peer is \(ident.addresses), not \(configuration.peerAddress)")
        }
        let offer = ident.offer
        features = offer.supported.intersection(policy.supported)
        peerNumber = offer.number
        let acceptance = SessionAcceptance(
            addresses: ident.addresses, number: offer.number, globalSeq: offer.globalSeq,
            isLossy: offer.isLossy, serverCookie: offer.cookie)
        state = .ready
        waiting.append(.ready(acknowledged: nil))
        return .sessionAnswered(.accepted(acceptance))
    }

    // MARK: the accepting side

    mutating func handleSessionRequest(_ frame: Frame) throws(WireError) -> WireEvent? {
        switch frame.tag {
        case .clientIdent:
            return try handle(ClientIdentFrame.read(frame.first))
        case .sessionReconnect:
            let reconnect = try ReconnectFrame.read(frame.first)
            state = .sessionPending
            let kind = SessionRequest.Kind.resumed(
                clientCookie: reconnect.clientCookie, serverCookie: reconnect.serverCookie,
                connectSeq: reconnect.connectSeq, messageSeq: reconnect.messageSeq)
            return .sessionRequested(
                SessionRequest(
                    kind: kind, addresses: reconnect.addresses, number: nil, globalSeq: reconnect.globalSeq))
        default:
            throw WireError("unexpected frame \(frame.tag) instead of a session request")
        }
    }

    private mutating func handle(_ ident: ClientIdentFrame) throws(WireError) -> WireEvent? {
        guard let first = ident.addresses.addresses.first, first != EntityAddress() else {
            throw WireError("the peer has no address")
        }
        guard configuration.ownAddresses.addresses.contains(ident.target) else {
            throw WireError("the peer wants to reach \(ident.target); this is \(configuration.ownAddresses)")
        }
        let offer = ident.offer
        peerNumber = offer.number
        let missing = required.subtracting(offer.supported)
        guard missing.isEmpty else {
            try send(NumberFrame.frame(.identMissingFeatures, missing.rawValue))
            return nil
        }
        features = offer.supported.intersection(policy.supported)
        state = .sessionPending
        return .sessionRequested(
            SessionRequest(
                kind: .new(clientCookie: offer.cookie), addresses: ident.addresses, number: offer.number,
                globalSeq: offer.globalSeq))
    }

    mutating func answer(_ answer: SessionReply) throws(WireError) {
        guard state == .sessionPending else {
            throw WireError("cannot answer a session request in state \(state)")
        }
        state = .sessionExpected
        switch answer {
        case .accepted(let acceptance):
            let offer = SessionOffer(
                number: acceptance.number, globalSeq: acceptance.globalSeq, supported: policy.supported,
                required: required, isLossy: acceptance.isLossy, cookie: acceptance.serverCookie)
            try send(ServerIdentFrame(addresses: acceptance.addresses, offer: offer).frame)
            state = .ready
            waiting.append(.ready(acknowledged: nil))
        case .resumed(let inSeq):
            try send(NumberFrame.frame(.sessionReconnectOK, inSeq))
            state = .ready
            waiting.append(.ready(acknowledged: nil))
        case .reset(let isFull):
            try send(Frame(tag: .sessionReset, first: CephEncoder.encode(isFull)))
        case .retry(let connectSeq):
            try send(NumberFrame.frame(.sessionRetry, connectSeq))
        case .retryGlobal(let globalSeq):
            try send(NumberFrame.frame(.sessionRetryGlobal, globalSeq))
        case .wait:
            try send(Frame(tag: .wait))
        }
    }
}
