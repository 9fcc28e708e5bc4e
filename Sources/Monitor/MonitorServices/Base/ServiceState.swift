import CephCommon
import CephEncoding
import ConsensusTypes
import NIOCore
import StoreModel

/// Work that a leader repeats by itself, so that no client sees it fail. The raw value completes "cannot …".
package enum PeriodicTask: String {
    case proposing = "propose its changes"
    case trimming = "trim its old versions"
    case promotingKeys = "promote the pending keys that clients have used"
}

/// The state common to all services: the store prefix, version counters and proposal progress. The hooks are
/// in ``PaxosService``.
open class ServiceState {
    package let context: ServiceContext
    /// The service's prefix in the store, such as `osdmap`.
    package let name: String

    /// The values of `NAME/first_committed` and `NAME/last_committed`.
    package internal(set) var firstCommitted: UInt64 = 0
    package internal(set) var lastCommitted: UInt64 = 0
    package internal(set) var formatVersion: UInt64 = 0

    /// Whether this monitor, as leader, has a pending state.
    package internal(set) var hasPending = false
    /// Whether a proposal of this service is in progress.
    package internal(set) var isProposing = false
    var proposalTimer: (id: TimerID, due: Duration)?
    var isProposalDue = false
    /// Whether the pending state must be committed together with that of another service.
    package internal(set) var isJoint = false
    var pace = VersionPace()
    var expected = ExpectedRequests()
    /// Bounded by the senders' budgets (`MemoryBudget`), and emptied by an election.
    var waitingForFinishedProposal = Waiters()
    var waitingForCommit = Waiters()
    /// The marks that identify the pending state's requests in the proposed value.
    var marks: [RequestMark] = []
    /// The requests that have changed the pending state, directly or as part of a change to another service.
    package var changers: [Request] = []
    /// How many more rounds are limited to one request each, to find the request that made a batch fail.
    var singleRounds = 0
    /// Whether a tick was skipped because of a proposal, and must run when the proposal is committed.
    var isTickDue = false
    /// Whether a tick will be repeated when another service becomes writeable.
    var isTickWaiting = false
    /// The leader's periodic tasks whose last attempt has failed, with the error.
    package var failingTasks: [PeriodicTask: String] = [:]

    package init(context: ServiceContext, name: String) {
        self.context = context
        self.name = name
    }

    package var environment: any BasicEnvironment { context.environment }
    package var store: any KeyValueReader { context.environment.store }
    var paxos: any ProposalChannel { context.paxos }

    /// Whether Paxos is running and this service has no proposal in progress.
    package var isActive: Bool {
        let state = paxos.state
        return (state == .active || state.isUpdating || state.isWriting) && !isProposing
    }

    func cancelProposalTimer() {
        if let proposalTimer { context.scheduler.cancel(proposalTimer.id) }
        proposalTimer = nil
    }

    // MARK: Keys

    package func value(_ key: String) throws -> ByteBuffer? { try store.value(of: StoreKey(name, key)) }
    package func value(_ version: UInt64) throws -> ByteBuffer? { try value(String(version)) }
    package func number(_ key: String) throws -> UInt64 { try store.version(name, key) ?? 0 }

    /// The key of a full state: `full_N`.
    package func fullKey(_ version: UInt64) -> String { StoreKeyName.full(version) }

    // MARK: Transactions

    package func putLastCommitted(_ version: UInt64, into transaction: inout StoreTransaction) {
        transaction.put(.lastCommitted(name), version: version)
        // The very first version also sets `first_committed`.
        if firstCommitted == 0 { transaction.put(.firstCommitted(name), version: version) }
    }

    package func put(_ version: UInt64, _ value: ByteBuffer, into transaction: inout StoreTransaction) {
        transaction.put(name, version, value)
    }

    /// Stores a full state and marks it as the latest (`put_version_full`, `put_version_latest_full`).
    package func putFull(_ version: UInt64, _ value: ByteBuffer, into transaction: inout StoreTransaction) {
        transaction.put(name, fullKey(version), value)
        putLatestFull(version, into: &transaction)
    }

    /// Marks `full_VERSION` as the latest full state (`put_version_latest_full`).
    package func putLatestFull(_ version: UInt64, into transaction: inout StoreTransaction) {
        transaction.put(.fullLatest(name), version: version)
    }
}
