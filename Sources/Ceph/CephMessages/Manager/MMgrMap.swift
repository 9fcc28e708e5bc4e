import CephCluster
import CephEncoding

/// The mgrmap, which names the active manager, sent to its subscribers (src/messages/MMgrMap.h).
package struct MMgrMap: CephMessage, Equatable {
    package static let type = MessageType.mgrMap
    package static let access = MessageAccess.nobody

    package var map: MgrMap
    /// The release whose encoding the map has; nil for the newest release that the peer can decode.
    package var release: CephRelease?

    package init(map: MgrMap = MgrMap(), release: CephRelease? = nil) {
        self.map = map
        self.release = release
    }
}

extension MMgrMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        map = try decoder.decode("map")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.record(map, of: release)
        return Self.current
    }
}

extension MMgrMap: CustomStringConvertible {
    package var description: String { "mgrmap(e \(map.epoch))" }
}
