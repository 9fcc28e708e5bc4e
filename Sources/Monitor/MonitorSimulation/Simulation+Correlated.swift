import CephCluster
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import SeededRandom

/// Faults that hit several monitors at once or mislead them, and the comparison with a cluster that does not react.
extension Simulation {
    func injectCorrelated(_ fault: PlannedFault) {
        let group = hosts.filter { fault.other >> $0.index & 1 == 1 }
        switch fault.kind {
        case .sharedSlowSyncs:
            for host in group { host.diskSlowness = fault.syncSlowness }
            later(fault.span) { _ in for host in group { host.diskSlowness = 1 } }
        case .passingReadErrors: for host in group { failReads(on: host, for: fault.span) }
        case .latentCorruption:
            // Every copy needs one intact provider.
            if hosts.count > 2, !hosts.contains(where: \.hasLatentCorruption), !hosts[fault.host].hasLostStore
            {
                hosts[fault.host].hasLatentCorruption = true
            }
        case .reject:
            network.reject(hosts[fault.host])
            later(fault.span) { $0.network.openAll() }
        default:
            network.distance = (fault.other, fault.latency)
            later(fault.span) { $0.network.distance = nil }
        }
    }

    func failReads(on host: SimulatedHost, for span: Int64) {
        guard let process = host.process, process.monitor.hasEverJoined, !host.hasLostStore else { return }
        if plan.comparesAvailability { host.readErrorsEnd = now + span }
        corrupt(host, .unreadable)
        host.isStoreIntact = true
        process.noticeCorruption()
        later(span) { $0.endReadErrors(on: host) }
    }

    func endReadErrors(on host: SimulatedHost) {
        guard host.isStoreIntact else { return }
        returnToKeptStore(of: host)
        start(host)
    }

    /// The elections that two monitors need to leave and return once.
    private static let steadyElections = 4

    /// Starts the cluster, and runs it until the faults are to end.
    /// - Returns: the number of quorums that have formed after the settling time.
    func runFaults() -> Int {
        startAll()
        if plan.isStretched {
            do { try stretch() } catch { checker.report(.progress, "\(error)") }
            scheduleFaults()
        }
        let settling = plan.comparesAvailability ? SimulationPlan.settlingTime : 0
        if plan.comparesAvailability { availability.measureOutages() }
        run(seconds: settling)
        let settled = checker.electionCount
        run(seconds: Double(plan.span) / 1e9 - settling)
        return checker.electionCount - settled
    }

    /// Makes a run of the same faults with Ceph's leases and timeouts, and without self-repair.
    func makeReference() -> Simulation? {
        var passive = plan
        passive.usesLeases = true
        passive.events.removeAll { $0.kind == .wrongClock }
        passive.tunables = MonitorTunables(
            MonitorOptions([
                "mon_short_lease": "0", "mon_fast_failover": "false", "mon_slow_disk_failover": "false",
                "mon_self_repair": "false",
            ]))
        let reference = try? Simulation(passive)
        if reference == nil { checker.report(.neverWorse, "the reference run cannot start") }
        return reference
    }

    /// Reports a long outage or continuing elections, unless the reference run has them too.
    func compareAvailability(lateElections: Int) {
        // A monitor that leaves and returns causes two elections, which the reference run may not have.
        // One election, its recovery and the rounds around them take up to 15 syncs.
        let sync = hosts.compactMap { $0.process?.monitor.environment.diskActivity.latestSync }.max() ?? .zero
        let limit = min(max(20, (sync * 30).components.seconds), 60)
        let outages = availability.outages.filter { $0.value > limit }
        guard !outages.isEmpty || lateElections > Self.steadyElections else { return }
        guard let reference = makeReference() else { return }
        let referenceElections = reference.runFaults()
        if let violation = reference.violation {
            return checker.report(violation.invariant, "in the reference run: \(violation.text)")
        }
        if lateElections > Self.steadyElections, referenceElections == 0,
            reference.availability.outages["writes"] ?? 0 <= limit
        {
            checker.report(
                .steadyQuorum, "\(lateElections) elections, and none with Ceph's timeouts: \(stateText)")
        }
        for (name, seconds) in outages.sorted(by: <)
        where seconds > 2 * (reference.availability.outages[name] ?? 0) {
            checker.report(.neverWorse, "no service (\(name)) for \(seconds) s: \(stateText)")
        }
    }
}

extension SimulationPlan {
    /// The seconds in which the correlated faults begin and the cluster reacts. Elections count afterwards.
    static let settlingTime = 45.0

    /// A run with one to three lasting faults that do not depend on the cluster's state, so that two runs with different
    /// options can be compared. Half of the clusters of five monitors are stretch clusters.
    package init(correlatedSeed seed: UInt64, monitors: Int, clients: Int = 3) {
        self.init(seed: seed, monitors: monitors, seconds: Int(Self.settlingTime) + 35, clients: clients)
        var random = SeededRandom(seed: seed &* 4999 &+ 3)
        comparesAvailability = true
        isStretched = monitors == 5 && Bool.random(using: &random)
        let kinds: [PlannedFault.Kind] = [
            .sharedSlowSyncs, .sharedSlowSyncs, .passingReadErrors, .latentCorruption, .reject, .latency,
            .stalledDisk, .crash, .stalls, .wrongClock, .oneWay, .rejectInbound,
        ]
        let all = 1 << monitors - 1
        for kind in kinds.shuffled(using: &random).prefix(.random(in: 1...3, using: &random)) {
            // The first two groups are the sites of a stretch cluster.
            let group = [0b0011, 0b1100, all, .random(in: 0...all, using: &random)][
                .random(in: 0..<4, using: &random)]
            var fault = PlannedFault(
                kind: kind, time: .random(in: 5_000_000_000...15_000_000_000, using: &random),
                span: kind == .passingReadErrors ? 4_000_000_000 : span,
                host: .random(in: 0..<monitors, using: &random), other: group & all,
                amount: .random(in: 0...1_000_000, using: &random))
            events.append(fault)
            guard kind == .latentCorruption else { continue }
            // Another monitor then needs a copy.
            fault.kind = .logHole
            fault.host = (fault.host + 1) % monitors
            fault.span = 1_000_000_000
            events.append(fault)
        }
    }
}
