import CephEncoding
import NIOCore

/// Opens the session of a daemon, such as a monitor, with the manager (src/messages/MMgrOpen.h).
package struct MMgrOpen: CephMessage, Equatable {
    package static let type = MessageType.mgrOpen
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.nobody

    package struct Service: Hashable, Sendable {
        package var metadata: CephMap<String, String>
        package var status: CephMap<String, String>

        package init(metadata: CephMap<String, String> = [:], status: CephMap<String, String> = [:]) {
            self.metadata = metadata
            self.status = status
        }
    }

    package var daemonName: String
    /// The service's name; empty if the daemon's entity type identifies it.
    package var serviceName: String
    /// The metadata and status of a service daemon, such as RGW; nil for other daemons.
    package var service: Service?
    /// The daemon's option values by name and source, encoded as a std::map<string,map<int32_t,string>>.
    package var config: ByteBuffer
    /// The compiled-in defaults, encoded as a std::map<string,string>.
    package var configDefaults: ByteBuffer

    package init(
        daemonName: String = "", serviceName: String = "", service: Service? = nil,
        config: ByteBuffer = ByteBuffer(), configDefaults: ByteBuffer = ByteBuffer()
    ) {
        self.daemonName = daemonName
        self.serviceName = serviceName
        self.service = service
        self.config = config
        self.configDefaults = configDefaults
    }
}

extension MMgrOpen {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        daemonName = try decoder.decode("daemon_name")
        serviceName = version >= 2 ? try decoder.decode("service_name") : ""
        service = version >= 2 ? try decoder.decode("service_daemon") : nil
        config = version >= 3 ? try decoder.decode("config_bl") : ByteBuffer()
        configDefaults = version >= 3 ? try decoder.decode("config_defaults_bl") : ByteBuffer()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(daemonName)
        encoder.encode(serviceName)
        encoder.encode(service)
        encoder.encode(config)
        encoder.encode(configDefaults)
        return Self.current
    }
}

extension MMgrOpen: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        let service = serviceName.isEmpty ? source.type.name : serviceName
        return "mgropen(\(service).\(daemonName)\(self.service == nil ? "" : " daemon"))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}

extension MMgrOpen.Service: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        metadata = try decoder.decode("daemon_metadata")
        status = try decoder.decode("daemon_status")
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.encode(metadata)
        encoder.encode(status)
    }
}
