import CephAuth
import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore

/// The open sessions. Closes those that are silent, or whose keys were revoked.
final class SessionTable: MonitorComponent {
    unowned let monitor: Monitor
    /// One per connection, which the descriptor limit bounds. Silent peers are closed after `mon_session_timeout`.
    private(set) var sessions: [ConnectionID: Session] = [:] {
        didSet {
            sorted = nil
            countedFeatures = nil
        }
    }
    private var sorted: [Session]?
    /// In a quorum with leases, a peon reports its ``featureMap`` after every commit.
    private var countedFeatures: FeatureMap?
    /// When this monitor was last in a quorum; nil while it is in one, and before the first.
    private var leftQuorum: Duration?
    /// Whether clients are turned away until this monitor is in a quorum again.
    private var hasSteppedAside = false
    var isSendingClientsAway: Bool { hasSteppedAside || monitor.member.isUnfitForClients }

    init(monitor: Monitor) { self.monitor = monitor }

    /// All sessions, oldest first. The order is the same in every run.
    var inOrder: [Session] {
        if let sorted { return sorted }
        let all = sessions.values.sorted { $0.connection.rawValue < $1.connection.rawValue }
        sorted = all
        return all
    }

    /// The features of this monitor and of the clients and daemons connected to it.
    var featureMap: FeatureMap {
        var map = countedFeatures ?? countFeatures()
        countedFeatures = map
        map.add(.mon, .all(of: monitor.release))
        return map
    }

    private func countFeatures() -> FeatureMap {
        var map = FeatureMap()
        for session in sessions.values where session.name.type != .mon {
            map.add(session.name.type, session.features)
        }
        return map
    }

    // MARK: Opening and closing

    func open(_ session: Session) {
        monitor.turn {
            session.timeout = environment.monotonicTime + monitor.tunables.sessionTimeout
            session.isClosed = false
            sessions[session.connection] = session
            monitor.counters.sessionsAdded += 1
            environment.log(
                10, .mon,
                "session \(session.connection.rawValue) of \(session.name) (\(session.authName)) at \(session.addresses) opened"
            )
            if session.name.type == .mon { monitor.keyKeeper.sessionOpened(session) }
            checkKey(of: session)
            monitor.services.auth.noteKey(of: session)
            if session.isAuthenticated { monitor.formerAddressKeeper.noteArrival(of: session) }
        }
    }

    func close(_ connection: ConnectionID) {
        monitor.turn { forget(connection) }
    }

    /// Handles a client that has authenticated through messages. Sends the monmap if the client's is outdated,
    /// because starting clients wait for it.
    func authenticated(_ session: Session, withMonMap epoch: UInt32) {
        environment.didAuthenticate(session.connection)
        countedFeatures = nil
        monitor.formerAddressKeeper.noteArrival(of: session)
        if epoch < monmap.epoch { monitor.services.monMaps.send(to: session) }
        environment.log(10, .mon, "session \(session.name) authenticated as \(session.authName)")
    }

    private func forget(_ connection: ConnectionID) {
        guard let session = sessions.removeValue(forKey: connection) else { return }
        session.isClosed = true
        monitor.counters.sessionsRemoved += 1
        environment.log(
            10, .mon, "session \(connection.rawValue) of \(session.name) (\(session.authName)) closed")
    }

    /// Closes a session and its connection.
    func end(_ session: Session) {
        forget(session.connection)
        environment.close(session.connection)
    }

    // MARK: Timeouts

    /// Records when the monitor leaves a quorum. Called after each change of the monitor's state.
    func quorumChanged(wasInQuorum: Bool) {
        if monitor.isInQuorum {
            leftQuorum = nil
            hasSteppedAside = false
        } else if wasInQuorum {
            leftQuorum = environment.monotonicTime
        }
    }

    /// How long clients may wait for this monitor to rejoin the quorum.
    private var outOfQuorumTimeout: Duration { monitor.tunables.lease * 2 }

