import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import ClusterClient
import ClusterWatch
import Consensus
import Messenger
import MonitorStore
import NIOCore
import NIOPosix
import StoreHistory

/// Fetches every commit of a cluster for an archive, from whichever monitor replies.
package final class Follower {
    /// How often a monitor is polled.
    private static let interval = Duration.milliseconds(500)
    /// Readers replay a segment's commits on top of its full copy, so a segment covers a day at most.
    private static let copyAge: UInt32 = 86400
    /// After this long without a commit, the next monitor is tried.
    private static let idleTimeout = Duration.seconds(15)
    /// The delay after a failed full copy doubles within these bounds.
    private static let copyDelays = Duration.seconds(60)...Duration.seconds(960)

    private let writer: ArchiveWriter
    private let recorder: CommitRecorder
    private let session: SyncSession
    private let keeping: RetentionPolicy
    private let secret: ArchiveKeys.Secret?
    private let watch: ArchiveWatch?
    private let report: @Sendable (String) -> Void
    private let thinningPool = NIOThreadPool(numberOfThreads: 1)
    private var monitors: [EntityAddressVector]
    /// Whether the current monitor's Paxos log is known to continue the archive. Only then may commits be appended.
    private var isContinuous = false
    /// The time since which every reachable monitor has lagged behind the archive.
    private var behindSince: ContinuousClock.Instant?
    private var nextCopy = ContinuousClock.now
    private var nextDailyCopy = ContinuousClock.now
    private var copyDelay = Follower.copyDelays.lowerBound
    private var reportedFailures: Set<String> = []
    /// The archive's newest monmap; nil if it is unreadable, or if the archive has missed one.
    private var monMap: MonMap?

    package init(
        _ writer: ArchiveWriter, _ cluster: MonClientConfiguration, _ group: any EventLoopGroup,
        _ keeping: RetentionPolicy, _ secret: ArchiveKeys.Secret?, _ watch: ArchiveWatch?,
        callbacks: ClientCallbacks
    ) throws {
        self.secret = secret
        self.writer = writer
        self.keeping = keeping
        self.watch = watch
        report = callbacks.report
        monitors = cluster.monitors
        recorder = CommitRecorder(writer, watch, warn: callbacks.report)
        session = try SyncSession(cluster, group, for: .follow, callbacks: callbacks)
        thinningPool.start()
        for warning in writer.warnings { report(warning) }
    }

    package func close() async {
        await session.close()
        try? await thinningPool.shutdownGracefully()
    }

    /// Runs until the archive turns out to be another cluster's, or the key is rejected before the first copy.
    package func run() async throws {
        readMonMap()
        while true {
            for monitor in monitors {
                do {
                    try await follow(monitor)
                } catch let error as StoreError {
                    guard error.kind == .inputOutput else { throw error }
                    reportFailure("\(error); retrying")
                } catch {
                    if writer.last == nil, (error as? SyncSession.Failure)?.isFinal == true { throw error }
                    reportFailure("\(monitor): \(error)")
                }
            }
            if !reportedFailures.isEmpty {
                do { try session.reloadKeyring() } catch { reportFailure("\(error)") }
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    /// Polls a monitor until it fails or stays idle. An idle monitor may be out of quorum.
    private func follow(_ monitor: EntityAddressVector) async throws {
        isContinuous = false
        try await session.open(monitor)
        isContinuous = try await continuesArchive()
        // The commits that are fetched next include this monmap, unless it was an offline edit.
        var served: MonMap? = try await session.monMap()
        var newest = ContinuousClock.now
        while .now - newest < Self.idleTimeout {
            let before = recorder.newest
            let isUpToDate = try await fetchCommits()
            if let served = served.take(), monMap?.lacks(served) == true { monMap = nil }
            if !isUpToDate || monMap == nil || isCopyDue { try await copyAll(from: monitor) }
            if recorder.newest != before {
                newest = .now
                if !reportedFailures.isEmpty { report("\(monitor): following again") }
                reportedFailures = []
            }
            if let monMap, session.mustReopen(for: monMap) { return }
            try await Task.sleep(for: Self.interval)
        }
    }

    private var isCopyDue: Bool {
        guard !writer.needsCopy, !recorder.isArchiveAhead, let copied = writer.copied?.seconds else {
            return true
        }
        let now = recorder.now.seconds
        return .now >= nextDailyCopy && now - min(copied, now) >= Self.copyAge
    }

    /// Whether the monitor has the last known commit, with the same value.
    /// - Throws: `SyncSession.Failure` for a monitor that is catching up.
    private func continuesArchive() async throws -> Bool {
        // While the archive cannot be written, alerts continue from a later commit than the archive's last.
        for last in recorder.marks {
            var checksum: UInt32?
            let result = try await session.copy(after: max(1, last.version) - 1) { commit in
                guard checksum == nil, case .put(_, let value)? = commit.operations.first else { return }
                checksum = CRC32C.checksum(value, seed: 0)
            }
            guard result != nil else { continue }
            if checksum == nil {
                // A monitor catches up within seconds. If none does, the cluster was rolled back.
                let since = behindSince ?? .now
                behindSince = since
                guard .now - since > .seconds(60) else {
                    throw SyncSession.Failure(
                        description:
                            "the monitor does not have the archive's Paxos version \(last.version) yet")
                }
            } else {
                behindSince = nil
            }
            if checksum == last.checksum { return true }
            reportFailure(
                "the cluster does not have the archive's Paxos version \(last.version): it was recovered or restored"
            )
            return false
        }
        return false
    }

    /// Fetches new commits in batches of bounded size.
    /// - Parameter limit: the last Paxos version to record.
    /// - Returns: whether the monitor still has the commits after the archive's last one.
    @discardableResult
    private func fetchCommits(upTo limit: UInt64 = .max) async throws -> Bool {
        guard isContinuous, let start = recorder.beginFetch() else { return false }
        var version = start
        let result = try await session.copy(after: start) { commit in
            version += 1
            guard version <= limit else { return }
            recorder.add(commit, version: version)
            for map in Self.monMaps(in: commit) { advance(to: map) }
        }
        guard result != nil else { return false }
        recorder.endFetch()
        return true
    }

    /// Starts a new segment. A failed copy is not retried at once, because it is the most expensive request for a monitor.
    private func copyAll(from monitor: EntityAddressVector) async throws {
        guard .now >= nextCopy else { return }
        defer { thinOut() }
        nextCopy = .now + copyDelay
        do {
            try SpareSpace(in: writer.path).require(64 << 10)
        } catch {
            nextCopy = .now + Self.copyDelays.lowerBound
            return recorder.fail("\(error)")
        }
        copyDelay = min(copyDelay * 2, Self.copyDelays.upperBound)
        let isFirst = writer.last == nil
        do {
            let result = try await download()
            (nextCopy, copyDelay) = (.now, Self.copyDelays.lowerBound)
            nextDailyCopy = .now + .seconds(Self.copyAge)
            (isContinuous, behindSince) = (true, nil)
            guard isFirst else { return }
            report(
                "\(monitor): copied the store at Paxos version \(result.version) "
                    + "(\(CephUnits.bytes(UInt64(result.bytes)))); following")
        } catch let error as StoreError where error.kind == .inputOutput {
            recorder.fail("\(error)")
        }
    }

    private func download() async throws -> SyncSession.Result {
        let copy = try writer.beginCopy(at: recorder.now)
        var polled = ContinuousClock.now
        var stamp: UTime?
        var copiedMaps: [MonMap] = []
        let result = try await session.copy(
            after: nil,
            write: { part in
                stamp = [stamp, Self.latestStamp(inPaxosValuesOf: part)].compactMap(\.self).max()
                copiedMaps += Self.monMaps(in: part)
                try copy.append(part)
            },
            pause: {
                guard .now - polled > Self.interval else { return }
                polled = .now
                try await self.fetchCommits()
            })
        guard let result else {
            throw SyncSession.Failure(description: "the monitor is synchronizing and cannot provide a copy")
        }
        // The old segment gets the commits up to the copy, so that no state is missing. The copy is usable without them.
        _ = try? await fetchCommits(upTo: result.version)
        try recorder.finish(copy, version: result.version, stamp: stamp)
        monMap = copiedMaps.max { $0.epoch < $1.epoch } ?? MonMap()
        return result
    }

    private static func latestStamp(inPaxosValuesOf part: StoreTransaction) -> UTime? {
        part.operations.compactMap { operation -> UTime? in
            guard case .put(let key, let value) = operation, key.prefix == StorePrefix.paxos,
                UInt64(key.key) != nil
            else {
                return nil
            }
            return (try? StoreTransaction.decode(from: value)).flatMap(PaxosOrder.latestStamp)
        }.max()
    }

    /// Thins out old segments on another thread, because that may take a while.
    private func thinOut() {
        // Use the archive's time, so that a local clock that runs ahead cannot expire states early.
        guard let now = writer.last?.time else { return }
        thinningPool.submit { [keeping, secret, report, path = writer.path] state in
            guard state == .active else { return }
            do {
                try keeping.apply(to: path, secret: secret, now: now)
            } catch {
                report("cannot thin out old states in \(path): \(error)")
            }
        }
    }

    private static func monMaps(in transaction: StoreTransaction) -> [MonMap] {
        transaction.operations.compactMap { operation in
            guard case .put(let key, let value) = operation, key.prefix == StorePrefix.monMap,
                UInt64(key.key) != nil
            else { return nil }
            return try? MonMap.decode(from: value)
        }
    }

    /// Records a committed monmap. After a failed write, it may arrive again.
    private func advance(to map: MonMap) {
        learnAddresses(from: map)
        guard let known = monMap, map.epoch > known.epoch else { return }
        monMap = map.epoch - known.epoch == 1 ? map : nil
    }

    private func readMonMap() {
        guard let state = try? Archive(path: writer.path, secret: secret).state(at: nil) else { return }
        monMap = try? MonMap(ofCopy: state.store)
        // The configured addresses come first, because the monitors may have moved since.
        monitors += (monMap.map(Self.addresses) ?? []).filter { !monitors.contains($0) }
    }

    /// The configured addresses become outdated.
    private func learnAddresses(from map: MonMap) {
        let members = Self.addresses(in: map)
        monitors = members + monitors.filter { !members.contains($0) }
    }

    private static func addresses(in map: MonMap) -> [EntityAddressVector] {
        map.ranks.compactMap { map.monitors[$0]?.publicAddresses }
    }

    /// Reports each distinct failure once, until commits arrive again.
    private func reportFailure(_ text: String) {
        if reportedFailures.insert(text).inserted { report(text) }
    }
}
