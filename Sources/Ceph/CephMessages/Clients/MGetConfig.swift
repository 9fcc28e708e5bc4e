import CephCluster
import CephEncoding

/// Requests the configuration options that apply to the named entity (src/messages/MGetConfig.h).
package struct MGetConfig: CephMessage, Equatable {
    package static let type = MessageType.getConfig
    package static let access = MessageAccess.anyone()

    package var name: AuthEntityName
    package var host: String
    package var deviceClass: String

    package init(
        name: AuthEntityName = AuthEntityName(), host: String = "", deviceClass: String = ""
    ) {
        self.name = name
        self.host = host
        self.deviceClass = deviceClass
    }
}

extension MGetConfig {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        name = try decoder.decode("name")
        host = try decoder.decode("host")
        deviceClass = try decoder.decode("device_class")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(name)
        encoder.encode(host)
        encoder.encode(deviceClass)
        return Self.current
    }
}

extension MGetConfig: CustomStringConvertible {
    package var description: String {
        let device = deviceClass.isEmpty ? "" : " device_class \(deviceClass)"
        return "get_config(\(name)@\(host)\(device))"
    }
}
