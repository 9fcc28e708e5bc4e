import CephAuth
import CephCommon
import CephEncoding
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import SystemSupport

/// A program's endpoint on the network: it listens, connects, and keeps the connections with its peers.
///
/// It speaks msgr v2.1 and v1, as either side, with Ceph's own programs. Everything runs on the event loops
/// of `group`; calls may come from any thread.
package final class Messenger: Sendable {
    package let configuration: MessengerConfiguration
    /// Read for each message. Reading it from ``configuration`` would copy that whole struct.
    let acknowledgementDelay: TimeAmount
    let dispatcher: any Dispatcher
    let group: any EventLoopGroup
    /// The event loops for unauthenticated peers; nil if they share the loops of `group`.
    let unauthenticatedGroup: (any EventLoopGroup)?
    /// The loop of `group` on which the dispatcher does its work; nil if there is no such loop.
    let dispatcherLoop: (any EventLoop)?
    let registry = NIOLockedValueBox(Registry())
    let own: NIOLockedValueBox<EntityAddressVector>
    private let number: NIOLockedValueBox<Int64>
    private let globalSeq: NIOLockedValueBox<UInt64>
    private let authPolicy: NIOLockedValueBox<AuthPolicy>
    private let currentPolicies: NIOLockedValueBox<PolicySet>
    let sockets: SocketBudget
    let arrivals: ArrivalBudget
    let outgoing: OutgoingBudget
    let mapSends: MapSendQueue
    /// The performance counters of each event loop.
    private let loops: [(loop: any EventLoop, counters: LoopCounters)]

    /// All connections. Its lock is taken before a connection's, never the other way round.
    struct Registry: Sendable {
        var listeners: [Listener] = []
        /// The former addresses that still have listeners, and the addresses announced to peers that connect to them.
        var former: [EntityAddress: EntityAddressVector] = [:]
        /// Connections that are open or being reopened, by the peer's addresses.
        var byAddresses: [EntityAddressVector: Connection] = [:]
        /// Open connections that are never looked up by address.
        var anonymous: Set<Connection> = []
        /// Accepted connections that have no session yet.
        var accepting: Set<Connection> = []
        var lastID: UInt64 = 0
        var isShutDown = false
        /// Whether new peers are refused.
        var isClosed = false
        /// Whether new sockets are refused for now, because the dispatcher's loop is blocked.
        var refusesClients = false

        mutating func nextID() -> UInt64 {
            lastID += 1
            return lastID
        }

        mutating func remove(_ connection: Connection) {
            anonymous.remove(connection)
            accepting.remove(connection)
            let addresses = connection.peerAddresses
            if byAddresses[addresses] == connection { byAddresses[addresses] = nil }
        }
    }

    /// - Parameters:
    ///   - group: the event loops for the sockets.
    ///   - unauthenticatedGroup: event loops for unauthenticated peers, so that a flood of them delays no other peer. A
    ///     peer's socket moves to `group` when it has authenticated.
    ///   - configuration: this side's identity, and its policies for peers.
    ///   - dispatcher: receives the messages.
    ///   - dispatcherLoop: the loop of `group` on which `dispatcher` works on them, if there is one.
    package init(
        group: any EventLoopGroup, unauthenticatedGroup: (any EventLoopGroup)? = nil,
        configuration: MessengerConfiguration, dispatcher: any Dispatcher,
        dispatcherLoop: (any EventLoop)? = nil
    ) {
        self.dispatcherLoop = dispatcherLoop
        self.group = group
        self.unauthenticatedGroup = unauthenticatedGroup
        self.configuration = configuration
        acknowledgementDelay = configuration.acknowledgementDelay
        self.dispatcher = dispatcher
        let all = Array(group.makeIterator()) + (unauthenticatedGroup.map { Array($0.makeIterator()) } ?? [])
        loops = all.enumerated().map { number, loop in (loop, LoopCounters(of: loop, number: number)) }
        own = NIOLockedValueBox(EntityAddressVector())
        number = NIOLockedValueBox(configuration.name.number)
        authPolicy = NIOLockedValueBox(configuration.authPolicy)
        currentPolicies = NIOLockedValueBox(configuration.policies)
        sockets = SocketBudget(configuration.sockets)
        arrivals = ArrivalBudget(maximumBytes: configuration.maximumArrivingBytes)
        outgoing = OutgoingBudget(maximumBytes: configuration.maximumQueuedBytesOfAll)
        // A few dozen copies keep a link busy. More would only take memory.
        mapSends = MapSendQueue(maximumBytes: configuration.maximumQueuedBytesOfAll / 8)
        // Peers remember the last global sequence number seen from an address. Starting from the current time keeps the
        // number increasing across restarts.
        globalSeq = NIOLockedValueBox(UInt64(clamping: SystemClock.wall.seconds))
    }

    /// The total size of the messages that are queued on lossy connections.
    package var waitingBytes: Int { outgoing.waitingBytes }

    /// The addresses at which this side listens, or the one that peers see.
    package var ownAddresses: EntityAddressVector { own.withLockedValue { $0 } }

    /// This side's name for peers: the configured one, or the last that ``rename(to:)`` set.
    package var name: EntityName {
        EntityName(configuration.name.type, number.withLockedValue { $0 })
    }

    /// Changes the number in this messenger's entity name, such as a monitor's rank. Peers learn the name when a
    /// session begins, so connections are closed, after their queued messages were written.
    ///
    /// Clients know a monitor by its address, and stay. They would drop a reply that arrives together with the close.
    package func rename(to number: Int64) {
        self.number.withLockedValue { $0 = number }
        for connection in connections where connection.target != nil || connection.peerType == .mon {
            connection.flush()
            close(connection, notifying: .lossy)
        }
    }

    /// Applies `policy` to new msgr v1 connections. Open connections are unaffected.
    package func adopt(_ policy: AuthPolicy) { authPolicy.withLockedValue { $0 = policy } }

    /// The configured policies, with the features that ``require(_:)`` has added.
    var policies: PolicySet { currentPolicies.withLockedValue { $0 } }

    func policy(for type: EntityType) -> ConnectionPolicy { currentPolicies.withLockedValue { $0[type] } }

    /// Requires features of new peers, by type, in addition to the configured ones. Each call replaces the
    /// previous one. Open connections are unaffected.
    package func require(_ features: [EntityType: CephFeatures]) {
        var policies = configuration.policies
        for (type, needed) in features {
            var policy = policies[type]
            policy.required.formUnion(needed)
            policies.byType[type] = policy
        }
        currentPolicies.withLockedValue { $0 = policies }
    }

    /// All connections with a session.
    package var connections: [Connection] {
        registry.withLockedValue { Array($0.byAddresses.values) + Array($0.anonymous) }
    }

    func add(
        to channel: any Channel, _ connection: Connection, attempt: Int, role: WireConfiguration.Role,
        at peer: EntityAddress, isV1: Bool
    ) throws {
        configuration.socketOptions.apply(to: channel)
        let id = registry.withLockedValue { $0.nextID() }
        let wireConfiguration = WireConfiguration(
            role: role, connectionID: id, ownType: configuration.name.type,
            ownNumber: name.number, ownAddresses: connection.announced ?? ownAddresses,
            ownNonce: configuration.nonce,
            peerAddress: peer, policies: policies,
            authPolicy: authPolicy.withLockedValue { $0 },
            authServer: configuration.authServer,
            authClient: configuration.authClient, clusterProtocol: configuration.clusterProtocol,
            maximumMessageSize: configuration.maximumMessageSize, compression: configuration.compression)
        let handler = ConnectionHandler(
            id: id, messenger: self, connection: connection,
            wire: isV1 ? WireV1(wireConfiguration) : WireV2(wireConfiguration), isServer: role == .server,
            attempt: attempt, peerAddress: peer, counters: counters(of: channel.eventLoop))
        try channel.pipeline.syncOperations.addHandler(handler)
    }

    // MARK: shutdown

    /// Closes all listeners and connections without notifying the dispatcher.
    package func shutdown() async {
        mapSends.removeAll()
        refuseNewPeers()
        let listeners = registry.withLockedValue { registry in
            registry.isShutDown = true
            defer { registry.listeners = [] }
            return registry.listeners
        }
        for listener in listeners { try? await listener.channel.close().get() }
        closeAll { Array($0.byAddresses.values) + Array($0.anonymous) }
        // Let running handshakes finish: otherwise Ceph's clients would retry this side forever.
        for _ in 0..<20 where !registry.withLockedValue({ $0.accepting.isEmpty }) {
            try? await Task.sleep(for: .milliseconds(5))
        }
        closeAll { Array($0.byAddresses.values) + Array($0.anonymous) + Array($0.accepting) }
    }

    private func closeAll(_ choice: (Registry) -> [Connection]) {
        for connection in registry.withLockedValue({ choice($0) }) { close(connection, notifying: nil) }
    }

    /// Refuses new peers before a shutdown, so that they try another monitor immediately.
    package func refuseNewPeers() { registry.withLockedValue { $0.isClosed = true } }

    var isClosed: Bool { registry.withLockedValue { $0.isClosed } }

    // MARK: counters

    /// The groups `AsyncMessenger::Worker-…`, one for each event loop, and those of the throttles.
    package var counters: [PerfCounter] {
        let throttles = [configuration.dispatchThrottle] + configuration.throttles.values
        var seen: Set<ObjectIdentifier> = []
        return loops.flatMap(\.counters.counters)
            + throttles.filter { seen.insert(ObjectIdentifier($0)).inserted }.flatMap(\.counters)
    }

    func counters(of loop: any EventLoop) -> LoopCounters {
        loops.first { $0.loop === loop }?.counters ?? LoopCounters()
    }

    // MARK: helpers

    /// A number for a new attempt to connect, above all earlier ones and above `floor`.
    func nextGlobalSeq(atLeast floor: UInt64 = 0) -> UInt64 {
        globalSeq.withLockedValue {
            $0 = max($0, floor) &+ 1
            return $0
        }
    }

    /// Adopts the address at which a peer sees this side, if this side has no address of its own.
    func learn(_ address: EntityAddress) {
        own.withLockedValue { own in
            guard own.addresses.isEmpty, address.socket.family != 0 else { return }
            var learned = address.with(kind: .any)
            learned.nonce = configuration.nonce
            learned.socket.port = 0
            own = EntityAddressVector([learned])
        }
    }

    func log(_ level: Int, _ line: @autoclosure () -> String) {
        if level <= configuration.logLevel, let log = configuration.log { log(level, line()) }
    }
}
