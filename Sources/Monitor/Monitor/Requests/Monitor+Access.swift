import CephMessages
import CephTypes

/// Access rules for messages. Each message type declares its own (`CephMessage.access`).
extension Monitor {
    /// Whether the sender may send this message. If not, it is logged and dropped.
    func isAdmitted(_ request: Request) -> Bool {
        let (kind, session) = (type(of: request.message.body), request.session)
        if mayGive(kind, session) { return true }
        environment.log(
            1, .mon,
            "\(kind) of \(session.name) (\(session.authName)) dropped: it is not entitled to send one")
        return false
    }

    /// Whether a session may send messages of a type. The sender's entity type and caps come from its key,
    /// never from its own claims or from a message header.
    func mayGive(_ kind: any CephMessage.Type, _ session: Session) -> Bool {
        let access = kind.access
        if access.isForStrangers { return true }
        return session.isAuthenticated && access.admits(session.name.type)
            && (access.service.isEmpty || session.isCapable(access.service, access.permissions))
            && (!access.isForMembers || rank(of: session) != nil)
    }
}
