import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The state that every service has: its place in the store, and the progress of its changes. The hooks are in
/// ``PaxosService``.
open class ServiceState {
    public unowned let monitor: Monitor
    /// Its prefix in the store: `osdmap`.
    public let name: String

    /// What `NAME/first_committed` and `NAME/last_committed` say.
    public internal(set) var firstCommitted: UInt64 = 0
    public internal(set) var lastCommitted: UInt64 = 0
    public internal(set) var formatVersion: UInt64 = 0

    /// The leader has a pending state.
    public internal(set) var hasPending = false
    /// It is being agreed on.
    public internal(set) var isProposing = false
    var proposalTimer: TimerID?
    var isProposalDue = false
    var pace = VersionPace()
    var expected = ExpectedRequests()
    var waitingForFinishedProposal = Waiters()
    var waitingForCommit = Waiters()
    /// The requests that the pending state carries out, as the proposed value names them.
    var marks: [RequestMark] = []
    /// Those that have changed it, here or as a part of what they ask of another service.
    var changers: [Request] = []
    /// How many rounds are still for one request each: among those that shared one was one that nobody could read.
    var singleRounds = 0

    public required init(monitor: Monitor, name: String) {
        self.monitor = monitor
        self.name = name
    }

    public var environment: any Environment { monitor.environment }
    public var store: any KeyValueReader { monitor.environment.store }
    var paxos: Paxos { monitor.paxos }

    /// Paxos works, and no proposal of this service's own is under way.
    public var isActive: Bool { !isProposing && (paxos.isActive || paxos.isUpdating || paxos.isWriting) }

    func cancelProposalTimer() {
        if let proposalTimer { environment.cancel(proposalTimer) }
        proposalTimer = nil
    }

    // MARK: Keys

    public func value(_ key: String) throws -> ByteBuffer? { try store.value(of: StoreKey(name, key)) }
    public func value(_ version: UInt64) throws -> ByteBuffer? { try value(String(version)) }
    public func number(_ key: String) throws -> UInt64 { try store.version(name, key) ?? 0 }

    /// `full_N`
    public func fullKey(_ version: UInt64) -> String { "full_\(version)" }

    // MARK: Transactions

    public func putLastCommitted(_ version: UInt64, into transaction: inout StoreTransaction) {
        transaction.put(name, "last_committed", version: version)
        // The first version of all also begins the series.
        if firstCommitted == 0 { transaction.put(name, "first_committed", version: version) }
    }

    public func put(_ version: UInt64, _ value: ByteBuffer, into transaction: inout StoreTransaction) {
        transaction.put(name, version, value)
    }

    /// A whole state, and that it is the latest (`put_version_full`, `put_version_latest_full`).
    public func putFull(_ version: UInt64, _ value: ByteBuffer, into transaction: inout StoreTransaction) {
        transaction.put(name, fullKey(version), value)
        putLatestFull(version, into: &transaction)
    }

    /// That `full_VERSION` is the newest whole state (`put_version_latest_full`).
    public func putLatestFull(_ version: UInt64, into transaction: inout StoreTransaction) {
        transaction.put(name, "full_latest", version: version)
    }
}
