import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// When a member may serve reads, under Ceph's leases and under confirmed reads.
@Suite struct LeaseAndReadRuleTests {
    private func recovered(_ name: String = "a", of letters: String = "abc", mode: QuorumMode) throws
        -> ScriptedReplica
    {
        let replica = try ScriptedReplica(name, monmap: ScriptedReplica.monmap(letters))
        replica.recover(mode: mode)
        return replica
    }

    // MARK: Leases

    @Test func `a single monitor needs no lease`() throws {
        let replica = try recovered(of: "a", mode: .leases)
        replica.run(.seconds(60))
        #expect(replica.paxos.isReadable())
    }

    @Test func `a leader's lease runs from the message that all peons have acknowledged`() throws {
        let replica = try recovered(mode: .leases)
        replica.replyFromPeons(.leaseAck)
        replica.run(.seconds(5))
        #expect(!replica.paxos.isReadable())
        var reasons: [WakeReason] = []
        replica.paxos.waitForReadable { reasons.append($0) }
        replica.receive(replica.message(.leaseAck), from: 1)
        #expect(reasons == [])
        replica.receive(replica.message(.leaseAck), from: 2)
        #expect(reasons == [.ready])
        replica.run(.milliseconds(2999))
        #expect(replica.paxos.isReadable())
        replica.run(.milliseconds(1))
        #expect(!replica.paxos.isReadable())
    }

    @Test func `a lease ends at most two periods after the last acknowledged message`() throws {
        let replica = try recovered(mode: .leases)
        let began = replica.now
        replica.run(.seconds(6))
        #expect(try replica.lastSent(MMonPaxos.self).leaseTimestamp == began.advanced(by: .seconds(10)))
    }

    @Test func `an accepted value renews the leader's lease, and its commit those of the peons`() throws {
        let replica = try recovered(mode: .leases)
        replica.run(.seconds(2))
        replica.propose("new")
        replica.takeSent()
        replica.replyFromPeons(.accept)
        #expect(replica.takeSent() == ["commit to 1", "commit to 2", "lease to 1", "lease to 2"])
        replica.run(.seconds(4))
        #expect(replica.paxos.isReadable())
    }

    @Test func `a renewal that is due during a round is sent after the commit`() throws {
        let replica = try recovered(mode: .confirmedReads)
        replica.propose("new")
        replica.takeSent()
        replica.run(.seconds(4))
        #expect(replica.takeSent() == [])
        replica.replyFromPeons(.accept)
        #expect(replica.takeSent() == ["commit to 1", "commit to 2", "lease to 1", "lease to 2"])
    }

    @Test func `a leader keeps the last features that each member of its quorum has reported`() throws {
        let replica = try ScriptedReplica()
        replica.recover(quorum: [0, 1])
        var acknowledgement = replica.message(.leaseAck)
        acknowledgement.featureMap = ByteBuffer(string: "x")
        replica.receive(acknowledgement, from: 1, 2)
        replica.receive(replica.message(.leaseAck), from: 1)
        #expect(replica.paxos.featureMaps == [1: ByteBuffer(string: "x")])
        replica.member.bootstrap()
        #expect(replica.paxos.featureMaps.isEmpty)
    }

    @Test func `each acknowledgement counts for the lease that it names, or else for the oldest`() {
        var leases = LeaderLeases(peons: [1])
        leases.noteAcknowledgement(from: 1, stamp: UTime(seconds: 1))
        #expect(leases.acknowledgedUpTo == .zero)
        for second in 1...6 as ClosedRange<UInt32> {
            leases.noteRenewal(expiring: UTime(seconds: second + 10), at: .seconds(second))
        }
        var acknowledged: [Int64] = []
        for stamp in [12, 12, 77, 77, 0, 0] as [UInt32] {
            leases.noteAcknowledgement(from: 1, stamp: UTime(seconds: stamp))
            acknowledged.append(leases.acknowledgedUpTo.components.seconds)
        }
        #expect(acknowledged == [2, 2, 3, 3, 4, 5])
    }

    @Test(arguments: [2, 4] as [UInt64]) func `a peon ignores a lease for another version`(last: UInt64)
        throws
    {
        let replica = try ScriptedReplica("b")
        replica.elect()
        var lease = replica.lease()
        lease.lastCommitted = last
        replica.receive(lease, from: 0)
        #expect(replica.takeSent() == [])
        #expect(replica.paxos.state == .recovering)
    }

