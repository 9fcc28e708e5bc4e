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
        shortages.withLock { Self.recent($0) }.map { $0.upperBound - $0.lowerBound }
    }

    private static func recent(_ series: ClosedRange<ContinuousClock.Instant>?) -> ClosedRange<
        ContinuousClock.Instant
    >? {
        series.flatMap { .now - $0.upperBound < shortageDuration ? $0 : nil }
    }

    func noteShortage() {
        shortages.withLock { series in
            let now = ContinuousClock.now
            series = (Self.recent(series)?.lowerBound ?? now)...now
        }
    }

    func noteFullCompaction() { shortages.withLock { $0 = nil } }

    var shortage: StoreError {
        let (size, free) = (DatabaseDirectory.size(of: database), DiskSpace(of: database)?.free ?? 0)
        return StoreError(
            .inputOutput,
            "cannot compact \(database): \(Errno.noSpace) (the store has \(CephUnits.bytes(size)), and "
                + "\(CephUnits.bytes(free)) are free)", code: .noSpace)
    }
}
