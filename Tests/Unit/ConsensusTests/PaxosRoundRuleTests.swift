import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// The steps of a Paxos round on the leader and on a peon, and the trimming of the log.
@Suite struct PaxosRoundRuleTests {
    private func recovered(_ name: String = "a") throws -> ScriptedReplica {
        let replica = try ScriptedReplica(name)
        replica.recover()
        return replica
    }

    // MARK: The leader

    @Test func `a commit is announced only after the leader has synced it`() throws {
        let replica = try recovered()
        replica.writeTime = .milliseconds(10)
        replica.propose("new")
        #expect(replica.takeSent() == ["begin to 1", "begin to 2"])
        replica.replyFromPeons(.accept)
        replica.run(.milliseconds(19))
        replica.replyFromPeons(.accept)
        #expect(replica.takeSent() == [])
        replica.run(.milliseconds(1))
        #expect(replica.takeSent() == ["commit to 1", "commit to 2"])
        #expect(replica.writes.map(\.isSynced) == [false, true])
        let commit = try replica.lastSent(MMonPaxos.self)
        #expect(commit.pn == 100)
        #expect(commit.lastCommitted == 4)
        let value = try #require(commit.values[4])
        #expect(value == replica.memory.value(of: StoreKey(StorePrefix.paxos, "4")))
    }

    @Test func `an acceptance from outside the quorum neither counts nor blocks the round`() throws {
        let replica = try ScriptedReplica()
        replica.recover(quorum: [0, 1])
        replica.propose("new")
        replica.receive(replica.message(.accept), from: 2)
        #expect(replica.value == "3")
        replica.receive(replica.message(.accept), from: 1)
        #expect(replica.value == "new")
    }

    @Test func `an accepted value is committed at the moment when the old leases expire`() throws {
        let replica = try ScriptedReplica()
        replica.recover(oldLeases: .seconds(2))
        replica.propose("new")
        replica.replyFromPeons(.accept)
        replica.run(.milliseconds(1999))
        #expect(replica.value == "3")
        replica.run(.milliseconds(1))
        #expect(replica.value == "new")
    }

    @Test func `changes that arrive during a round share the next one`() throws {
        let replica = try recovered()
        var finished: [String] = []
        for text in ["x", "y", "z"] { replica.propose(text) { _ in finished.append(text) } }
        replica.replyFromPeons(.accept)
        #expect(finished == ["x"])
        replica.replyFromPeons(.accept)
        #expect(finished == ["x", "y", "z"])
        #expect(replica.paxos.lastCommitted == 5)
        #expect(replica.paxos.isActive)
    }

    @Test func `a commit that ends the quorum is acknowledged first`() throws {
        let replica = try recovered()
        replica.onCommit = { .mustBootstrap }
        var wasAcknowledged = false
        replica.propose("new") { wasAcknowledged = $0 == .ready && replica.member.isLeader }
        replica.replyFromPeons(.accept)
        #expect(wasAcknowledged)
        #expect(replica.member.state == .probing)
    }

    @Test func `a commit that the services cannot read is neither acknowledged nor timed`() throws {
        let replica = try recovered()
        replica.onCommit = {
            replica.member.fail("unreadable")
            return .failed
        }
        var reasons: [WakeReason] = []
        replica.propose("new") { reasons.append($0) }
        replica.replyFromPeons(.accept)
        #expect(reasons == [.cancelled])
        #expect(replica.paxos.counters.commitLatency.total.count == 0)
    }

    @Test func `Paxos does not become active after a finisher has called an election`() throws {
        let replica = try recovered()
        replica.propose("new") { _ in replica.member.startElection() }
        replica.replyFromPeons(.accept)
        #expect(replica.paxos.state == .recovering)
    }

    @Test(arguments: [false, true])
    func `the end of a quorum drops the queued changes, and wakes every waiter`(isShutdown: Bool) throws {
        let replica = try recovered()
        var reasons: [WakeReason] = []
        for text in ["x", "y"] { replica.propose(text) { reasons.append($0) } }
        replica.paxos.waitForActive { reasons.append($0) }
        replica.paxos.waitForReadable { reasons.append($0) }
        if isShutdown { replica.member.shutDown() } else { replica.member.bootstrap() }
        let expected: WakeReason = isShutdown ? .cancelled : .again
        #expect(reasons == Array(repeating: expected, count: 4))
        #expect(!replica.paxos.hasQueuedChanges)
    }

