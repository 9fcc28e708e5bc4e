import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import SeededRandom

/// A fault to inject in a run, with its time.
package struct PlannedFault: Sendable, CustomStringConvertible {
    package enum Kind: String, CaseIterable, Sendable {
        case crash
        case crashAtWrite = "crash-at-write"
        case partition
        case oneWay = "one-way"
        case flap, pause
        case clock
        case slowDisk = "slow-disk"
        case diskFull = "disk-full"
        case wipe
        case oldStore = "old-store"
        case reset
        case membership
        /// The power of several hosts fails at one moment.
        case powerCut = "power-cut"
        /// A monitor is down for a while, and crashes or stalls again at one of its first writes.
        case crashAgain = "crash-again"
        /// A monitor is replaced by one of another program or release.
        case upgrade
        /// A bit flips in one value of a store.
        case bitFlip = "bit-flip"
        /// Reads from a store fail with an I/O error.
        case readError = "read-error"
        /// A sync fails with an I/O error.
        case syncError = "sync-error"
        /// The power fails, and unsynced writes are lost out of order.
        case logHole = "log-hole"
        /// Each sync takes up to two seconds.
        case slowSyncs = "slow-syncs"
        /// No write completes, while the process keeps running.
        case stalledDisk = "stalled-disk"
        /// The syncs of several hosts, or of all, are equally slow.
        case sharedSlowSyncs = "shared-slow-syncs"
        /// Reads fail on several hosts for a while, and no data is lost.
        case passingReadErrors = "passing-read-errors"
        /// A block that only a copy of the store reads is corrupt.
        case latentCorruption = "latent-corruption"
        /// A firewall refuses the connections between a running monitor and its peers.
        case reject
        /// The links between one group of hosts and the others take up to 0.4 s.
        case latency
        /// A monitor is stopped cleanly, and started again.
        case restart
        /// A monitor hangs for up to six seconds, again and again.
        case stalls
        /// A virtual machine is paused: its clocks are frozen, and packets to it are lost.
        case freeze
        /// A wall clock is a day ahead or behind.
        case wrongClock = "wrong-clock"
        /// A firewall refuses new connections to a monitor, whose own connections work.
        case rejectInbound = "reject-inbound"
    }

    package var kind: Kind
    /// Nanoseconds since the run began.
    package var time: Int64
    /// The duration of the fault in nanoseconds.
    package var span: Int64
    /// The index of the affected host.
    package var host: Int
    /// A second host, or a bit set of hosts, depending on the kind.
    package var other: Int
    /// A random parameter whose meaning depends on the kind.
    package var amount: Int64

    package var description: String {
        let at = Double(time) / 1e9
        let long = Double(span) / 1e9
        return "\(kind.rawValue) at \(at) s for \(long) s host \(host) other \(other) amount \(amount)"
    }
}

