import ArgumentParser
import MonitorSimulation

/// The options from which the commands build the plan for a seed.
struct PlanOptions: ParsableArguments {
    @Option(help: "The number of monitors, 1 to 9. With 0, odd seeds use three and even seeds five.")
    var monitors = 0

    @Option(help: "For how many virtual seconds faults are injected. A recovery period follows.")
    var seconds = 120

    @Option(help: "The number of clients that read and write.")
    var clients = 3

    @Option(
        help: ArgumentHelp(
            "The kinds of faults to inject: a comma-separated list, `all` or `none`.",
            discussion: "Kinds: \(PlannedFault.Kind.allCases.map(\.rawValue).joined(separator: ", "))."))
    var faults = "all"

    @Flag(help: "Use the connectivity election strategy.")
    var connectivity = false

    @Flag(help: "Use Ceph's leases, as a quorum with ceph-mon does. They need clocks that run and agree.")
    var leases = false

    @Flag(
        help:
            "Inject lasting, correlated faults, and compare outages with a run without failover and self-repair."
    )
    var correlated = false

    @Flag(
        help: "Make one disk slow or stalled periodically, and check that its monitor ends up in the quorum.")
    var periodic = false

    func validate() throws {
        if correlated, faults != "all" || seconds != 120 {
            throw ValidationError("--correlated chooses its own faults and time")
        }
        if periodic, correlated || faults != "all" || seconds != 120 {
            throw ValidationError("--periodic chooses its own faults and time")
        }
        guard (0...9).contains(monitors) else { throw ValidationError("--monitors takes 0 to 9") }
        guard seconds > 0, seconds < 1_000_000 else { throw ValidationError("--seconds takes 1 to 999999") }
        guard (0...100).contains(clients) else { throw ValidationError("--clients takes 0 to 100") }
        _ = try kinds()
    }

    private func kinds() throws -> Set<PlannedFault.Kind> {
        switch faults {
        case "all": return Set(PlannedFault.Kind.allCases)
        case "none": return []
        default:
            return Set(
                try faults.split(separator: ",").map { name in
                    guard let kind = PlannedFault.Kind(rawValue: String(name)) else {
                        throw ValidationError("unknown fault '\(name)' for --faults; --help lists the faults")
                    }
                    return kind
                })
        }
    }

    /// The non-default options as command-line arguments, for suggesting another command on the same seed.
    var words: String {
        // `PlanOptions()` has no values until it is parsed.
        guard let defaults = try? PlanOptions.parse([]) else { return "" }
        var words = ""
        if monitors != defaults.monitors { words += " --monitors \(monitors)" }
        if seconds != defaults.seconds { words += " --seconds \(seconds)" }
        if clients != defaults.clients { words += " --clients \(clients)" }
        if faults != defaults.faults { words += " --faults \(faults)" }
        if connectivity { words += " --connectivity" }
        if leases { words += " --leases" }
        if correlated { words += " --correlated" }
        if periodic { words += " --periodic" }
        return words
    }

    func plan(_ seed: UInt64) throws -> SimulationPlan {
        let count = monitors > 0 ? monitors : seed % 2 == 0 ? 5 : 3
        var plan = SimulationPlan(
            seed: seed, monitors: count, seconds: seconds, clients: clients, kinds: try kinds())
        if correlated { plan = SimulationPlan(correlatedSeed: seed, monitors: count, clients: clients) }
        if periodic { plan = SimulationPlan(periodicSeed: seed, monitors: count, clients: clients) }
        plan.electsByConnectivity = connectivity
        plan.usesLeases = leases
        return plan
    }
}
