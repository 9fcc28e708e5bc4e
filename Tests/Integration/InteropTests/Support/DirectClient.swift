import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import Foundation
import Messenger
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport

/// A client of a single monitor, which neither fails over nor resends. It may have no key, or claim an entity
/// type that its key does not allow.
final class DirectClient: Dispatcher {
    struct Identity: Sendable {
        var entity: AuthEntityName
        /// Nil for a client that does not authenticate, and sends its messages immediately over msgr v1.
        var keyring: KeyRing?
        var says: EntityType
        /// The number in a daemon's name, such as 3 for osd.3.
        var number: Int64 = 0
        /// Tells the processes of a daemon apart; nil for a random one.
        var nonce: UInt32?
        /// The addresses that a daemon announces. The client does not listen there.
        var addresses: EntityAddressVector?
        /// The features that the client announces.
        var features = CephFeatures.own

        /// The identity of `client.admin`.
        static func admin(of cluster: OwnCluster) throws -> Identity {
            let keyring = try Data(contentsOf: URL(fileURLWithPath: "\(cluster.directory.path)/keyring"))
            return Identity(
                entity: AuthEntityName(.client, "admin"),
                keyring: try KeyRing(bytes: ByteBuffer(bytes: keyring)), says: .client)
        }
    }

    private struct State: Sendable {
        var connection: Connection?
        var exchange: KeyringMessageSession?
        var opening: CheckedContinuation<Bool, Never>?
        var isOpen = false
        var hasEnded = false
        var lastTID: UInt64 = 1000
        var waiting: [UInt64: CheckedContinuation<(any CephMessage)?, Never>] = [:]
        var answers: [MessageEnvelope] = []
    }

    static let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let group: any EventLoopGroup
    private let identity: Identity
    private let auth: KeyringAuthClient
    private let state = NIOLockedValueBox(State())
    private let messenger = NIOLockedValueBox<Messenger?>(nil)

    private init(_ identity: Identity, _ group: any EventLoopGroup) {
        self.identity = identity
        self.group = group
        auth = KeyringAuthClient(
            name: identity.entity, keyring: identity.keyring ?? KeyRing(),
            now: { UTime(seconds: UInt32(clamping: Int(Date().timeIntervalSince1970))) })
    }

    /// Connects to the monitor at an address.
    /// - Returns: nil if the monitor rejects the client or does not reply in time.
    static func connected(
        _ identity: Identity, to address: EntityAddress, within limit: TimeAmount = .seconds(10),
        group: any EventLoopGroup = DirectClient.group
    ) async -> DirectClient? {
        let client = DirectClient(identity, group)
        let isOpen = await withCheckedContinuation { opening in
            client.state.withLockedValue { $0.opening = opening }
            client.connect(to: address, within: limit)
        }
        if isOpen { return client }
        await client.shutDown()
        return nil
    }

