import CephCluster
import CephEncoding
import CephMessages
import NIOCore
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// The fields of messages that ceph-mon reads, although this project's monitors would do without some of them.
@Suite struct MessageContentTests {
    @Test(arguments: [MonMap.ElectionStrategy.classic, .connectivity])
    func `an election exchanges scores, metadata, features and the leader's commands`(
        strategy: MonMap.ElectionStrategy
    ) throws {
        let network = try TestNetwork { $0.strategy = strategy }
        let leader = network[0].member
        let peon = network[1].member
        let messages = network.messages(MMonElection.self, after: leader.startElection)
        #expect(messages.map(\.op) == [.propose, .propose, .ack, .ack, .victory, .victory])
        #expect(messages.allSatisfy { $0.scoring.readableBytes > 0 })
        #expect((messages.first?.sharing.readableBytes ?? 0 > 0) == (strategy == .connectivity))
        #expect(messages.first { $0.op == .ack }?.metadata == network[1].ownMetadata.values)
        #expect(messages.last?.sharing == network[0].encodedCommandDescriptions)
        let own = leader.quorumState.terms
        let learned = peon.quorumState.terms
        #expect(own.features == learned.features)
        #expect(own.monFeatures == learned.monFeatures)
        #expect(own.release == learned.release)
    }

    @Test func `a vote offers only what its monitor's release limit allows`() throws {
        let network = try TestNetwork()
        let limit = ReleaseLimit(of: MonitorProgram.swiftCephMon(upTo: .quincy))
        network[1].ownLimit = limit
        network.isolated = [2]
        let vote = try #require(
            network.messages(MMonElection.self, within: 0.1, after: network[0].member.startElection).first {
                $0.op == .ack
            })
        #expect(vote.monRelease == limit.release)
        #expect(vote.monFeatures == limit.features)
    }

    @Test func `a vote's terms survive the wire, and its released ranks count only for the same monmap`()
        throws
    {
        let network = try TestNetwork()
        var vote = network[1].member.elector.message(.ack)
        PeerCodec.add(VoteTerms(mode: .heartbeats, promise: .seconds(2), released: [0, 2]), toVote: &vote)
        func terms() -> VoteTerms { network[0].member.elector.voter(of: vote, .own).terms }
        #expect(terms().promise == .seconds(2))
        #expect(terms().released == [0, 2])
        vote.monMap = ByteBuffer()
        #expect(terms().released == [])
        // ceph-mon reports nothing, and may have acknowledged a lease just now.
        vote = network[1].member.elector.message(.ack)
        #expect(terms().promise == .seconds(5))
    }

    @Test func `a round's messages name its number, version and epoch`() throws {
        let network = try TestNetwork(cephMon: 2)
        let pn = network[0].paxos.acceptedPN
        let epoch = network[0].member.electionEpoch
        let messages = network.messages(MMonPaxos.self, within: 0.01) { network[0].propose("two") }
        #expect(messages.map(\.op) == [.begin, .accept, .commit, .lease, .leaseAck].flatMap { [$0, $0] })
        #expect(messages.map(\.lastCommitted) == [1, 1, 1, 1, 2, 2, 2, 2, 2, 2])
        #expect(messages.prefix(6).allSatisfy { $0.pn == pn })
        #expect(messages.allSatisfy { $0.epoch == epoch && $0.firstCommitted == 1 })
        #expect(Set(messages.suffix(4).map(\.leaseTimestamp)).count == 1)
        #expect(
            network[0].paxos.featureMaps == [
                1: network[1].encodedFeatureMap, 2: network[2].encodedFeatureMap,
            ])
        network[0].member.bootstrap()
        #expect(network[0].paxos.featureMaps.isEmpty)
    }

    @Test func `a probe's reply describes the quorum and the log`() throws {
        let network = try TestNetwork()
        let messages = network.messages(MMonProbe.self, within: 0.0015, after: network[2].member.bootstrap)
        #expect(messages.map(\.op) == [.probe, .probe, .reply, .reply])
        #expect(messages.allSatisfy { $0.monRelease == .newest })
        let reply = try #require(messages.last)
        #expect(
            reply.quorum == [0, 1, 2] && reply.leader == 0 && reply.monMap == network[0].member.encodedMonMap)
        #expect([reply.paxosFirstVersion, reply.paxosLastVersion] == [1, 1])
        #expect(network[0].member.prober.extraPeers.isEmpty)
    }

    @Test func `a monitor that exits the quorum sends its peers the next epoch`() throws {
        let network = try TestNetwork()
        let epoch = network[2].member.electionEpoch
        let messages = network.messages(
            MMonPaxos.self, within: 0, after: network[2].member.elections.exitQuorum)
        #expect(messages.map(\.epoch) == [epoch + 1, epoch + 1])
        #expect(PeerCodec.departure().epoch == .max)
    }

    @Test func `the delegate learns each step of an election`() throws {
        let network = try TestNetwork()
        for member in network.members { member.events = [] }
        network[0].member.startElection()
        network.run(1)
        #expect(network[0].events.prefix(2) == ["restarted", "stateChanged"])
        #expect(network[0].events.suffix(2) == ["stateChanged", "quorumFormed"])
        #expect(network[1].events.suffix(3) == ["stateChanged", "otherLeaderSeen", "quorumFormed"])
        #expect(network[1].member.quorumState.since > network.time - .seconds(1))
    }
}
