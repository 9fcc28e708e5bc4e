import CephCluster
import CephEncoding
import CephPlacement

/// An OSD's report on whether the two PGs of a merge are quiesced and ready
/// (src/messages/MOSDPGReadyToMerge.h).
package struct MOSDPGReadyToMerge: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdPGReadyToMerge
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    /// The source PG, which is merged into the target.
    package var pgid: PGID
    package var sourceVersion: EVersion
    package var targetVersion: EVersion
    package var lastEpochStarted: UInt32
    package var lastEpochClean: UInt32
    package var isReady: Bool

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), pgid: PGID = PGID(),
        sourceVersion: EVersion = .zero, targetVersion: EVersion = .zero, lastEpochStarted: UInt32 = 0,
        lastEpochClean: UInt32 = 0, isReady: Bool = true
    ) {
        self.paxos = paxos
        self.pgid = pgid
        self.sourceVersion = sourceVersion
        self.targetVersion = targetVersion
        self.lastEpochStarted = lastEpochStarted
        self.lastEpochClean = lastEpochClean
        self.isReady = isReady
    }
}

extension MOSDPGReadyToMerge {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        pgid = try decoder.decode("pgid")
        sourceVersion = try decoder.decode("source_version")
        targetVersion = try decoder.decode("target_version")
        lastEpochStarted = try decoder.decode("last_epoch_started")
        lastEpochClean = try decoder.decode("last_epoch_clean")
        isReady = try decoder.decode("ready")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(pgid)
        encoder.encode(sourceVersion)
        encoder.encode(targetVersion)
        encoder.integer(lastEpochStarted)
        encoder.integer(lastEpochClean)
        encoder.encode(isReady)
        return Self.current
    }
}

extension MOSDPGReadyToMerge: CustomStringConvertible {
    package var description: String {
        let ready = isReady ? " ready" : " NOT READY"
        return "osd_pg_ready_to_merge(\(pgid) sv \(sourceVersion) tv \(targetVersion)"
            + " les/c \(lastEpochStarted)/\(lastEpochClean)\(ready) v\(paxos.version))"
    }
}
