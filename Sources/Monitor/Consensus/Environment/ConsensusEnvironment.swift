import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel

/// The clocks, store and network of a quorum member. All calls and callbacks happen on the thread that owns the member.
package protocol ConsensusEnvironment: BasicEnvironment {
    /// The implementation as which this monitor appears to its peers.
    var program: MonitorProgram { get }

    /// Calls `action` once, when `delay` has passed. With no delay, the messages that have arrived are read first.
    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID
    /// Cancels a timer, if it has neither fired nor been cancelled.
    func cancel(_ timer: TimerID)

    /// The same contents, for a scrub or a peer's copy. A failed read of ``store`` stops the monitor, and one here does not.
    var storeForCopies: any KeyValueReader { get }
    /// Why this monitor could not replace its store with a copy, such as a lack of space; nil if it could.
    var repairObstacle: RepairObstacle? { get }
    /// Submits a transaction. They are applied in the order of these calls. `completion` gets the error if
    /// one occurred; it is never called from within this call.
    /// - Parameter sync: whether completion means durable. Otherwise it means visible: a power failure may
    ///   still undo the transaction, but only together with all later ones. A sync covers all earlier transactions.
    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void)
    /// Frees the space of overwritten and erased values, of some prefixes or of the whole store.
    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void)
    /// The unreadable block that has stopped the store's compactions; nil while they run.
    var compactionFault: StoreError? { get }
    /// The sizes of the store and of its disk.
    func dataStatistics() -> DataStats
    /// The timing of the store's recent writes.
    var diskActivity: DiskActivity { get }
    /// Starts a test sync that bypasses the database, unless one is running. Returns the timing of these tests, or nil if they
    /// are impossible.
    func probeDisk() -> DiskActivity?

    /// Sends a message to a monitor, and connects to it if necessary. An undeliverable message is lost.
    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector)
    /// Sends a message on an existing connection.
    func send(_ message: MessageEnvelope, on connection: ConnectionID)

    /// Makes a new attempt to connect to a monitor, even if a connection already exists. The attempt begins
    /// no earlier than this call. `completion` is called once, never from within this call.
    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void)

    /// Runs `work` on any thread and passes its result to `completion`. Both may run within this call.
    func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void)

    /// Reports that the monitor's rank has changed (-1 if it is not in the monmap). Peers identify the
    /// monitor by its rank, so every connection is reopened.
    func rankChanged(to rank: Int)
    /// Listens at the monitor's new addresses from the monmap, and reopens the connections to other monitors.
    func move(to addresses: EntityAddressVector)

    /// Stops the monitor after a fatal error, such as a store failure. Nothing is called afterwards.
    func shutDown(_ reason: String)
    /// Why the monitor must exit because of an invariant; nil if it may go on.
    func violation(of invariant: SafetyInvariant) -> String?
    /// Stops the monitor because it was removed from the cluster. Nothing is called afterwards.
    func shutDownAsRemoved(_ reason: String)
    /// Restarts the monitor, which has shut down, on another store. Nothing is called afterwards.
    func restart(for change: StoreChange)
}

extension ConsensusEnvironment {
    // For environments with one thread.
    package func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void
    ) {
        completion(work())
    }

    package func rankChanged(to rank: Int) {}
    package func move(to addresses: EntityAddressVector) {}

    package var program: MonitorProgram { .own }
    package func violation(of invariant: SafetyInvariant) -> String? { invariant.violation }
    package func shutDownAsRemoved(_ reason: String) { shutDown(reason) }
    package var storeForCopies: any KeyValueReader { store }
    package var repairObstacle: RepairObstacle? { nil }
    package var compactionFault: StoreError? { nil }
    package var diskActivity: DiskActivity { DiskActivity() }
    package func probeDisk() -> DiskActivity? { nil }

    package func restart(for change: StoreChange) {
        shutDown("the store must be replaced (\(change)), which this environment does not support")
    }
}

/// The result of an attempt to connect to a monitor.
package enum PeerReachability: Sendable {
    /// A process listens at one of the addresses or more.
    case connected
    /// The host answered that no process listens at any of the addresses. A firewall may give the same answer.
    case refused
    /// The result is inconclusive: a timeout, no route, or any other error.
    case unknown
}
