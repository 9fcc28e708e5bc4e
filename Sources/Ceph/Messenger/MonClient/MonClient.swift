import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore

/// A client of a cluster's monitors: it finds one that accepts it, keeps its monmap, and sends commands.
///
/// When it loses its monitor it finds another one and repeats unanswered commands, so no command is lost while
/// the client runs. If the lost monitor had already executed the command, it is executed twice, as with Ceph's
/// own client (src/mon/MonClient.cc).
package final class MonClient: Sendable {
    package typealias Completion = @Sendable (Result<MonClientReply, MonClientError>) -> Void

    let configuration: MonClientConfiguration
    let auth: KeyringAuthClient
    let loop: any EventLoop
    let state: NIOLockedValueBox<State>
    private let messengerBox = NIOLockedValueBox<Messenger?>(nil)

    struct State: Sendable {
        enum Phase: Hashable, Sendable {
            case idle
            /// Connecting or authenticating.
            case hunting
            case open
            case shutDown
        }

        var phase = Phase.idle
        var connection: Connection?
        /// Counts attempts, so that a late timer is recognized.
        var attempt = 0
        /// Attempts that have timed out since a monitor was last found.
        var lateAttempts = 0
        /// Monitors that were not yet tried in this round.
        var candidates: [EntityAddressVector] = []
        /// The address at which the last session ended.
        var lostMonitor: CephEncoding.SocketAddress?
        /// The addresses for which the client has left a msgr v1 connection, until it has a session again.
        var movingTo: EntityAddressVector?
        var monMap: MonMap?
        /// The authentication exchange of msgr v1.
        var exchange: KeyringMessageSession?
        var isAuthenticated = false
        var lastTID: UInt64 = 0
        var pending: [UInt64: Pending] = [:]
        var waiters: [@Sendable (Result<Void, MonClientError>) -> Void] = []
        /// The subscriptions to request from each new monitor.
        var subscriptions: CephMap<String, MMonSubscribe.Item>
        /// Pending `tell` commands, each by its dedicated connection.
        var tells: [Connection: PendingTell] = [:]
    }

    struct Pending: Sendable {
        var command: [String]
        var input: ByteBuffer
        var completion: Completion
    }

    /// - Parameter group: the event loops for the sockets.
    package init(group: any EventLoopGroup, configuration: MonClientConfiguration) {
        self.configuration = configuration
        loop = group.next()
        auth = KeyringAuthClient(
            name: configuration.name, keyring: configuration.keyring, wanted: configuration.services,
            policy: configuration.policy, now: { UTime.now })
        state = NIOLockedValueBox(State(subscriptions: configuration.subscriptions))
        // ceph-mon would take the holder of the `mon.` key for a peer monitor, and never grant it a client's session.
        let type = configuration.name.type == .mon ? .client : configuration.name.type
        var messenger = MessengerConfiguration(
            name: EntityName(type, configuration.number),
            nonce: .random(in: 1...UInt32.max),
            policies: .client, authClient: auth)
        messenger.authPolicy = configuration.policy
        messenger.log = configuration.log
        messenger.readyTimeout = configuration.readyTimeout
        // A client stays on one event loop, so that it never waits for another thread.
        let made = Messenger(group: loop, configuration: messenger, dispatcher: MonClientDispatcher(self))
        messengerBox.withLockedValue { $0 = made }
    }

    /// Creates a client, and waits until a monitor has accepted it.
    package static func connected(
        _ configuration: MonClientConfiguration, _ group: any EventLoopGroup
    ) async throws -> MonClient {
        let client = MonClient(group: group, configuration: configuration)
        try await client.connect()
        return client
    }

    var messenger: Messenger? { messengerBox.withLockedValue { $0 } }

    /// The newest monmap that was received.
    package var monMap: MonMap? { state.withLockedValue { $0.monMap } }
    /// The connection with the current monitor; nil while the client looks for one.
    package var connection: Connection? { state.withLockedValue { $0.phase == .open ? $0.connection : nil } }
    /// The global id that the monitors gave this client; 0 before that.
    package var globalID: UInt64 { auth.globalID }

    // MARK: commands

    /// Waits until a monitor has accepted this client and has sent its monmap.
    package func connect() async throws {
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
            whenOpen { continuation.resume(with: $0.mapError { $0 as any Error }) }
        }
    }

    /// Sends a command and waits for its reply, without a timeout.
    /// - Parameters:
    ///   - json: `{"prefix": "status", "format": "json"}`
    ///   - input: the data that `ceph -i` sends.
    package func command(_ json: String, input: ByteBuffer = ByteBuffer()) async throws -> MonClientReply {
        try await withCheckedThrowingContinuation {
            (continuation: CheckedContinuation<MonClientReply, any Error>) in
            command(json, input: input) { continuation.resume(with: $0.mapError { $0 as any Error }) }
        }
    }

    /// Sends a command without suspending a task.
    /// - Parameter completion: called once, on the connection's event loop, which it must not block.
    package func command(
        _ json: String, input: ByteBuffer = ByteBuffer(), completion: @escaping Completion
    ) {
        let pending = Pending(command: [json], input: input, completion: completion)
        enum Next {
            case send(Connection, MessageEnvelope)
            case hunt
            case wait
            case refuse
        }
        let next: Next = state.withLockedValue { state in
            guard state.phase != .shutDown else { return .refuse }
            state.lastTID += 1
            state.pending[state.lastTID] = pending
            if state.phase == .idle { return .hunt }
            guard state.phase == .open, let connection = state.connection else { return .wait }
            return .send(connection, Self.message(pending, tid: state.lastTID, fsid: state.fsid))
        }
        switch next {
        // The loop may still be sending the commands that have waited for this session.
        case .send(let connection, let message): loop.execute { connection.send(message) }
        case .hunt: hunt()
        case .wait: break
        case .refuse: completion(.failure(.shutDown))
        }
    }

    /// Shuts the client down. Unanswered commands fail.
    package func shutdown() async {
        fail(.shutDown, isFinal: true)
        await messenger?.shutdown()
        messengerBox.withLockedValue { $0 = nil }
    }

    private func whenOpen(_ completion: @escaping @Sendable (Result<Void, MonClientError>) -> Void) {
        let (result, isIdle): (Result<Void, MonClientError>?, Bool) = state.withLockedValue { state in
            switch state.phase {
            case .open: return (.success(()), false)
            case .shutDown: return (.failure(.shutDown), false)
            case .idle, .hunting:
                state.waiters.append(completion)
                return (nil, state.phase == .idle)
            }
        }
        if let result { completion(result) }
        if isIdle { hunt() }
    }

    // MARK: helpers

    static func message(_ pending: Pending, tid: UInt64, fsid: CephUUID) -> MessageEnvelope {
        MessageEnvelope(MMonCommand(fsid: fsid, command: pending.command, data: pending.input), tid: tid)
    }

}

extension MonClient.State {
    var fsid: CephUUID { monMap?.fsid ?? .zero }
}

/// Passes a messenger's events to its client. The client owns the messenger, not the other way round.
private final class MonClientDispatcher: Dispatcher {
    private let client: NIOLockedValueBox<WeakClient>

    private struct WeakClient: Sendable {
        weak var client: MonClient?
    }

    init(_ client: MonClient) { self.client = NIOLockedValueBox(WeakClient(client: client)) }

    private var target: MonClient? { client.withLockedValue { $0.client } }

    func messengerReady(_ connection: Connection) { target?.ready(connection) }
    func received(
        _ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation
    ) { target?.received(message, on: connection) }
    func reset(_ connection: Connection, _ kind: ResetKind) { target?.lost(connection, kind) }
}
