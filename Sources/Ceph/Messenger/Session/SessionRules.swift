import CephEncoding

/// The accepting side's decision about a peer that it knows already (`handle_existing_connection` and
/// `handle_reconnect` in src/msg/async/ProtocolV2.cc, `handle_connect_message_2` in ProtocolV1.cc).
///
/// It is a pure function, so that each race between two sockets is one test case.
enum SessionRules {
    /// The state of the peer's current connection.
    struct Existing: Hashable, Sendable {
        enum Phase: Hashable, Sendable {
            /// Connecting, or about to.
            case connecting
            case ready
            case standby
        }

        var phase: Phase
        var isV2: Bool
        var isLossy: Bool
        /// Whether this side waits for the peer to connect.
        var isServer: Bool
        var clientCookie: UInt64 = 0
        var serverCookie: UInt64 = 0
        var connectSeq: UInt64 = 0
        var peerGlobalSeq: UInt64 = 0
    }

    enum Decision: Hashable, Sendable {
        /// Begin a new session on this socket.
        case open
        /// Begin a new session on this socket, and end the existing connection.
        case replace
        /// Move the existing connection to this socket, with a new session. With `isReset`, queued messages
        /// are lost.
        case takeOver(isReset: Bool)
        /// Resume the existing session on this socket, after the peer's last message.
        case resume(acknowledged: UInt64, connectSeq: UInt64)
        /// msgr v1: resume the session. Both sides then report the last message that they received.
        case continueV1
        /// The peer has to ask again, or to wait for this side's own attempt, which `isWoken` begins at once.
        case answer(SessionReply, isWoken: Bool = false)
        case refuse(String)
    }

    /// - Parameters:
    ///   - existing: nil if the peer is unknown or its connection has ended.
    ///   - policy: the policy for the peer's type.
    ///   - peerPrecedesOwn: whether the peer's address is the lower one. If both sides connect at the same
    ///     time, the connection from the lower address is used.
    static func decide(
        _ request: SessionRequest, existing: Existing?, policy: ConnectionPolicy, peerPrecedesOwn: Bool
    ) -> Decision {
        if policy.isAnonymous {
            if case .resumed = request.kind { return .answer(.reset(isFull: true)) }
            return .open
        }
        switch request.kind {
        case .new(let cookie):
            guard let existing else { return .open }
            guard existing.isV2 else { return .replace }
            return new(cookie, request, existing, policy, peerPrecedesOwn)
        case .resumed(let clientCookie, _, let connectSeq, let messageSeq):
            guard let existing, existing.isV2 else { return .answer(.reset(isFull: true)) }
            guard existing.clientCookie == clientCookie else {
                return .answer(.reset(isFull: policy.checksReset))
            }
            let resumption = Decision.resume(acknowledged: messageSeq, connectSeq: connectSeq)
            return resume(connectSeq, request, existing, peerPrecedesOwn, resumption)
        case .v1(let connectSeq):
            guard let existing else {
                return connectSeq > 0 ? .answer(.reset(isFull: true)) : .open
            }
            guard !existing.isV2 else { return .replace }
            return connect(UInt64(connectSeq), request, existing, policy, peerPrecedesOwn)
        }
    }

    private static func new(
        _ cookie: UInt64, _ request: SessionRequest, _ existing: Existing, _ policy: ConnectionPolicy,
        _ peerPrecedesOwn: Bool
    ) -> Decision {
        // A restarted peer counts from the beginning, so an old number is refused only while the existing
        // socket works.
        if existing.phase == .ready && existing.peerGlobalSeq > request.globalSeq {
            return .refuse("the attempt is older than the peer's existing connection")
        }
        if existing.isLossy { return .replace }
        if existing.serverCookie != 0 && existing.clientCookie != 0 && existing.clientCookie != cookie {
            return .takeOver(isReset: policy.checksReset)
        }
        if existing.clientCookie == cookie || existing.phase != .connecting {
            return .takeOver(isReset: false)
        }
        guard peerPrecedesOwn || existing.isServer else { return .answer(.wait, isWoken: true) }
        return .takeOver(isReset: false)
    }

    private static func resume(
        _ connectSeq: UInt64, _ request: SessionRequest, _ existing: Existing, _ peerPrecedesOwn: Bool,
        _ resumption: Decision
    ) -> Decision {
        // This side was still opening the session that the peer wants to resume, and never learned the
        // result.
        if existing.serverCookie == 0 { return .answer(.reset(isFull: false)) }
        if existing.peerGlobalSeq > request.globalSeq {
            return .answer(.retryGlobal(globalSeq: existing.peerGlobalSeq))
        }
        if existing.connectSeq > connectSeq { return .answer(.retry(connectSeq: existing.connectSeq)) }
        if existing.connectSeq == connectSeq && !peerPrecedesOwn && !existing.isServer {
            // After a partition both sides back off equally, so this side could wait up to `ms_max_backoff` to retry.
            return .answer(.wait, isWoken: true)
        }
        return resumption
    }

    private static func connect(
        _ connectSeq: UInt64, _ request: SessionRequest, _ existing: Existing, _ policy: ConnectionPolicy,
        _ peerPrecedesOwn: Bool
    ) -> Decision {
        if request.globalSeq < existing.peerGlobalSeq {
            return .answer(.retryGlobal(globalSeq: existing.peerGlobalSeq))
        }
        if existing.isLossy { return .replace }
        if connectSeq == 0 && existing.connectSeq > 0 { return .takeOver(isReset: policy.checksReset) }
        if connectSeq < existing.connectSeq { return .answer(.retry(connectSeq: existing.connectSeq)) }
        if connectSeq == existing.connectSeq {
            if existing.phase != .connecting {
                let isNew = policy.checksReset && existing.connectSeq == 0
                return isNew ? .continueV1 : .answer(.retry(connectSeq: existing.connectSeq))
            }
            return peerPrecedesOwn || existing.isServer ? .continueV1 : .answer(.wait, isWoken: true)
        }
        if policy.checksReset && existing.connectSeq == 0 { return .answer(.reset(isFull: true)) }
        return .continueV1
    }
}
