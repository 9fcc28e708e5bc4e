import CephEncoding
import Consensus
import FoundationEssentials

/// A monitor's `mon_status`.
struct MonitorStatus: Decodable, Sendable {
    struct Map: Decodable, Sendable {
        struct Member: Decodable, Hashable, Sendable {
            struct Vector: Decodable, Hashable, Sendable {
                struct Address: Decodable, Hashable, Sendable { let type: String, addr: String }
                let addrvec: [Address]
            }

            let name: String
            let publicAddrs: Vector

            var addresses: [EntityAddress] {
                publicAddrs.addrvec.compactMap { EntityAddress("\($0.type):\($0.addr)") }.filter {
                    !$0.socket.isBlank
                }
            }
        }

        let epoch: Int
        let fsid: String
        let minMonRelease: UInt8?
        let mons: [Member]

        var text: String {
            "e\(epoch) with "
                + mons.map { "\($0.name) at \($0.publicAddrs.addrvec.first?.addr ?? "-")" }.joined(
                    separator: ", ")
        }
    }

    struct Sync: Decodable, Sendable { let syncProvider: String }

    let name: String
    let state: String
    let quorum: [Int]
    let monmap: Map
    let sync: Sync?

    var isInQuorum: Bool { state == "leader" || state == "peon" }
    var members: [Map.Member] {
        isInQuorum ? quorum.filter(monmap.mons.indices.contains).map { monmap.mons[$0] } : []
    }
}

/// The replies of one monitor. Both programs have all these facts, but swift-ceph-mon adds some to its reply to a ping.
struct MonitorReport: Sendable {
    /// The `tell` commands whose replies ``take(_:asked:answered:)`` understands.
    static let commands = ["version", "perf dump", "dump_historic_ops"]

    var status: MonitorStatus?
    var isAuthenticated = false
    var isKeyRefused = false
    /// Whether a session was opened, which does not need the monitor's main thread.
    var wasConnected = false

    private(set) var fault: QuorumFault?
    private(set) var release: CephRelease?
    /// The possible differences from this host's clock, in seconds.
    private(set) var clockOffset: ClosedRange<Double>?
    private(set) var received: (bytes: Double, at: Double)?
    private var latestSync: Double?
    private var syncs: Counters.Latency?

    private struct Counters: Decodable {
        struct Latency: Decodable { let avgcount: Double, sum: Double }
        let msgrRecvBytes: Double?
        let submitSyncLatency: Latency?
    }

    private struct Reply: Decodable {
        struct Diagnosis: Decodable { let time: String, release: String, syncSeconds: Double, fault: String? }
        struct Operation: Decodable { let initiatedAt: String, age: Double }
        let monStatus: MonitorStatus?
        let diagnosis: Diagnosis?
        let release: String?
        let ops: [Operation]?
    }

    /// Takes a reply of any of the known formats. The times are this host's, in seconds since 1970.
    mutating func take(_ json: Data, asked: Double, answered: Double) {
        guard let reply = try? JSONDecoder.forReplies.decode(Reply.self, from: json) else { return }
        status = status ?? reply.monStatus
        guard isAuthenticated else { return }
        release = release ?? (reply.diagnosis?.release ?? reply.release).flatMap { CephRelease(name: $0) }
        if let own = reply.diagnosis {
            (fault, latestSync) = (own.fault.flatMap(QuorumFault.init), own.syncSeconds)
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
