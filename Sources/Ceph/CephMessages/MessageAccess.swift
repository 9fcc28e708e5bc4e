import CephCluster
import CephEncoding

/// The peers that may send a message type to a monitor. Each type declares its rule, and the monitor rejects
/// other senders before acting on the contents. A sender's identity comes from its authenticated cephx key.
///
/// The rules are at least as strict as those of Ceph's monitor (`Monitor::dispatch_op` and the services'
/// `preprocess_…`).
package struct MessageAccess: Hashable, Sendable {
    /// A mask of the entity types that may send the message; 0 for none.
    package let senders: EntityType
    /// Whether an unauthenticated peer may send the message.
    package var allowsUnauthenticated = false
    /// Whether the sender must be a monitor in the monmap. Monitors outside the monmap can still ask to join
    /// it.
    package var isForMembers = false
    /// The service and permissions that the sender's caps must grant; `""` if no caps are required.
    package var service = ""
    package var permissions: CapPermissions = []
    /// A description of any further requirements, which depend on the message's contents.
    package var further = ""

    private init(senders: EntityType) { self.senders = senders }

    /// No peer may send the message to a monitor: it is obsolete, or is only addressed to other programs.
    package static let nobody = MessageAccess(senders: EntityType(rawValue: 0))

    /// Unauthenticated peers may send the message, as authentication and pings require.
    package static let anyPeer: MessageAccess = {
        var access = MessageAccess(senders: .any)
        access.allowsUnauthenticated = true
        return access
    }()

    /// Only monitors may send the message: peers that authenticated with the shared `mon.` key.
    package static let monitors = only(.mon, "mon", .execute)

    /// Only monitors that are in the monmap may send the message.
    package static let members: MessageAccess = {
        var access = monitors
        access.isForMembers = true
        return access
    }()

    /// Any authenticated peer may send the message. The caps that it needs, if any, depend on its contents.
    package static func anyone(further: String = "") -> MessageAccess {
        var access = MessageAccess(senders: .any)
        access.further = further
        return access
    }

    /// Any peer with the given caps may send the message.
    package static func anyone(_ service: String, _ permissions: CapPermissions) -> MessageAccess {
        only(.any, service, permissions)
    }

    /// Only entities of the given type, with the given caps, may send the message.
    package static func only(
        _ senders: EntityType, _ service: String, _ permissions: CapPermissions
    ) -> MessageAccess {
        var access = MessageAccess(senders: senders)
        access.service = service
        access.permissions = permissions
        return access
    }

    package func admits(_ kind: EntityType) -> Bool { senders.rawValue & kind.rawValue != 0 }

    /// Whether a peon may forward the message to the leader on its sender's behalf. Messages between monitors
    /// are never forwarded.
    package var isForwardable: Bool { !allowsUnauthenticated && senders != .mon && senders.rawValue != 0 }
}
