import Histogram

/// The latencies of one run.
struct BenchResult {
    let name: String
    let proposers: Int
    var elapsed = Duration.zero
    /// Latencies in microseconds, with three significant digits, capped at one minute.
    private(set) var latencies = Histogram<UInt32>(
        highestTrackableValue: 60_000_000, numberOfSignificantValueDigits: .three)

    init(name: String, proposers: Int) {
        self.name = name
        self.proposers = proposers
    }

    mutating func record(_ latency: Duration) {
        let parts = latency.components
        let microseconds = parts.seconds * 1_000_000 + parts.attoseconds / 1_000_000_000_000
        _ = latencies.record(UInt64(clamping: min(max(microseconds, 0), 60_000_000)))
    }

    var count: UInt64 { latencies.totalCount }
    var perSecond: Double {
        let seconds = Double(elapsed.components.seconds) + Double(elapsed.components.attoseconds) / 1e18
        return seconds > 0 ? Double(count) / seconds : 0
    }
    /// The latency at a percentile, in milliseconds.
    func percentile(_ percent: Double) -> Double { Double(latencies.valueAtPercentile(percent)) / 1000 }
    var maximum: Double { Double(latencies.max) / 1000 }
    var mean: Double { latencies.mean / 1000 }
}

/// Formats the results of all runs as a table or as JSON.
struct BenchReport {
    let results: [BenchResult]
    let valueSize: Int
    let synced: Bool
    /// The file system of the store; nil for a cluster, whose clients cannot see it.
    var fileSystem: String?

    private var floor: Double {
        let floors = results.filter { $0.name == "fsync floor" }.map { $0.percentile(50) }
        return floors.reduce(0, +) / Double(max(floors.count, 1))
    }

    var text: String {
        let writes = (synced ? "synced" : "not synced") + (fileSystem.map { ", on \($0)" } ?? "")
        var lines = ["\(valueSize)-byte values, \(writes); latencies in ms", ""]
        // Only `monbench store` measures the fsync floor.
        let hasFloor = floor > 0
        lines.append(
            row(
                ["", "commits", "commits/s", "median", "p90", "p99", "p99.9", "max"]
                    + (hasFloor ? ["/ floor"] : [])))
        for result in results {
            let cells = [
                result.name, "\(result.count)", result.perSecond.fixed(0),
                ms(result.percentile(50)), ms(result.percentile(90)), ms(result.percentile(99)),
                ms(result.percentile(99.9)), ms(result.maximum),
            ]
            lines.append(
                row(cells + (hasFloor ? [(result.percentile(50) / floor).fixed(2)] : [])))
        }
        let runs = results.filter { $0.name != "fsync floor" }
        if let one = runs.first(where: { $0.proposers == 1 }), one.perSecond > 0 {
            for many in runs where many.proposers > 1 {
                let ratio = (many.perSecond / one.perSecond).fixed(1)
                lines.append("\(many.proposers) clients: \(ratio) times the throughput of one")
            }
        }
        for result in runs { lines.append(contentsOf: ["", result.name] + plot(result)) }
        return lines.joined(separator: "\n")
    }

    private func row(_ cells: [String]) -> String {
        let width = results.map(\.name.count).max() ?? 0
        return cells.enumerated().map { index, cell in
            index == 0 ? cell.leftAligned(width) : cell.rightAligned(10)
        }.joined(separator: " ")
    }

    private func ms(_ value: Double) -> String { value.fixed(3) }

    /// Draws a histogram of the latencies, with one bar per power of two.
    private func plot(_ result: BenchResult) -> [String] {
        var buckets: [(top: Double, share: Double)] = []
        var top = 0.0625
        var below = 0.0
        while below < 100, top < 60_000 {
            let share = result.share(below: top)
            if share > 0 { buckets.append((top, share - below)) }
            below = share
            top *= 2
        }
        return buckets.map { bucket in
            let bar = String(repeating: "█", count: Int((bucket.share / 2).rounded()))
            return "  < \(bucket.top.fixed(3, width: 9)) ms \(bucket.share.fixed(2, width: 6))% \(bar)"
        }
    }

    /// The JSON output. Scripts depend on its keys.
    struct Document: Encodable {
        struct Run: Encodable {
            let name: String
            let proposers: Int
            let commits: UInt64
            let perSecond, meanMs, p50Ms, p90Ms, p99Ms, p999Ms, maxMs: Double
        }

        let valueSize: Int
        let synced: Bool
        let fileSystem: String?
        let floorMs: Double
        let runs: [Run]
    }

    var document: Document {
        let runs = results.map {
            Document.Run(
                name: $0.name, proposers: $0.proposers, commits: $0.count, perSecond: $0.perSecond,
                meanMs: $0.mean, p50Ms: $0.percentile(50), p90Ms: $0.percentile(90),
                p99Ms: $0.percentile(99), p999Ms: $0.percentile(99.9), maxMs: $0.maximum)
        }
        return Document(
            valueSize: valueSize, synced: synced, fileSystem: fileSystem, floorMs: floor, runs: runs)
    }
}

extension BenchResult {
    /// The percentage of commands whose latency was below `milliseconds`.
    func share(below milliseconds: Double) -> Double {
        guard count > 0 else { return 0 }
        var below: UInt64 = 0
        for step in latencies.recordedValues() where Double(step.value) / 1000 < milliseconds {
            below += UInt64(step.count)
        }
        return Double(below) / Double(count) * 100
    }
}
