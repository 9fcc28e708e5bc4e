import CephCluster
import CephCommon
import CephEncoding
import CephPlacement

/// Produces the history events of a single commit, given the state before it.
extension HistoryEvent {
    package static func change(from old: OSDMap, to new: OSDMap, at time: UTime) -> HistoryEvent {
        HistoryEvent(
            time: new.modified.isZero ? time : new.modified, service: StorePrefix.osdMap,
            version: UInt64(new.epoch),
            changes: new.changes(since: old))
    }

    package static func change(from old: MonMap, to new: MonMap, at time: UTime) -> HistoryEvent {
        HistoryEvent(
            time: new.mayHaveEarlyTime(since: old) ? time : new.time(since: old) ?? time,
            service: StorePrefix.monMap,
            version: UInt64(new.epoch),
            changes: new.changes(since: old))
    }

    package static func lines(_ entries: [LogEntry], version: UInt64) -> [HistoryEvent] {
        entries.map {
            HistoryEvent(
                time: $0.stamp, service: StorePrefix.log, version: version, changes: [LogHistory.line($0)])
        }
    }
}
