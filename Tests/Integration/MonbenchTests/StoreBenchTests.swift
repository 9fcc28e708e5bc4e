import Foundation
import MonitorDaemon
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import monbench

/// Tests the benchmarks that need no cluster, and their reports.
@Suite struct StoreBenchTests {
    private let scratch: TemporaryDirectory

    init() throws { scratch = try TemporaryDirectory() }

    private func monbench(_ arguments: String...) throws -> ProgramResult {
        try Program.run(Program.built("monbench"), arguments, limit: 120)
    }

    /// A run whose rounds each have one commit of the given milliseconds.
    private func result(_ milliseconds: [Int]) -> BenchResult {
        var result = BenchResult(name: "run", proposers: 1)
        for latency in milliseconds {
            result.record(.milliseconds(latency))
            result.endRound(after: .milliseconds(latency))
        }
        return result
    }

    @Test func `a mistyped directory is refused, and not created`() throws {
        let run = try monbench("store", "--directory", "\(scratch.path)/typo")
        #expect(run.status == 64)
        #expect(run.errorText.contains("not a directory"))
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path).isEmpty)
    }

    @Test func `a load that could fill the disk is refused before it starts`() throws {
        let proposers = Array(repeating: "64", count: 500).joined(separator: ",")
        let run = try monbench(
            "store", "--directory", scratch.path, "--value-size=1048576", "--commits=1000000", "--proposers",
            proposers)
        #expect(run.errorText.contains("and the benchmark needs"))
        #expect(try FileManager.default.contentsOfDirectory(atPath: scratch.path).isEmpty)
    }

    @Test func `the JSON has the keys that scripts read, and can be compared later`() throws {
        let run = try monbench(
            "store", "--directory", scratch.path, "--commits=10", "--proposers=1", "--value-size=100000",
            "-f", "json")
        let report = try #require(try JSONSerialization.jsonObject(with: run.output) as? [String: Any])
        #expect(
            report.keys.sorted().joined(separator: " ")
                == "date directory engine file_system floor_ms host runs synced value_size version workload")
        let runs = try #require(report["runs"] as? [[String: Any]])
        #expect(
            runs[1].keys.sorted().joined(separator: " ")
                == "commits max_ms mean_ms name p50_ms p90_ms p999_ms p99_ms per_second proposers rounds")
        #expect(runs[1]["commits"] as? Int == 10)

        let saved = "\(scratch.path)/saved.json"
        try run.output.write(to: URL(filePath: saved))
        #expect(try monbench("compare", saved, saved).text.contains("1.00  within the spread"))
        try run.output.prefix(100).write(to: URL(filePath: saved))
        #expect(try monbench("compare", saved, saved).errorText.contains("is not the complete JSON output"))
    }

    @Test func `each directory is measured, and its name stays text in the chart`() throws {
        let directories = ["\(scratch.path)/a", "\(scratch.path)/<b>"]
        for path in directories {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
        }
        let chart = "\(scratch.path)/chart.svg"
        let run = try monbench(
            "store", "--directory", directories[0], "--directory", directories[1], "--commits=10",
            "--proposers=1",
            "--chart", chart)
        #expect(run.text.contains("1: \(directories[0]): 128-byte values, synced, LevelDB on "))
        #expect(run.text.contains("2: \(directories[1]): "))
        #expect(try String(contentsOfFile: chart, encoding: .utf8).contains("/&lt;b&gt;: 128-byte values"))
        #expect(try directories.flatMap(FileManager.default.contentsOfDirectory) == [])
    }

    @Test(arguments: [
        ([10, 14, 12], [13, 15, 14], false), ([10, 11, 12], [20, 21, 22], true), ([10], [20], nil),
    ])
    func `a difference counts only if it exceeds the spread between rounds`(
        first: [Int], second: [Int], exceeds: Bool?
    ) {
        let documents = [first, second].map {
            BenchReport([result($0)], BenchDocument(valueSize: 1)).document
        }
        #expect(Comparison(documents).differences.first?.exceedsSpread == exceeds)
    }

    @Test(arguments: [(240, 600, true), (260, 260, false), (10, 650, false)])
    func `a disk passes if four of its slowest commits take half of a timer`(
        usual: Int, slowest: Int, passes: Bool
    ) {
        #expect(DiskVerdict(result(Array(repeating: usual, count: 300) + [slowest])).passed == passes)
    }

    @Test(.tier(.ceph)) func `a disk whose syncs take longer than the limit fails`() throws {
        let delay = ["-f", "-o", "/dev/null", "--seccomp-bpf", "-e", "trace=fdatasync"]
        let run = try Program.run(
            "strace",
            delay + ["-e", "inject=fdatasync:delay_exit=510ms", Program.built("monbench"), "disk"]
                + ["--directory", scratch.path, "--osds=1"], limit: 120)
        #expect(run.status == 2, "\(run.errorText)")
        #expect(run.text.contains("FAIL: \(scratch.path) is too slow for a monitor"))
    }

    @Test(.tier(.slow)) func `the workload of a monitor makes epochs and log batches, and trims the epochs`()
        throws
    {
        let store = try BenchStore(
            in: "\(scratch.path)/mon", engine: .rocksdb, isSynced: false, workload: .monitor)
        let load = try MonitorLoad(store, osds: 3)
        try load.runRound(commits: 24)
        #expect(load.results.map(\.count) == [12, 12])
        try waitUntil("the monitor has trimmed osdmaps") {
            try store.host.loop.submit { [host = store.host] in
                try host.environment.store.version("osdmap", "first_committed") ?? 0 > 250
            }.wait()
        }
    }
}
