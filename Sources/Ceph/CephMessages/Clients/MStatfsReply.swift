import CephEncoding

/// The reply to ``MStatfs`` (src/messages/MStatfsReply.h).
package struct MStatfsReply: CephMessage, Equatable {
    package static let type = MessageType.statfsReply
    package static let access = MessageAccess.nobody

    package var fsid: CephUUID
    /// The version of the statistics.
    package var version: UInt64
    /// The total capacity in KiB.
    package var total: UInt64
    /// The used space in KiB.
    package var used: UInt64
    /// The free space in KiB.
    package var available: UInt64
    package var objectCount: UInt64

    package init(
        fsid: CephUUID = .zero, version: UInt64 = 0, total: UInt64 = 0, used: UInt64 = 0,
        available: UInt64 = 0, objectCount: UInt64 = 0
    ) {
        self.fsid = fsid
        self.version = version
        self.total = total
        self.used = used
        self.available = available
        self.objectCount = objectCount
    }
}

extension MStatfsReply {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        fsid = try decoder.decode("fsid")
        self.version = try decoder.decode("version")
        total = try decoder.decode("kb")
        used = try decoder.decode("kb_used")
        available = try decoder.decode("kb_avail")
        objectCount = try decoder.decode("num_objects")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(fsid)
        encoder.integer(version)
        encoder.integer(total)
        encoder.integer(used)
        encoder.integer(available)
        encoder.integer(objectCount)
        return Self.current
    }
}

extension MStatfsReply: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String { "statfs_reply(\(tid))" }

    package var description: String { described(tid: 0, source: .unknown) }
}