    @Test func `rounds are 20 ms apart for five seconds after a syncing peer has asked for that`() throws {
        let replica = try recovered()
        replica.receive(peer: .catchingUp, from: 2)
        replica.propose("x")
        replica.replyFromPeons(.accept)
        replica.propose("y")
        replica.run(.milliseconds(19))
        #expect(replica.paxos.isActive)
        replica.run(.milliseconds(1))
        #expect(replica.paxos.isUpdating)
        replica.replyFromPeons(.accept)
        replica.run(.milliseconds(4980))
        replica.propose("z")
        replica.replyFromPeons(.accept)
        replica.propose("at once")
        #expect(replica.paxos.isUpdating)
    }

    @Test func `a round of a second or more counts as slow for one minute after its end`() {
        var pace = RoundPace()
        pace.noteRound(from: .seconds(10), to: .milliseconds(10_999))
        #expect(!pace.isSlow(at: .seconds(11)))
        pace.noteRound(from: .seconds(10), to: .seconds(11))
        #expect([70, 71].map { pace.isSlow(at: .seconds($0)) } == [true, false])
    }

    @Test func `a quorum makes progress after recovery, until a round has lasted a second`() throws {
        let replica = try ScriptedReplica()
        replica.elect()
        replica.receive(replica.message(.last), from: 1)
        #expect(!replica.paxos.isMakingProgress)
        replica.receive(replica.message(.last), from: 2)
        #expect(replica.paxos.isMakingProgress)
        replica.propose("new")
        replica.run(.milliseconds(999))
        #expect(replica.paxos.isMakingProgress)
        replica.run(.milliseconds(1))
        #expect(!replica.paxos.isMakingProgress)
    }

    @Test func `an idle quorum makes no progress without leases, or with a silent member`() throws {
        let leased = try ScriptedReplica()
        leased.recover(mode: .leases)
        leased.run(.seconds(5))
        #expect(!leased.paxos.isMakingProgress)
        let waiting = try recovered()
        _ = waiting.member.peers.expect(2)
        waiting.run(.milliseconds(1001))
        #expect(!waiting.paxos.isMakingProgress)
        waiting.receive(waiting.message(.leaseAck), from: 2)
        #expect(waiting.paxos.isMakingProgress)
    }

    // MARK: Trimming

    private func trimming(_ last: UInt64, atMost: Int = 500) throws -> ScriptedReplica {
        try ScriptedReplica(
            log: 1...last, options: ["paxos_min": "2", "paxos_trim_min": "1", "paxos_trim_max": "\(atMost)"])
    }

    @Test(arguments: [(4, 500, 1), (5, 500, 3), (9, 2, 3), (9, 0, 1)] as [(UInt64, Int, UInt64)])
    func `a trim stays within paxos_trim_min and paxos_trim_max`(last: UInt64, most: Int, first: UInt64)
        throws
    {
        let replica = try trimming(last, atMost: most)
        replica.recover()
        #expect(replica.paxos.isUpdating == (first > 1))
        replica.replyFromPeons(.accept)
        #expect(replica.paxos.firstCommitted == first)
    }

    @Test(arguments: [(30, false), (31, true)] as [(UInt64, Bool)])
    func `the log grows about tenfold while a monitor is away for its disk`(last: UInt64, trims: Bool) throws
    {
        let replica = try trimming(last)
        replica.elect(quorum: [0, 1], mode: .heartbeats)
        replica.receive(peer: .away(syncTime: .seconds(1)), from: 2)
        replica.replyFromPeons(.last)
        #expect(replica.paxos.isUpdating == trims)
    }

    @Test func `no trim is queued after a waiter has ended the quorum`() throws {
        let replica = try trimming(9)
        replica.elect()
        replica.paxos.waitForActive { _ in replica.member.startElection() }
        replica.replyFromPeons(.last)
        #expect(replica.member.state == .electing)
        #expect(!replica.paxos.hasQueuedChanges)
    }

    // MARK: The peon

    @Test func `a peon proposes nothing`() throws {
        let replica = try recovered("b")
        replica.propose("new")
        #expect(replica.takeSent() == [])
        #expect(replica.paxos.isActive)
    }

