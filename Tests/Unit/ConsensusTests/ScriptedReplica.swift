import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// One quorum member in virtual time. The test plays its peers, which are numbered by host: mon.a is 0.
final class ScriptedReplica: ConsensusEnvironment, ConsensusDelegate {
    /// A store whose reads can be made to fail.
    final class Reader: KeyValueReader {
        let memory = MemoryStore()
        var isBroken = false
        /// Another error for every read.
        var error: StoreError?

        private func check() throws {
            if isBroken { throw StoreError(.corruption, "bad block") }
            if let error { throw error }
        }

        func value(of key: StoreKey) throws -> ByteBuffer? {
            try check()
            return memory.value(of: key)
        }

        func makeCursor() throws -> any StoreCursor {
            try check()
            return memory.makeCursor()
        }

        func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 { 0 }
    }

    private let name: String
    private let initialMap: MonMap
    private let options: [String: String]
    private(set) lazy var member = QuorumMember(
        name: name, monmap: initialMap, environment: self,
        tunables: ConsensusTunables(MonitorOptions(options)), delegate: self)
    let reader = Reader()
    /// How long each write or compaction takes.
    var writeTime = Duration.zero
    /// How long each read on another thread takes.
    var readTime = Duration.zero
    var writeError: StoreError?
    var compactionFault: StoreError?
    var diskActivity = DiskActivity()
    var onCommit: () -> RefreshResult = { .done }
    var writes: [(transaction: StoreTransaction, isSynced: Bool)] = []
    /// The names of the events for the delegate, except lines of the cluster log.
    var events: [String] = []
    var clusterLog: [String] = []
    /// The lines that the local log has at its default level.
    var lines: [String] = []
    /// The prefixes that each refresh of the services has seen.
    private(set) var refreshed: [Set<String>] = []
    private(set) var failures: [String] = []
    private(set) var storeChange: StoreChange?
    private(set) var moves: [EntityAddressVector] = []
    private var history: [any CephMessage] = []
    private var trace: [String] = []
    private let clock = ScriptClock()

    /// Loads a member without starting it.
    /// - Parameter log: the committed versions in its store. Version 3 has set `test/key` to "3".
    init(
        _ name: String = "a", monmap: MonMap = ScriptedReplica.monmap("abc"),
        log: ClosedRange<UInt64>? = 1...3, options: [String: String] = [:],
        stored: (inout StoreTransaction) -> Void = { _ in }
    ) throws {
        self.name = name
        self.options = options
        initialMap = monmap
        var transaction = StoreTransaction()
        if let log {
            for version in log { transaction.put(StorePrefix.paxos, version, Self.value("\(version)")) }
            transaction.put(.firstCommitted(StorePrefix.paxos), version: log.lowerBound)
            transaction.put(.lastCommitted(StorePrefix.paxos), version: log.upperBound)
            transaction.append(Self.change("\(log.upperBound)"))
        }
        stored(&transaction)
        try memory.apply(transaction)
        member.servicePrefixes = ["test"]
        if try member.load() { try member.loadCommitted {} }
    }

    var paxos: Paxos { member.paxos }
    var memory: MemoryStore { reader.memory }
    /// The committed value of `test/key`.
    var value: String? { memory.value(of: StoreKey("test", "key")).map { String(buffer: $0) } }

    // MARK: Values

    static func addresses(_ host: Int) -> EntityAddressVector {
        EntityAddressVector("v2:127.0.0.\(host + 1):3300/0") ?? EntityAddressVector()
    }

    private static let names = ["a", "b", "c", "d", "e", "f"]

    /// A monmap with one monitor for each letter, ranked in that order.
    static func monmap(_ letters: String, epoch: UInt32 = 5) -> MonMap {
        var map = MonMap()
        map.epoch = epoch
        map.persistentFeatures = .nautilus
        for name in letters.map({ String($0) }) {
            map.add(MonInfo(name: name, publicAddresses: addresses(names.firstIndex(of: name) ?? 0)))
        }
        return map
    }

