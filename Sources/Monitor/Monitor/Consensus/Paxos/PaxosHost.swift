import NIOCore

/// The part of a monitor that ``Paxos`` uses.
protocol PaxosHost: ConsensusHost {
    /// Whether an election or a bootstrap is waiting for the write in progress.
    var isLeavingQuorum: Bool { get }
    /// Whether a monitor is out of the quorum because its disk is slow.
    var hasSlowPeers: Bool { get }
    /// The store prefixes that have version counters: one for each service, and one for Paxos.
    var prefixesWithCounters: Set<String> { get }
    /// The features of the connected clients, which a peon reports with its lease acknowledgements.
    var encodedFeatureMap: ByteBuffer { get }

    /// Runs `action` when the requests of this turn are done.
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void)
    /// Passes committed changes, which are in the store, to the services.
    func didCommit(_ changes: CommittedChanges) -> RefreshResult
    /// Calls an election because these quorum members have missed too many heartbeats.
    func electWithout(_ silent: [Int])
}

/// The state of a monitor after its services have read a commit.
enum RefreshResult {
    case done
    /// The monmap has changed in a way that requires a new election.
    case mustBootstrap
    /// A value was unreadable, and the monitor has shut down.
    case failed
}
