import ByteText

/// The results of all runs on one disk or cluster.
struct BenchReport {
    let results: [BenchResult]
    var document: BenchDocument

    /// - Parameter conditions: a document without figures.
    init(_ results: [BenchResult], _ conditions: BenchDocument) {
        self.results = results
        document = conditions
        document.runs = results.map(BenchDocument.Run.init)
        let floors = results.filter { $0.name == SyncFloor.name }.map { $0.percentile(50) }
        document.floorMs = floors.reduce(0, +) / Double(max(floors.count, 1))
    }

    var text: String {
        var lines = ["\(document.conditions); latencies in ms", ""]
        // A cluster's clients cannot measure the fsync floor.
        let floor = document.floorMs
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
        let runs = results.filter { $0.name != SyncFloor.name }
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
}