    static func change(_ text: String) -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put("test", "key", ByteBuffer(string: text))
        return transaction
    }

    static func value(_ text: String) -> ByteBuffer { CephEncoder.encode(change(text)) }

    // MARK: Time and messages

    func run(_ duration: Duration = .zero) { clock.run(for: duration) }

    func receive(_ body: any CephMessage, from hosts: Int...) {
        for host in hosts {
            let peer = MonitorPeer(
                connection: ConnectionID(UInt64(host)), number: host, addresses: Self.addresses(host),
                features: .own)
            member.turn { _ = member.receive(body, from: peer) }
            run()
        }
    }

    func receive(peer message: PeerMessage, from host: Int) {
        receive(PeerCodec.encode(message, epoch: member.electionEpoch), from: host)
    }

    /// The messages since the last call, such as "begin to 1", without elections, pings and time checks.
    @discardableResult
    func takeSent() -> [String] {
        defer { trace = [] }
        return trace
    }

    func lastSent<Message>(_: Message.Type) throws -> Message {
        let message = history.compactMap { $0 as? Message }.last
        return try #require(message)
    }

    private func record(_ body: any CephMessage, to host: Int) {
        history.append(body)
        let kind: String? =
            switch body {
            case let message as MMonPaxos: "\(message.op)"
            case let message as MMonProbe: "\(message.op)"
            case let message as MMonSync: "\(message.op)"
            case let message as MMonScrub: "\(message.op)"
            case let check as MTimeCheck2: PeerCodec.decode(check).map { "\($0.message)" }
            case is MMonJoin: "join"
            case is MMonGetVersion: "get_version"
            default: nil
            }
        if let kind { trace.append("\(kind) to \(host)") }
    }

    // MARK: Scripts

    /// Starts the member, and discards its first probes.
    func start() {
        member.start {}
        run()
        takeSent()
    }

    /// A peer's reply to a probe, with the member's own monmap.
    func probeReply(of host: Int, quorum: [Int32] = [], log: ClosedRange<UInt64> = 1...3) -> MMonProbe {
        MMonProbe(
            fsid: member.monmap.fsid, op: .reply, name: Self.names[host], quorum: CephSet(quorum),
            monMap: member.encodedMonMap, hasEverJoined: true, paxosFirstVersion: log.lowerBound,
            paxosLastVersion: log.upperBound, leader: quorum.first ?? -1)
    }

    /// Ends an election in a new epoch. Paxos recovery is still to come.
    func elect(
        _ leader: Int = 0, quorum: Set<Int>? = nil, mode: QuorumMode = .confirmedReads,
        oldLeases: Duration = .zero
    ) {
        var terms = member.quorumState.terms
        terms.mode = mode
        member.joinElection()
        member.elector.epoch += 2
        member.elections.finish(
            ElectionOutcome(
                leader: leader, quorum: quorum ?? Set(member.monmap.ranks.indices), terms: terms,
                noCommitBefore: monotonicTime + oldLeases))
        run()
    }

    /// Forms a quorum under rank 0, and completes recovery as its leader or as a peon.
    func recover(quorum: Set<Int>? = nil, mode: QuorumMode = .confirmedReads, oldLeases: Duration = .zero) {
        elect(quorum: quorum, mode: mode, oldLeases: oldLeases)
        if member.isLeader {
            replyFromPeons(.last)
        } else {
            receive(message(.collect, pn: paxos.acceptedPN + 100), from: 0)
            receive(lease(), from: 0)
        }
        takeSent()
        writes = []
        events = []
        clusterLog = []
    }

    /// A message from a peer that has the member's log and proposal number, plus these committed versions.
    func message(_ op: MMonPaxos.Op, pn: UInt64? = nil, committed: [UInt64] = []) -> MMonPaxos {
        var message = paxos.message(op)
        message.pn = pn ?? paxos.acceptedPN
        for version in committed { message.values[version] = Self.value("\(version)") }
        message.lastCommitted = committed.last ?? message.lastCommitted
        return message
    }

    func begin() -> MMonPaxos {
        var begin = message(.begin)
        begin.values[paxos.lastCommitted + 1] = Self.value("\(paxos.lastCommitted + 1)")
        return begin
    }

    func lease() -> MMonPaxos {
        var lease = message(.lease)
        lease.leaseTimestamp = now.advanced(by: .seconds(5))
        return lease
    }

    func replyFromPeons(_ op: MMonPaxos.Op) {
        let reply = message(op)
        for peon in member.quorumPeers { receive(reply, from: peon) }
    }

    func propose(_ text: String, finisher: @escaping (WakeReason) -> Void = { _ in }) {
        paxos.queue(Self.change(text), finisher: finisher)
        paxos.triggerPropose()
        run()
    }

    /// Makes a started mon.c stay out of the quorum because of its disk.
    func stepAside() throws {
        diskActivity.latestSync = .milliseconds(200)
        for _ in 0..<16 where !member.isAwayForSlowDisk {
            diskActivity.syncCount += 1
            for host in [0, 1] { receive(peer: .syncTime(.milliseconds(1)), from: host) }
            run(.milliseconds(250))
            receive(peer: .permit(requestSent: monotonicTime), from: 0)
        }
        try #require(member.isAwayForSlowDisk)
        takeSent()
    }

    // MARK: Delegate

    let sites: [Set<Int>] = []
    var osdMapCreated = UTime.zero
    let ownMetadata = DaemonMetadata([MonitorProgram.metadataKey: "test"])
    var releaseLimit: ReleaseLimit { ReleaseLimit(of: member.program) }
    let encodedCommandDescriptions = ByteBuffer()
    var prefixesUnknownToPeers: Set<String> = []
    let encodedFeatureMap = ByteBuffer(string: "features")

    func turn(_ body: () -> Void) { body() }
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        clock.schedule(after: .zero, action)
    }
    func changes(in value: consuming StoreTransaction) -> StoreTransaction { value }
    func didCommit(_ changes: CommittedChanges) -> RefreshResult {
        refreshed.append(changes.prefixes)
        return onCommit()
    }

    func handle(_ event: ConsensusEvent) {
        if case .clusterLog(_, let text) = event { return clusterLog.append(text) }
        events.append(String("\(event)".prefix { $0 != "(" }))
        guard case .storeSynced = event else { return }
        do {
            try member.loadCommitted {}
        } catch {
            member.fail("\(error)")
        }
    }

    // MARK: Environment

    var monotonicTime: Duration { clock.time }
    var now: UTime { UTime(seconds: 1_700_000_000).advanced(by: monotonicTime) }
    var store: any KeyValueReader { reader }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        clock.schedule(after: delay, action)
    }

    func cancel(_ timer: TimerID) { clock.cancel(timer) }
    func randomBytes(_ count: Int) -> [UInt8] { Array(repeating: 7, count: count) }
    func dataStatistics() -> DataStats { DataStats() }
    func restart(for change: StoreChange) { storeChange = change }
    func shutDown(_ reason: String) { failures.append(reason) }
    func move(to addresses: EntityAddressVector) { moves.append(addresses) }

    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {
        if level <= 0 { lines.append(line()) }
    }

    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void) {
        writes.append((transaction, sync))
        clock.schedule(after: writeTime) { [self] in
            if writeError == nil { #expect(throws: Never.self) { try memory.apply(transaction) } }
            completion(writeError)
        }
    }

    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        clock.schedule(after: writeTime) { [self] in completion(writeError) }
    }

    func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void
    ) {
        clock.schedule(after: readTime) { completion(work()) }
    }

    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        record(message.body, to: Self.hosts.firstIndex(of: addresses) ?? -1)
    }

    private static let hosts = names.indices.map { addresses($0) }

    func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        record(message.body, to: Int(connection.rawValue))
    }

    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void) {
        clock.schedule(after: .zero) { completion(.unknown) }
    }
}
