import CephEncoding

/// The reply to ``MMonSubscribe`` for clients without `MON_STATEFUL_SUB` (src/messages/MMonSubscribeAck.h).
package struct MMonSubscribeAck: CephMessage, Equatable {
    package static let type = MessageType.monSubscribeAck
    package static let access = MessageAccess.nobody

    /// Seconds after which the subscription must be renewed.
    package var interval: UInt32
    package var fsid: CephUUID

    package init(
        interval: UInt32 = 0, fsid: CephUUID = .zero
    ) {
        self.interval = interval
        self.fsid = fsid
    }
}

extension MMonSubscribeAck {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        interval = try decoder.decode("interval")
        fsid = try decoder.decode("fsid")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(interval)
        encoder.encode(fsid)
        return Self.current
    }
}

extension MMonSubscribeAck: CustomStringConvertible {
    package var description: String { "mon_subscribe_ack(\(interval)s)" }
}
