import ArgumentParser
import MonitorSimulation

/// `monsim replay SEED`
struct Replay: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run one seed again, and show its events.")

    @Argument(help: "The seed.")
    var seed: UInt64

    @OptionGroup var options: PlanOptions

    @Flag(help: "Print a line for each message and state.")
    var trace = false

    @Flag(help: "Print the faults that the seed plans.")
    var plan = false

    @Flag(help: "Print a sequence diagram (SVG).")
    var svg = false

    @Flag(help: "Print a page with a sequence diagram and the trace (HTML).")
    var html = false

    @Option(help: "Show events from this virtual second.")
    var from = 0.0

    @Option(help: "Show events up to this virtual second.")
    var to = 1e9

    @Option(help: "Show the monitors' log lines up to this debug level.")
    var logLevel = 0

    func run() throws {
        let made = try options.plan(seed)
        if plan { for event in made.events { print(event) } }
        let simulation = try Simulation(made)
        simulation.isTracing = trace || svg || html
        simulation.logLevel = logLevel
        let violation = simulation.runPlan()
        let range = from...max(from, to)
        if trace { for line in simulation.traceLines(in: range) { print(line) } }
        if svg { print(simulation.sequenceDiagram(in: range)) }
        if html { print(simulation.tracePage(in: range, title: "monsim, seed \(seed)")) }
        guard !svg, !html else { return }
        print(violation.map { "seed \(seed): \($0)" } ?? "seed \(seed): no violation")
        print("trace hash \(String(simulation.traceHash, radix: 16)), \(simulation.seconds) virtual seconds")
        if violation != nil { throw ExitCode(1) }
    }
}

/// `monsim shrink SEED`
struct Shrink: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Find the fewest faults of a seed that still violate an invariant.")

    @Argument(help: "The seed.")
    var seed: UInt64

    @OptionGroup var options: PlanOptions

    @Flag(help: "Print the trace of the reduced run.")
    var trace = false

    func run() throws {
        guard let shrunk = try options.plan(seed).shrunk() else {
            print("seed \(seed): no violation")
            return
        }
        let simulation = try Simulation(shrunk)
        simulation.isTracing = trace
        let violation = simulation.runPlan()
        for line in simulation.traceLines(in: 0...1e9) { print(line) }
        for event in shrunk.events { print(event) }
        print("seed \(seed), \(shrunk.events.count) faults: \(violation.map { "\($0)" } ?? "no violation")")
    }
}

/// `monsim failover`
struct Failover: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Measure the write outage after a monitor fails.")

    @Option(help: "The number of failures to measure.")
    var runs = 500

    @Option(help: "The number of monitors.")
    var monitors = 3

    @Option(help: "How the monitor fails: \(MonitorLoss.allCases.map(\.rawValue).joined(separator: ", ")).")
    var by = MonitorLoss.death

    @Flag(help: "Fail a peon instead of the leader.")
    var peon = false

    @Flag(help: "Show the events.")
    var trace = false

    func run() throws {
        var gaps: [Double] = []
        for seed in 1...UInt64(max(1, runs)) {
            gaps.append(
                try Simulation.failover(
                    seed: seed, monitors: monitors, by: by, ofPeon: peon, showing: trace ? { print($0) } : nil
                ))
        }
        gaps.sort()
        let median = gaps[gaps.count / 2]
        let late = gaps[min(gaps.count - 1, gaps.count * 99 / 100)]
        func milliseconds(_ seconds: Double) -> String { "\(Int((seconds * 1000).rounded())) ms" }
        print(
            "\(gaps.count) \(peon ? "peons" : "leaders") lost: median \(milliseconds(median)),"
                + " 99th percentile \(milliseconds(late)), worst \(milliseconds(gaps.last ?? 0))"
        )
    }
}

extension MonitorLoss: ExpressibleByArgument {}
