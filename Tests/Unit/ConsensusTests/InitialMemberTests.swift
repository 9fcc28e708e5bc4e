import CephCluster
import CephEncoding
import CephMessages
import Testing

@testable import Consensus
@testable import ConsensusTypes

@Suite struct InitialMemberTests {
    private let network: TestNetwork
    private var addresses: [EntityAddressVector] { network[0].member.addressesByRank }

    init() throws { network = try TestNetwork() }

    /// Member a, as it would start with this monmap.
    private func member(epoch: UInt32 = 0, members: String) throws -> QuorumMember {
        var map = network.monmap
        map.epoch = epoch
        let member = try network[0].reloaded(monmap: map, options: ["mon_initial_members": members])
        member.ownEntry.listeningAddresses = addresses[0]
        InitialMembers(member: member).restrictToConfigured()
        return member
    }

    @Test func `a new cluster starts with the configured members, and still probes the others`() throws {
        let member = try member(members: "a, x, y")
        #expect(member.monmap.ranks == ["x", "y", "a"])
        #expect(member.monmap.removedRanks.isEmpty)
        #expect(member.addressesByRank.map(\.front.nonce) == [2, 3, 0])
        #expect(member.prober.extraPeers == [addresses[1], addresses[2]])
        #expect(try self.member(epoch: 1, members: "a").monmap.ranks == ["a", "b", "c"])
    }

    @Test func `a configured member's address comes with its first probe`() throws {
        let member = try member(members: "a, x")
        network.isolated = [0]
        member.beginProbing()
        #expect(InitialMembers(member: member).learn(from: MMonProbe(name: "x"), at: addresses[1]))
        // The bootstrap has sorted the ranks by address.
        #expect(member.monmap.ranks == ["a", "x"])
        #expect(member.addressesByRank == [addresses[0], addresses[1]])
        #expect(!InitialMembers(member: member).learn(from: MMonProbe(name: "x"), at: addresses[2]))
        member.shutDown()
    }

    @Test(arguments: [0, 1] as [UInt32]) func `only a new cluster takes the release of its first quorum`(
        epoch: UInt32
    ) throws {
        let member = try member(epoch: epoch, members: "")
        let terms = QuorumTerms(
            features: .all, monFeatures: .supported, release: .squid, newestRelease: .squid)
        member.elections.finish(ElectionOutcome(leader: 0, quorum: [0], terms: terms))
        #expect((member.monmap.minMonRelease == .squid) == (epoch == 0))
        #expect(terms.raising(network.monmap).minMonRelease == .squid)
        member.shutDown()
    }
}
