import CephCluster
import CephEncoding

/// Requests the capacity and usage of the cluster or of one pool (src/messages/MStatfs.h).
package struct MStatfs: PaxosServiceMessage, Equatable {
    package static let type = MessageType.statfs
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.anyone("pg", .read)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    /// The pool to report on; nil for the entire cluster.
    package var dataPool: Int64?

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, dataPool: Int64? = nil
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.dataPool = dataPool
    }
}

extension MStatfs {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        dataPool = version >= 2 ? try decoder.decode("data_pool") : nil
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(dataPool)
        return Self.current
    }
}

extension MStatfs: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        "statfs(\(tid) pool \(dataPool ?? -1) v\(paxos.version))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
