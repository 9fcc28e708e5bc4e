import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel
import Testing

@testable import Consensus

/// How election epochs reach the disk, and how long candidates and voters wait.
@Suite struct ElectionTimingTests {
    @Test(arguments: [(nil, 1), (10, 11), (11, 13)] as [(UInt64?, UInt32)])
    func `a new process proposes in an odd epoch that it has not used`(stored: UInt64?, epoch: UInt32) throws
    {
        let script = try ElectionScript(rank: 0, epoch: stored)
        script.member.startElection()
        script.run(ms: 0)
        #expect(script.takeElectionMessages() == ["propose \(epoch) to 1", "propose \(epoch) to 2"])
        #expect(try script.memory.version(.electionEpoch) == UInt64(epoch))
    }

    @Test(arguments: [(nil, 3), (10, 11), (11, 13)] as [(UInt64?, UInt32)])
    func `the only monitor wins in a new epoch, and stores it`(stored: UInt64?, epoch: UInt32) throws {
        let script = try ElectionScript(rank: 0, of: 1, epoch: stored)
        #expect(script.member.electionEpoch == epoch)
        #expect(try script.memory.version(.electionEpoch) == UInt64(epoch))
    }

    @Test func `the only monitor wins a called election without waiting for its disk`() throws {
        let script = try ElectionScript(rank: 0, of: 1)
        script.holdWrites()
        script.member.startElection()
        #expect(script.member.isLeader)
        #expect(script.member.electionEpoch == 14)
    }

    @Test func `an epoch that the store has already is not written again`() throws {
        let script = try ElectionScript(rank: 0)
        script.elector.persistEpoch()
        #expect(script.writes.isEmpty)
    }

    @Test(arguments: [(11, 12, false), (10, 12, true), (10, 11, true)] as [(UInt64, UInt32, Bool)])
    func `an epoch is synced unless a restart can derive it`(stored: UInt64, epoch: UInt32, isSynced: Bool)
        throws
    {
        let script = try ElectionScript(rank: 0, epoch: stored)
        script.elector.durableEpoch.write(epoch) {}
        #expect(script.writes.map(\.isSynced) == [isSynced])
    }

    @Test func `a proposal and its timeout wait until the epoch is on disk`() throws {
        let script = try ElectionScript(rank: 0)
        script.holdWrites()
        script.member.startElection()
        script.run(ms: 7000)
        #expect(script.takeElectionMessages() == [])
        #expect(script.elector.willTimeOut)
        script.finishWrites()
        #expect(script.takeElectionMessages() == ["propose 11 to 1", "propose 11 to 2"])
        #expect(script.elector.outbox.isEmpty)
        script.run(ms: 4999)
        #expect(script.member.state == .electing)
        script.run(ms: 1)
        #expect(script.member.state == .probing)
        #expect(!script.elector.willTimeOut)
    }

    @Test func `a victory is announced before its even epoch is on disk`() throws {
        let script = try ElectionScript(rank: 0)
        script.becomeCandidate()
        script.holdWrites()
        for rank in [1, 2] { script.vote(from: rank) }
        #expect(script.takeElectionMessages() == ["victory 12 to 1", "victory 12 to 2"])
    }

    /// The better candidate's proposal may have waited in its queue, and its election may be over.
    @Test(arguments: [11, 13] as [UInt32])
    func `a candidate that defers still sends the proposals that wait for the disk`(epoch: UInt32) throws {
        let script = try ElectionScript(rank: 1)
        script.holdWrites()
        script.member.startElection()
        script.propose(from: 0, epoch: epoch)
        #expect(script.elector.willTimeOut)
        script.finishWrites()
        #expect(script.takeElectionMessages() == ["propose 11 to 0", "propose 11 to 2", "ack \(epoch) to 0"])
    }

