import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import NIOCore
import SeededRandom

/// The connections between processes and to clients. They preserve order unless a fault reorders messages.
final class Network {
    unowned let simulation: Simulation
    private var random: SeededRandom
    /// The blocked directions between hosts.
    private var blocked: Set<Direction> = []
    /// The deliveries that wait for a blocked direction, like packets that are being retransmitted.
    private var stuck: [Direction: [() -> Void]] = [:]
    /// Whether messages wait while their direction is blocked. Otherwise they are lost.
    var keepsStuck = false
    /// The rates of loss, duplication and reordering, in parts per million.
    var loss = 0
    var duplication = 0
    var reordering = 0
    var delay: ClosedRange<Int64> = 100_000...1_000_000
    /// The additional delay between the hosts in a bit set and the other hosts.
    var distance: (group: Int, delay: Int64)?
    /// The hosts whose firewalls refuse connections.
    private var rejecting: Set<Int> = []
    /// The arrival time of the last in-order message in each direction.
    private var lastArrival: [Direction: Int64] = [:]
    private var nextConnection: UInt64 = 1
    /// A direction from one host or client to another. Clients are numbered from 100.
    private struct Direction: Hashable, Comparable {
        let number: Int
        init(_ from: Int, _ to: Int) { number = from << 16 | to }
        static func < (left: Direction, right: Direction) -> Bool { left.number < right.number }
    }
    /// The remote end of a connection.
    private enum Peer {
        case process(Int)
        case client(SimulatedClient)
    }
    private var peers: [ConnectionID: Peer] = [:]
    private(set) var delivered = 0

    init(_ simulation: Simulation) {
        self.simulation = simulation
        random = SeededRandom(seed: simulation.seed &+ 77)
    }

    // MARK: Partitions

    func block(_ from: Int, _ to: Int) { blocked.insert(Direction(from, to)) }
    func isBlocked(_ from: Int, _ to: Int) -> Bool {
        !blocked.isEmpty && blocked.contains(Direction(from, to))
    }

    /// Cuts a host off with a firewall that resets connections, so that its monitor looks dead.
    func reject(_ host: SimulatedHost) {
        for other in simulation.hosts where other !== host {
            block(host.index, other.index)
            block(other.index, host.index)
        }
        refuseConnections(to: host)
    }

    /// Resets the peers' connections to a host, and refuses new ones.
    func refuseConnections(to host: SimulatedHost) {
        rejecting.insert(host.index)
        for process in simulation.hosts.compactMap(\.process) where process.host !== host {
            process.wake(at: simulation.now + 1000) { process.monitor.peerReset(host.addresses) }
        }
    }

    var isOpen: Bool { blocked.isEmpty }

    func openAll() {
        blocked = []
        rejecting = []
        let waiting = stuck.sorted { $0.key < $1.key }.flatMap(\.value)
        stuck = [:]
        for action in waiting { action() }
    }

    /// Drops the waiting deliveries, which would otherwise keep this network alive in a reference cycle.
    func forgetStuck() { stuck = [:] }

    private func chance(_ perMillion: Int) -> Bool {
        perMillion > 0 && Int.random(in: 0..<1_000_000, using: &random) < perMillion
    }

    private func arrival(_ from: Int, _ to: Int, inOrder: Bool = false) -> Int64 {
        var time = simulation.now + Int64.random(in: delay, using: &random)
        if let (group, more) = distance, max(from, to) < 100, group >> from & 1 != group >> to & 1 {
            time += more
        }
        if !inOrder, chance(reordering) { return time }
        let direction = Direction(from, to)
        let arrival = max(time, (lastArrival[direction] ?? 0) + 1)
        lastArrival[direction] = arrival
        return arrival
    }

    // MARK: Between monitors

    func send(_ message: MessageEnvelope, from process: SimulatedProcess, to addresses: EntityAddressVector) {
        guard let host = simulation.host(at: addresses) else { return }
        transmit(message, process, host)
    }

    func send(_ message: MessageEnvelope, from process: SimulatedProcess, on connection: ConnectionID) {
        switch peers[connection] {
        case .process(let serial):
            guard let other = simulation.process(serial) else { return }
            transmit(message, process, other.host)
        case .client(let client):
            simulation.schedule(at: arrival(process.host.index, 100 + client.number)) {
                client.receive(message, from: process)
            }
        case nil: break
        }
    }

    private func transmit(_ message: MessageEnvelope, _ process: SimulatedProcess, _ host: SimulatedHost) {
        let from = process.host.index
        let to = host.index
        simulation.note(.sent(from, to, message.body))
        if simulation.drops(message.body, from, to) || chance(loss) {
            return simulation.note(.lost(from, to, message.body))
        }
        let message = simulation.recoded(message)
        // A store sync relies on the messenger's guarantee that each message arrives once and in order.
        let isRepeatable = !(message.body is MMonSync)
        deliver(message, process, host, at: arrival(from, to, inOrder: !isRepeatable))
        if isRepeatable, chance(duplication) { deliver(message, process, host, at: arrival(from, to)) }
    }

    private func deliver(
        _ message: MessageEnvelope, _ process: SimulatedProcess, _ host: SimulatedHost, at time: Int64
    ) {
        let from = process.host.index
        let to = host.index
        simulation.schedule(at: time) { [self] in
            guard !isBlocked(from, to) else {
                guard keepsStuck else { return simulation.note(.lost(from, to, message.body)) }
                return stuck[Direction(from, to), default: []].append { [self] in
                    deliver(message, process, host, at: arrival(from, to, inOrder: message.body is MMonSync))
                }
            }
            guard let other = host.process, other.isAlive else {
                return simulation.note(.lost(from, to, message.body))
            }
            other.run { [self] in arrive(message, from: process, at: other) }
        }
    }

