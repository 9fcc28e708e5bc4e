import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The state machine that a ``QuorumMember`` replicates. In the daemon this is the monitor with its services.
package protocol ConsensusDelegate: AnyObject {
    /// The metadata that the member sends with its vote.
    var ownMetadata: DaemonMetadata { get }
    /// How far the member lets the cluster rise.
    var releaseLimit: ReleaseLimit { get }
    /// The command descriptions that a new leader sends to its peons.
    var encodedCommandDescriptions: ByteBuffer { get }
    /// The prefixes with keys that a ceph-mon of this cluster probably does not scrub.
    var prefixesUnknownToPeers: Set<String> { get }
    /// The features of the connected clients, which a peon reports with its lease acknowledgements.
    var encodedFeatureMap: ByteBuffer { get }
    /// The ranks at each site of a stretch cluster, except the tiebreaker's site; empty in other clusters.
    var sites: [Set<Int>] { get }
    /// The time at which the cluster's osdmap was created; zero if the member has none.
    var osdMapCreated: UTime { get }

    /// Handles one input to completion.
    func turn(_ body: () -> Void)
    /// Runs `action` when the requests of this turn are done.
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void)
    /// Returns the store changes of a committed value, before they are applied.
    func changes(in value: consuming StoreTransaction) -> StoreTransaction
    /// Reads committed changes, which are in the store.
    func didCommit(_ changes: CommittedChanges) -> RefreshResult
    func handle(_ event: ConsensusEvent)
}

/// A notification from a ``QuorumMember``.
package enum ConsensusEvent {
    case stateChanged(wasInQuorum: Bool)
    case monmapChanged(from: MonMap)
    /// An election has ended. The leader has the metadata from the members' votes, by rank.
    case quorumFormed(metadata: [Int: DaemonMetadata])
    /// All work in progress is void, because an election or a probe begins.
    case restarted(hadQuorum: Bool)
    /// Another monitor leads, or has led since this one did, and has received the beacons of that time.
    case otherLeaderSeen
    /// The store is about to be erased, and some committed values will never be seen.
    case fullSyncStarted
    /// A sync has changed the store, which must be read again.
    case storeSynced
    case moving(from: EntityAddressVector, to: EntityAddressVector)
    /// The member stays out of the quorum for some time, because its disk is slow or stalled.
    case steppedAside
    /// The member has addressed a message to its own rank.
    case ownMessage(any CephMessage)
    case clusterLog(ClogType, String)
    case shutDown
}

/// The state of a monitor after its services have read a commit.
package enum RefreshResult {
    case done
    /// The monmap has changed in a way that requires a new election.
    case mustBootstrap
    /// A value was unreadable, and the monitor has shut down.
    case failed
}