    @Test func `a peon ignores a value of an earlier epoch, or under a lower number`() throws {
        let replica = try recovered("b")
        var (earlier, lower) = (replica.begin(), replica.begin())
        earlier.epoch -= 1
        lower.pn -= 1
        for begin in [earlier, lower] { replica.receive(begin, from: 0) }
        #expect(replica.takeSent() == [])
        #expect(replica.paxos.isActive)
    }

    @Test func `a member that is about to leave its quorum handles no more Paxos messages`() throws {
        let replica = try recovered()
        replica.propose("new")
        replica.writeTime = .milliseconds(10)
        replica.paxos.writer.write(StoreTransaction(), sync: false) {}
        replica.member.bootstrap()
        replica.replyFromPeons(.accept)
        replica.run(.milliseconds(20))
        #expect(replica.member.state == .probing)
        #expect(replica.value == "3")
    }

    @Test(arguments: [[3], [5], [4, 6]] as [[UInt64]])
    func `a commit that is old or has a gap does not end a peon's round`(versions: [UInt64]) throws {
        let replica = try recovered("b")
        replica.receive(replica.begin(), from: 0)
        replica.receive(replica.message(.commit, committed: versions), from: 0)
        #expect(replica.paxos.state == .updating)
        #expect(replica.value == "3")
    }

    @Test(arguments: ["4", "replaced"])
    func `a peon writes a committed value again only if it has accepted another`(accepted: String) throws {
        let replica = try recovered("b")
        var begin = replica.begin()
        begin.values[4] = ScriptedReplica.value(accepted)
        replica.receive(begin, from: 0)
        replica.receive(replica.message(.commit, committed: [4]), from: 0)
        #expect(replica.memory.value(of: StoreKey(StorePrefix.paxos, "4")) == ScriptedReplica.value("4"))
        #expect(replica.writes.map(\.transaction.keyCount) == [3, accepted == "4" ? 2 : 3])
        #expect(replica.writes.map(\.isSynced) == [true, false])
    }

    @Test func `a peon handles the messages that arrive during a write in their order`() throws {
        let replica = try recovered("b")
        replica.writeTime = .milliseconds(10)
        var (lease, next) = (replica.lease(), replica.message(.begin, committed: [5]))
        lease.lastCommitted = 4
        next.lastCommitted = 4
        let commit = replica.message(.commit, committed: [4])
        for message in [replica.begin(), commit, commit, lease, next] { replica.receive(message, from: 0) }
        replica.run(.milliseconds(30))
        #expect(replica.takeSent() == ["accept to 0", "lease_ack to 0", "accept to 0"])
    }

    @Test(arguments: [false, true])
    func `a peon resumes after a commit, unless its services end the quorum`(isEnded: Bool) throws {
        let replica = try recovered("b")
        replica.onCommit = { isEnded ? .mustBootstrap : .done }
        replica.receive(replica.begin(), from: 0)
        var reasons: [WakeReason] = []
        replica.paxos.waitForActive { reasons.append($0) }
        replica.paxos.waitForReadable { reasons.append($0) }
        replica.receive(replica.message(.commit, committed: [4]), from: 0)
        #expect(reasons == (isEnded ? [.again, .again] : [.ready, .ready]))
        #expect(replica.member.state == (isEnded ? .probing : .peon))
    }

    // MARK: Writes

    @Test func `a failed write stops the member, and nothing is written afterwards`() throws {
        let replica = try recovered("b")
        replica.writeError = StoreError(.inputOutput, "disk full")
        replica.receive(replica.begin(), from: 0)
        replica.paxos.writer.write(StoreTransaction(), sync: true) {}
        #expect(replica.failures == ["cannot write to the store: disk full"])
        #expect(replica.takeSent() == [])
        #expect(replica.writes.count == 1)
    }

    @Test func `the writer drops earlier completions on request, and is idle only after all writes`() throws {
        let replica = try ScriptedReplica()
        let writer = replica.paxos.writer
        var calls: [String] = []
        writer.write(StoreTransaction(), sync: false) { calls.append("dropped") }
        writer.whenIdle { calls.append("idle") }
        writer.dropCompletions()
        writer.write(StoreTransaction(), sync: false) { calls.append("kept") }
        replica.run()
        #expect(calls == ["kept", "idle"])
    }
}
