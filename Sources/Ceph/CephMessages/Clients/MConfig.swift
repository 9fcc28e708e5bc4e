import CephEncoding

/// The options that the configuration database has for the receiver (src/messages/MConfig.h).
package struct MConfig: CephMessage, Equatable {
    package static let type = MessageType.config
    package static let access = MessageAccess.nobody

    package var config: CephMap<String, String>

    package init(
        config: CephMap<String, String> = [:]
    ) {
        self.config = config
    }
}

extension MConfig {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        config = try decoder.decode("config")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(config)
        return Self.current
    }
}

extension MConfig: CustomStringConvertible {
    package var description: String { "config(\(config.count) keys)" }
}
