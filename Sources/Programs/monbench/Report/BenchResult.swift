import Histogram

/// The latencies of one run.
struct BenchResult {
    /// A part of a run. The differences between rounds show how repeatable the figures are.
    struct Round: Codable {
        let p50Ms: Double
        let p99Ms: Double
        let perSecond: Double
    }

    /// The number of rounds into which a run is divided.
    static let roundCount = 5

    let name: String
    let proposers: Int
    var elapsed = Duration.zero
    /// Latencies in microseconds, with three significant digits, capped at one minute.
    private(set) var latencies = Histogram<UInt32>(
        highestTrackableValue: 60_000_000, numberOfSignificantValueDigits: .three)
    private(set) var rounds: [Round] = []
    private var ofRound: Histogram<UInt32>

    init(name: String, proposers: Int) {
        self.name = name
        self.proposers = proposers
        ofRound = latencies
    }

    /// Divides a number of commits among the rounds. Fewer commits than rounds make fewer rounds.
    static func roundSizes(of commits: Int) -> [Int] {
        (0..<roundCount).map { (commits + $0) / roundCount }.filter { $0 > 0 }
    }

    mutating func record(_ latency: Duration) {
        let parts = latency.components
        let microseconds = parts.seconds * 1_000_000 + parts.attoseconds / 1_000_000_000_000
        let value = UInt64(clamping: min(max(microseconds, 0), 60_000_000))
        _ = latencies.record(value)
        _ = ofRound.record(value)
    }

    /// Makes a round of the latencies since the last one, and adds its duration to ``elapsed``.
    mutating func endRound(after duration: Duration) {
        elapsed += duration
        guard ofRound.totalCount > 0, duration > .zero else { return }
        rounds.append(
            Round(
                p50Ms: Double(ofRound.valueAtPercentile(50)) / 1000,
                p99Ms: Double(ofRound.valueAtPercentile(99)) / 1000,
                perSecond: Double(ofRound.totalCount) / (duration / .seconds(1))))
        ofRound.reset()
    }

    var count: UInt64 { latencies.totalCount }
    var perSecond: Double { elapsed > .zero ? Double(count) / (elapsed / .seconds(1)) : 0 }
    /// The latency at a percentile, in milliseconds.
    func percentile(_ percent: Double) -> Double { Double(latencies.valueAtPercentile(percent)) / 1000 }
    var maximum: Double { Double(latencies.max) / 1000 }
    var mean: Double { latencies.mean / 1000 }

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