    @Test(arguments: [false, true])
    func `only a monitor that has followed a leader may have promised a lease`(hasFollowed: Bool) throws {
        let script = try ElectionScript(rank: 0)
        if hasFollowed { _ = script.member.paxos.promise(toFollow: 101) }
        #expect(script.elector.ownTerms.promise == (hasFollowed ? .seconds(5) : .zero))
    }

    @Test func `a later proposal replaces the one that waits for the disk`() throws {
        let script = try ElectionScript(rank: 0)
        script.holdWrites()
        script.member.startElection()
        script.propose(from: 1, epoch: 13)
        script.finishWrites()
        #expect(script.takeElectionMessages() == ["propose 15 to 1", "propose 15 to 2"])
    }

    @Test(arguments: [false, true])
    func `a member that probes again abandons its election`(hasDeferred: Bool) throws {
        let script = try ElectionScript(rank: 1)
        script.holdWrites()
        script.member.startElection()
        if hasDeferred { script.propose(from: 0) }
        script.member.bootstrap()
        #expect(!script.elector.willTimeOut)
        script.finishWrites()
        #expect(script.takeElectionMessages() == [])
        #expect(!script.elector.willTimeOut)
    }

    @Test func `a member that neither proposes nor votes gives up six seconds after it has joined`() throws {
        let script = try ElectionScript(rank: 1) {
            $0.strategy = .disallow
            $0.disallowedLeaders = ["b", "c"]
        }
        try script.follow(0, mode: .leases)
        script.propose(from: 2, epoch: 13)
        #expect(script.writes.isEmpty)
        #expect(script.elector.willTimeOut)
        script.run(ms: 3000)
        script.propose(from: 2, epoch: 15)
        script.run(ms: 2999)
        #expect(script.member.state == .electing)
        script.run(ms: 1)
        #expect(script.member.state == .probing)
        #expect(script.takeElectionMessages() == [])
    }

    @Test func `a nak in a new odd epoch writes that epoch first`() throws {
        let script = try ElectionScript(rank: 1) { $0.minMonRelease = .reef }
        script.elector.advance(to: 11)
        var proposal = script.message(.propose, epoch: 11)
        proposal.monRelease = .quincy
        script.deliver(proposal, from: 2)
        #expect(script.takeElectionMessages() == ["nak 11 to 2"])
        #expect(try script.memory.version(.electionEpoch) == 11)
    }

    @Test(arguments: [(0, 250), (100, 250), (900, 900)])
    func `a candidate waits for further votes as long as its majority took, and at least 250 ms`(
        majorityTime: Int, wait: Int
    ) throws {
        let script = try ElectionScript(rank: 0)
        script.becomeCandidate()
        script.run(ms: majorityTime)
        script.vote(from: 1)
        script.run(ms: wait - 1)
        #expect(script.member.state == .electing)
        script.run(ms: 1)
        #expect(script.member.quorum == [0, 1])
        #expect(script.member.peers.absence(of: 2) == .late)
    }

    @Test
    func `a candidate with a ceph-mon's vote waits for Ceph's timeout, even for a monitor that was late`()
        throws
    {
        let script = try ElectionScript(rank: 0)
        script.member.peers.giveUp(on: 2, .late)
        script.becomeCandidate()
        script.vote(from: 1, mode: .leases)
        script.run(ms: 4999)
        #expect(script.member.state == .electing)
        script.run(ms: 1)
        #expect(script.member.quorum == [0, 1])
        #expect(!script.elector.willTimeOut)
    }

    @Test func `a candidate does not wait again for a monitor that was late`() throws {
        let script = try ElectionScript(rank: 0)
        script.member.peers.giveUp(on: 2, .late)
        script.becomeCandidate()
        script.vote(from: 1)
        #expect(script.member.quorum == [0, 1])
    }

    @Test(arguments: [(0, 250), (100, 1000), (1000, 2750)])
    func `a voter waits for a better candidate, but its vote still arrives in time`(syncTime: Int, wait: Int)
        throws
    {
        let script = try ElectionScript(rank: 2)
        script.diskActivity.latestSync = .milliseconds(syncTime)
        script.becomeCandidate()
        script.propose(from: 1)
        script.run(ms: wait - 1)
        #expect(script.takeElectionMessages() == [])
        script.run(ms: 1)
        #expect(script.takeElectionMessages() == ["ack 11 to 1"])
    }

