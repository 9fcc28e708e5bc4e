import CephAuth
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Messenger
import Monitor
import MonitorServices
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import SystemPackage
import SystemSupport

/// Connects the messenger's loops with the monitor's: incoming messages become turns, and outgoing messages are
/// routed to their connections.
///
/// The monitor's own loop serves the sockets of other monitors and of the first few peers, because a message
/// from another thread costs two wake-ups.
final class MonitorNetwork: MessageTransport, Dispatcher, @unchecked Sendable {
    // Unchecked: `monitor` and `isPollingPaused` are only touched on `loop`; the rest is locked or set before
    // the first connection.
    private let loop: any EventLoop
    private let polledTasks: PolledTasks
    private let group: any EventLoopGroup
    private let connections = NIOLockedValueBox<[UInt64: Connection]>([:])
    private unowned(unsafe) let monitor: Monitor
    /// The messages of clients and daemons count against their throttles. Those of monitors are served first.
    private let waiting = FairQueue<Incoming>()
    /// Ready connections whose sessions the monitor's loop has not yet opened.
    private let unopened = NIOLockedValueBox<[UInt64: Connection]>([:])
    private let messengerBox = NIOLockedValueBox<Messenger?>(nil)
    private var isPollingPaused = false

    init(loop: any EventLoop, polledTasks: PolledTasks, group: any EventLoopGroup, monitor: Monitor) {
        self.loop = loop
        self.polledTasks = polledTasks
        self.group = group
        self.monitor = monitor
    }

    var messenger: Messenger? {
        get { messengerBox.withLockedValue { $0 } }
        set { messengerBox.withLockedValue { $0 = newValue } }
    }

    var connectionCount: Int { connections.withLockedValue { $0.count } }

