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
    private let lastShortage = Mutex<ContinuousClock.Instant?>(nil)

    package init(database: String) { self.database = database }

    /// The free bytes, without the headroom and without the space for turning the logs into tables.
    package var available: UInt64 {
        guard let free = DiskSpace(of: database)?.free else { return .max }
        return free - min(free, Self.headroom + DatabaseDirectory.size(of: database, suffix: ".log"))
    }

    /// Whether a compaction has stopped for lack of space in the last ten minutes, and no full one has succeeded since.
    package var isShort: Bool {
        lastShortage.withLock { $0.map { .now - $0 < Self.shortageDuration } ?? false }
    }

    func noteShortage() { lastShortage.withLock { $0 = .now } }
    func noteFullCompaction() { lastShortage.withLock { $0 = nil } }

    var shortage: StoreError {
        let (size, free) = (DatabaseDirectory.size(of: database), DiskSpace(of: database)?.free ?? 0)
        return StoreError(
            .inputOutput,
            "cannot compact \(database): \(Errno.noSpace) (the store has \(CephUnits.bytes(size)), and "
                + "\(CephUnits.bytes(free)) are free)")
    }
}

extension StoreError {
    /// Whether the disk or a quota is full. The engines report `errno` only as text.
    package var isOutOfSpace: Bool {
        kind == .inputOutput
            && [Errno.noSpace, .diskQuotaExceeded].contains { description.contains("\($0)") }
    }
}
