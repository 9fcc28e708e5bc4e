import CephAuth
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// Clients of msgr v1, and those of v2 that renew their tickets, authenticate by messages (`prep_auth`).
extension AuthService {
    /// - Parameter newGlobalID: an id for the client, once it is known that it needs one.
    package func authenticate(
        _ message: MAuth, _ request: Request, newGlobalID: UInt64? = nil
    ) -> RequestOutcome {
        guard let keys = keyServer else { return .retry(.whenReadable(self)) }
        var random = random
        let outcome = request.session.authentication.handle(
            method: AuthMethod(rawValue: message.protocolNumber), payload: message.authPayload,
            newGlobalID: newGlobalID,
            AuthMessageExchange.Circumstances(
                keys: keys, policy: policy, features: request.session.features, now: environment.now),
            using: &random)
        switch outcome {
        case .reply(let reply):
            respond(request, reply, monMapEpoch: message.monMapEpoch)
            return .replied
        case .needsKeys: return .retry(.whenReadable(self, lastCommitted + 1))
        case .needsGlobalID:
            allocateGlobalID { [self] id in
                guard let id else { return }
                context.scheduler.resume(request) { authenticate(message, request, newGlobalID: id) }
            }
            return .later
        }
    }

    private func respond(_ request: Request, _ result: AuthMessageExchange.Reply, monMapEpoch: UInt32) {
        var reply = result
        let wasAuthenticated = request.session.isAuthenticated
        // From now on the session has the capabilities of its key.
        if let result = reply.authenticated, !request.session.accept(result) {
            reply.authenticated = nil
            reply.result = -AuthError.accessDenied
            reply.payload = ByteBuffer()
            reply.reason = "\(result.entityName) is no \(request.session.name.type.name)"
        }
        if let reason = reply.reason {
            environment.log(
                1, .auth, "refused authentication from \(request.session.socketAddress): \(reason)")
        }
        if let globalID = request.session.authentication.session?.globalID {
            request.session.globalID = globalID
        }
        var message = MAuthReply()
        message.protocolNumber = reply.method.rawValue
        message.result = reply.result
        message.globalID = reply.globalID
        message.resultPayload = reply.payload
        context.reply(to: request, message)
        guard reply.authenticated != nil else { return }
        // A running daemon first uses its rotated key when it renews its ticket.
        noteKey(of: request.session)
        if !wasAuthenticated {
            context.emit(.authenticated(request.session, monMapEpoch: monMapEpoch))
        }
    }
}
