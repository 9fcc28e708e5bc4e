import BuildIdentity
import ByteText
import CephCommon
import FoundationEssentials
import MonitorStore
import SystemSupport

/// The conditions and figures of a benchmark on one disk or cluster. This is the JSON output, whose keys scripts depend on.
///
/// The optional fields are absent if they do not apply, and in the files of version 0.11.0 and earlier.
struct BenchDocument: Codable {
    struct Run: Codable {
        let name: String
        let proposers: Int
        let commits: UInt64
        let perSecond, meanMs, p50Ms, p90Ms, p99Ms, p999Ms, maxMs: Double
        let rounds: [BenchResult.Round]?
    }

    /// The size of a value, or of a full osdmap.
    var valueSize: Int
    var synced = true
    var workload: Workload?
    /// The engines of the store, separated by commas.
    var engine: String?
    var directory: String?
    var fileSystem: String?
    /// The `ceph.conf` of a cluster.
    var cluster: String?
    var host: String? = ProcessInfo.processInfo.hostName
    var version: String? = BuildIdentity.description
    var date: String? = Date().formatted(.iso8601)
    var floorMs = 0.0
    var runs: [Run] = []
    var verdict: DiskVerdict?

    /// Describes the load, as in "128-byte values, synced, LevelDB on xfs".
    var conditions: String {
        let load =
            workload == .monitor
            ? "osdmaps of \(CephUnits.bytes(UInt64(clamping: valueSize))) and log batches"
            : "\(valueSize)-byte values"
        let engines = engine?.split(separator: ",").map {
            StoreEngine(rawValue: String($0))?.name ?? String($0)
        }
        let place = [engines?.joined(separator: " and "), fileSystem.map { "on \($0)" }].compactMap(\.self)
        let parts = [load, synced ? "synced" : "not synced", place.joined(separator: " ")]
        return parts.filter { !$0.isEmpty }.joined(separator: ", ")
    }

    /// Describes what was measured, how, where and when.
    var title: String {
        let subject = (directory ?? cluster).map { "\($0): " } ?? ""
        let origin = [host, version.map { "monbench \($0)" }, date].compactMap(\.self).joined(separator: ", ")
        return subject + conditions + (origin.isEmpty ? "" : "; \(origin)")
    }
}

extension BenchDocument {
    /// Reads the JSON output of an earlier run.
    init(file path: String) throws {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        let bytes = Data(try FileSystem.contents(ofArgument: path))
        guard let document = try? decoder.decode(Self.self, from: bytes) else {
            throw BenchError(
                "cannot compare \(path): it is not the complete JSON output of 'monbench disk', 'store' or 'cluster' "
                    + "for one directory or cluster")
        }
        self = document
    }
}

extension BenchDocument.Run {
    init(_ result: BenchResult) {
        self.init(
            name: result.name, proposers: result.proposers, commits: result.count,
            perSecond: result.perSecond,
            meanMs: result.mean, p50Ms: result.percentile(50), p90Ms: result.percentile(90),
            p99Ms: result.percentile(99), p999Ms: result.percentile(99.9), maxMs: result.maximum,
            rounds: result.rounds)
    }
}
