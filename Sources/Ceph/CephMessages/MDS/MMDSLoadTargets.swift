import CephCluster
import CephEncoding

/// The ranks to which an MDS may export subtrees (src/messages/MMDSLoadTargets.h).
package struct MMDSLoadTargets: PaxosServiceMessage, Equatable {
    package static let type = MessageType.mdsOffloadTargets
    package static let access = MessageAccess.only(.mds, "mds", .execute)

    package var paxos: PaxosServiceHeader
    package var globalID: UInt64
    package var targets: CephSet<Int32>

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), globalID: UInt64 = 0, targets: CephSet<Int32> = []
    ) {
        self.paxos = paxos
        self.globalID = globalID
        self.targets = targets
    }
}

extension MMDSLoadTargets {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        globalID = try decoder.decode("global_id")
        targets = try decoder.decode("targets")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(globalID)
        encoder.encode(targets)
        return Self.current
    }
}

extension MMDSLoadTargets: CustomStringConvertible {
    package var description: String { "mds_load_targets(\(globalID) \(targets.streamText))" }
}
