import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// How a member starts, leaves and stops.
@Suite struct MemberLifeTests {
    @Test(arguments: [MonMap.ElectionStrategy.classic, .connectivity], [0, 0.0015, 0.0045, 1])
    func `a member that has shut down leaves no timer behind`(
        strategy: MonMap.ElectionStrategy, delay: Double
    ) throws {
        let network = try TestNetwork { $0.strategy = strategy }
        network[0].member.bootstrap()
        network.run(delay)
        for member in network.members { member.member.shutDown() }
        network.run(0.002)
        #expect(network.isIdle)
        #expect(network.members.allSatisfy { $0.paxos.state == .shutdown })
    }

    @Test func `a violated invariant stops the member, once`() throws {
        let network = try TestNetwork()
        let member = network[0].member
        network[0].mayFail = true
        var reasons: [WakeReason] = []
        network[0].propose("two") { reasons.append($0) }
        #expect(!member.require(SafetyInvariant("water is wet", holds: false, found: "it is dry")))
        member.fail("again")
        member.end(asRemoved: "removed")
        member.exit(for: .diverged)
        network.run(1)
        #expect(
            network[0].failures == ["water is wet, but it is dry: the monitor exits to protect its store"])
        #expect(network[0].storeChange == nil)
        #expect(reasons == [.cancelled])
        #expect(network.values == ["one", "one", "one"])
    }

    @Test(arguments: [0, 2]) func `a member stays out after quorum exit, until quorum enter`(rank: Int) throws
    {
        let network = try TestNetwork()
        let (member, other) = (network[rank].member, network[1].member)
        network[rank].logged = []
        member.elections.exitQuorum()
        network.run(20)
        #expect(other.quorum == Set(0..<3).subtracting([rank]))
        let epoch = other.electionEpoch
        network[rank].logged = []
        member.startElection()
        network.run(20)
        #expect(other.electionEpoch == epoch)
        #expect(network[rank].logged == [])

        member.elections.enterQuorum()
        network.run(20)
        #expect(other.quorum == [0, 1, 2])
    }

    @Test func `an election is counted and logged on every member`() throws {
        let network = try TestNetwork()
        let before = network.members.map(\.member.elections.counts)
        let counters = network.members.map(\.paxos.counters)
        network[0].logged = []
        network[0].member.startElection()
        network.run(1)
        let after = network.members.map(\.member.elections.counts)
        #expect(
            zip(after, before).map { [$0.called - $1.called, $0.won - $1.won, $0.lost - $1.lost] } == [
                [1, 1, 0], [0, 0, 1], [0, 0, 1],
            ])
        #expect(
            network[0].logged == [
                "mon.a calling monitor election", "mon.a is new leader, mons a,b,c in quorum (ranks 0,1,2)",
            ])
        let (leader, peon) = (network[0].paxos.counters, network[1].paxos.counters)
        #expect(leader.proposalNumbers == counters[0].proposalNumbers + 1)
        #expect(leader.proposalNumberLatency.count == leader.proposalNumbers)
        #expect(leader.restarts > counters[0].restarts)
        #expect(peon.collects == counters[1].collects + 1)
        #expect([peon.collectLatency.count, peon.collected.keys.count] == [peon.collects, peon.collects])
    }

    @Test func `each round's time and size are counted`() throws {
        let network = try TestNetwork()
        let (leader, peon) = (network[0].paxos.counters, network[1].paxos.counters)
        let ofLeader = [
            leader.beginLatency.count, leader.committed.keys.count, leader.committed.bytes.count,
            leader.commitLatency.total.count, leader.commitLatency.buckets.last?.count,
        ]
        #expect(ofLeader == [1, 1, 1, 1, 1])
        #expect(leader.commitLatency.total.sum == .milliseconds(2))
        #expect(leader.commitLatency.buckets.prefix(4).map(\.count) == [0, 0, 1, 1])
        #expect(leader.committed.bytes.sum > 0)
        #expect(
            [peon.beginLatency.count, peon.stores, peon.stored.keys.count, peon.storeLatency.count] == [
                1, 1, 1, 1,
            ])
    }

    @Test func `a member that has missed a few commits gets them from its new leader`() throws {
        let network = try TestNetwork()
        // A member at version 1 would copy the store, because probe replies do not offer that version.
        network[0].propose("second")
        network.run(0.1)
        network.isolated = [2]
        network.run(10)
        for text in ["two", "three"] {
            network[0].propose(text)
            network.run(0.1)
        }
        network.isolated = []
        network.run(10)
        let counters = network[0].paxos.counters
        #expect(network.values[2] == "three")
        #expect([counters.shares, counters.sharedKeys.sum, counters.sharedBytes.count] == [1, 2, 1])
    }

    @Test func `a store of a newer release is refused`() throws {
        var map = MonMap()
        map.minMonRelease = .tentacle
        var requirements = FeatureRequirements()
        let store = MemoryStore()
        try store.apply(try #require(requirements.raise(for: map, quorumFeatures: .all) as StoreTransaction?))
        let error = #expect(throws: MonitorStartError.self) {
            try requirements.load(
                from: store, monmap: map, program: MonitorProgram.swiftCephMon(upTo: .reef))
        }
        #expect(error?.description.hasPrefix("the store is from Ceph 20") == true)
    }

    @Test(arguments: [
        ("127.0.0.9", "[v2:127.0.0.9:3300/0,v1:127.0.0.9:6789/0]"), ("127.0.0.9:6789", "v1:127.0.0.9:6789/0"),
        ("127.0.0.9:7000", "v2:127.0.0.9:7000/0"), ("v1:127.0.0.9:7000", "v1:127.0.0.9:7000/0"),
    ])
    func `a bootstrap hint gets its protocol from its port, and counts only without a quorum`(
        hint: String, peer: String
    ) throws {
        let member = try TestNetwork(count: 1)
        #expect(member[0].member.prober.addHint(hint) == "mon already active; ignoring bootstrap hint")
        member[0].member.beginProbing()
        #expect(member[0].member.prober.addHint(hint) == "adding peer \(peer) to list: \(peer)")
    }

    @Test(arguments: [false, true])
    func `a removed monitor ends, unless it may ask to rejoin`(mayRejoin: Bool) throws {
        let network = try TestNetwork(options: ["mon_force_quorum_join": "\(mayRejoin)"])
        let member = network[2].member
        network[2].mayFail = true
        member.markJoined()
        var map = member.monmap
        map.remove("c")
        map.epoch += 1
        #expect(member.adopt(map))
        network.isolated = [2]
        member.bootstrap()
        network.run(0.1)
        #expect(member.state == (mayRejoin ? .probing : .shutdown))
    }

    @Test func `a diverged store keeps serving if self-repair is off`() throws {
        let network = try TestNetwork(options: ["mon_self_repair": "false"])
        network[1].member.repair.plan(.diverged)
        network.run(1)
        #expect(!network[1].member.isUnfitForClients)
        #expect(network[1].storeChange == nil)
    }

    @Test func `under a ceph-mon leader each peon grants itself a permit in a time slot of its own`() throws {
        let network = try TestNetwork(cephMon: 0)
        var holders: [Int] = []
        for _ in 0..<100 {
            for rank in [1, 2] { network[rank].member.permits.request(.slowDisk) { holders.append(rank) } }
            network.run(1)
        }
        #expect(Set(holders) == [1, 2])
        #expect(holders == holders.sorted())
    }

    @Test func `a member that compacts at each bootstrap still finds its quorum`() throws {
        let network = try TestNetwork(options: ["mon_compact_on_bootstrap": "true"])
        #expect(network[0].lines.contains { $0.hasPrefix("bootstrap -- finished compaction") })
    }

    @Test func `a member moves once to the addresses that a new monmap gives it`() throws {
        let network = try TestNetwork()
        let member = network[2].member
        member.ownEntry.listeningAddresses = member.addressesByRank[2]
        var map = member.monmap
        let addresses = try #require(EntityAddressVector("v2:127.0.0.9:3300/0"))
        map.setAddresses(addresses, of: "c")
        #expect(member.adopt(map))
        for _ in 0..<2 { member.bootstrap() }
        #expect(
            member.ownEntry.listeningAddresses == addresses && network[2].events.count { $0 == "moving" } == 1
        )
    }

    @Test func `an obstacle to a repair is reported once, and a tick continues after it`() throws {
        let network = try TestNetwork()
        network[1].repairObstacle = .lasting("no space")
        for _ in 0..<2 { network[1].member.repair.plan(.partlyUnreadable) }
        #expect(network[1].logged.count { $0 == "mon.b cannot replace its store: no space" } == 1)
        network[1].repairObstacle = nil
        network[1].member.tick()
        network.run(0.1)
        #expect(network[1].storeChange == .partlyUnreadable)
    }

    @Test func `an accepted value that recovery finds is counted where it was found`() throws {
        let network = try TestNetwork()
        network.loses = { ($0 as? MMonPaxos)?.op == .accept }
        network.cut = (from: 0, to: 2)
        network[0].propose("two")
        network.run(0.01)
        network.loses = { _ in false }
        network.cut = nil
        network[0].member.startElection()
        network.run(1)
        #expect(network.members.map(\.paxos.counters.uncommittedValues) == [1, 1, 0])
        #expect(network.values == ["two", "two", "two"])
    }
}
