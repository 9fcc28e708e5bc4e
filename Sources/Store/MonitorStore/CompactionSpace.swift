import CephCommon
import Synchronization
import SystemPackage
import SystemSupport

/// The disk space that a database's compactions may use, and whether one has recently lacked it.
///
/// A compaction writes its new tables before it deletes the old ones. It must leave the space that commits need meanwhile.
package final class CompactionSpace: Sendable {
    /// The space for the commits that arrive until a compaction has stopped and deleted its output.
    package static let headroom: UInt64 = 8 << 20
    private static let shortageDuration = Duration.seconds(600)
    /// RocksDB repeats a compaction that it needs once a minute. Shortages that are further apart are separate requests.
    private static let longestPause = Duration.seconds(90)

    private let database: String
    /// The times of the first and the last compaction in a series that has lacked space.
    private let shortages = Mutex<ClosedRange<ContinuousClock.Instant>?>(nil)

    package init(database: String) { self.database = database }

    /// The free bytes, without the headroom and without the space for turning the logs into tables.
    package var available: UInt64 {
        guard let free = DiskSpace(of: database)?.free else { return .max }
        return free - min(free, Self.headroom + DatabaseDirectory.size(of: database, suffix: ".log"))
    }

    /// Whether a compaction has stopped for lack of space in the last ten minutes, and no full one has succeeded since.
    package var isShort: Bool { shortageSpan != nil }

    /// For how long compactions have been stopping for lack of space; nil unless ``isShort``.
    package var shortageSpan: Duration? {
        guard let series = shortages.withLock({ $0 }), .now - series.upperBound < Self.shortageDuration else {
            return nil
        }
        return series.upperBound - series.lowerBound
    }

    func noteShortage() {
        shortages.withLock { series in
            let now = ContinuousClock.now
            let start = series.flatMap { now - $0.upperBound < Self.longestPause ? $0.lowerBound : nil }
            series = (start ?? now)...now
        }
    }

    func noteFullCompaction() { shortages.withLock { $0 = nil } }

    var shortage: StoreError {
        let size = DatabaseDirectory.size(of: database)
        let free = DiskSpace(of: database)?.free ?? 0
        return StoreError(
            .inputOutput,
            "cannot compact \(database): \(Errno.noSpace) (the store has \(CephUnits.bytes(size)), and "
                + "\(CephUnits.bytes(free)) are free)", code: .noSpace)
    }
}
