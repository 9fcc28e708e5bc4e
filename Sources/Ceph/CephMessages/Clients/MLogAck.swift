import CephEncoding

/// Acknowledges that the entries of an ``MLog`` are stored (src/messages/MLogAck.h).
package struct MLogAck: CephMessage, Equatable {
    package static let type = MessageType.logAck
    package static let access = MessageAccess.members

    package var fsid: CephUUID
    /// The sequence number of the last stored entry.
    package var last: UInt64
    package var channel: String

    package init(
        fsid: CephUUID = .zero, last: UInt64 = 0, channel: String = ""
    ) {
        self.fsid = fsid
        self.last = last
        self.channel = channel
    }
}

extension MLogAck {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        fsid = try decoder.decode("fsid")
        last = try decoder.decode("last")
        channel = decoder.remaining > 0 ? try decoder.decode("channel") : ""
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(fsid)
        encoder.integer(last)
        encoder.encode(channel)
        return Self.current
    }
}

extension MLogAck: CustomStringConvertible {
    package var description: String { "log(last \(last))" }
}