    /// Whether this monitor has been out of the quorum for so long that clients are better served elsewhere.
    var isOutForTooLong: Bool {
        if isSendingClientsAway { return true }
        guard let leftQuorum else { return false }
        return environment.monotonicTime >= leftQuorum + outOfQuorumTimeout
    }

    /// Closes all client sessions now, because this monitor will be out of the quorum for some time.
    func sendClientsAway() {
        hasSteppedAside = true
        for session in inOrder where session.name.type != .mon { end(session) }
    }

    /// Schedules the closing of client sessions in case this monitor stays out of the quorum for too long.
    func scheduleOutOfQuorumCheck() {
        // The margin is needed because the monitor leaves the quorum just after this call.
        _ = monitor.turns.schedule(after: outOfQuorumTimeout + .milliseconds(100)) { [self] in
            if monitor.state != .shutdown, isOutForTooLong { tick() }
        }
    }

    /// Whether the peer has sent nothing for `mon_session_timeout`. A client without requests still sends keepalives.
    private func isSilent(_ session: Session, at now: Duration) -> Bool {
        guard session.timeout < now else { return false }
        if let silence = environment.silence(of: session.connection) {
            session.timeout = now - silence + monitor.tunables.sessionTimeout
        }
        return session.timeout < now
    }

    /// Closes sessions that have been silent for too long, and all client sessions once this monitor has been
    /// out of the quorum for too long (`Monitor::tick`).
    func tick() {
        monitor.formerAddressKeeper.tick()
        if monitor.isInQuorum { environment.giveUpMonitors(except: monitor.member.neededPeers) }
        let now = environment.monotonicTime
        let isOutForTooLong = isOutForTooLong
        let expired = sessions.values.filter { session in
            session.name.type != .mon && (isOutForTooLong || isSilent(session, at: now))
        }
        for session in expired.sorted(by: { $0.connection.rawValue < $1.connection.rawValue }) {
            environment.log(
                10, .mon,
                "trimming session \(session.name), "
                    + (isOutForTooLong ? "out of the quorum for too long" : "silent for too long"))
            monitor.counters.sessionsTrimmed += 1
            end(session)
        }
    }

    // MARK: Keys

    /// Applies changes of keys and capabilities to the open sessions at once.
    func keysChanged() { for session in inOrder { checkKey(of: session) } }

    /// Revokes a session whose key was removed or replaced; otherwise applies the entity's current
    /// capabilities. ``MonitorKeyKeeper`` checks the sessions of monitors.
    private func checkKey(of session: Session) {
        guard session.name.type != .mon, let key = session.provenKey,
            let keys = monitor.services.auth.keyServer
        else {
            return
        }
        guard keys.isKey(key, of: session.authName), let auth = keys.auth(of: session.authName) else {
            return revoke(session)
        }
        guard session.takeCapabilities(auth.caps[EntityType.mon.name] ?? ByteBuffer()) else { return }
        session.subscriptions = session.subscriptions.filter {
            session.maySubscribe(to: $0.key, in: monitor)
        }
    }

    private func revoke(_ session: Session) {
        environment.log(
            0, .mon,
            "\(session.authName) was removed or has a new key; closing the session of \(session.name) \(session.addresses)"
        )
        session.revoke()
        // The delay lets a client that has removed its own key receive the reply.
        _ = monitor.turns.schedule(after: .seconds(1)) { [self] in
            guard monitor.state != .shutdown, !session.isAuthenticated,
                sessions[session.connection] === session
            else {
                return
            }
            end(session)
        }
    }
}

extension SessionTable: SessionsView {
    var combinedFeatureMap: FeatureMap { monitor.combinedFeatureMap }
    var unsentBytes: Int { environment.unsentBytes }

    subscript(connection: ConnectionID) -> Session? { sessions[connection] }
    func silence(of connection: ConnectionID) -> Duration? { environment.silence(of: connection) }
}
