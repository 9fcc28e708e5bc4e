import CephAuth
import CephEncoding
import CephTypes
import NIOCore

// Changes of keys and capabilities apply to open sessions at once.

extension Monitor {
    func keysChanged() { for session in sessionsInOrder { checkKey(of: session) } }

    /// Revokes a session whose key was removed or replaced; otherwise applies the entity's current
    /// capabilities.
    func checkKey(of session: Session) {
        guard let key = session.provenKey, let keys = service(AuthService.self).keyServer else { return }
        guard let auth = keys.auth(of: session.authName),
            auth.key.secret == key.secret || !key.isEmpty && auth.pendingKey.secret == key.secret
        else { return revoke(session) }
        guard session.takeCapabilities(auth.caps[EntityType.mon.name] ?? ByteBuffer()) else { return }
        session.subscriptions = session.subscriptions.filter { mayTell(session, of: $0.key) }
    }

    private func revoke(_ session: Session) {
        environment.log(
            0, .mon,
            "\(session.authName) has another key now, or none: ending \(session.name) \(session.addresses)")
        session.revoke()
        // The delay lets a client that has removed its own key receive the reply.
        _ = schedule(after: .seconds(1)) { [self] in
            guard state != .shutdown, !session.isAuthenticated, sessions[session.connection] === session
            else {
                return
            }
            end(session)
        }
    }
}
