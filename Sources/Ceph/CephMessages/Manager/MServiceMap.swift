import CephCluster
import CephEncoding

/// The map of service daemons, such as RGW and rbd-mirror, sent to its subscribers
/// (src/messages/MServiceMap.h).
public struct MServiceMap: CephMessage, Equatable {
    public static let type = MessageType.serviceMap
    public static let access = MessageAccess.nobody

    public var serviceMap: ServiceMap

    public init(
        serviceMap: ServiceMap = ServiceMap()
    ) {
        self.serviceMap = serviceMap
    }
}

extension MServiceMap {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        serviceMap = try decoder.decode("service_map")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(serviceMap)
        return Self.current
    }
}

extension MServiceMap: CustomStringConvertible {
    public var description: String { "service_map(e\(serviceMap.epoch) \(serviceMap.services.count) svc)" }
}
