import ArgumentParser
import SystemSupport

/// The option `--chart`.
struct ChartOption: ParsableArguments {
    @Option(
        help: ArgumentHelp("Also write the latency percentiles as a chart.", valueName: "file.svg"),
        completion: .file())
    var chart: String?

    /// Finds a wrong path before the benchmark has taken its time.
    func validate() throws {
        guard let chart, case .file(let file) = try WriteTarget(chart) else { return }
        guard FileSystem.isDirectory(FileSystem.parent(of: file)) else {
            throw ValidationError("--chart \(chart): its directory does not exist")
        }
    }

    func write(_ reports: [BenchReport]) throws {
        guard let chart else { return }
        let file = try OpenFile(overwriting: chart, mode: 0o644)
        try file.write(LatencyChart(reports).svg.utf8)
        try file.close()
    }
}
