import CephEncoding
import NIOCore

/// The monitor status and cluster health, which monitors send to the manager for its modules
/// (src/messages/MMgrDigest.h).
package struct MMgrDigest: CephMessage, Equatable {
    package static let type = MessageType.mgrDigest
    package static let access = MessageAccess.nobody

    /// The output of `mon_status`, as JSON.
    package var monStatus: ByteBuffer
    /// The output of `health`, as JSON.
    package var health: ByteBuffer

    package init(
        monStatus: ByteBuffer = ByteBuffer(), health: ByteBuffer = ByteBuffer()
    ) {
        self.monStatus = monStatus
        self.health = health
    }
}

extension MMgrDigest {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        monStatus = try decoder.decode("mon_status_json")
        health = try decoder.decode("health_json")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(monStatus)
        encoder.encode(health)
        return Self.current
    }
}

extension MMgrDigest: CustomStringConvertible {
    package var description: String { "mgrdigest" }
}
