import CephEncoding

/// Ends a daemon's session with the manager, which acknowledges it with the same message type
/// (src/messages/MMgrClose.h).
package struct MMgrClose: CephMessage, Equatable {
    package static let type = MessageType.mgrClose
    package static let access = MessageAccess.nobody

    package var daemonName: String
    package var serviceName: String

    package init(
        daemonName: String = "", serviceName: String = ""
    ) {
        self.daemonName = daemonName
        self.serviceName = serviceName
    }
}

extension MMgrClose {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        daemonName = try decoder.decode("daemon_name")
        serviceName = try decoder.decode("service_name")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(daemonName)
        encoder.encode(serviceName)
        return Self.current
    }
}

extension MMgrClose: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        "mgrclose(\(serviceName.isEmpty ? source.type.name : serviceName).\(daemonName))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
