import CephEncoding
import MonitorStore
import SystemSupport

/// The disk space of a new snapshot. If there is too little, old snapshots are deleted before they expire.
final class BackupSpace {
    private let series: SnapshotSeries
    /// Measured only once, because some file systems report the space of a deleted file late.
    private var spare: SpareSpace
    /// The snapshots for which a newer, intact one of the same history exists.
    private lazy var dispensable = Set(RetentionPolicy.nothing.expired(in: series, isNewestVerified: false))
    private let warn: (String) -> Void
    private(set) var removed: [String] = []

    /// - Parameter warn: is told of each deletion at once, because the run may still fail.
    init(for series: SnapshotSeries, warn: @escaping (String) -> Void) {
        self.warn = warn
        self.series = series
        spare = SpareSpace(in: FileSystem.parent(of: series.path))
    }

    /// Call this before each write.
    func take(_ count: Int) throws {
        // Nothing is deleted in vain, as on a disk that other files have filled.
        if count > spare.bytes, count - spare.bytes <= dispensable.map(Self.size).reduce(0, +) {
            while count > spare.bytes, let path = leastNeeded() { try remove(path) }
        }
        try spare.require(count)
        spare.bytes -= count
    }

    private func remove(_ path: String) throws {
        let size = Self.size(of: path)
        try translated { try FileSystem.remove(path) }
        dispensable.remove(path)
        removed.append(path)
        spare.bytes += size
        warn("deleted \(path) before its time, for lack of space")
    }

    /// The snapshot whose removal leaves the shortest gap for its age, so that the rest still reach far back.
    private func leastNeeded() -> String? {
        let left = series.snapshots.filter { !removed.contains($0.path) }
        let times = left.map(\.time.inSeconds)
        func gap(_ index: Int) -> Double {
            let older = index + 1 < times.count ? times[index + 1] : 2 * times[index] - times[index - 1]
            return (times[index - 1] - older) / max(1, times[0] - times[index])
        }
        let candidates = left.indices.dropFirst().filter { dispensable.contains(left[$0].path) }
        return candidates.min { gap($0) < gap($1) }.map { left[$0].path }
    }

    private static func size(of path: String) -> Int { (try? FileStatus(of: path).size) ?? 0 }
}
