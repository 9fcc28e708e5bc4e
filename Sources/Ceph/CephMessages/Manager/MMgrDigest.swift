import CephEncoding
import NIOCore

/// The monitor status and cluster health, which monitors send to the manager for its modules
/// (src/messages/MMgrDigest.h).
public struct MMgrDigest: CephMessage, Equatable {
    public static let type = MessageType.mgrDigest
    public static let access = MessageAccess.nobody

    /// The output of `mon_status`, as JSON.
    public var monStatus: ByteBuffer
    /// The output of `health`, as JSON.
    public var health: ByteBuffer

    public init(
        monStatus: ByteBuffer = ByteBuffer(), health: ByteBuffer = ByteBuffer()
    ) {
        self.monStatus = monStatus
        self.health = health
    }
}

extension MMgrDigest {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        monStatus = try decoder.decode("mon_status_json")
        health = try decoder.decode("health_json")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(monStatus)
        encoder.encode(health)
        return Self.current
    }
}

extension MMgrDigest: CustomStringConvertible {
    public var description: String { "mgrdigest" }
}
