import CephCluster
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// One quorum member in virtual time, whose peers are played by the test. The member begins in the probing state.
final class ElectionScript: ConsensusEnvironment, ConsensusDelegate {
    private let name: String
    private let options: [String: String]
    private var initialMap = MonMap()
    private let clock = ScriptClock()
    private var heldWrites: [() -> Void] = []
    private var holdsWrites = false

    let memory = MemoryStore()
    private(set) lazy var member = QuorumMember(
        name: name, monmap: initialMap, environment: self,
        tunables: ConsensusTunables(MonitorOptions(options)), delegate: self)
    /// The messages that the member has sent, with each recipient's rank; -1 for an address outside the monmap.
    var sent: [(envelope: MessageEnvelope, rank: Int)] = []
    var writes: [(transaction: StoreTransaction, isSynced: Bool)] = []
    var events: [ConsensusEvent] = []
    /// The lines that the local log has at its default level.
    var lines: [String] = []
    var reachability = PeerReachability.refused
    var continuesAfterViolation = false
    var program = MonitorProgram.own
    var clockOffset = Duration.zero
    private(set) var failures: [String] = []
    private(set) var connectionAttempts = 0
    private(set) var announcedRanks: [Int] = []

    /// - Parameter epoch: the election epoch in the store.
    init(
        rank: Int, of count: Int = 3, epoch: UInt64? = 10, options: [String: String] = [:],
        starts: Bool = true, _ edit: (inout MonMap) -> Void = { _ in }
    ) throws {
        let names = ["a", "b", "c", "d", "e"]
        name = names[rank]
        self.options = options
        for index in 0..<count {
            initialMap.add(
                MonInfo(name: names[index], publicAddresses: try Self.addresses(ofHost: index + 1)))
        }
        initialMap.epoch = 1
        edit(&initialMap)
        var transaction = StoreTransaction()
        if let epoch { transaction.put(.electionEpoch, version: epoch) }
        try memory.apply(transaction)
        guard starts else { return }
        if try member.load() { try member.loadCommitted {} }
        member.start {}
        run(ms: 0)
        forget()
    }

    static func addresses(ofHost host: Int) throws -> EntityAddressVector {
        try #require(EntityAddressVector("v2:127.0.0.\(host):3300/0"))
    }

    var elector: Elector { member.elector }

    // MARK: Time and disk

    func run(ms milliseconds: Int) { clock.run(for: .milliseconds(milliseconds)) }

    /// Advances the clock without running timers, as if the process were suspended.
    func suspend(ms milliseconds: Int) { clock.skip(.milliseconds(milliseconds)) }

    var hasTimers: Bool { clock.hasTimers }

    /// Keeps all further writes in progress until ``finishWrites()``.
    func holdWrites() { holdsWrites = true }

    /// Begins a Paxos write that stays in progress until ``finishWrites()``.
    func beginPaxosWrite() {
        holdWrites()
        member.paxos.writer.write(StoreTransaction(), sync: true) {}
    }

    func finishWrites() {
        holdsWrites = false
        while !heldWrites.isEmpty { heldWrites.removeFirst()() }
        run(ms: 0)
    }

    // MARK: The peers' messages

    func peer(_ rank: Int, features: CephFeatures = .own) -> MonitorPeer {
        MonitorPeer(
            connection: ConnectionID(UInt64(rank)), number: rank, addresses: member.addressesByRank[rank],
            features: features)
    }

    func deliver(_ body: any CephMessage, from rank: Int, features: CephFeatures = .own) {
        member.turn { _ = member.receive(body, from: peer(rank, features: features)) }
        run(ms: 0)
    }

    func deliver(_ message: PeerMessage, from rank: Int, epoch: UInt32? = nil) {
        deliver(PeerCodec.encode(message, epoch: epoch ?? member.electionEpoch), from: rank)
    }

    func message(_ op: MMonElection.Op, epoch: UInt32) -> MMonElection {
        MMonElection(
            fsid: member.monmap.fsid, op: op, epoch: epoch, monMap: member.encodedMonMap,
            quorumFeatures: CephFeatures.own.rawValue, monFeatures: .supported(by: .newest),
            monRelease: .newest,
            strategy: member.monmap.strategy)
    }

    func propose(from rank: Int, epoch: UInt32 = 11, scores: ConnectionTracker? = nil) {
        var proposal = message(.propose, epoch: epoch)
        if let scores { proposal.sharing = CephEncoder.encode(scores) }
        deliver(proposal, from: rank)
    }

    func vote(from rank: Int, epoch: UInt32? = nil, mode: QuorumMode = .heartbeats) {
        var vote = message(.ack, epoch: epoch ?? member.electionEpoch)
        PeerCodec.add(VoteTerms(mode: mode, promise: .zero, released: []), toVote: &vote)
        deliver(vote, from: rank)
    }

    func announceVictory(
        of rank: Int, quorum: [Int], mode: QuorumMode = .heartbeats, features: MonFeatures = .supported
    ) {
        var victory = message(.victory, epoch: member.electionEpoch + 1)
        victory.quorum = CephSet(quorum.map { Int32($0) })
        victory.monFeatures = features
        PeerCodec.add(mode, toVictory: &victory)
        deliver(victory, from: rank)
    }

