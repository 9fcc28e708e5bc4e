import CephCluster
import CephEncoding

/// A client's message that a peon forwards to the leader, with the client's identity and caps for
/// authorization (src/messages/MForward.h).
package struct MForward: CephMessage {
    package static let type = MessageType.forward
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 4
    package static let access = MessageAccess.members

    /// The peon's id for the forwarded request, which ``MRoute`` echoes.
    package var tid: UInt64
    package var clientType: EntityType
    package var clientAddresses: EntityAddressVector
    /// The client's address as the peon sees it.
    package var clientSocketAddress: EntityAddress
    package var clientCaps: MonCap
    /// The feature bits of the client's connection.
    package var connectionFeatures: CephFeatures
    package var entityName: AuthEntityName
    package var message: EmbeddedMessage

    package init(
        tid: UInt64 = 0, clientType: EntityType = .client,
        clientAddresses: EntityAddressVector = EntityAddressVector(),
        clientSocketAddress: EntityAddress = EntityAddress(), clientCaps: MonCap = MonCap(),
        connectionFeatures: CephFeatures = .all, entityName: AuthEntityName = AuthEntityName(),
        message: EmbeddedMessage
    ) {
        self.tid = tid
        self.clientType = clientType
        self.clientAddresses = clientAddresses
        self.clientSocketAddress = clientSocketAddress
        self.clientCaps = clientCaps
        self.connectionFeatures = connectionFeatures
        self.entityName = entityName
        self.message = message
    }
}

extension MForward {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        tid = try decoder.decode("tid")
        if version < 4 {
            let client: EntityInstance = try decoder.decode("client")
            clientType = client.first.type
            clientAddresses = EntityAddressVector([client.second])
            clientSocketAddress = client.second
        } else {
            clientType = EntityType(rawValue: UInt32(try decoder.decode("client_type", as: UInt8.self)))
            clientAddresses = try decoder.decode("client_addrs")
            clientSocketAddress = try decoder.decode("client_socket_addr")
        }
        clientCaps = try decoder.decode("client_caps")
        message = try decoder.field("msg") { try EmbeddedMessage(from: &$0) }
        let features: UInt64 = version >= 2 ? try decoder.decode("con_features") : 0
        connectionFeatures = CephFeatures(rawValue: features)
        // Older peons did not send the name.
        entityName = version >= 3 ? try decoder.decode("entity_name") : AuthEntityName(clientType, "?")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        let isNautilus = encoder.features.contains(.serverNautilus)
        encoder.integer(tid)
        if isNautilus {
            encoder.integer(UInt8(truncatingIfNeeded: clientType.rawValue))
            encoder.encode(clientAddresses)
            encoder.encode(clientSocketAddress)
        } else {
            encoder.encode(EntityName(clientType, EntityName.anyNumber))
            encoder.encode(clientAddresses.legacy ?? EntityAddress())
        }
        encoder.encode(clientCaps)
        message.encode(into: &encoder, features: encoder.features.intersection(connectionFeatures))
        encoder.integer(connectionFeatures.rawValue)
        encoder.encode(entityName)
        return isNautilus ? Self.current : MessageVersion(version: 3, compatible: 3)
    }
}

extension MForward: CustomStringConvertible {
    package var description: String {
        "forward(\(message) caps \(clientCaps) tid \(tid) con_features \(connectionFeatures.rawValue))"
    }
}
