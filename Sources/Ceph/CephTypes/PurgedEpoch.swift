import CephCommon
import CephEncoding
import CephPlacement

/// The value at `osd_snap/purged_epoch_EPOCH`: snapshots by pool that were removed from every OSD in that epoch.
public struct PurgedEpoch: Hashable, Sendable {
    public var pools: CephMap<Int64, SnapIntervalSet>
}

extension PurgedEpoch: CephRecord {
    public static let cephTypeName = "std::map<int64_t,snap_interval_set_t>"

    public init(from decoder: inout CephDecoder) throws { pools = try CephMap(from: &decoder) }
    public func encode(into encoder: inout CephEncoder) { encoder.encode(pools) }
    public func dump(to formatter: inout CephFormatter) {
        for (pool, snaps) in pools {
            formatter.array("\(pool)") { list in
                for interval in snaps.intervals {
                    list.object("interval") {
                        $0.int("start", interval.start)
                        $0.int("length", interval.length)
                    }
                }
            }
        }
    }
}
