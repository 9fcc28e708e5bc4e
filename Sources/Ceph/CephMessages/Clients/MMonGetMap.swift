import CephEncoding

/// Requests the monmap (src/messages/MMonGetMap.h).
public struct MMonGetMap: CephMessage, Equatable {
    public static let type = MessageType.monGetMap
    public static let access = MessageAccess.anyone()

    public init() {}
}

extension MMonGetMap {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init()
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        return Self.current
    }
}

extension MMonGetMap: CustomStringConvertible {
    public var description: String { "mon_getmap magic: 0" }
}