    /// Connects a client that the monitor must accept. A monitor refuses logins while it has no quorum or no global ids, so this
    /// retries as librados does.
    static func admitted(_ identity: Identity, to address: EntityAddress) async throws -> DirectClient {
        var timeout = Timeout(30)
        while !timeout.isOver() {
            if let client = await connected(identity, to: address) { return client }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw OwnCluster.Failure(description: "\(identity.entity) cannot connect to \(address)")
    }

    private func connect(to address: EntityAddress, within limit: TimeAmount) {
        var configuration = MessengerConfiguration(
            name: EntityName(identity.says, identity.says == .client ? -1 : identity.number),
            nonce: identity.nonce ?? .random(in: 1...UInt32.max), policies: .client, authClient: auth)
        configuration.readyTimeout = limit
        configuration.policies.standard.supported = identity.features
        let made = Messenger(group: group, configuration: configuration, dispatcher: self)
        messenger.withLockedValue { $0 = made }
        if let addresses = identity.addresses { made.announce(addresses) }
        let connection = made.connect(to: EntityAddressVector([address]), type: .mon)
        state.withLockedValue { $0.connection = connection }
        group.next().scheduleTask(in: limit) { self.opened(false) }
    }

    /// Shuts the client down. Every client must be shut down to release its resources.
    func shutDown() async {
        end()
        let messenger = messenger.withLockedValue { messenger in
            defer { messenger = nil }
            return messenger
        }
        await messenger?.shutdown()
    }

    var hasEnded: Bool { state.withLockedValue { $0.hasEnded } }

    var globalID: UInt64 { auth.globalID }

    /// The messages received since the last call, except replies to ``command(_:of:within:)``.
    func takeAnswers() -> [any CephMessage] { takeMessages().map(\.body) }

    /// Like ``takeAnswers()``, with each message's header and bytes.
    func takeMessages() -> [MessageEnvelope] {
        state.withLockedValue { state in
            defer { state.answers = [] }
            return state.answers
        }
    }

    func send(_ message: any CephMessage, tid: UInt64 = 1) {
        state.withLockedValue { $0.connection }?.send(MessageEnvelope(message, tid: tid))
    }

    /// - Parameter cluster: the cluster's fsid.
    /// - Returns: nil on a timeout or a closed connection.
    func command(
        _ json: String, input: ByteBuffer = ByteBuffer(), of cluster: CephUUID,
        within limit: TimeAmount = .seconds(5)
    ) async -> MMonCommandAck? {
        await reply(within: limit) { _ in MMonCommand(fsid: cluster, command: [json], data: input) }
            as? MMonCommandAck
    }

    /// The oldest and the newest version of a map.
    func versions(of map: String) async throws -> MMonGetVersionReply {
        let reply = await reply(within: .seconds(60)) { MMonGetVersion(handle: $0, what: map) }
        guard let reply = reply as? MMonGetVersionReply else {
            throw OwnCluster.Failure(description: "\(identity.entity) gets no version of the \(map)")
        }
        return reply
    }

    /// - Parameter request: makes the request for a transaction id.
    private func reply(
        within limit: TimeAmount, to request: (UInt64) -> any CephMessage
    ) async -> (any CephMessage)? {
        await withCheckedContinuation { waiting in
            let (connection, tid) = state.withLockedValue { state -> (Connection?, UInt64) in
                guard !state.hasEnded else { return (nil, 0) }
                state.lastTID += 1
                state.waiting[state.lastTID] = waiting
                return (state.connection, state.lastTID)
            }
            guard let connection else { return waiting.resume(returning: nil) }
            connection.send(MessageEnvelope(request(tid), tid: tid))
            group.next().scheduleTask(in: limit) { self.answered(tid, nil) }
        }
    }

    private func answered(_ tid: UInt64, _ reply: (any CephMessage)?) {
        state.withLockedValue { $0.waiting.removeValue(forKey: tid) }?.resume(returning: reply)
    }

    private func opened(_ isOpen: Bool) {
        let opening = state.withLockedValue { state in
            defer { state.opening = nil }
            if state.opening != nil { state.isOpen = isOpen }
            return state.opening
        }
        opening?.resume(returning: isOpen)
    }

    private func end() {
        let waiting = state.withLockedValue { state in
            defer { state.waiting = [:] }
            state.hasEnded = true
            return state.waiting.values.map(\.self)
        }
        for one in waiting { one.resume(returning: nil) }
        opened(false)
    }

    // MARK: Dispatcher

    func messengerReady(_ connection: Connection) {
        guard !connection.isV2, identity.keyring != nil else { return opened(true) }
        let exchange = auth.makeMessageSession()
        state.withLockedValue { $0.exchange = exchange }
        connection.send(MessageEnvelope(MAuth(authPayload: exchange.begin())))
    }

    func received(
        _ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation
    ) {
        if let reply = message.body as? MAuthReply, let exchange = state.withLockedValue({ $0.exchange }) {
            return authenticate(reply, exchange, connection)
        }
        let isAwaited = state.withLockedValue { $0.waiting[message.tid] != nil }
        if isAwaited { return answered(message.tid, message.body) }
        state.withLockedValue { $0.answers.append(message) }
    }

    private func authenticate(
        _ reply: MAuthReply, _ exchange: KeyringMessageSession, _ connection: Connection
    ) {
        var exchange = exchange
        do {
            let step = try exchange.handle(
                method: AuthMethod(rawValue: reply.protocolNumber), result: reply.result,
                globalID: reply.globalID, payload: reply.resultPayload)
            let now = exchange
            switch step {
            case .send(let payload):
                state.withLockedValue { $0.exchange = now }
                connection.send(
                    MessageEnvelope(MAuth(protocolNumber: reply.protocolNumber, authPayload: payload)))
            case .done:
                state.withLockedValue { $0.exchange = nil }
                opened(true)
            }
        } catch {
            end()
        }
    }

    func reset(_ connection: Connection, _ kind: ResetKind) {
        connection.markDown()
        end()
    }
}
