import CephCluster
import CephEncoding

/// The map of service daemons, such as RGW and rbd-mirror, sent to its subscribers
/// (src/messages/MServiceMap.h).
package struct MServiceMap: CephMessage, Equatable {
    package static let type = MessageType.serviceMap
    package static let access = MessageAccess.nobody

    package var serviceMap: ServiceMap

    package init(
        serviceMap: ServiceMap = ServiceMap()
    ) {
        self.serviceMap = serviceMap
    }
}

extension MServiceMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        serviceMap = try decoder.decode("service_map")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(serviceMap)
        return Self.current
    }
}

extension MServiceMap: CustomStringConvertible {
    package var description: String { "service_map(e\(serviceMap.epoch) \(serviceMap.services.count) svc)" }
}
