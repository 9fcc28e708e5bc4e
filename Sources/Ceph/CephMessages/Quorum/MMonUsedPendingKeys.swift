import CephCluster
import CephEncoding

/// A peon's report to the leader of clients that have used their pending keys, which then replace their old
/// keys (src/messages/MMonUsedPendingKeys.h); since 17.2.
public struct MMonUsedPendingKeys: PaxosServiceMessage, Equatable {
    public static let type = MessageType.monUsedPendingKeys
    public static let access = MessageAccess.members

    public var paxos: PaxosServiceHeader
    public var keys: CephMap<AuthEntityName, CryptoKey>

    public init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), keys: CephMap<AuthEntityName, CryptoKey> = [:]
    ) {
        self.paxos = paxos
        self.keys = keys
    }
}

extension MMonUsedPendingKeys {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        keys = try decoder.decode("used_pending_keys")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(keys)
        return Self.current
    }
}

extension MMonUsedPendingKeys: CustomStringConvertible {
    public var description: String { "used_pending_keys(\(keys.count) keys)" }
}
