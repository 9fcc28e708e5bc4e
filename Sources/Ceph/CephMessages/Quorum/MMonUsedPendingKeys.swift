import CephCluster
import CephEncoding

/// A peon's report to the leader of clients that have used their pending keys, which then replace their old
/// keys (src/messages/MMonUsedPendingKeys.h); since 17.2.
package struct MMonUsedPendingKeys: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monUsedPendingKeys
    package static let access = MessageAccess.members

    package var paxos: PaxosServiceHeader
    package var keys: CephMap<AuthEntityName, CryptoKey>

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), keys: CephMap<AuthEntityName, CryptoKey> = [:]
    ) {
        self.paxos = paxos
        self.keys = keys
    }
}

extension MMonUsedPendingKeys {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        keys = try decoder.decode("used_pending_keys")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(keys)
        return Self.current
    }
}

extension MMonUsedPendingKeys: CustomStringConvertible {
    package var description: String { "used_pending_keys(\(keys.count) keys)" }
}