    @Test func `a peon that has accepted a value acknowledges a lease without using it`() throws {
        let replica = try recovered("b", mode: .leases)
        replica.receive(replica.begin(), from: 0)
        let lease = replica.lease()
        replica.receive(lease, from: 0)
        let reply = try replica.lastSent(MMonPaxos.self)
        #expect(reply.op == .leaseAck)
        #expect(reply.leaseTimestamp == lease.leaseTimestamp)
        #expect(reply.featureMap == replica.encodedFeatureMap)
        #expect(!replica.paxos.isReadable())
    }

    @Test(arguments: [(54, 104, true), (55, 104, false), (54, 105, false)] as [(Int, UInt32, Bool)])
    func `a peon's lease ends with the earlier of its two clocks`(now: Int, wall: UInt32, isValid: Bool) {
        let message = MMonPaxos(
            op: .lease, leaseTimestamp: UTime(seconds: 105), sentTimestamp: UTime(seconds: 100))
        let lease = PeonLease(message, at: .seconds(50))
        #expect(lease.isValid(at: .seconds(now), wallClock: UTime(seconds: wall)) == isValid)
    }

    @Test(arguments: [MMonPaxos.Op.collect, .begin, .commit, .lease])
    func `each step of the leader restarts a peon's timeout`(op: MMonPaxos.Op) throws {
        let replica = try recovered("b", mode: .leases)
        if op == .commit { replica.receive(replica.begin(), from: 0) }
        replica.run(.seconds(6))
        let message =
            switch op {
            case .collect: replica.message(.collect, pn: 900)
            case .begin: replica.begin()
            case .commit: replica.message(.commit, committed: [4])
            default: replica.lease()
            }
        replica.receive(message, from: 0)
        replica.run(.milliseconds(9999))
        #expect(replica.member.isPeon)
        replica.run(.milliseconds(1))
        #expect(replica.member.state == .probing)
    }

    @Test(arguments: [("a", "abcde", 5), ("b", "abc", 5), ("b", "abcd", 5), ("b", "abcde", 10)])
    func `a peon promises two periods only if it can be in a minority with its leader`(
        name: String, letters: String, seconds: Int
    ) throws {
        let replica = try recovered(name, of: letters, mode: .leases)
        replica.run(.seconds(3))
        if replica.member.isPeon { replica.receive(replica.begin(), from: 0) }
        #expect(replica.paxos.remainingPromise.time == .seconds(seconds))
        #expect(replica.paxos.remainingPromise.released == [replica.member.rank])
    }

    @Test func `a promise holds for the monitors that have not voted since`() throws {
        let replica = try recovered("b", mode: .leases)
        replica.run(.seconds(4))
        replica.receive(replica.lease(), from: 0)
        replica.run(.seconds(2))
        replica.recover(quorum: [0, 1])
        #expect(replica.paxos.remainingPromise.time == .seconds(3))
        #expect(replica.paxos.remainingPromise.released == [0, 1])
    }

    @Test func `a new process assumes that it has just acknowledged a lease`() throws {
        let replica = try ScriptedReplica()
        replica.run(.seconds(2))
        #expect(replica.paxos.remainingPromise.time == .seconds(3))
    }

    @Test func `under leases a peon's read waits for the lease after the commit`() throws {
        let replica = try recovered("b", mode: .leases)
        replica.receive(replica.begin(), from: 0)
        var reasons: [WakeReason] = []
        replica.paxos.reads.wait(for: replica.paxos.reads.ticket()) { reasons.append($0) }
        replica.receive(replica.message(.commit, committed: [4]), from: 0)
        #expect(reasons == [])
        replica.paxos.reads.wait(for: replica.paxos.reads.ticket()) { reasons.append($0) }
        replica.receive(replica.lease(), from: 0)
        #expect(reasons == [.ready, .ready])
    }

    // MARK: Confirmed reads

    @Test func `a late confirmation does not undo a newer one`() throws {
        let replica = try recovered("b", of: "abcde", mode: .confirmedReads)
        let reads = replica.paxos.reads
        var ticket: ReadTicket?
        for _ in 0..<2 {
            ticket = reads.ticket()
            reads.wait(for: ticket) { _ in }
            replica.run()
        }
        for round in [2, 1] as [UInt64] { replica.receive(peer: .confirmed(round: round), from: 2) }
        replica.receive(peer: .confirmed(round: 2), from: 3)
        replica.receive(peer: .confirmedByMajority(round: 1), from: 0)
        #expect(ticket.map(reads.admits) == true)
    }

    @Test func `a leader repeats an open round with its leases`() throws {
        let replica = try recovered(of: "ab", mode: .confirmedReads)
        replica.paxos.reads.wait(for: replica.paxos.reads.ticket()) { _ in }
        replica.run(.seconds(3))
        #expect(replica.takeSent() == ["confirm(round: 1) to 1", "lease to 1", "confirm(round: 1) to 1"])
    }

