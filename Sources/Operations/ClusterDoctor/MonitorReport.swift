import CephEncoding
import ClusterClient
import ConsensusTypes
import FoundationEssentials

/// The replies of one monitor. Both programs have all these facts, but swift-ceph-mon adds some to its reply to a ping.
struct MonitorReport: Sendable {
    /// The `tell` commands whose replies ``take(_:asked:answered:)`` understands.
    static let commands = ["version", "perf dump", recentRequests, "connection scores dump"]
    /// The reply to this command quotes other clients' commands, which may contain secrets.
    static let recentRequests = "dump_historic_ops"

    var status: MonitorStatus?
    var isAuthenticated = false
    var isKeyRefused = false
    /// Whether a session was opened, which does not need the monitor's main thread.
    var wasConnected = false

    private(set) var fault: QuorumFault?
    private(set) var release: CephRelease?
    /// The Ceph version that the monitor reports, such as `18.2.7`.
    private(set) var cephVersion: String?
    /// The version and commit of swift-ceph-mon; nil for ceph-mon.
    private(set) var build: String?
    /// ceph-mon does not report this size.
    private(set) var storeBytes: UInt64?
    private var hasDiagnosis = false
    /// The possible differences from this host's clock, in seconds.
    private(set) var clockOffset: ClosedRange<Double>?
    private(set) var received: (bytes: Double, at: Double)?
    private var unansweredProbes: Set<String>?
    private var deadRanks: [Int] = []
    private var latestSync: Double?
    private var syncs: Counters.Latency?

    private struct Counters: Decodable {
        struct Latency: Decodable { let avgcount: Double, sum: Double }
        let msgrRecvBytes: Double?
        let submitSyncLatency: Latency?
    }

    private struct Reply: Decodable {
        struct Diagnosis: Decodable {
            let time: String, release: String, syncSeconds: Double
            let fault: String?, unreached: Set<String>?
            let build: String?, storeBytes: UInt64?
        }
        struct Operation: Decodable { let initiatedAt: String, age: Double }
        let monStatus: MonitorStatus?
        let diagnosis: Diagnosis?
        let ops: [Operation]?
    }

    /// The reply to `version`. It has its own type because the scores have a `version` too, which is a number.
    private struct Version: Decodable { let release: String?, version: String? }

    /// The reply to `connection scores dump`, as of 17.2.
    private struct Scores: Decodable {
        struct Report: Decodable { let rank: Int, peerScores: [Peer] }
        struct Peer: Decodable { let peerRank: Int, peerAlive: Bool }
        let rank: Int
        let reports: [Report]
    }

    /// `swift-ceph-mon` or `ceph-mon`; nil unless the monitor has replied to an authenticated request.
    var program: String? {
        if hasDiagnosis { return "swift-ceph-mon" }
        return cephVersion == nil ? nil : "ceph-mon"
    }

    /// The members from which the monitor gets no answer.
    var unreached: Set<String> {
        if let unansweredProbes { return unansweredProbes }
        guard let status else { return [] }
        let names = status.monmap.mons.map(\.name)
        // A ceph-mon that gets any answer from a quorum stops probing.
        guard status.state == "probing", let answered = status.outsideQuorum else {
            return Set(deadRanks.filter(names.indices.contains).map { names[$0] })
        }
        return Set(names).subtracting(answered + [status.name])
    }

    /// Takes a reply of any of the known formats. The times are this host's, in seconds since 1970.
    mutating func take(_ json: Data, asked: Double, answered: Double) {
        guard let reply = try? JSONDecoder.forReplies.decode(Reply.self, from: json) else { return }
        status = status ?? reply.monStatus
        guard isAuthenticated else { return }
        let version = try? JSONDecoder.forReplies.decode(Version.self, from: json)
        release = release ?? (reply.diagnosis?.release ?? version?.release).flatMap { CephRelease(name: $0) }
        cephVersion = cephVersion ?? version?.version
        if let own = reply.diagnosis {
            hasDiagnosis = true
            build = own.build
            storeBytes = own.storeBytes
            (fault, latestSync) = (own.fault.flatMap(QuorumFault.init), own.syncSeconds)
            unansweredProbes = own.unreached
        }
        if let scores = try? JSONDecoder.forReplies.decode(Scores.self, from: json) {
            let own = scores.reports.first { $0.rank == scores.rank }?.peerScores ?? []
            deadRanks = own.filter { !$0.peerAlive }.map(\.peerRank)
        }
        // No command prints the time, but an operation has a start and an age.
        let stamp = reply.diagnosis.map { ($0.time, 0.0) } ?? reply.ops?.last.map { ($0.initiatedAt, $0.age) }
        if clockOffset == nil, let (text, age) = stamp,
            let start = try? Date(text, strategy: Date.ISO8601FormatStyle(includingFractionalSeconds: true)),
            abs(age) < 1e12, asked <= answered
        {
            let now = start.timeIntervalSince1970 + age
            clockOffset = (now - answered)...(now - asked)
        }
        takeCounters(json, at: answered)
    }

    /// Takes the reply to `perf dump`, and ignores any other.
    mutating func takeCounters(_ json: Data, at time: Double) {
        guard let sections = try? JSONDecoder.forReplies.decode([String: Counters].self, from: json),
            sections["paxos"] != nil
        else { return }
        received = (sections.values.compactMap(\.msgrRecvBytes).reduce(0, +), time)
        syncs = sections["rocksdb"]?.submitSyncLatency
    }

    /// The seconds that a sync of the store takes; nil if there was none to measure.
    func syncTime(since earlier: MonitorReport) -> Double? {
        if let latestSync { return earlier.latestSync.map { min($0, latestSync) } }
        guard let syncs, let old = earlier.syncs, syncs.avgcount > old.avgcount else { return nil }
        return (syncs.sum - old.sum) / (syncs.avgcount - old.avgcount)
    }
}
