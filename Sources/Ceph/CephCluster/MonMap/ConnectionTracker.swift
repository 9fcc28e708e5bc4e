import CephCommon
import CephEncoding

/// One monitor's copy of the scores of all connections between monitors. It is stored at
/// `monitor/connectivity_scores`, and exchanged in pings and elections (src/mon/ConnectionTracker.h).
public struct ConnectionTracker: Hashable, Sendable {
    /// This monitor's rank; -1 while it has none.
    public internal(set) var rank: Int32 = -1
    /// The election epoch.
    public internal(set) var epoch: UInt32 = 0
    /// The number of changes to this monitor's own report within the epoch.
    public internal(set) var version: UInt64 = 0
    /// The half-life of a score's history in seconds.
    public var halfLife: Double
    /// The reports of all monitors, including this one, by rank.
    public internal(set) var reports: CephMap<Int32, ConnectionReport> = [:]
    /// The number of changes after which the scores are stored.
    public var persistInterval: UInt64

    public init(rank: Int32 = -1, halfLife: Double = 43200, persistInterval: UInt64 = 10) {
        self.rank = rank
        self.halfLife = halfLife
        self.persistInterval = persistInterval
        own = ConnectionReport(rank: rank)
    }

    /// This monitor's report. It is among ``reports`` only while the monitor has a rank.
    private var own: ConnectionReport

    /// Adopts the reports of a peer that are newer than those known here, except this monitor's own.
    public mutating func receive(_ other: ConnectionTracker) {
        for (peer, report) in other.reports where peer != rank && peer >= 0 {
            if report.isNewer(than: reports[peer] ?? ConnectionReport()) { reports[peer] = report }
        }
    }

    /// Like ``receive(_:)``, but also adopts a peer's report that has the same version as the known one.
    package mutating func yield(to other: ConnectionTracker) {
        for (peer, report) in other.reports where peer != rank && peer >= 0 {
            if reports[peer]?.isNewer(than: report) != true { reports[peer] = report }
        }
    }

    /// - Returns: false if the epoch is no newer than the present one, or this monitor has no rank.
    @discardableResult
    public mutating func advance(toEpoch newEpoch: UInt32) -> Bool {
        guard newEpoch > epoch, rank >= 0 else { return false }
        epoch = newEpoch
        version = 0
        own.epoch = newEpoch
        own.epochVersion = 0
        reports[rank] = own
        return true
    }

    /// Counts a change of this monitor's own report.
    /// - Returns: whether the scores should be stored now.
    private mutating func advanceVersion() -> Bool {
        guard rank >= 0 else { return false }
        version &+= 1
        own.epochVersion = version
        reports[rank] = own
        return persistInterval > 0 && version % persistInterval == 0
    }

    /// Records that the connection to `peer` was alive for the given time.
    /// - Returns: whether the scores should be stored now.
    public mutating func reportAlive(_ peer: Int32, seconds: Double) -> Bool {
        report(peer, alive: true, seconds: seconds)
    }

    /// Records that the connection to `peer` was dead for the given time.
    /// - Returns: whether the scores should be stored now.
    public mutating func reportDead(_ peer: Int32, seconds: Double) -> Bool {
        report(peer, alive: false, seconds: seconds)
    }

    private mutating func report(_ peer: Int32, alive: Bool, seconds: Double) -> Bool {
        guard peer >= 0, peer != rank else { return false }
        let share = seconds / (2 * halfLife)
        let old = own.history[peer] ?? 1
        let new = old * (1 - share) + (alive ? share : -share)
        own.history[peer] = alive ? min(new, 1) : max(new, 0)
        own.current[peer] = alive
        return advanceVersion()
    }

    /// The sum of the scores for `peer` from the other monitors that see it alive, and their number.
    public func totalScore(of peer: Int32) -> (score: Double, liveCount: Int) {
        var total = (score: 0.0, liveCount: 0)
        for (reporter, report) in reports where reporter != peer && report.current[peer] == true {
            guard let score = report.history[peer] else { continue }
            total.score += score
            total.liveCount += 1
        }
        return total
    }

    /// Updates the tracker after this monitor's rank has changed.
    /// - Returns: whether the scores should be stored now.
    public mutating func rankChanged(to newRank: Int32) -> Bool {
        guard newRank != rank else { return false }
        reports.removeValue(forKey: rank)
        reports.removeValue(forKey: newRank)
        rank = newRank
        own.rank = newRank
        return advanceVersion()
    }

    /// Updates the tracker after a monitor was removed. Higher ranks shift down by one, including this monitor's.
    /// - Returns: whether the scores should be stored now.
    public mutating func rankRemoved(_ removed: Int32) -> Bool {
        own.current = own.current.closingGap(at: removed)
        own.history = own.history.closingGap(at: removed)
        // The other monitors correct their own reports.
        reports = reports.closingGap(at: removed)
        if removed < rank { rank -= 1 }
        own.rank = rank
        return advanceVersion()
    }

    /// Whether this monitor's rank matches the monmap, and no report refers to a rank that the monmap lacks.
    public func isClean(rank mapRank: Int32, monitorCount: Int) -> Bool {
        guard rank == mapRank, own.rank == mapRank else { return false }
        return reports.last.map { Int($0.key) < monitorCount } ?? true
    }

    /// Forgets the reports of this rank and all higher ones.
    package mutating func dropReports(fromRank first: Int) { reports.removeAll { Int($0.key) >= first } }

    /// Forgets all reports.
    public mutating func reset() {
        reports.removeAll()
        own = ConnectionReport(rank: rank)
    }
}

extension CephMap where Key == Int32 {
    /// The map without rank `removed`, with all higher ranks shifted down by one.
    fileprivate func closingGap(at removed: Int32) -> CephMap {
        CephMap(
            lazy.filter { $0.key != removed }.map { ($0.key > removed ? $0.key - 1 : $0.key, $0.value) })
    }
}

extension ConnectionTracker: CephRecord {
    public static let cephTypeName = "ConnectionTracker"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: Self.cephTypeName) { _, body in
            var tracker = ConnectionTracker(rank: try body.decode("rank"))
            tracker.epoch = try body.decode("epoch")
            tracker.version = try body.decode("version")
            tracker.halfLife = try body.decode("half_life")
            tracker.reports = try body.decode("peer_reports")
            if let own = tracker.reports[tracker.rank] { tracker.own = own }
            return tracker
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.integer(rank)
            body.integer(epoch)
            body.integer(version)
            body.encode(halfLife)
            body.encode(reports)
        }
    }

    /// The output of the admin socket's `connection scores dump`.
    public func dump(to formatter: inout CephFormatter) {
        formatter.int("rank", rank)
        formatter.int("epoch", epoch)
        formatter.int("version", version)
        formatter.float("half_life", halfLife)
        formatter.int("persist_interval", persistInterval)
        formatter.listSinceReef("reports") { body in
            for report in reports.values { body.dump("report", report) }
        }
    }
}