    // MARK: MessageTransport

    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        guard let messenger else { return }
        var connection = messenger.connect(to: addresses, type: .mon)
        if closeIfBackedUp(connection) { connection = messenger.connect(to: addresses, type: .mon) }
        connection.send(message)
        // The peons apply a commit and reply to their clients while the leader does the same, not afterwards.
        if message.body.as(MMonPaxos.self)?.op == .commit { connection.flush() }
    }

    func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        guard let connection = connections.withLockedValue({ $0[connection.rawValue] }),
            !closeIfBackedUp(connection)
        else { return }
        connection.send(message)
    }

    /// Bounds the queue to a monitor that is down, unreachable or not reading.
    private func closeIfBackedUp(_ connection: Connection) -> Bool {
        connection.closeIfBackedUp { !monitor.member.needsEveryMessage(to: connection.peerAddresses) }
    }

    func close(_ connection: ConnectionID) {
        connections.withLockedValue { $0.removeValue(forKey: connection.rawValue) }?.markDown()
    }

    func didAuthenticate(_ connection: ConnectionID) {
        connections.withLockedValue { $0[connection.rawValue] }?.markAuthenticated()
    }

    func silence(of connection: ConnectionID) -> Duration? {
        connections.withLockedValue { $0[connection.rawValue] }.map {
            Duration(NIODeadline.now() - $0.lastKeepalive)
        }
    }

    var unsentBytes: Int { messenger?.waitingBytes ?? 0 }

    func rename(to rank: Int) { messenger?.rename(to: Int64(rank)) }

    func giveUpMonitors(except known: Set<EntityAddressVector>) { messenger?.giveUpMonitors(except: known) }

    /// Opens a bare TCP connection to find out whether anything listens.
    func probe(_ addresses: EntityAddressVector, completion: @escaping @Sendable (PeerReachability) -> Void) {
        let targets = addresses.addresses.compactMap { try? $0.socketAddress() }
        let attempts: [EventLoopFuture<PeerReachability>] = targets.map { target in
            let attempt = ClientBootstrap(group: group).connectTimeout(.seconds(2)).connect(to: target)
            let connected = attempt.flatMap { channel in channel.close().map { PeerReachability.connected } }
            return connected.flatMapErrorThrowing { error in MonitorNetwork.reachability(error) }
        }
        let all = EventLoopFuture.whenAllSucceed(attempts, on: loop)
        all.whenComplete { result in
            guard case .success(let answers) = result, !answers.isEmpty else { return completion(.unknown) }
            if answers.contains(where: { $0 == .connected }) { return completion(.connected) }
            completion(answers.allSatisfy { $0 == .refused } ? .refused : .unknown)
        }
    }

    /// Only `ECONNREFUSED` suggests that no process listens at the address.
    private static func reachability(_ error: any Error) -> PeerReachability {
        let isRefusal = (error as? IOError)?.errnoCode == Errno.connectionRefused.rawValue
        return isRefusal ? .refused : .unknown
    }

    // MARK: Dispatcher

    func messengerReady(_ connection: Connection) {
        connections.withLockedValue { $0[connection.id] = connection }
        unopened.withLockedValue { $0[connection.id] = connection }
        // The session of a client or daemon opens with its first message, which saves a wake-up.
        if connection.peerType == .mon { loop.execute { [self] in openSession(connection.id) } }
    }

    /// Opens the sessions of peers that have sent no message yet.
    func openWaitingSessions() {
        for id in unopened.withLockedValue({ $0.keys.sorted() }) { openSession(id) }
    }

    /// Opens a connection's session unless that has been done.
    private func openSession(_ id: UInt64) {
        guard let connection = unopened.withLockedValue({ $0.removeValue(forKey: id) }) else { return }
        let session = Session(
            connection: ConnectionID(connection.id), name: connection.peerName,
            addresses: connection.peerAddresses, socketAddress: connection.socketAddress,
            features: connection.features, created: monitor.environment.now)
        session.reached = connection.reached
        if let auth = connection.auth {
            // The messenger accepts a peer as a monitor only if it has authenticated with the `mon.` key.
            if connection.peerType == .mon {
                session.acceptMonitor(key: auth.provenKey)
            } else if !session.accept(auth) {
                return close(ConnectionID(id))
            }
        }
        monitor.sessionOpened(session)
    }

    func received(
        _ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation
    ) {
        let type = connection.peerType
        let item = Incoming(message, on: connection.id, of: type == .client ? connection : nil, reservation)
        guard waiting.add(item, lane: type == .mon ? nil : .connection(connection.id), isOSD: type == .osd)
        else { return }
        // On the monitor's own loop, the message comes from a poll.
        if loop.inEventLoop { loop.execute { [self] in deliver() } } else { deliverAfterPolling() }
    }

    /// A message that waits for the monitor's loop.
    private final class Incoming: Sendable {
        let message: MessageEnvelope
        let connection: UInt64
        /// The sender's connection if the sender is a client.
        let client: Connection?
        /// The message counts against its sender's throttle until the request is finished.
        let reservation: MessageReservation
        /// For a forwarded request that waits in a client lane: the election epoch in which it arrived. Used
        /// on the monitor's loop only.
        nonisolated(unsafe) var epoch: UInt32?

        init(
            _ message: MessageEnvelope, on connection: UInt64, of client: Connection?,
            _ reservation: MessageReservation
        ) {
            self.message = message
            self.connection = connection
            self.client = client
            self.reservation = reservation
        }
    }

    /// Moves a forwarded request into its client's lane, so that it is queued fairly with all other clients.
    /// The request first arrives in order with its monitor's other messages, which fixes its election epoch.
    /// In a later epoch it is dropped, and the peon resends it.
    /// - Returns: whether the item was queued again.
    private func queueForwarded(_ item: Incoming) -> Bool {
        guard item.epoch == nil, let forward = item.message.body.as(MForward.self)
        else { return false }
        item.epoch = monitor.electionEpoch
        _ = waiting.add(
            item, lane: .forwarded(item.connection, forward.clientAddresses),
            isOSD: forward.clientType == .osd)
        return true
    }

    /// Passes waiting messages to the monitor, with pauses for timers and completed writes.
    private func deliver() {
        monitor.isGathering = true
        defer { monitor.isGathering = false }
        let end = NIODeadline.now() + Self.slice
        let messenger = messenger
        // A short request can ask for a large map. Yield to the sockets before hundreds of such replies pile
        // up.
        let limit = (messenger?.waitingBytes ?? 0) + Self.maximumSliceBytes
        while let item = waiting.next(from: monitor.admittedSenders) {
            deliver(item)
            if NIODeadline.now() >= end || messenger?.waitingBytes ?? 0 > limit {
                return deliverAfterPolling()
            }
        }
        if monitor.admittedSenders != .all { deliverAfterPolling() }
    }

    private func deliver(_ item: Incoming) {
        guard isReadingReplies(item.client) else {
            waiting.hold(item, lane: .connection(item.connection))
            return pollPausedClients()
        }
        if queueForwarded(item) { return }
        if let epoch = item.epoch, epoch != monitor.electionEpoch { return }
        let began = NIODeadline.now()
        openSession(item.connection)
        monitor.receive(
            item.message, on: ConnectionID(item.connection), size: item.reservation.bytes,
            holding: item.reservation)
        item.reservation.handedOver()
        waiting.charge(.now() - began)
    }

    private func deliverAfterPolling() { polledTasks.execute { [self] in deliver() } }

    private static let slice = TimeAmount.milliseconds(2)
    private static let maximumSliceBytes = 16 << 20

    // MARK: Clients that do not read their replies

    /// A client with this many bytes of unsent replies is paused.
    private static let maximumWaitingBytes = 1 << 20

    private func isReadingReplies(_ client: Connection?) -> Bool {
        guard let client else { return true }
        return client.waitingBytes < Self.maximumWaitingBytes || client.isClosed
    }

    /// Polls the paused clients, and resumes each one once it has read its replies.
    private func pollPausedClients() {
        guard !isPollingPaused else { return }
        isPollingPaused = true
        loop.scheduleTask(in: .milliseconds(5)) { [self] in
            isPollingPaused = false
            let held = waiting.held
            let released = held.filter { lane in
                guard case .connection(let id) = lane else { return true }
                return isReadingReplies(connections.withLockedValue { $0[id] })
            }
            let mustDeliver = waiting.release(released)
            if released.count < held.count { pollPausedClients() }
            if mustDeliver { deliver() }
        }
    }

    func reset(_ connection: Connection, _ kind: ResetKind) {
        if kind == .lossy {
            connections.withLockedValue { _ = $0.removeValue(forKey: connection.id) }
            unopened.withLockedValue { _ = $0.removeValue(forKey: connection.id) }
            waiting.drop(lane: .connection(connection.id))
        }
        loop.execute { [self] in
            if kind == .lossy { monitor.sessionClosed(ConnectionID(connection.id)) }
            guard connection.peerType == .mon else { return }
            if case .authenticationFailed = kind {
                monitor.peerRefuses(connection.peerAddresses)
            } else {
                monitor.peerReset(connection.peerAddresses)
            }
        }
    }

    func failed(_ connection: Connection, _ reason: String) {
        guard connection.peerType == .mon else { return }
        loop.execute { [self] in monitor.record(.unreachable(reason), at: connection.peerAddresses) }
    }

    func interrupted(_ connection: Connection) {
        guard connection.peerType == .mon else { return }
        loop.execute { [self] in monitor.peerReset(connection.peerAddresses) }
    }
}
