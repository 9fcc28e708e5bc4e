import Foundation
import SeededRandom
import TestSupport

/// Prints a timestamped line. It flushes immediately, because the process may be killed.
func logEvent(_ event: String) {
    print("\(Date().formatted(.iso8601)) \(event)")
    fflush(nil)
}

/// Creates one cluster and injects faults into it, in one or more consecutive runs.
struct FaultRun {
    struct Failure: Error, CustomStringConvertible { let description: String }

    private let root: CephRoot?
    /// The generator for the first run. Later runs derive theirs from their own seed.
    private var random: SeededRandom
    private let originals: Set<String>
    private let hosts: [Int]
    private let seed: UInt64
    private let limits: RunLimits

    /// Short PG logs make returning OSDs backfill. Only even seeds have them: Ceph does not search a backfill target for an
    /// unfound object, so an unacknowledged write on a stopped primary can block its PG.
    private static let shortLogs = """
        osd_min_pg_log_entries = 10
        osd_max_pg_log_entries = 20
        osd_pg_log_trim_min = 2
        """

    /// Few kept epochs make the monitors trim.
    private static let options = """
        osd_beacon_report_interval = 5
        osd_max_scrubs = 10
        osd_scrub_load_threshold = 10000
        osd_snap_trim_sleep_hdd = 0
        osd_delete_sleep_hdd = 0
        mon_min_osdmap_epochs = 50
        paxos_service_trim_min = 20
        mon_osd_min_up_ratio = 0
        mon_cluster_log_level = debug
        target_max_misplaced_ratio = 1
        mgr_debug_aggressive_pg_num_changes = true
        """

    init(seed: UInt64, root: CephRoot?, monitors: MonFaults.Monitors, limits: RunLimits) {
        (self.seed, self.root, self.limits) = (seed, root, limits)
        random = SeededRandom(seed: seed)
        let names = ["a", "b", "c"].shuffled(using: &random)
        let mixed = Int.random(in: 1...2, using: &random)
        let any = Int.random(in: 0...3, using: &random)
        originals =
            switch monitors {
            case .any: Set(names.prefix(any))
            case .swift: []
            case .mixed: Set(names.prefix(mixed))
            case .ceph: Set(names)
            }
        hosts =
            [[2, 2, 2], [1, 1, 1, 1], [2, 1, 1], [1, 1, 1, 1, 1]].randomElement(using: &random) ?? [1, 1, 1]
    }

    /// - Parameter count: the number of runs. Each has the next seed and new pools, and is checked separately.
    func run(count: Int) throws {
        logEvent("monitors running ceph-mon: \(originals.sorted()), OSDs per host: \(hosts)")
        let cluster = try DataCluster(
            ["a", "b", "c"], originals: originals, root: root, hosts: hosts,
            options: Self.options + (seed.isMultiple(of: 2) ? "\n" + Self.shortLogs : ""))
        try cluster.clients.run(
            "osd set-require-min-compat-client", ["version": "luminous", "yes_i_really_mean_it": true])
        try cluster.createCopies(PlacementChanges.burstPool, size: 2, minSize: 1)
        for number in 0..<count {
            let seed = seed &+ UInt64(number)
            var random = number == 0 ? random : SeededRandom(seed: seed)
            let pools = (0..<2).map { RandomPool(number * 2 + $0, on: cluster, using: &random) }
            try run(seed, pools, on: cluster, using: &random)
            guard number < count - 1 else { continue }
            try cluster.clients.forget()
            for pool in pools { try cluster.removePool(pool.name) }
        }
    }

    private func run(
        _ seed: UInt64, _ pools: [RandomPool], on cluster: DataCluster, using random: inout SeededRandom
    ) throws {
        for pool in pools {
            logEvent("pool \(pool)")
            try pool.create(on: cluster)
            try cluster.clients.write(
                to: pool.name, pool.changes, snapshots: pool.hasSnapshots, seed: seed, pause: 0.05)
        }
        try cluster.clients.waitForWrites(3)
        let concurrent = ConcurrentPools(on: cluster, seed: seed)
        try concurrent.create(bystander: pools[0].name)
        try cluster.waitForClean()
        var changes = PlacementChanges(cluster, pools: pools.map(\.name), seed: seed)
        // Once OSDs fail, a write may wait for them, so the bystander is timed first.
        let longest = try changes.burst(seconds: max(limits.seconds / 3, 1))
        guard longest <= limits.longestWrite else {
            throw Failure(
                description:
                    "a write to another pool took \(longest) s during a burst of commands and snapshots")
        }
        // ``ObjectClients/Changes/withinEnds`` describes why the model does not hold in the other pools.
        let checkers = try pools.filter { $0.changes != .withinEnds }.map {
            try ModelChecker($0, on: cluster, seconds: limits.seconds)
        }
        var faults = RandomFaults(cluster, using: random)
        let end = ContinuousClock.now + .seconds(limits.seconds)
        while .now < end {
            try changes.next()
            try faults.next()
        }
        try faults.undo()
        for checker in checkers { try checker.finish() }
        let summary = try finish(cluster)
        try concurrent.checkAndRemove()
        logEvent("\(Self.passed)\(seed): \(summary), the bystander waited up to \(longest) s")
    }

    /// The prefix of the last line of a successful run.
    static let passed = "passed: seed "

    /// Waits for the cluster to recover, and verifies the data.
    /// - Returns: a summary of the checks.
    private func finish(_ cluster: DataCluster) throws -> String {
        let checks = FinalChecks(cluster: cluster)
        try checks.waitForRecovery()
        let count = try cluster.clients.stopAndCheck()
        let done = try cluster.clients.progress().values.reduce(0, +)
        let violations =
            try cluster.clients.violations + cluster.mapFaults() + checks.scrubErrors() + cluster.exits
        guard violations.isEmpty else { throw Failure(description: violations.joined(separator: "\n")) }
        return "\(done) writes, \(count) objects read back"
    }
}
