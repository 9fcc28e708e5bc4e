import CephEncoding
import CephPlacement

/// Instructs an OSD to create PGs (src/messages/MOSDPGCreate2.h).
package struct MOSDPGCreate2: CephMessage, Equatable {
    package static let type = MessageType.osdPGCreate2
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.nobody

    /// The osdmap epoch of the request.
    package var epoch: UInt32
    /// The creation epoch and time of each PG.
    package var pgs: CephMap<ShardedPGID, Pair<UInt32, UTime>>
    /// The history and past intervals that each PG accumulated while it was waiting to be created.
    package var pgExtra: CephMap<ShardedPGID, Pair<PGHistory, PastIntervals>>

    package init(
        epoch: UInt32 = 0, pgs: CephMap<ShardedPGID, Pair<UInt32, UTime>> = [:],
        pgExtra: CephMap<ShardedPGID, Pair<PGHistory, PastIntervals>> = [:]
    ) {
        self.epoch = epoch
        self.pgs = pgs
        self.pgExtra = pgExtra
    }
}

extension MOSDPGCreate2 {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        epoch = try decoder.decode("epoch")
        pgs = try decoder.decode("pgs")
        pgExtra = version >= 2 ? try decoder.decode("pg_extra") : [:]
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.encode(pgs)
        encoder.encode(pgExtra)
        return Self.current
    }
}

extension MOSDPGCreate2: CustomStringConvertible {
    package var description: String {
        let all = pgs.map { "\($0.key)=\($0.value.first),\($0.value.second)" }
        return "pg_create2(e\(epoch) {\(all.joined(separator: ","))})"
    }
}
