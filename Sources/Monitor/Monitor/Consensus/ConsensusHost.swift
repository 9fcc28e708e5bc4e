import CephEncoding
import CephMessages
import MonitorStore
import NIOCore

/// The part of a monitor that all consensus components use. ``PaxosHost``, ``ElectorHost`` and
/// ``StoreSyncHost`` add the needs of each component. `Monitor` implements them all, and tests use fakes.
protocol ConsensusHost: AnyObject {
    var environment: any Environment { get }
    var tunables: MonitorTunables { get }
    var state: Monitor.State { get }
    var rank: Int { get }
    var leader: Int { get }
    var quorum: Set<Int> { get }
    var electionEpoch: UInt32 { get }
    var shortLease: ShortLease { get set }
    #if FAULT_INJECTION
        var faults: Set<InjectedFault> { get }
    #endif

    /// Sends a message to a member of the monmap.
    func send(_ body: any CephMessage, toRank rank: Int)
    /// Handles one input to completion. Every callback from the environment goes through this method.
    func turn(_ body: () -> Void)
    /// Reports the request marks in a committed value, before the value is applied.
    func noteMarks(in value: StoreTransaction)
    /// Leaves the quorum and probes the other monitors again.
    func bootstrap()
    /// Shuts down after an error that may leave memory and store inconsistent.
    func fail(_ reason: String)
}

extension ConsensusHost {
    var isLeader: Bool { state == .leader }
    var isPeon: Bool { state == .peon }
    var isInQuorum: Bool { isLeader || isPeon }

    /// The ranks of the other quorum members, in ascending order.
    var quorumPeers: [Int] {
        var peers = quorum.sorted()
        if let own = peers.firstIndex(of: rank) { peers.remove(at: own) }
        return peers
    }

    /// Decodes a committed value into its store changes, and records the request marks that it carries.
    func changes(of value: ByteBuffer) throws -> StoreTransaction {
        changes(in: try CephDecoder.decode(StoreTransaction.self, from: value))
    }

    /// Records the request marks of a decoded value, and returns the value's store changes without them.
    func changes(in value: consuming StoreTransaction) -> StoreTransaction {
        noteMarks(in: value)
        return RequestMark.removing(from: value)
    }

    /// Checks a safety invariant, also in production, and shuts the monitor down if it is violated.
    ///
    /// Most bugs in a monitor cause a wrong reply. A few lose data silently: two values under one version, two
    /// leaders in one epoch, or a committed version that disappears. A monitor that is about to violate such an
    /// invariant logs the reason and exits before it writes or sends anything. The other monitors then form a
    /// quorum without it, or wait. Both outcomes are recoverable, unlike committed history that has diverged.
    ///
    /// These checks never fail while the surrounding code is correct. They guard against future changes to it.
    /// - Parameters:
    ///   - invariant: a statement of the invariant.
    ///   - found: a description of the actual state.
    /// - Returns: whether the caller may continue.
    func require(_ holds: Bool, _ invariant: String, _ found: @autoclosure () -> String) -> Bool {
        if holds { return true }
        let reason = "\(invariant), but \(found()): the monitor exits to protect its store"
        if environment.shouldContinue(afterViolating: reason) { return true }
        fail(reason)
        return false
    }

    /// Whether the simulator has injected this bug. Without `FAULT_INJECTION` the result is a constant, so the
    /// compiler removes the bugs.
    ///
    /// Write each use as a statement of its own, `if hasFault(…) { … }`, never as part of another condition.
    /// The code without these statements is then the correct algorithm.
    @inline(__always)
    func hasFault(_ fault: InjectedFault) -> Bool {
        #if FAULT_INJECTION
            !faults.isEmpty && faults.contains(fault)
        #else
            false
        #endif
    }
}
