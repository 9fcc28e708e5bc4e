import CephEncoding
import NIOCore

/// A ping between monitors, which measures their connections for the connectivity election strategy
/// (src/messages/MMonPing.h).
package struct MMonPing: CephMessage, Equatable {
    package static let type = MessageType.monPing
    package static let access = MessageAccess.members

    package enum Op: UInt8, CustomStringConvertible, Sendable {
        case ping = 1
        case pingReply = 2

        package var description: String { self == .ping ? "ping" : "ping_reply" }
    }

    package var op: Op
    /// The time at which the ping was sent. A reply echoes it.
    package var stamp: UTime
    /// An encoded `ConnectionTracker`.
    package var tracker: ByteBuffer
    /// The size in bytes to which the message is padded with zeros, to detect a network that drops large
    /// packets.
    package var minimumSize: UInt32

    package init(
        op: Op = .ping, stamp: UTime = .zero, tracker: ByteBuffer = ByteBuffer(), minimumSize: UInt32 = 0
    ) {
        self.op = op
        self.stamp = stamp
        self.tracker = tracker
        self.minimumSize = minimumSize
    }
}

extension MMonPing {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        let start = decoder.offset
        op = try decoder.operation()
        stamp = try decoder.decode("stamp")
        tracker = try decoder.decode("tracker_bl")
        let size = decoder.offset - start
        let padding = try decoder.decode("padding", as: UInt32.self)
        try decoder.skip(Int(padding))
        minimumSize = padding &+ UInt32(truncatingIfNeeded: size)
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        let written = encoder.bytesWritten { part in
            part.integer(op.rawValue)
            part.encode(stamp)
            part.encode(tracker)
        }
        let padding = max(0, Int(minimumSize) - written.readableBytes)
        encoder.count(padding)
        encoder.zeros(padding)
        return Self.current
    }
}

extension MMonPing: CustomStringConvertible {
    package var description: String { "mon_ping(\(op) stamp \(stamp))" }
}
