import CephCluster
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// A quorum member without a monitor: its environment, and a delegate that only records commits.
final class TestMember: ConsensusEnvironment, ConsensusDelegate {
    private unowned let network: TestNetwork
    private let index: Int
    let memory = MemoryStore()
    private(set) lazy var member = QuorumMember(
        name: network.monmap.ranks[index], monmap: network.monmap, environment: self,
        tunables: ConsensusTunables(MonitorOptions(network.options)), delegate: self)
    /// The prefixes that each commit has changed.
    private(set) var refreshed: [Set<String>] = []
    private(set) var fullSyncs = 0
    /// Why the member has asked to be restarted.
    private(set) var storeChange: StoreChange?
    var repairObstacle: RepairObstacle?
    /// Whether the test expects the member to stop itself.
    var mayFail = false
    private(set) var failures: [String] = []
    /// The member's lines for the cluster log.
    var logged: [String] = []
    /// The lines that the local log has at its default level.
    var lines: [String] = []
    /// The names of the events for the delegate, except lines of the cluster log.
    var events: [String] = []
    /// The transactions that were submitted to the store.
    var writes: [(transaction: StoreTransaction, isSynced: Bool)] = []
    var clockOffset = Duration.zero
    /// How long each write takes.
    var writeTime = Duration.zero
    /// If set, only syncs of data take time, and the member can measure them.
    var dataSyncTime: Duration?
    var diskActivity = DiskActivity()
    /// The timing of syncs outside the database.
    var probedDisk: DiskActivity?

    init(_ index: Int, of network: TestNetwork) { (self.index, self.network) = (index, network) }

    var paxos: Paxos { member.paxos }

    func start() throws {
        member.servicePrefixes = ["test"]
        if try member.load() { try member.loadCommitted {} }
        member.start {}
    }

    /// Another process on this member's store, which has read the store but does not run.
    func reloaded(monmap: MonMap? = nil, options: [String: String] = [:]) throws -> QuorumMember {
        let other = QuorumMember(
            name: member.name, monmap: monmap ?? member.monmap, environment: self,
            tunables: ConsensusTunables(MonitorOptions(options)), delegate: self)
        if try other.load() { try other.loadCommitted {} }
        return other
    }

    func propose(_ text: String, finisher: @escaping (WakeReason) -> Void = { _ in }) {
        var transaction = StoreTransaction()
        transaction.put("test", "key", ByteBuffer(string: text))
        paxos.queue(transaction, finisher: finisher)
        paxos.triggerPropose()
    }

    /// Calls `serve` when a read that arrives now may be answered.
    func read(with old: ReadTicket? = nil, _ serve: @escaping () -> Void) {
        let ticket = paxos.reads.ticket(renewing: old)
        if let ticket, paxos.reads.admits(ticket) { return serve() }
        paxos.reads.wait(for: ticket) { [unowned self] _ in read(with: ticket, serve) }
    }

    // MARK: Delegate

    var sites: [Set<Int>] { network.sites }
    var osdMapCreated: UTime { .zero }
    let ownMetadata = DaemonMetadata([MonitorProgram.metadataKey: "test"])
    var program = MonitorProgram.own
    var ownLimit: ReleaseLimit?
    var releaseLimit: ReleaseLimit { ownLimit ?? ReleaseLimit(of: member.program) }
    let encodedCommandDescriptions = ByteBuffer(string: "commands")
    let prefixesUnknownToPeers: Set<String> = []
    let encodedFeatureMap = ByteBuffer(string: "features")

    func turn(_ body: () -> Void) { body() }
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) { network.schedule(action) }
    func changes(in value: consuming StoreTransaction) -> StoreTransaction { value }

    func didCommit(_ changes: CommittedChanges) -> RefreshResult {
        refreshed.append(changes.prefixes)
        return .done
    }

    func handle(_ event: ConsensusEvent) {
        if case .clusterLog(_, let text) = event { return logged.append(text) }
        events.append(String("\(event)".prefix { $0 != "(" }))
        if case .fullSyncStarted = event { fullSyncs += 1 }
        if case .storeSynced = event { #expect(throws: Never.self) { try member.loadCommitted {} } }
    }

    // MARK: Environment

    var now: UTime { UTime(seconds: 1_700_000_000).advanced(by: network.time + clockOffset) }
    var monotonicTime: Duration { network.time }
    var store: any KeyValueReader { memory }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        network.schedule(after: delay, action)
    }
    func cancel(_ timer: TimerID) { network.cancel(timer) }
    func randomBytes(_ count: Int) -> [UInt8] { Array(repeating: 7, count: count) }
    func dataStatistics() -> DataStats { DataStats() }
    func probeDisk() -> DiskActivity? { probedDisk }
    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {
        if level <= 0 { lines.append(line()) }
    }
    func restart(for change: StoreChange) { storeChange = change }

    func shutDown(_ reason: String) {
        failures.append(reason)
        if !mayFail { Issue.record("member \(index) failed: \(reason)") }
    }

    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void) {
        writes.append((transaction, sync))
        let time = dataSyncTime.map { sync && !transaction.isEmpty ? $0 : .zero }
        network.schedule(after: time ?? writeTime) { [unowned self] in
            if sync, let time {
                (diskActivity.syncCount, diskActivity.latestSync) = (diskActivity.syncCount + 1, time)
            }
            #expect(throws: Never.self) { try memory.apply(transaction) }
            completion(nil)
        }
    }

    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        network.schedule { completion(nil) }
    }

    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        if let rank = member.rank(of: addresses) { network.send(message.body, from: index, to: rank) }
    }

    func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        network.send(message.body, from: index, to: Int(connection.rawValue))
    }

    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void) {
        let isRefused = member.rank(of: addresses).map(network.rejected.contains) ?? false
        network.schedule { completion(isRefused ? .refused : .unknown) }
    }
}
