import CephCluster
import CephEncoding
import NIOCore

/// A monitor's ``AuthClient`` for connections to other monitors and to the manager
/// (`Monitor::get_authorizer`).
///
/// A monitor has all keys, so it issues its own tickets. Tickets for monitors are sealed with the shared
/// `mon.` key, and tickets for a manager with the managers' rotating key.
package struct MonitorPeerAuthClient: AuthClient {
    /// The monitor's own name, such as `mon.a`. Its tickets use `mon.`.
    private let name: AuthEntityName
    private let environment: MonitorAuthServer.Environment
    private let keyChoice = MonitorKeyChoice()

    package init(name: AuthEntityName, environment: MonitorAuthServer.Environment) {
        self.name = name
        self.environment = environment
    }

    package func makeSession(
        peer: EntityType, peerAddresses: EntityAddressVector
    ) -> any AuthClientSession {
        session(with: peer, at: peerAddresses)
    }

    package func makeV1Session(
        peer: EntityType, peerAddresses: EntityAddressVector
    ) -> any AuthV1ClientSession {
        session(with: peer, at: peerAddresses)
    }

    private func session(with peer: EntityType, at addresses: EntityAddressVector) -> AuthorizerSession {
        var session = AuthorizerSession(
            peer: peer, policy: environment.policy(), random: environment.random
        ) { () throws(AuthError) -> Authorizer in
            try makeAuthorizer(peer, at: addresses)
        }
        session.onAccepted = { [keyChoice] in keyChoice.accepted(by: addresses) }
        return session
    }

    private func makeAuthorizer(
        _ peer: EntityType, at addresses: EntityAddressVector
    ) throws(AuthError) -> Authorizer {
        guard peer == .mon || peer == .mgr else {
            throw .denied("a monitor connects to monitors and managers only, not to \(peer.name)")
        }
        let policy = environment.policy()
        guard policy.clusterMethods.contains(.cephx) else { return .none(name: name, globalID: 0) }
        let keys = environment.keys() ?? KeyServer()
        let ticket = AuthTicket(name: AuthEntityName(.mon), globalID: 0)
        let now = environment.now()
        var random = environment.random
        let grant: TicketGrant
        if peer == .mon {
            guard let secret = keyChoice.next(of: keys.offeredMonitorKeys, for: addresses) else {
                throw AuthError(
                    AuthError.noEntity, "couldn't get secret for mon service from keyring or keyserver")
            }
            grant = try keys.grant(
                .mon, parent: ticket, kind: secret.kind, secret: secret, id: TicketGrant.generalSecret,
                lifetime: policy.serviceTicketLifetime, now: now, using: &random)
        } else {
            grant = try keys.grant(
                peer, parent: ticket, kind: .aes256k, now: now, policy: policy, using: &random)
        }
        return .cephx(
            CephXAuthorizer(
                globalID: 0, service: peer, ticket: try grant.blob(using: &random),
                sessionKey: grant.sessionKey,
                using: &random), name: name, globalID: 0, expires: grant.ticket.expires,
            sharedKey: peer == .mon ? grant.serviceSecret : nil)
    }
}
