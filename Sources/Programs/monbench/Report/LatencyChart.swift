import ByteText
import Glibc

/// An SVG chart of latency by percentile. Both axes are logarithmic, so that the slowest commits get most of the width.
struct LatencyChart {
    private static let width = 800.0
    private static let plot = (left: 70.0, right: 770.0, top: 40.0, bottom: 380.0)
    private static let lineHeight = 20.0
    /// Okabe and Ito's colors, which people with color blindness can distinguish.
    private static let colors = ["#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000"]

    private let series: [(label: String, result: BenchResult)]
    private let captions: [String]
    /// The number of nines at the right edge: 3 stands for 99.9 %.
    private let nines: Int
    /// The powers of ten, in milliseconds, at the lower and upper edge.
    private let decades: ClosedRange<Int>

    init(_ reports: [BenchReport]) {
        let marks = reports.indices.map { reports.count > 1 ? "\($0 + 1): " : "" }
        captions = zip(marks, reports).map { mark, report in
            let subject = report.document.directory ?? report.document.cluster ?? ""
            return "\(mark)\(subject): \(report.document.conditions)"
        }
        series = zip(marks, reports).flatMap { mark, report in
            var seen: Set<String> = []
            return report.results.filter { $0.count > 0 && seen.insert($0.name).inserted }
                .map { (label: mark + $0.name, result: $0) }
        }
        let results = series.map(\.result)
        nines = max(1, Int(log10(Double(results.map(\.count).max() ?? 1)).rounded(.up)))
        let lowest = Int(Self.decade(results.map { $0.percentile(0) }.min() ?? 1).rounded(.down))
        let highest = Int(Self.decade(results.map(\.maximum).max() ?? 1).rounded(.up))
        decades = lowest...max(highest, lowest + 1)
    }

    var svg: String {
        let height = legendY(series.count + captions.count).fixed(0)
        let head = [
            #"<svg xmlns="http://www.w3.org/2000/svg" width="\#(Self.width.fixed(0))" height="\#(height)" "#
                + #"font-family="sans-serif" font-size="13">"#,
            #"<rect width="100%" height="100%" fill="white"/>"#,
            text("Commit latency by percentile", x: Self.plot.left, y: 24),
        ]
        let notes = captions.enumerated().map { text($1, x: Self.plot.left, y: legendY(series.count + $0)) }
        return (head + axes + series.indices.flatMap(curve) + notes + ["</svg>\n"]).joined(separator: "\n")
    }

    private var axes: [String] {
        let columns = (0...nines).flatMap { count in
            let left = x(nines: Double(count))
            let label = Self.percent(nines: Double(count)).fixed(Int32(max(0, count - 2))) + "%"
            return [
                line([(left, Self.plot.top), (left, Self.plot.bottom)], style: ##"stroke="#ddd""##),
                text(label, x: left, y: Self.plot.bottom + 18, anchor: "middle"),
            ]
        }
        let rows = decades.flatMap { decade in
            let milliseconds = pow(10, Double(decade))
            let top = y(milliseconds)
            let label = milliseconds.fixed(Int32(max(0, -decade))) + " ms"
            return [
                line([(Self.plot.left, top), (Self.plot.right, top)], style: ##"stroke="#ddd""##),
                text(label, x: Self.plot.left - 6, y: top + 4, anchor: "end"),
            ]
        }
        return columns + rows
    }

    /// The curve of one run, which ends at its slowest commit, and its entry in the legend.
    private func curve(_ index: Int) -> [String] {
        let (label, result) = series[index]
        let end = log10(Double(result.count))
        let points = stride(from: 0, to: end, by: 0.02).map {
            (x(nines: $0), y(result.percentile(Self.percent(nines: $0))))
        }
        let dashes = index < Self.colors.count ? "" : #" stroke-dasharray="6 4""#
        let style = #"stroke="\#(Self.colors[index % Self.colors.count])" stroke-width="2"\#(dashes)"#
        let top = legendY(index)
        return [
            line(points + [(x(nines: end), y(result.maximum))], style: style),
            line([(Self.plot.left, top - 4), (Self.plot.left + 24, top - 4)], style: style),
            text(label, x: Self.plot.left + 32, y: top),
        ]
    }

    private static func percent(nines: Double) -> Double { 100 - 100 * pow(10, -nines) }

    /// A latency is measured in whole microseconds, and may be zero.
    private static func decade(_ milliseconds: Double) -> Double { log10(max(milliseconds, 0.001)) }

    private func x(nines count: Double) -> Double {
        Self.plot.left + (Self.plot.right - Self.plot.left) * count / Double(nines)
    }

    private func y(_ milliseconds: Double) -> Double {
        let share = (Self.decade(milliseconds) - Double(decades.lowerBound)) / Double(decades.count - 1)
        return Self.plot.bottom - (Self.plot.bottom - Self.plot.top) * share
    }

    private func legendY(_ row: Int) -> Double { Self.plot.bottom + 48 + Self.lineHeight * Double(row) }

    private func line(_ points: [(x: Double, y: Double)], style: String) -> String {
        let list = points.map { "\($0.x.fixed(1)),\($0.y.fixed(1))" }.joined(separator: " ")
        return #"<polyline fill="none" \#(style) points="\#(list)"/>"#
    }

    private func text(_ text: String, x: Double, y: Double, anchor: String = "start") -> String {
        #"<text x="\#(x.fixed(1))" y="\#(y.fixed(1))" text-anchor="\#(anchor)">\#(Escape.html(text))</text>"#
    }
}
