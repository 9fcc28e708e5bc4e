import CephEncoding

/// An MDS's request to remove snapshots from its pools (src/messages/MRemoveSnaps.h).
package struct MRemoveSnaps: PaxosServiceMessage, Equatable {
    package static let type = MessageType.removeSnaps
    package static let access = MessageAccess.anyone(further: "`osd` `rw`, or the command `osd pool rmsnap`")

    package var paxos: PaxosServiceHeader
    /// The snapshot ids, by pool.
    package var snaps: CephMap<Int32, [UInt64]>

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), snaps: CephMap<Int32, [UInt64]> = [:]
    ) {
        self.paxos = paxos
        self.snaps = snaps
    }
}

extension MRemoveSnaps {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        snaps = try decoder.decode("snaps")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(snaps)
        return Self.current
    }
}

extension MRemoveSnaps: CustomStringConvertible {
    package var description: String {
        let pools = snaps.map {
            "\($0.key)=[\($0.value.map { String($0, radix: 16) }.joined(separator: ","))]"
        }
        return "remove_snaps({\(pools.joined(separator: ","))} v\(paxos.version))"
    }
}
