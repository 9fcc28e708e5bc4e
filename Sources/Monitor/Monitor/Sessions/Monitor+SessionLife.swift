/// Opening, closing and expiring sessions.
extension Monitor {
    public func sessionOpened(_ session: Session) {
        turn {
            session.timeout = environment.monotonicTime + tunables.sessionTimeout
            sessions[session.connection] = session
            counters.sessionsAdded += 1
            environment.log(
                10, .mon,
                "session \(session.connection.rawValue) of \(session.name) (\(session.authName)) at \(session.addresses) begins"
            )
            checkKey(of: session)
            service(AuthService.self).noteKey(of: session)
            if session.isAuthenticated { noteArrival(of: session) }
        }
    }

    public func sessionClosed(_ connection: ConnectionID) {
        turn { forget(connection) }
    }

    private func forget(_ connection: ConnectionID) {
        guard let session = sessions.removeValue(forKey: connection) else { return }
        counters.sessionsRemoved += 1
        environment.log(
            10, .mon, "session \(connection.rawValue) of \(session.name) (\(session.authName)) is over")
    }

    /// Closes a session and its connection.
    func end(_ session: Session) {
        forget(session.connection)
        environment.close(session.connection)
    }

    /// How long clients may wait for this monitor to come back into the quorum.
    private var patience: Duration { tunables.lease * 2 }

    /// Whether this monitor has been out of the quorum for so long that clients are better served elsewhere.
    var isOutForTooLong: Bool { leftQuorum.map { environment.monotonicTime >= $0 + patience } ?? false }

    /// Schedules the closing of client sessions in case this monitor stays out of the quorum for too long.
    func watchPatience() {
        // The margin is needed because the monitor leaves the quorum just after this call.
        _ = schedule(after: patience + .milliseconds(100)) { [self] in
            if state != .shutdown, isOutForTooLong { tickSessions() }
        }
    }

    /// Whether nothing has come for `mon_session_timeout`. A client without requests still sends keepalives.
    private func isSilent(_ session: Session, at now: Duration) -> Bool {
        guard session.timeout < now else { return false }
        if let silence = environment.silence(of: session.connection) {
            session.timeout = now - silence + tunables.sessionTimeout
        }
        return session.timeout < now
    }

    /// Closes sessions that have been silent for too long, and all client sessions once this monitor has been
    /// out of the quorum for too long (`Monitor::tick`).
    func tickSessions() {
        tickFormerAddresses()
        if isInQuorum {
            let members = monmap.monitors.values.map(\.publicAddresses)
            environment.giveUpMonitors(except: extraProbePeers.union(members))
        }
        let now = environment.monotonicTime
        let isOutForTooLong = isOutForTooLong
        let ending = sessions.values.filter { session in
            session.name.type != .mon && (isOutForTooLong || isSilent(session, at: now))
        }
        for session in ending.sorted(by: { $0.connection.rawValue < $1.connection.rawValue }) {
            environment.log(
                10, .mon,
                "trimming session \(session.name), "
                    + (isOutForTooLong ? "out of the quorum for too long" : "silent for too long"))
            counters.sessionsTrimmed += 1
            end(session)
        }
    }
}
