import ArgumentParser
import Dispatch
import Glibc
import MonitorSimulation
import Synchronization

/// `monsim sites --seeds A..B`
struct Sites: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract:
            "Fail whole sites of stretch clusters, and check that writes continue and the cluster recovers.",
        discussion: "Each cluster has two sites with two monitors and two OSDs each, and a tiebreaker.")

    @Option(help: "A seed, or a range of seeds such as 1..200.")
    var seeds: SeedRange

    @Option(help: "How many times a site is lost in each run.")
    var losses = 3

    @Option(help: "How many seeds run at the same time.")
    var jobs = 1

    @Flag(help: "Print a line for each message and state.")
    var trace = false

    /// The combined results of all seeds.
    private struct Tally {
        var next: UInt64
        var gaps: [Double] = []
        var recoveries: [Double] = []
        var done = 0
        var broken = 0
    }

    func run() throws {
        let tally = Mutex(Tally(next: seeds.range.lowerBound))
        let clock = ContinuousClock()
        let start = clock.now
        DispatchQueue.concurrentPerform(iterations: max(1, jobs)) { _ in
            while true {
                let seed = tally.withLock { tally in
                    defer { tally.next += 1 }
                    return tally.next
                }
                guard seeds.range.contains(seed) else { return }
                let (times, violation) = lose(seed)
                tally.withLock { tally in
                    tally.gaps += times.withoutWrites
                    tally.recoveries += times.untilHealthy
                    tally.done += 1
                    tally.broken += violation == nil ? 0 : 1
                    if let violation { print("seed \(seed): \(violation)") }
                    // Print and flush, so that a long run that is killed has already reported its findings.
                    if tally.done % 100 == 0 { print("\(tally.done) seeds, \(tally.broken) broken") }
                    fflush(nil)
                }
            }
        }
        let spent = (clock.now - start).components.seconds
        let (gaps, recoveries, broken) = tally.withLock { ($0.gaps, $0.recoveries, $0.broken) }
        print(
            "\(seeds.range.count) seeds in \(spent) s, \(broken) broken; writes resumed after: \(Self.text(gaps));"
                + " healthy after a return: \(Self.text(recoveries))")
        if broken > 0 { throw ExitCode(1) }
    }

    private func lose(_ seed: UInt64) -> (Simulation.SiteTimes, violation: String?) {
        do {
            let simulation = try Simulation(
                SimulationPlan(seed: seed, monitors: 5, seconds: 60, kinds: []))
            simulation.isTracing = trace
            let times = try simulation.loseSites(rounds: losses)
            if trace { for line in simulation.traceLines(in: 0...1e9) { print(line) } }
            return (times, simulation.violation.map { "\($0)" })
        } catch {
            return (Simulation.SiteTimes(), "\(error)")
        }
    }

    private static func text(_ times: [Double]) -> String {
        let sorted = times.sorted()
        guard let last = sorted.last else { return "never" }
        return "median \(Int(sorted[sorted.count / 2])) s, at most \(Int(last.rounded(.up))) s"
    }
}