    private func arrive(
        _ message: MessageEnvelope, from process: SimulatedProcess, at other: SimulatedProcess
    ) {
        delivered += 1
        simulation.note(.arrived(process.host.index, other.host.index, message.body))
        let connection = connect(other, process)
        if process.isAlive { _ = connect(process, other) }
        other.receive(message, on: connection)
    }

    private func connect(_ process: SimulatedProcess, _ other: SimulatedProcess) -> ConnectionID {
        if let known = process.connections[other.serial] { return known }
        nextConnection += 1
        let connection = ConnectionID(nextConnection)
        process.connections[other.serial] = connection
        peers[connection] = .process(other.serial)
        let session = Session(
            connection: connection, name: EntityName(.mon, Int64(other.host.index)),
            authName: AuthEntityName(.mon, other.host.name), addresses: other.host.addresses,
            socketAddress: other.host.addresses.addresses.first ?? EntityAddress(),
            features: other.host.program.features.intersection(process.host.program.features))
        session.caps = .allowAll
        session.isAuthenticated = true
        process.monitor.sessionOpened(session)
        return connection
    }

    /// Notifies the peers of a dead process that their connections were reset, unless the direction is
    /// blocked.
    func died(_ process: SimulatedProcess) {
        let host = process.host
        for (serial, connection) in process.connections.sorted(by: { $0.key < $1.key }) {
            peers[connection] = nil
            guard let other = simulation.process(serial), other.isAlive else { continue }
            guard let back = other.connections.removeValue(forKey: process.serial) else { continue }
            peers[back] = nil
            guard !isBlocked(host.index, other.host.index) else { continue }
            let time = simulation.now + Int64.random(in: delay, using: &random)
            other.wake(at: time) {
                other.monitor.sessionClosed(back)
                other.monitor.peerReset(host.addresses)
            }
        }
    }

    /// Breaks the connection between two running processes.
    func reset(_ one: SimulatedProcess, _ other: SimulatedProcess) {
        for (process, peer) in [(one, other), (other, one)] {
            guard let connection = process.connections.removeValue(forKey: peer.serial) else { continue }
            peers[connection] = nil
            process.wake(at: simulation.now + 1000) {
                process.monitor.sessionClosed(connection)
                process.monitor.peerReset(peer.host.addresses)
            }
        }
    }

    func probe(
        _ addresses: EntityAddressVector, from process: SimulatedProcess,
        _ completion: @escaping (PeerReachability) -> Void
    ) {
        guard let host = simulation.host(at: addresses) else {
            return process.wake(at: simulation.now + 1_000_000) { completion(.unknown) }
        }
        let from = process.host.index
        let to = host.index
        let there = simulation.now + Int64.random(in: delay, using: &random)
        simulation.schedule(at: there) { [self] in
            if rejecting.contains(to) { return process.wake(at: simulation.now) { completion(.refused) } }
            guard !isBlocked(from, to), !isBlocked(to, from) else {
                return process.wake(at: simulation.now + 3_000_000_000) { completion(.unknown) }
            }
            let result: PeerReachability = host.process == nil ? .refused : .connected
            let back = simulation.now + Int64.random(in: delay, using: &random)
            process.wake(at: back) { completion(result) }
        }
    }

    // MARK: Clients

    func connect(_ client: SimulatedClient, to process: SimulatedProcess) -> ConnectionID {
        nextConnection += 1
        let connection = ConnectionID(nextConnection)
        peers[connection] = .client(client)
        let session = Session(
            connection: connection, name: EntityName(.client, Int64(client.number)),
            authName: AuthEntityName(.client, "admin"))
        session.caps = .allowAll
        session.isAuthenticated = true
        process.monitor.sessionOpened(session)
        return connection
    }

    /// Opens a session for a daemon that only sends reports. Replies are discarded.
    func connect(_ name: EntityName, at addresses: EntityAddressVector, to process: SimulatedProcess)
        -> ConnectionID
    {
        nextConnection += 1
        let connection = ConnectionID(nextConnection)
        let session = Session(
            connection: connection, name: name, authName: AuthEntityName(name.type, "\(name.number)"),
            addresses: addresses)
        session.caps = .allowAll
        session.isAuthenticated = true
        process.monitor.sessionOpened(session)
        return connection
    }

    /// Tells a client that its monitor has closed the connection, after the replies that are on their way.
    func close(_ connection: ConnectionID, by process: SimulatedProcess) {
        guard case .client(let client) = peers[connection] else { return }
        simulation.schedule(at: arrival(process.host.index, 100 + client.number, inOrder: true)) {
            client.closed(connection, by: process)
        }
    }

    func disconnect(_ connection: ConnectionID, from process: SimulatedProcess) {
        peers[connection] = nil
        if process.isAlive { process.monitor.sessionClosed(connection) }
    }

    func send(_ message: MessageEnvelope, from client: SimulatedClient, to process: SimulatedProcess) {
        guard let connection = client.connection else { return }
        simulation.schedule(at: arrival(100 + client.number, process.host.index)) {
            process.run { process.receive(message, on: connection) }
        }
    }
}
