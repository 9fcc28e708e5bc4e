import CephCommon
import ConsensusTypes
import StoreModel

/// Ceph's counters under `paxos` in `perf dump` (src/mon/Paxos.cc).
package struct PaxosCounters: Sendable {
    /// A count, and the sum of the sizes.
    package struct Size: Sendable {
        package internal(set) var count: UInt64 = 0
        package internal(set) var sum: UInt64 = 0

        mutating func add(_ amount: some BinaryInteger) {
            count += 1
            sum &+= UInt64(clamping: amount)
        }

        var value: PerfCounter.Value { .sum(count: count, sum: sum) }
    }

    /// Counters of one kind of transaction.
    package struct Transactions: Sendable {
        package internal(set) var keys = Size()
        package internal(set) var bytes = Size()

        mutating func add(_ transaction: StoreTransaction) {
            keys.add(transaction.keyCount)
            bytes.add(transaction.byteCount)
        }
    }

    package internal(set) var startsAsLeader: UInt64 = 0
    package internal(set) var startsAsPeon: UInt64 = 0
    package internal(set) var restarts: UInt64 = 0
    package internal(set) var refreshes: UInt64 = 0
    package internal(set) var refreshLatency = LatencySum()
    package internal(set) var begins: UInt64 = 0
    package internal(set) var begun = Transactions()
    /// The time from `begin` until this monitor has accepted the value.
    package internal(set) var beginLatency = LatencySum()
    package internal(set) var commits: UInt64 = 0
    package internal(set) var committed = Transactions()
    /// The time from `begin` until the refresh after the commit.
    package internal(set) var commitLatency = LatencyHistogram()
    /// The number of `collect` messages handled as a peon.
    package internal(set) var collects: UInt64 = 0
    package internal(set) var collected = Transactions()
    package internal(set) var collectLatency = LatencySum()
    package internal(set) var uncommittedValues: UInt64 = 0
    package internal(set) var collectTimeouts: UInt64 = 0
    package internal(set) var acceptTimeouts: UInt64 = 0
    package internal(set) var leaseAckTimeouts: UInt64 = 0
    package internal(set) var leaseTimeouts: UInt64 = 0
    /// Messages with committed values that were stored.
    package internal(set) var stores: UInt64 = 0
    package internal(set) var stored = Transactions()
    package internal(set) var storeLatency = LatencySum()
    package internal(set) var shares: UInt64 = 0
    package internal(set) var sharedKeys = Size()
    package internal(set) var sharedBytes = Size()
    package internal(set) var proposalNumbers: UInt64 = 0
    package internal(set) var proposalNumberLatency = LatencySum()

    package init() {}
}

/// A sum and a count, as `perf dump` shows an average.
package struct LatencySum: Sendable {
    package private(set) var count: UInt64 = 0
    package private(set) var sum = Duration.zero

    package init() {}

    package mutating func add(_ duration: Duration) {
        count += 1
        sum += duration
    }

    var value: PerfCounter.Value { .average(count: count, sum: sum) }
}

/// A sum and a count, with a histogram.
package struct LatencyHistogram: Sendable {
    package private(set) var total = LatencySum()
    /// For each bound in seconds, how many samples are not above it. The last bound is `+Inf`.
    package private(set) var buckets: [(bound: String, count: UInt64)]
    private static let bounds = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.5, 1, 5]

    package init() {
        let labels = Self.bounds.map { "\($0)" } + ["+Inf"]
        buckets = labels.map { (bound: $0, count: 0) }
    }

    package mutating func add(_ duration: Duration) {
        total.add(duration)
        let seconds = duration.inSeconds
        for (index, bound) in Self.bounds.enumerated() where seconds <= bound { buckets[index].count += 1 }
        buckets[Self.bounds.count].count += 1
    }
}

extension PaxosCounters {
    package var perfCounters: [PerfCounter] {
        var list = CounterList()
        list.count("start_leader", "Times that Paxos started as leader", startsAsLeader)
        list.count("start_peon", "Times that Paxos started as peon", startsAsPeon)
        list.count("restart", "Times that Paxos was reset for an election", restarts)
        list.count("refresh", "Reloads of service state after a commit", refreshes)
        list.latency("refresh", "Time to reload service state", refreshLatency)

        list.count("begin", "Proposals sent or received", begins)
        list.sizes("begin", "proposed values", begun)
        list.latency("begin", "Time to accept a proposal locally", beginLatency)
        list.count("commit", "Values committed", commits, nick: "cmt")
        list.sizes("commit", "committed values", committed)
        list.latency("commit", "Time from proposal to readable commit", commitLatency.total, nick: "clat")

        list.count("collect", "Recovery requests answered as peon", collects)
        list.sizes("collect", "writes during recovery as peon", collected)
        list.latency("collect", "Time to answer a recovery request", collectLatency)
        list.count("collect_uncommitted", "Uncommitted values found during recovery", uncommittedValues)
        list.count("collect_timeout", "Recovery rounds that timed out", collectTimeouts)
        list.count("accept_timeout", "Proposals that were not accepted in time", acceptTimeouts)
        list.count("lease_ack_timeout", "Leases that a peon did not acknowledge in time", leaseAckTimeouts)
        list.count("lease_timeout", "Leases that the leader did not renew in time", leaseTimeouts)

        list.count("store_state", "Batches of committed values stored from peers", stores)
        list.sizes("store_state", "batches stored from peers", stored)
        list.latency("store_state", "Time to store a batch from a peer", storeLatency)
        list.count("share_state", "Batches of committed values sent to peers", shares)
        list.sizes("share_state", "batches sent to peers", Transactions(keys: sharedKeys, bytes: sharedBytes))
        list.count("new_pn", "Proposal numbers generated", proposalNumbers)
        list.latency("new_pn", "Time to generate a proposal number", proposalNumberLatency)
        return list.counters
    }
}

/// Collects the counters of the section `paxos`, in the order in which they are shown.
private struct CounterList {
    private(set) var counters: [PerfCounter] = []

    mutating func count(_ name: String, _ description: String, _ value: UInt64, nick: String = "") {
        counters.append(PerfCounter("paxos", name, description, .counter(value), nick: nick))
    }

    mutating func latency(_ name: String, _ description: String, _ sum: LatencySum, nick: String = "") {
        counters.append(PerfCounter("paxos", name + "_latency", description, sum.value, nick: nick))
    }

    mutating func sizes(_ name: String, _ what: String, _ sizes: PaxosCounters.Transactions) {
        counters.append(PerfCounter("paxos", name + "_keys", "Key count of " + what, sizes.keys.value))
        counters.append(
            PerfCounter("paxos", name + "_bytes", "Size of " + what, sizes.bytes.value, unit: .bytes))
    }
}
