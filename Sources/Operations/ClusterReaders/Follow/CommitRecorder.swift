import CephCluster
import CephEncoding
import ClusterArchive
import ClusterWatch
import Consensus
import FoundationEssentials
import MonitorStore
import SystemSupport

/// Timestamps fetched commits, appends them to the archive in batches of bounded size, and passes them on for alerts.
///
/// While the archive cannot be written, commits still reach the alerts, and the archive catches up later.
final class CommitRecorder {
    private static let batchSize = 8 << 20
    private static let retryInterval = Duration.seconds(5)

    private let writer: ArchiveWriter
    private let watch: ArchiveWatch?
    private let warn: (String) -> Void
    private let start = ContinuousClock.now
    private var times: CommitTimes
    private var batch: [(version: UInt64, transaction: StoreTransaction)] = []
    private var batchBytes = 0
    /// When a fetch last reached the monitor's newest commit.
    private var upToDate: ContinuousClock.Instant?
    /// When to write again after a failure; nil while the archive is writable.
    private var retry: ContinuousClock.Instant?
    private var hasWarnedOfClock = false
    /// The newest commit that was passed on for alerts. It is later than the archive's only while writes fail.
    private(set) var newest: ArchiveMark?

    init(_ writer: ArchiveWriter, _ watch: ArchiveWatch?, warn: @escaping (String) -> Void) {
        self.warn = warn
        (self.writer, self.watch, newest) = (writer, watch, writer.last)
        times = CommitTimes(after: writer.last?.time ?? .zero, wall: UTime.now, uptime: 0)
    }

    /// The cluster's time.
    var now: UTime { times.now(uptime: uptime) }
    var isArchiveAhead: Bool { times.isArchiveAhead(uptime: uptime) }
    /// The last known commits, oldest first.
    var marks: [ArchiveMark] {
        (writer.last == newest ? [newest] : [writer.last, newest]).compactMap(\.self)
    }

    private var uptime: Double { (ContinuousClock.now - start) / .seconds(1) }

    /// - Returns: the Paxos version after which commits are wanted; nil before the first full copy.
    func beginFetch() -> UInt64? {
        (batch, batchBytes) = ([], 0)
        guard let retry else { return writer.last?.version }
        guard .now >= retry else { return newest?.version }
        self.retry = .now + Self.retryInterval
        return writer.last?.version
    }

    func add(_ commit: StoreTransaction, version: UInt64) {
        batch.append((version, commit))
        batchBytes += Int(clamping: commit.byteCount)
        if batchBytes >= Self.batchSize { flush() }
    }

    func endFetch() {
        flush()
        upToDate = .now
    }

    private func flush() {
        defer { (batch, batchBytes) = ([], 0) }
        var clock = times
        let isLive = upToDate.map { .now - $0 < .seconds(2) } ?? false
        let isNext = writer.last.map { $0.version &+ 1 == batch.first?.version } ?? false
        guard !batch.isEmpty, isNext || retry != nil else { return report([]) }
        guard
            let found = clock.times(
                of: batch.map(\.transaction), uptime: uptime, isLive: isLive && retry == nil)
        else {
            times = clock
            return report([])
        }
        let commits = zip(batch, found).map { (version: $0.version, time: $1, transaction: $0.transaction) }
        if isNext {
            do {
                try writer.append(commits)
                times = clock
                recover()
                warnOfClock()
            } catch {
                fail("\(error)")
            }
        }
        report(commits.filter { $0.version > newest?.version ?? 0 })
    }

    private func report(_ commits: [(version: UInt64, time: UTime, transaction: StoreTransaction)]) {
        if let last = commits.last {
            newest = ArchiveMark(last.transaction, version: last.version, time: last.time)
        }
        watch?.received(
            commits.map { Commit(version: $0.version, time: $0.time, transaction: $0.transaction) })
    }

    /// Completes a full copy, with which a new segment begins.
    /// - Parameter stamp: the latest timestamp in the copy's Paxos log.
    func finish(_ copy: SegmentBuilder, version: UInt64, stamp: UTime?) throws {
        var clock = times
        let time = clock.timeOfCopy(stamp: stamp, uptime: uptime)
        let before = writer.last?.version ?? version
        try writer.finish(copy, version: version, time: time)
        (times, newest) = (clock, writer.last)
        recover()
        let missed = version - min(version, before)
        if missed > 0 {
            warn(
                "the monitors no longer have the changes after Paxos version \(before): "
                    + "\(missed) versions are missing from the archive, unless a recovery skipped them")
        }
        watch?.copied(version, at: time, missed: missed)
    }

    /// Records a write failure and schedules a retry.
    func fail(_ reason: String) {
        if retry == nil { warn("cannot write the archive: \(reason); retrying") }
        retry = .now + Self.retryInterval
        watch?.writeFailed(reason)
    }

    private func recover() {
        guard retry != nil else { return }
        retry = nil
        warn("\(writer.path) is writable again")
        watch?.writeFailed(nil)
    }

    private func warnOfClock() {
        let skew = Int64(UTime.now.seconds) - Int64(now.seconds)
        if abs(skew) > 10, !hasWarnedOfClock {
            warn(
                "this host's clock differs from the monitors' by \(skew) s; the archive uses the monitors' time"
            )
        }
        hasWarnedOfClock = abs(skew) > 10
    }
}
