import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The rules that all services share: activation, proposal timing, skipped ticks and trimming.
@Suite struct ServiceLifeCycleTests {
    private final class Probe: ServiceState, PaxosService {
        static var commands: [Command<Probe>] { [] }
        var events: [String] = []
        var target: UInt64 = 0
        var delay = Duration.seconds(1)
        var payload = ByteBuffer()
        var storesFullVersions = false

        init(on bench: ServiceBench) {
            super.init(context: bench.context, name: "probe")
            firstCommitted = 10
            lastCommitted = 30
            hasPending = true
        }

        func updateFromPaxos() {}
        func forgetState() {}
        func createInitial() {}
        func createPending() { events.append("pending") }
        func encodePending(into transaction: inout StoreTransaction) { put(31, payload, into: &transaction) }
        func read(_ proposal: StoreTransaction) {}
        func tick() { events.append("tick") }
        func onActive() { events.append("active") }
        func checkSubscriptions(of session: Session) { events.append("publish") }
        func trimTarget() -> UInt64 { target }
        func proposalDelay() -> Duration? { delay }
    }

    private let bench: ServiceBench
    private let probe: Probe

    init() throws {
        bench = try ServiceBench(.pacific, ["paxos_service_trim_min": "2"])
        bench.paxos.waiting = []
        probe = Probe(on: bench)
    }

    @Test func `activation keeps the pending state, and does nothing during a proposal`() {
        probe.activate()
        #expect(probe.events == ["active"])
        probe.isProposing = true
        probe.activate()
        #expect(probe.events == ["active"])
        #expect(bench.paxos.waiting.isEmpty)
    }

    @Test func `a service is not active if a woken request has begun the next proposal`() {
        probe.waitingForFinishedProposal.add { [probe] _ in probe.isProposing = true }
        probe.activate()
        #expect(probe.events == [])
    }

    @Test func `an empty first version stops the monitor`() {
        probe.lastCommitted = 0
        probe.propose(StoreTransaction())
        #expect(bench.failures == ["service probe has no initial state to propose"])
    }

    @Test func `a proposal may have exactly 100 MiB`() throws {
        let overhead = try probe.encodeProposal(checkingCountersOf: []).byteCount
        // The bytes are never touched, so they cost no memory.
        probe.payload = ByteBufferAllocator().buffer(capacity: 100 << 20)
        probe.payload.moveWriterIndex(to: (100 << 20) - Int(overhead))
        let size = try probe.encodeProposal(checkingCountersOf: []).byteCount
        #expect(size == 100 << 20)
    }

    @Test(arguments: [0, 1]) func `a round for a single request does not wait for others`(_ rounds: Int) {
        probe.singleRounds = rounds
        probe.proposeWhenDue()
        #expect(probe.isProposalDue == (rounds == 1))
    }

    @Test(arguments: [(1000, true), (102, true), (101, false)])
    func `an urgent change replaces a timer that is more than a millisecond later`(
        _ earlier: Int, _ isReplaced: Bool
    ) throws {
        for milliseconds in [earlier, 100] {
            probe.delay = .milliseconds(milliseconds)
            probe.proposeWhenDue()
        }
        try bench.environment.advance(by: .milliseconds(100))
        #expect(probe.isProposalDue == isReplaced)
    }

    @Test func `a configured minimum wait is not shortened with the interval`() {
        var pace = VersionPace()
        pace.published(at: .seconds(10), cost: .milliseconds(500))
        let tunables = MonitorTunables(MonitorOptions(["paxos_min_wait": "0.25"]))
        #expect(pace.delay(at: .seconds(20), tunables, isAdaptive: true) == .milliseconds(250))
    }

    @Test(arguments: [MemberState.leader, .peon], [true, false])
    func `only a leader that can write makes up for a skipped tick`(_ state: MemberState, _ canWrite: Bool) {
        bench.member.state = state
        probe.hasPending = canWrite
        probe.isTickDue = true
        probe.runSkippedTick()
        #expect(probe.events == (state == .leader && canWrite ? ["tick"] : []))
    }

    @Test(arguments: [MemberState.leader, .peon])
    func `a tick that waited for another service runs only on the leader`(_ state: MemberState) {
        let other = Probe(on: bench)
        other.hasPending = false
        probe.repeatTick(whenWriteable: other)
        bench.member.state = state
        for action in bench.paxos.waiting { action(.ready) }
        #expect(probe.events == (state == .leader ? ["tick"] : []))
    }

    @Test(arguments: [MemberState.leader, .synchronizing])
    func `nothing is published during a store sync`(_ state: MemberState) {
        bench.member.state = state
        probe.publish(to: [ServiceBench.session()])
        #expect(probe.events == (state == .leader ? ["publish"] : []))
    }

    @Test(
        arguments: [(11, 0, false), (12, 0, true), (12, 11, false), (12, 12, true)]
            as [(UInt64, UInt64, Bool)])
    func `a trim needs the minimum of versions, and keeps the latest full state`(
        _ target: UInt64, _ latestFull: UInt64, _ isTrimmed: Bool
    ) throws {
        try bench.store { $0.put(.fullLatest("probe"), version: latestFull) }
        probe.target = target
        probe.trimIfDueOnTick()
        #expect(bench.paxos.proposals.count == (isTrimmed ? 1 : 0))
    }

    @Test func `without a minimum, an empty trim is not proposed`() throws {
        let bench = try ServiceBench(.pacific, ["paxos_service_trim_min": "0"])
        let probe = Probe(on: bench)
        probe.target = 10
        probe.trimIfDueOnTick()
        #expect(bench.paxos.proposals.isEmpty)
    }

    @Test func `a trim erases only the full states that exist, and compacts only if configured`() throws {
        let bench = try ServiceBench(
            .pacific, ["paxos_service_trim_min": "2", "mon_compact_on_trim": "false"])
        let probe = Probe(on: bench)
        try bench.store { $0.put("probe", "full_11", ByteBuffer(string: "x")) }
        probe.target = 12
        probe.trimIfDueOnTick()
        var expected = StoreTransaction()
        for key in ["10", "11", "full_11"] { expected.erase("probe", key) }
        expected.put(.firstCommitted("probe"), version: 12)
        #expect(bench.paxos.proposals.map(\.changes) == [expected])
    }

    @Test func `a commit that a service cannot read stops the monitor`() throws {
        var value = StoreTransaction()
        value.put(.lastCommitted(StorePrefix.mgr), version: 99)
        var changes = CommittedChanges()
        try changes.note(value, countersOf: [StorePrefix.mgr])
        #expect(!bench.services.refresh(changes))
        let failure = try #require(bench.failures.first)
        #expect(failure.hasPrefix("service mgr cannot read the committed changes: "))
        #expect(failure.contains("mgr/99"))
    }
}
