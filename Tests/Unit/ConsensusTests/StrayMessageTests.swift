import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import Testing

@testable import Consensus

/// Messages that are late, duplicated, or from a monitor that does not fit the quorum.
@Suite struct StrayMessageTests {
    private let network: TestNetwork
    private var leader: QuorumMember { network[0].member }

    init() throws { network = try TestNetwork { $0.minMonRelease = .reef } }

    /// Delivers one message, and returns the messages of a type that the members then send.
    private func replies<Reply>(
        _: Reply.Type, to message: any CephMessage, from sender: Int, at rank: Int
    ) -> [Reply] {
        var replies: [Reply] = []
        network.send(message, from: sender, to: rank)
        network.onSend = { if let reply = $0 as? Reply { replies.append(reply) } }
        network.run(0.0015)
        network.onSend = { _ in }
        return replies
    }

    @Test func `a candidate of too old a release gets a nak with the requirements`() throws {
        let epoch = leader.electionEpoch
        var proposal = network[2].member.elector.message(.propose)
        proposal.epoch = epoch + 1
        proposal.monRelease = .quincy
        let nak = try #require(replies(MMonElection.self, to: proposal, from: 2, at: 0).first)
        #expect(nak.op == .nak)
        #expect(nak.monRelease == .reef)
        #expect(nak.monFeatures == leader.monmap.requiredFeatures)
        #expect(nak.quorumFeatures == leader.featureRequirements.connections.rawValue)
        #expect(nak.sharing == CephEncoder.encode(leader.featureRequirements.store))
        #expect(leader.electionEpoch == epoch)
    }

    @Test(arguments: [CephRelease.quincy, .tentacle])
    func `a nak stops only a monitor that really is too old`(release: CephRelease) {
        network[2].mayFail = true
        network[2].program.newest = release
        var nak = MMonElection(fsid: leader.monmap.fsid, op: .nak, epoch: leader.electionEpoch)
        nak.monRelease = .reef
        _ = replies(MMonElection.self, to: nak, from: 0, at: 2)
        let reason = "this monitor is too old for the quorum, which needs release reef: upgrade it"
        #expect(network[2].failures == (release == .quincy ? [reason] : []))
    }

    @Test func `a probe of too old a release is told what it lacks`() throws {
        let probe = MMonProbe(fsid: leader.monmap.fsid, name: "c", monRelease: .quincy)
        let reply = try #require(replies(MMonProbe.self, to: probe, from: 2, at: 0).first)
        #expect(reply.op == .missingFeatures)
        #expect(reply.monRelease == .reef)
        #expect(reply.requiredFeatures == leader.featureRequirements.connections.rawValue)
        #expect(leader.prober.faults == ["c": .oldRelease])
    }

    @Test(arguments: [true, false])
    func `a newer monmap in an election message counts only if it is of this cluster`(isOwn: Bool) {
        var map = leader.monmap
        map.epoch = 2
        if !isOwn { map.fsid = CephUUID(high: 1, low: 2) }
        var proposal = network[2].member.elector.message(.propose)
        proposal.monMap = CephEncoder.encode(map, level: map.encodingLevel)
        _ = replies(MMonProbe.self, to: proposal, from: 2, at: 0)
        #expect(leader.monmap.epoch == (isOwn ? 2 : 1))
        #expect(leader.state == (isOwn ? .probing : .leader))
    }

    @Test func `a vote of a later epoch starts an election after that epoch`() {
        var vote = network[2].member.elector.message(.ack)
        vote.epoch += 11
        _ = replies(MMonElection.self, to: vote, from: 2, at: 0)
        #expect(leader.state == .electing)
        #expect(leader.electionEpoch > vote.epoch)
    }

    @Test(arguments: [(MMonElection.Op.victory, 1), (.ack, 2), (.propose, 2)] as [(MMonElection.Op, UInt32)])
    func `an election message whose epoch has the wrong parity is ignored`(op: MMonElection.Op, ahead: UInt32)
    {
        var message = leader.elector.message(op)
        message.epoch += ahead
        #expect(replies(MMonElection.self, to: message, from: 0, at: 1).isEmpty)
        #expect(network[1].member.isPeon)
    }

    @Test func `an acceptance under another proposal number commits nothing`() {
        network[2].writeTime = .milliseconds(50)
        network[0].propose("two")
        network.run(0.01)
        var accept = network[2].paxos.message(.accept)
        accept.pn = leader.paxos.acceptedPN - 100
        _ = replies(MMonPaxos.self, to: accept, from: 2, at: 0)
        #expect(network.values[0] == "one")
        network.run(0.2)
        #expect(network.values == ["two", "two", "two"])
    }