/// Everything that a run depends on: the same plan gives the same run.
package struct SimulationPlan {
    package var seed: UInt64
    package var monitors: Int
    /// The nanoseconds during which faults are injected. Afterwards all faults end and the final state is
    /// checked.
    package var span: Int64
    package var clients: Int
    /// A client's longest pause between requests, in nanoseconds.
    package var thinkTime: Int64 = 400_000_000
    /// The settings of all monitors. Copies of a plan share this object.
    package internal(set) var tunables = MonitorTunables()
    package var events: [PlannedFault] = []
    /// The rates of message loss, duplication and reordering, in parts per million.
    package var loss = 0
    package var duplication = 0
    package var reordering = 0
    package var slowestMessage: Int64 = 1_000_000
    /// Whether new monitors know only the others' addresses, and not their names.
    package var knowsAddressesOnly = false
    /// Whether the cluster is created with the `connectivity` election strategy.
    package var electsByConnectivity = false
    /// Whether a monitor's own invariant checks fail the run. Otherwise an injected bug is allowed to take
    /// effect.
    package var enforcesMonitorInvariants = true

    /// Whether all monitors present themselves as ceph-mon, and so use Ceph's leases.
    package var usesLeases = false
    /// Whether the five monitors are made a stretch cluster before the faults begin.
    package internal(set) var isStretched = false
    /// Whether the run must serve wherever a run without failover and self-repair does.
    package internal(set) var comparesAvailability = false
    /// The host whose disk fails periodically.
    var periodicHost: Int?

    /// A run without faults.
    package init(seed: UInt64, monitors: Int = 3, seconds: Int = 120, clients: Int = 3) {
        self.seed = seed
        self.monitors = monitors
        self.clients = clients
        span = Int64(seconds) * 1_000_000_000
    }

    /// A run with faults of the given kinds, generated from the seed.
    package init(
        seed: UInt64, monitors: Int, seconds: Int, clients: Int = 3, kinds: Set<PlannedFault.Kind>
    ) {
        self.init(seed: seed, monitors: monitors, seconds: seconds, clients: clients)
        var random = SeededRandom(seed: seed &* 7919 &+ 13)
        // A short log makes peers fall behind it.
        if Bool.random(using: &random) {
            tunables.paxosMin = UInt64.random(in: 5...40, using: &random)
            tunables.paxosTrimMin = UInt64.random(in: 2...15, using: &random)
            tunables.serviceTrimMin = 4
        }
        tunables.syncMaxPayloadKeys = Int.random(in: 3...40, using: &random)
        if Int.random(in: 0..<4, using: &random) == 0 {
            loss = Int.random(in: 0...20_000, using: &random)
            duplication = Int.random(in: 0...20_000, using: &random)
            reordering = Int.random(in: 0...50_000, using: &random)
        }
        if Int.random(in: 0..<4, using: &random) == 0 {
            slowestMessage = Int64.random(in: 1_000_000...400_000_000, using: &random)
        }
        if monitors > 1 { events = Self.makeEvents(&random, monitors, span, kinds) }
        if kinds.contains(.upgrade), seed % 2 == 1 || kinds.count == 1 { addUpgrades() }
    }

    /// Adds upgrades on top of the other faults.
    private mutating func addUpgrades() {
        // Ceph's leases need clocks that run and agree.
        events.removeAll { [.clock, .freeze, .wrongClock].contains($0.kind) }
        var random = SeededRandom(seed: seed &* 6997 &+ 5)
        var time = Int64.random(in: 2_000_000_000...10_000_000_000, using: &random)
        while time < span {
            events.append(
                PlannedFault(
                    kind: .upgrade, time: time,
                    span: Int64.random(in: 500_000_000...5_000_000_000, using: &random),
                    host: Int.random(in: 0..<monitors, using: &random), other: 0,
                    amount: Int64.random(in: 0...1_000_000, using: &random)))
            time += Int64.random(in: 1_000_000_000...15_000_000_000, using: &random)
        }
        events.sort { $0.time < $1.time }
    }

    private static func makeEvents(
        _ random: inout SeededRandom, _ monitors: Int, _ span: Int64, _ kinds: Set<PlannedFault.Kind>
    ) -> [PlannedFault] {
        let offered = PlannedFault.Kind.allCases.filter { kinds.contains($0) && $0 != .upgrade }
        // A run uses at most three kinds of faults, so that each of them occurs often.
        let chosen = (0..<3).compactMap { _ in offered.randomElement(using: &random) }
        guard !chosen.isEmpty else { return [] }
        var events: [PlannedFault] = []
        var time = Int64.random(in: 1_000_000_000...8_000_000_000, using: &random)
        while time < span {
            guard let kind = chosen.randomElement(using: &random) else { break }
            let isShort = Bool.random(using: &random)
            events.append(
                PlannedFault(
                    kind: kind, time: time,
                    span: Int64.random(
                        in: 1_000_000...(isShort ? 2_000_000_000 : 25_000_000_000), using: &random),
                    host: Int.random(in: 0..<monitors, using: &random),
                    other: Int.random(in: 0..<(1 << monitors), using: &random),
                    amount: Int64.random(in: 0...1_000_000, using: &random)))
            time += Int64.random(
                in: 1_000_000...(Bool.random(using: &random) ? 1_000_000_000 : 20_000_000_000), using: &random
            )
        }
        return events
    }
}
