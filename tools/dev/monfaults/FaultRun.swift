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

    init(seed: UInt64, root: CephRoot?, monitors: MonFaults.Monitors) {
        (self.seed, self.root) = (seed, root)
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
        let cluster = try DataCluster(["a", "b", "c"], originals: originals, root: root, hosts: hosts)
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
                to: pool.name, pool.changes, writers: 2, snapshots: pool.hasSnapshots,
                seed: seed)
        }
        try cluster.clients.waitForWrites(3)
        var faults = RandomFaults(cluster, pool: pools[0].name, using: random)
        for _ in 0..<Int.random(in: 4...7, using: &random) { try faults.next() }
        try faults.undo()
        logEvent("\(Self.passed)\(seed): \(try finish(cluster))")
    }

    /// The prefix of the last line of a successful run.
    static let passed = "passed: seed "

    /// Waits for the cluster to recover, and verifies the data.
    /// - Returns: a summary of the checks.
    private func finish(_ cluster: DataCluster) throws -> String {
        try cluster.monitors.waitForQuorum(limit: 180)
        try cluster.waitForOSDs(up: cluster.osds)
        try cluster.waitForClean()
        let count = try cluster.clients.stopAndCheck()
        let done = try cluster.clients.progress().values.reduce(0, +)
        let violations = try cluster.clients.violations + cluster.mapFaults()
        guard violations.isEmpty else { throw Failure(description: violations.joined(separator: "\n")) }
        return "\(done) writes, \(count) objects read back"
    }
}

/// A pool with random settings.
struct RandomPool: CustomStringConvertible {
    enum Kind { case replicated, erasure }

    let name: String
    let hasSnapshots: Bool
    private(set) var changes = ObjectClients.Changes.all
    private let kind: Kind
    private let size: Int
    private let minSize: Int
    private let domain: String
    private var flags: [String] = []

    init(_ number: Int, on cluster: DataCluster, using random: inout SeededRandom) {
        name = "p\(number)"
        kind = Bool.random(using: &random) ? .replicated : .erasure
        hasSnapshots = Int.random(in: 0..<3, using: &random) == 0
        domain = Bool.random(using: &random) ? "host" : "osd"
        size = kind == .replicated ? Int.random(in: 2...3, using: &random) : 3
        minSize = kind == .replicated ? Int.random(in: 1...(size - 1), using: &random) : 2
        guard kind == .erasure else { return }
        let allowsOverwrites = Int.random(in: 0..<4, using: &random) > 0
        let isOptimized = cluster.isTentacle && Bool.random(using: &random)
        if allowsOverwrites { flags.append("allow_ec_overwrites") }
        if isOptimized { flags.append("allow_ec_optimizations") }
        changes = !allowsOverwrites ? .whole : isOptimized ? .withinEnds : .all
    }

    var description: String {
        let layout = kind == .replicated ? "size \(size), min_size \(minSize)" : "k=2 m=1"
        return ([name, layout, "failure domain \(domain)"] + flags + (hasSnapshots ? ["snapshots"] : []))
            .joined(
                separator: ", ")
    }

    func create(on cluster: DataCluster) throws {
        switch kind {
        case .replicated: try cluster.createCopies(name, size: size, minSize: minSize, domain: domain)
        case .erasure: try cluster.createShards(name, k: 2, m: 1, domain: domain, flags: flags)
        }
    }
}
