import CephEncoding

/// The reply to ``MMonGetVersion`` (src/messages/MMonGetVersionReply.h).
package struct MMonGetVersionReply: CephMessage, Equatable {
    package static let type = MessageType.monGetVersionReply
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 2
    package static let access = MessageAccess.members

    package var handle: UInt64
    /// The newest version of the map.
    package var version: UInt64
    package var oldestVersion: UInt64

    package init(
        handle: UInt64 = 0, version: UInt64 = 0, oldestVersion: UInt64 = 0
    ) {
        self.handle = handle
        self.version = version
        self.oldestVersion = oldestVersion
    }
}

extension MMonGetVersionReply {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        handle = try decoder.decode("handle")
        self.version = try decoder.decode("version")
        oldestVersion = version >= 2 ? try decoder.decode("oldest_version") : 0
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(handle)
        encoder.integer(version)
        encoder.integer(oldestVersion)
        return Self.current
    }
}

extension MMonGetVersionReply: CustomStringConvertible {
    package var description: String { "mon_get_version_reply(handle=\(handle) version=\(version))" }
}
