import CephEncoding

/// A liveness check. A monitor replies to any peer, authenticated or not, with the same message type
/// (src/messages/MPing.h).
public struct MPing: CephMessage, Equatable {
    public static let type = MessageType.ping
    public static let access = MessageAccess.anyPeer

    /// In a monitor's reply, its health and `mon_status` as JSON.
    public var status: String?

    public init(
        status: String? = nil
    ) {
        self.status = status
    }
}

extension MPing {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        status = decoder.remaining > 0 ? try decoder.decode("payload", as: String.self) : nil
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        guard let status else { return Self.current }
        encoder.encode(status)
        // Ceph sets the reply's payload directly, which leaves the compat version at 0.
        return MessageVersion(version: 1, compatible: 0)
    }
}

extension MPing: CustomStringConvertible {
    public var description: String { "ping magic: 0" }
}
