import CephEncoding

/// A liveness check. A monitor replies to any peer, authenticated or not, with the same message type
/// (src/messages/MPing.h).
package struct MPing: CephMessage, Equatable {
    package static let type = MessageType.ping
    package static let access = MessageAccess.anyPeer

    /// In a monitor's reply, its health and `mon_status` as JSON.
    package var status: String?

    package init(
        status: String? = nil
    ) {
        self.status = status
    }
}

extension MPing {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        status = decoder.remaining > 0 ? try decoder.decode("payload", as: String.self) : nil
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        guard let status else { return Self.current }
        encoder.encode(status)
        // Ceph sets the reply's payload directly, which leaves the compat version at 0.
        return MessageVersion(version: 1, compatible: 0)
    }
}

extension MPing: CustomStringConvertible {
    package var description: String { "ping magic: 0" }
}