    @Test func `a peon ignores a repeated collect, and another peon's Paxos messages`() {
        var collect = leader.paxos.message(.collect)
        collect.pn = leader.paxos.acceptedPN
        #expect(replies(MMonPaxos.self, to: collect, from: 0, at: 1).isEmpty)
        collect.pn += 100
        #expect(replies(MMonPaxos.self, to: collect, from: 2, at: 1).isEmpty)
        #expect(network[1].paxos.isActive)
    }

    @Test func `a peon accepts no value under a number that it has not promised to follow`() {
        var begin = leader.paxos.message(.begin)
        begin.pn = leader.paxos.acceptedPN + 100
        begin.values[leader.paxos.lastCommitted + 1] = ByteBuffer(string: "value")
        #expect(replies(MMonPaxos.self, to: begin, from: 0, at: 1).isEmpty)
        #expect(network[1].member.state == .probing)
    }

    @Test func `a peon stops at a committed value that is empty`() {
        network[1].mayFail = true
        var commit = leader.paxos.message(.commit)
        commit.lastCommitted += 1
        commit.values[commit.lastCommitted] = ByteBuffer()
        _ = replies(MMonPaxos.self, to: commit, from: 0, at: 1)
        #expect(network[1].failures.first?.contains("paxos/\(commit.lastCommitted) is empty") == true)
    }

    @Test func `only the peer that began a copy gets its chunks, and only until the last one`() throws {
        let cookie = try #require(
            replies(MMonSync.self, to: MMonSync(op: .getCookieFull), from: 1, at: 0).first)
        let request = MMonSync(op: .getChunk, cookie: cookie.cookie)
        let answers = [2, 1, 1].flatMap { replies(MMonSync.self, to: request, from: $0, at: 0) }
        #expect(answers.map(\.op) == [.noCookie, .lastChunk, .noCookie])
    }

    @Test func `a probe of another cluster gets a reply, and is recorded as a fault`() {
        let probe = MMonProbe(fsid: CephUUID(high: 1, low: 2), name: "c")
        let replies = replies(MMonProbe.self, to: probe, from: 2, at: 0)
        #expect(replies.map(\.quorum) == [[]])
        #expect(leader.prober.faults == ["c": .otherCluster])
    }

    @Test func `a candidate without the monmap's features gets a nak`() {
        var map = leader.monmap
        map.persistentFeatures = .pacific
        leader.replaceMap(map)
        var proposal = network[2].member.elector.message(.propose)
        proposal.epoch = leader.electionEpoch + 1
        proposal.monFeatures = []
        #expect(replies(MMonElection.self, to: proposal, from: 2, at: 0).map(\.op) == [.nak])
    }

    @Test func `a victory in an election that was missed starts a later one`() {
        var victory = leader.elector.message(.victory)
        (victory.epoch, victory.quorum) = (victory.epoch + 10, [0, 1])
        #expect(
            replies(MMonElection.self, to: victory, from: 0, at: 1).map(\.epoch) == [
                victory.epoch + 1, victory.epoch + 1,
            ])
    }

    @Test func `a value or an acceptance for another version is ignored`() {
        var begin = leader.paxos.message(.begin)
        begin.pn = leader.paxos.acceptedPN
        begin.lastCommitted = 0
        begin.values[2] = ByteBuffer(string: "value")
        #expect(replies(MMonPaxos.self, to: begin, from: 0, at: 1).isEmpty)
        #expect(network[1].paxos.isActive)
        network[2].writeTime = .milliseconds(50)
        network[0].propose("two")
        network.run(0.01)
        var accept = network[2].paxos.message(.accept)
        accept.pn = leader.paxos.acceptedPN
        accept.lastCommitted = 0
        #expect(replies(MMonPaxos.self, to: accept, from: 2, at: 0).isEmpty)
    }

    @Test func `a clock reading of an earlier round is ignored`() {
        network[2].clockOffset = .seconds(-3)
        leader.timeCheck.start()
        let stale = MTimeCheck2(
            op: .pong, epoch: UInt64(leader.electionEpoch), round: 99, timestamp: network[0].now)
        network.send(stale, from: 2, to: 0)
        network.run(0.1)
        #expect(leader.timeCheck.skews[2]?.rounded() == -3)
    }
}
