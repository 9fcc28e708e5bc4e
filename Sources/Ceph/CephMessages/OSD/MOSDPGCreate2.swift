import CephEncoding
import CephPlacement

/// Instructs an OSD to create PGs (src/messages/MOSDPGCreate2.h).
public struct MOSDPGCreate2: CephMessage, Equatable {
    public static let type = MessageType.osdPGCreate2
    public static let headVersion: UInt16 = 2
    public static let compatVersion: UInt16 = 1
    public static let access = MessageAccess.nobody

    /// The osdmap epoch of the request.
    public var epoch: UInt32
    /// The creation epoch and time of each PG.
    public var pgs: CephMap<ShardedPGID, Pair<UInt32, UTime>>
    /// The history and past intervals that each PG accumulated while it was waiting to be created.
    public var pgExtra: CephMap<ShardedPGID, Pair<PGHistory, PastIntervals>>

    public init(
        epoch: UInt32 = 0, pgs: CephMap<ShardedPGID, Pair<UInt32, UTime>> = [:],
        pgExtra: CephMap<ShardedPGID, Pair<PGHistory, PastIntervals>> = [:]
    ) {
        self.epoch = epoch
        self.pgs = pgs
        self.pgExtra = pgExtra
    }
}

extension MOSDPGCreate2 {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        epoch = try decoder.decode("epoch")
        pgs = try decoder.decode("pgs")
        pgExtra = version >= 2 ? try decoder.decode("pg_extra") : [:]
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.encode(pgs)
        encoder.encode(pgExtra)
        return Self.current
    }
}

extension MOSDPGCreate2: CustomStringConvertible {
    public var description: String {
        let all = pgs.map { "\($0.key)=\($0.value.first),\($0.value.second)" }
        return "pg_create2(e\(epoch) {\(all.joined(separator: ","))})"
    }
}
