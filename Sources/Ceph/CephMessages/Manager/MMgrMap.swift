import CephCluster
import CephEncoding

/// The mgrmap, which names the active manager, sent to its subscribers (src/messages/MMgrMap.h).
public struct MMgrMap: CephMessage, Equatable {
    public static let type = MessageType.mgrMap
    public static let access = MessageAccess.nobody

    public var map: MgrMap

    public init(
        map: MgrMap = MgrMap()
    ) {
        self.map = map
    }
}

extension MMgrMap {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        map = try decoder.decode("map")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encodeAsPacific(map)
        return Self.current
    }
}

extension MMgrMap: CustomStringConvertible {
    public var description: String { "mgrmap(e \(map.epoch))" }
}