    /// Resets the connection to a peer. The next attempt to connect has the result ``reachability``.
    func resetConnection(to rank: Int) {
        member.peerReset(member.addressesByRank[rank])
        run(ms: 0)
    }

    // MARK: Scenes

    /// Makes the member a candidate whose proposals have been sent.
    func becomeCandidate() {
        member.startElection()
        run(ms: 0)
        forget()
    }

    /// Makes the member the leader of these peons. The other monitors have resigned.
    func lead(_ peons: [Int], mode: QuorumMode = .heartbeats) throws {
        becomeCandidate()
        for rank in member.monmap.ranks.indices where rank != member.rank && !peons.contains(rank) {
            deliver(.resigned, from: rank)
        }
        for rank in peons { vote(from: rank, mode: mode) }
        try #require(member.isLeader)
        forget()
    }

    /// Makes the member a peon that has voted for `leader`. The quorum is the whole monmap by default.
    func follow(
        _ leader: Int, quorum: [Int]? = nil, mode: QuorumMode = .heartbeats,
        features: MonFeatures = .supported
    ) throws {
        member.joinElection()
        elector.advance(to: member.electionEpoch | 1)
        elector.stableTracker = elector.tracker
        elector.deferTo(leader)
        run(ms: 0)
        if elector.votedFor == nil { elector.vote() }
        announceVictory(
            of: leader, quorum: quorum ?? Array(member.monmap.ranks.indices), mode: mode, features: features)
        try #require(member.isPeon)
        forget()
    }

    // MARK: The member's output

    func forget() {
        sent = []
        writes = []
        events = []
        lines = []
    }

    /// Removes and returns the sent messages of one type.
    func take<Message>(_: Message.Type) -> [(message: Message, rank: Int)] {
        defer { sent.removeAll { $0.envelope.body is Message } }
        return sent.compactMap { entry in (entry.envelope.body as? Message).map { ($0, entry.rank) } }
    }

    /// Removes the sent election messages, and returns them as texts such as `ack 11 to 0`.
    func takeElectionMessages() -> [String] {
        take(MMonElection.self).map { "\($0.message.op) \($0.message.epoch) to \($0.rank)" }
    }

    /// Removes the sent copies of one peer message, and returns their recipients.
    func takeRecipients(of message: PeerMessage) -> [Int] {
        func matches(_ envelope: MessageEnvelope) -> Bool {
            (envelope.body as? MTimeCheck2).flatMap(PeerCodec.decode)?.message == message
        }
        defer { sent.removeAll { matches($0.envelope) } }
        return sent.filter { matches($0.envelope) }.map(\.rank)
    }

    var eventNames: [String] { events.map { String("\($0)".prefix { $0 != "(" }) } }

    var clusterLog: [String] {
        events.compactMap { if case .clusterLog(_, let text) = $0 { text } else { nil } }
    }

    // MARK: Delegate

    var sites: [Set<Int>] = []
    var osdMapCreated = UTime.zero
    var releaseLimit = ReleaseLimit(of: .own)
    let ownMetadata = DaemonMetadata(["hostname": "test"])
    let encodedCommandDescriptions = ByteBuffer()
    let prefixesUnknownToPeers: Set<String> = []
    let encodedFeatureMap = ByteBuffer()

    func turn(_ body: () -> Void) { body() }
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        _ = schedule(after: .zero, action)
    }
    func changes(in value: consuming StoreTransaction) -> StoreTransaction { value }
    func didCommit(_ changes: CommittedChanges) -> RefreshResult { .done }
    func handle(_ event: ConsensusEvent) { events.append(event) }

    // MARK: Environment

    var monotonicTime: Duration { clock.time }
    var diskActivity = DiskActivity()
    var probedDisk: DiskActivity?
    var now: UTime { UTime(seconds: 1_700_000_000).advanced(by: monotonicTime + clockOffset) }
    var store: any KeyValueReader { memory }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        clock.schedule(after: delay, action)
    }

    func cancel(_ timer: TimerID) { clock.cancel(timer) }
    func randomBytes(_ count: Int) -> [UInt8] { Array(repeating: 7, count: count) }
    func dataStatistics() -> DataStats { DataStats() }
    func probeDisk() -> DiskActivity? { probedDisk }
    func rankChanged(to rank: Int) { announcedRanks.append(rank) }
    func shutDown(_ reason: String) { failures.append(reason) }
    func violation(of invariant: SafetyInvariant) -> String? {
        continuesAfterViolation ? nil : invariant.violation
    }

    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {
        if level <= 0 { lines.append(line()) }
    }

    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void) {
        writes.append((transaction, sync))
        let finish = { [unowned self] in
            #expect(throws: Never.self) { try self.memory.apply(transaction) }
            completion(nil)
        }
        if holdsWrites { heldWrites.append(finish) } else { _ = schedule(after: .zero, finish) }
    }

    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        _ = schedule(after: .zero) { completion(nil) }
    }

    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        sent.append((message, member.addressesByRank.firstIndex(of: addresses) ?? -1))
    }

    func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        sent.append((message, Int(connection.rawValue)))
    }

    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void) {
        connectionAttempts += 1
        _ = schedule(after: .zero) { [reachability] in completion(reachability) }
    }
}
