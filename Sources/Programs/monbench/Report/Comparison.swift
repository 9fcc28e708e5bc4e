import ByteText
import CephCommon
import CephTypes

/// Sets the figures of several benchmarks side by side, and compares the first with each of the others.
struct Comparison {
    /// One figure of one run, in two benchmarks.
    struct Difference: Encodable {
        let run: String
        let figure: String
        /// The first figure over the other; nil if the other is zero.
        let ratio: Double?
        /// Whether the figures differ by more than the rounds of either run; nil without several rounds.
        let exceedsSpread: Bool?
    }

    private struct Figure {
        let key: String
        let title: String
        let decimals: Int32
        let ofRun: KeyPath<BenchDocument.Run, Double>
        let ofRound: KeyPath<BenchResult.Round, Double>

        /// The distance between the best and the worst round.
        func spread(in run: BenchDocument.Run) -> Double? {
            let values = (run.rounds ?? []).map { $0[keyPath: ofRound] }
            guard values.count > 1, let least = values.min(), let most = values.max() else { return nil }
            return most - least
        }
    }

    private let figures = [
        Figure(key: "p50_ms", title: "median, ms", decimals: 3, ofRun: \.p50Ms, ofRound: \.p50Ms),
        Figure(key: "p99_ms", title: "p99, ms", decimals: 3, ofRun: \.p99Ms, ofRound: \.p99Ms),
        Figure(key: "per_second", title: "commits/s", decimals: 0, ofRun: \.perSecond, ofRound: \.perSecond),
    ]
    private let documents: [BenchDocument]
    /// The runs that all documents have, each with one entry per document.
    private let rows: [[BenchDocument.Run]]
    /// The names of the runs that some document lacks.
    private let unmatched: [String]

    var hasCommonRuns: Bool { !rows.isEmpty }

    init(_ documents: [BenchDocument]) {
        self.documents = documents
        var seen: Set<String> = []
        let names = documents.flatMap(\.runs).map(\.name).filter { seen.insert($0).inserted }
        let found = names.map { name in documents.compactMap { $0.runs.first { $0.name == name } } }
        rows = found.filter { $0.count == documents.count }
        unmatched = found.filter { $0.count < documents.count }.map { $0[0].name }
    }

    /// The differences between the first two documents.
    var differences: [Difference] {
        rows.flatMap { runs in figures.map { difference($0, runs[0], runs[1]) } }
    }

    var text: String {
        let numbers = documents.indices.map { "\($0 + 1)" }
        let legend = zip(numbers, documents).map { Escape.line("\($0): \($1.title)") }
        let heading = ["", ""] + numbers + numbers.dropFirst().flatMap { ["1 / \($0)", "difference"] }
        let alignment: [TextTable.Alignment] =
            [.left, .left] + numbers.map { _ in .right }
            + numbers.dropFirst().flatMap { _ in [.right, .left] }
        let table = TextTable.lines([heading] + rows.flatMap(cells), alignment: alignment)
        let note =
            unmatched.isEmpty ? [] : [Escape.line("not compared: \(unmatched.joined(separator: "; "))")]
        return (legend + [""] + table + note).joined(separator: "\n")
    }

    private func cells(of runs: [BenchDocument.Run]) -> [[String]] {
        figures.enumerated().map { index, figure in
            let values = runs.map { $0[keyPath: figure.ofRun].fixed(figure.decimals) }
            let verdicts = runs.dropFirst().flatMap { Self.cells(of: difference(figure, runs[0], $0)) }
            return [index == 0 ? Escape.line(runs[0].name) : "", figure.title] + values + verdicts
        }
    }

    private static func cells(of difference: Difference) -> [String] {
        let verdict = difference.exceedsSpread.map { $0 ? "exceeds the spread" : "within the spread" }
        return [difference.ratio?.fixed(2) ?? "", verdict ?? "no rounds to judge by"]
    }

    private func difference(_ figure: Figure, _ first: BenchDocument.Run, _ other: BenchDocument.Run)
        -> Difference
    {
        let one = first[keyPath: figure.ofRun]
        let two = other[keyPath: figure.ofRun]
        let spread = figure.spread(in: first).flatMap { own in figure.spread(in: other).map { max(own, $0) } }
        return Difference(
            run: first.name, figure: figure.key, ratio: (one / two).isFinite ? one / two : nil,
            exceedsSpread: spread.map { abs(one - two) > $0 })
    }
}
