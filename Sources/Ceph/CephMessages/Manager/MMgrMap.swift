import CephCluster
import CephEncoding

/// The mgrmap, which names the active manager, sent to its subscribers (src/messages/MMgrMap.h).
package struct MMgrMap: CephMessage, Equatable {
    package static let type = MessageType.mgrMap
    package static let access = MessageAccess.nobody

    package var map: MgrMap

    package init(
        map: MgrMap = MgrMap()
    ) {
        self.map = map
    }
}

extension MMgrMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        map = try decoder.decode("map")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encodeAsPacific(map)
        return Self.current
    }
}

extension MMgrMap: CustomStringConvertible {
    package var description: String { "mgrmap(e \(map.epoch))" }
}
