import CephCluster
import CephEncoding

// A peer's identity follows from its key. Its own claims can only choose among the names that the key allows.

extension AuthResult {
    /// Whether the peer's key allows it to act as this entity type. Any key may act as a client. A daemon needs a key
    /// of its own type, and a monitor needs the shared `mon.` key.
    package func proves(_ type: EntityType) -> Bool {
        switch type {
        case .client: true
        // `mon.a` is not the shared key. With method none, the claimed name is accepted.
        case .mon: entityName.type == .mon && (entityName.id.isEmpty || sessionKey == nil)
        case .osd, .mds, .mgr: entityName.type == type
        default: false
        }
    }

    /// The peer's name on the wire, restricted to the claims that its key supports.
    /// - Returns: nil if the key does not allow the claimed type.
    package func name(ofPeerSaying claimed: EntityName) -> EntityName? {
        guard proves(claimed.type) else { return nil }
        switch claimed.type {
        case .osd: return EntityName(.osd, Int64(entityName.id) ?? EntityName.anyNumber)
        case .client:
            let isOwn = claimed.number >= 0 && UInt64(claimed.number) == globalID
            return isOwn ? claimed : EntityName(.client, EntityName.anyNumber)
        default: return claimed
        }
    }
}
