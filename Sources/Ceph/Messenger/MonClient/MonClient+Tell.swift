import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore

// Commands for single daemons.

extension MonClient {
    /// A `tell` command that awaits its reply.
    struct PendingTell: Sendable {
        let message: MessageEnvelope
        /// The authentication exchange with a msgr v1 monitor, which authenticates clients by messages.
        var exchange: KeyringMessageSession?
        let completion: Completion
    }

    /// Sends a command to one daemon, over a connection of its own, and waits for the reply until the task is
    /// cancelled. The command is never sent twice.
    /// - Parameters:
    ///   - type: one of ``MonClientConfiguration/services``; their tickets are obtained by
    ///     ``connect()``.
    ///   - json: `{"prefix": "perf dump"}`
    /// - Throws: ``MonClientError``
    package func tell(
        _ type: EntityType, at addresses: EntityAddressVector, _ json: String,
        input: ByteBuffer = ByteBuffer()
    ) async throws -> MonClientReply {
        let isCancelled = NIOLockedValueBox(false)
        let tid = state.withLockedValue { state in
            state.lastTID += 1
            return state.lastTID
        }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { continuation in
                // Connect on the connection's event loop, so that no event is delivered too early.
                loop.execute { [self] in
                    let message = MCommand(fsid: monMap?.fsid ?? .zero, command: [json], data: input)
                    let pending = PendingTell(message: MessageEnvelope(message, tid: tid)) {
                        continuation.resume(with: $0.mapError { $0 as any Error })
                    }
                    guard let messenger, !isCancelled.withLockedValue({ $0 }) else {
                        return pending.completion(.failure(.shutDown))
                    }
                    let connection = messenger.connect(to: addresses, type: type)
                    state.withLockedValue { $0.tells[connection] = pending }
                }
            }
        } onCancel: {
            isCancelled.withLockedValue { $0 = true }
            loop.execute { [self] in
                let pending = state.withLockedValue { $0.tells.first { $0.value.message.tid == tid }?.key }
                if let pending { finishTell(pending, .failure(.interrupted)) }
            }
        }
    }

    /// - Returns: whether the connection belongs to a `tell` command.
    func beginTell(_ connection: Connection) -> Bool {
        let (isMine, first) = state.withLockedValue { state -> (Bool, MessageEnvelope?) in
            guard let pending = state.tells[connection] else { return (false, nil) }
            guard connection.peerType == .mon, !connection.isV2 else { return (true, pending.message) }
            let exchange = auth.makeMessageSession()
            state.tells[connection]?.exchange = exchange
            return (true, Self.opening(of: exchange, state))
        }
        if let first { connection.send(first) }
        return isMine
    }

    /// Sends the pending `tell` command once a msgr v1 monitor has authenticated this client.
    func sendTell(_ connection: Connection) -> Bool {
        guard let pending = state.withLockedValue({ $0.tells[connection] }) else { return false }
        connection.send(pending.message)
        return true
    }

    func endTell(_ connection: Connection, _ kind: ResetKind) -> Bool {
        switch kind {
        case .authenticationFailed(let errno):
            finishTell(connection, .failure(.authentication(errno: errno)))
        case .refused: finishTell(connection, .failure(.notRunning))
        case .lossy, .remote: finishTell(connection, .failure(.interrupted))
        }
    }

    @discardableResult
    func finishTell(_ connection: Connection, _ result: Result<MonClientReply, MonClientError>) -> Bool {
        guard let pending = state.withLockedValue({ $0.tells.removeValue(forKey: connection) }) else {
            return false
        }
        connection.markDown()
        pending.completion(result)
        return true
    }

    func endAllTells(_ error: MonClientError) {
        for connection in state.withLockedValue({ $0.tells.keys }) { finishTell(connection, .failure(error)) }
    }

    // MARK: subscriptions

    /// Records that a subscription is current up to `version`, so that the next monitor resumes after it.
    package func received(_ subscription: String, upTo version: UInt64) {
        state.withLockedValue { $0.subscriptions[subscription]?.start = version &+ 1 }
    }
}
