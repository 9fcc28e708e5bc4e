import Foundation
import SeededRandom
import TestSupport

/// Injects process faults (kill, stop, pause) and network partitions. A seed determines the faults and their
/// durations.
struct ClusterFaults {
    private enum Kind: CaseIterable {
        case kill, end, pause, cut
        /// The process is paused during shutdown, so its peers may consider it gone while it still exists.
        case pauseEnding
    }

    private let cluster: OwnCluster
    private let network: NetworkLab
    private var random: SeededRandom
    /// Descriptions of the injected faults, for failure reports.
    private(set) var told: [String] = []
    private var ended: Set<String> = []
    private var paused: Set<String> = []
    private var cuts: Set<[String]> = []

    init(_ cluster: OwnCluster, _ network: NetworkLab, seed: UInt64) {
        (self.cluster, self.network) = (cluster, network)
        random = SeededRandom(seed: seed)
    }

    /// Injects one or two faults, waits, and then undoes them.
    mutating func next() throws {
        for _ in 0...(isOneIn(3) ? 1 : 0) {
            let kind = Kind.allCases.randomElement(using: &random) ?? .kill
            let names = victims()
            told.append("\(kind) \(names.joined(separator: " "))")
            for name in names { try make(kind, name) }
            pass(upTo: 0.5)
        }
        pass(upTo: isOneIn(3) ? 10 : 3)
        try undo()
        pass(upTo: 3)
    }

    private mutating func isOneIn(_ count: Int) -> Bool { Int.random(in: 0..<count, using: &random) == 0 }

    private mutating func pass(upTo seconds: Double) {
        usleep(UInt32(Double.random(in: 0...seconds, using: &random) * 1e6))
    }

    /// Chooses the leader half of the time, and occasionally several monitors.
    private mutating func victims() -> [String] {
        if isOneIn(4) {
            let count = Int.random(in: 2...cluster.names.count, using: &random)
            return Array(cluster.names.shuffled(using: &random).prefix(count))
        }
        let leader = isOneIn(2) ? cluster.leader() : nil
        return [leader ?? cluster.names.randomElement(using: &random) ?? cluster.names[0]]
    }

    private mutating func make(_ kind: Kind, _ name: String) throws {
        guard kind != .cut else { return try cut(name) }
        guard !ended.contains(name), !paused.contains(name) else { return }
        switch kind {
        case .kill:
            ended.insert(name)
            cluster.kill(name)
        case .end:
            ended.insert(name)
            cluster.stop(name)
        case .pause:
            paused.insert(name)
            signal(name, SIGSTOP)
        case .pauseEnding:
            ended.insert(name)
            signal(name, SIGTERM)
            pass(upTo: 0.01)
            signal(name, SIGSTOP)
            pass(upTo: 0.8)
            signal(name, SIGCONT)
            cluster.stop(name)
        case .cut: break
        }
    }

    /// Partitions a monitor in one or both directions.
    private mutating func cut(_ name: String) throws {
        let ways = Int.random(in: 0..<4, using: &random)
        for other in cluster.names where other != name {
            if ways != 0, cuts.insert([name, other]).inserted { try network.cut(name, other) }
            if ways != 1, cuts.insert([other, name]).inserted { try network.cut(other, name) }
        }
    }

    private func signal(_ name: String, _ signal: Int32) {
        if let process = cluster.processID(name) { kill(process, signal) }
    }

    private mutating func undo() throws {
        for name in paused { signal(name, SIGCONT) }
        try network.heal()
        for name in ended { try cluster.start(name) }
        (ended, paused, cuts) = ([], [], [])
    }
}
