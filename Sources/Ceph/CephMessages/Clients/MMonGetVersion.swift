import CephCluster
import CephEncoding

/// Requests the oldest and newest versions of a map (src/messages/MMonGetVersion.h).
package struct MMonGetVersion: CephMessage, Equatable {
    package static let type = MessageType.monGetVersion
    package static let access = MessageAccess.anyone("mon", .read)

    /// A request id that the reply echoes.
    package var handle: UInt64
    /// The map's name: `osdmap`, `mdsmap` or `monmap`.
    package var what: String

    package init(
        handle: UInt64 = 0, what: String = ""
    ) {
        self.handle = handle
        self.what = what
    }
}

extension MMonGetVersion {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        handle = try decoder.decode("handle")
        what = try decoder.decode("what")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(handle)
        encoder.encode(what)
        return Self.current
    }
}

extension MMonGetVersion: CustomStringConvertible {
    package var description: String { "mon_get_version(what=\(what) handle=\(handle))" }
}
