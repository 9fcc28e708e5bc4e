import CephEncoding

/// A message whose description in Ceph's logs includes fields of its header.
protocol EnvelopeDescribed: CustomStringConvertible {
    func described(tid: UInt64, source: EntityName) -> String
}

extension EntityName {
    /// The source of a message that has no envelope.
    static let unknown = EntityName(EntityType(rawValue: 0), 0)
}

extension MessageEnvelope: CustomStringConvertible {
    /// As Ceph prints a message, without the version that it has on the wire.
    package var description: String {
        (body as? any EnvelopeDescribed)?.described(tid: tid, source: source) ?? "\(body)"
    }
}