    @Test func `a round that has not begun ends with its quorum`() throws {
        let replica = try recovered(mode: .confirmedReads)
        replica.paxos.reads.wait(for: replica.paxos.reads.ticket()) { _ in }
        replica.elect()
        #expect(replica.takeSent() == ["collect to 1", "collect to 2"])
    }

    @Test func `a ticket exists only after recovery, and only for its own quorum`() throws {
        let replica = try recovered(mode: .confirmedReads)
        let reads = replica.paxos.reads
        let report = try #require(reads.ticket(needsMajority: false))
        #expect(reads.ticket(renewing: report).map(reads.admits) == true)
        replica.elect()
        #expect(reads.ticket() == nil)
        replica.replyFromPeons(.last)
        #expect(reads.ticket(renewing: report).map(reads.admits) == false)
    }

    @Test func `reads that wait together share one round of confirmations`() throws {
        let replica = try recovered(mode: .confirmedReads)
        let reads = replica.paxos.reads
        let ticket = reads.ticket()
        var reasons: [WakeReason] = []
        for _ in 0..<2 { reads.wait(for: ticket) { reasons.append($0) } }
        replica.run()
        reads.wait(for: ticket) { reasons.append($0) }
        replica.run()
        #expect(replica.takeSent() == ["confirm(round: 1) to 1", "confirm(round: 1) to 2"])
        replica.receive(peer: .confirmed(round: 1), from: 2)
        #expect(reasons == [.ready, .ready, .ready])
    }

    @Test func `a confirmation of a round that was not sent counts for nothing`() throws {
        let replica = try recovered("b", mode: .confirmedReads)
        var reasons: [WakeReason] = []
        replica.paxos.reads.wait(for: replica.paxos.reads.ticket()) { reasons.append($0) }
        replica.run()
        replica.receive(peer: .confirmed(round: 2), from: 2)
        replica.receive(peer: .confirmedByMajority(round: 2), from: 0)
        #expect(reasons == [])
        replica.receive(peer: .confirmed(round: 1), from: 2)
        #expect(reasons == [.ready])
    }

    @Test func `a lease repeats an open round to the leader and the members that have not replied`() throws {
        let replica = try recovered("b", of: "abcde", mode: .confirmedReads)
        replica.paxos.reads.wait(for: replica.paxos.reads.ticket()) { _ in }
        replica.run()
        replica.receive(peer: .confirmed(round: 1), from: 0)
        replica.takeSent()
        replica.receive(replica.lease(), from: 0)
        #expect(replica.takeSent() == ["lease_ack to 0"] + [0, 2, 3, 4].map { "confirm(round: 1) to \($0)" })
        replica.receive(peer: .confirmedByMajority(round: 1), from: 0)
        replica.receive(replica.lease(), from: 0)
        #expect(replica.takeSent() == ["lease_ack to 0"])
    }

    @Test(arguments: [("a", "abc", 7), ("a", "abcde", 0), ("c", "abcde", 7)] as [(String, String, UInt64)])
    func `a heartbeat, a small quorum and a peon need no round on behalf of the sender`(
        name: String, letters: String, round: UInt64
    ) throws {
        let replica = try recovered(name, of: letters, mode: .confirmedReads)
        replica.receive(peer: .confirm(round: round), from: 1)
        #expect(replica.takeSent() == ["confirmed(round: \(round)) to 1"])
    }

    @Test(arguments: [false, true])
    func `a leader vouches for a peon's round only once a majority has confirmed`(isEnded: Bool) throws {
        let replica = try recovered(of: "abcde", mode: .confirmedReads)
        replica.receive(peer: .confirm(round: 7), from: 1)
        replica.takeSent()
        replica.receive(peer: .confirmed(round: 1), from: 2)
        #expect(replica.takeSent() == [])
        if isEnded { replica.member.startElection() }
        replica.receive(peer: .confirmed(round: 1), from: 3)
        #expect(replica.takeSent() == (isEnded ? [] : ["confirmedByMajority(round: 7) to 1"]))
    }

    @Test func `a member confirms nothing while its disk is stalled`() throws {
        let replica = try recovered("b", mode: .heartbeats)
        replica.writeTime = .milliseconds(200)
        replica.diskActivity.currentWrite = .milliseconds(150)
        replica.receive(replica.begin(), from: 0)
        replica.receive(peer: .confirm(round: 7), from: 0)
        #expect(replica.takeSent() == [])
        replica.run(.milliseconds(200))
        #expect(replica.takeSent() == ["accept to 0", "confirmed(round: 7) to 0"])
    }
}