    @Test func `a repeated proposal does not prolong the wait for a better candidate`() throws {
        let script = try ElectionScript(rank: 2)
        script.becomeCandidate()
        for _ in 0..<2 {
            script.propose(from: 1)
            script.run(ms: 125)
        }
        #expect(script.takeElectionMessages() == ["ack 11 to 1"])
    }

    @Test func `a voter stops waiting when the better candidate resigns, and votes once`() throws {
        let script = try ElectionScript(rank: 2)
        script.becomeCandidate()
        script.propose(from: 1)
        script.deliver(.resigned, from: 0)
        #expect(script.takeElectionMessages() == ["ack 11 to 1"])
        script.resetConnection(to: 1)
        script.run(ms: 1000)
        #expect(script.takeElectionMessages() == [])
        #expect(script.member.peers.absence(of: 0) == .resigned)
    }

    @Test func `the wait for a better candidate begins when the epoch is on disk`() throws {
        let script = try ElectionScript(rank: 4, of: 5)
        script.holdWrites()
        script.member.startElection()
        script.propose(from: 1)
        script.deliver(.resigned, from: 3)
        script.run(ms: 1000)
        script.finishWrites()
        script.forget()
        script.run(ms: 249)
        #expect(script.takeElectionMessages() == [])
        script.run(ms: 1)
        #expect(script.takeElectionMessages() == ["ack 11 to 1"])
    }

    @Test func `a later epoch ends the wait of the previous one`() throws {
        let script = try ElectionScript(rank: 2)
        script.becomeCandidate()
        script.propose(from: 1)
        script.elector.advance(to: 13)
        script.run(ms: 1000)
        #expect(script.member.peers.absence(of: 0) == nil)
        #expect(script.takeElectionMessages() == [])
    }

    @Test func `a repeated proposal gets the vote again, and restarts the voter's timeout`() throws {
        let script = try ElectionScript(rank: 1)
        script.becomeCandidate()
        script.propose(from: 0)
        script.run(ms: 3000)
        script.propose(from: 0)
        #expect(script.takeElectionMessages() == ["ack 11 to 0", "ack 11 to 0"])
        script.run(ms: 5999)
        #expect(script.member.state == .electing)
        script.run(ms: 1)
        #expect(script.member.state == .probing)
    }

    @Test(arguments: [([2], 0), ([], 3)] as [([Int], Int)])
    func `a new leader waits for the leases that an absent monitor may hold`(released: [Int], seconds: Int)
        throws
    {
        let script = try ElectionScript(rank: 0)
        script.suspend(ms: 60_000)
        script.becomeCandidate()
        var vote = script.message(.ack, epoch: 11)
        PeerCodec.add(
            VoteTerms(mode: .heartbeats, promise: .seconds(3), released: Set(released)), toVote: &vote)
        script.deliver(vote, from: 1)
        script.deliver(.resigned, from: 2)
        try #require(script.member.isLeader)
        #expect(max(script.member.paxos.noCommitBefore - script.monotonicTime, .zero) == .seconds(seconds))
    }

    @Test
    func `epochs are not queued without a bound while a write hangs, and the last one is written afterwards`()
        throws
    {
        let script = try ElectionScript(rank: 1)
        script.holdWrites()
        script.member.startElection()
        for epoch in stride(from: UInt32(11), through: 1011, by: 2) { script.propose(from: 0, epoch: epoch) }
        #expect(script.writes.count <= 16)
        #expect(script.elector.outbox.count <= 3)
        script.finishWrites()
        #expect(script.elector.durableEpoch.value == 1011)
        #expect(script.takeElectionMessages().contains("ack 1011 to 0"))
    }
}
