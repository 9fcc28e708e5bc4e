import Testing

@testable import Consensus
@testable import ConsensusTypes

/// Paxos with Ceph's leases and timers. Each test starts with rank 0 as the leader.
@Suite struct PaxosTests {
    private let network: TestNetwork

    init() throws {
        network = try TestNetwork(
            options: ["mon_short_lease": "0", "mon_lease_ack_timeout_factor": "3"], cephMon: 2)
    }

    @Test func `a proposal is committed on every member, and its finisher runs once`() {
        var reasons: [WakeReason] = []
        network[0].propose("two") { reasons.append($0) }
        network.run(0.1)
        #expect(reasons == [.ready])
        #expect(network.values == ["two", "two", "two"])
        #expect(network.members.allSatisfy { $0.paxos.lastCommitted == 2 && $0.refreshed.last == ["test"] })
    }

    @Test func `every member counts its start, and each round once`() {
        let before = network.members.map(\.paxos.counters)
        #expect(before.map { $0.startsAsLeader > 0 } == [true, false, false])
        #expect(before.map { $0.startsAsPeon > 0 } == [false, true, true])
        network[0].propose("two")
        network.run(0.1)
        for (old, new) in zip(before, network.members.map(\.paxos.counters)) {
            #expect(new.begins == old.begins + 1)
            #expect(new.begun.keys.count == old.begun.keys.count + 1)
            #expect(new.commits == old.commits + 1)
            #expect(new.refreshes == old.refreshes + 1)
        }
    }

    @Test func `a majority is not enough to commit while a quorum member has not accepted`() {
        network.isolated = [2]
        network[0].propose("two")
        network.run(10.1)
        #expect(network.values == ["one", "one", "one"])
        #expect(network[0].paxos.counters.acceptTimeouts == 1 && !network[0].member.isLeader)
    }

    @Test func `a peon serves no reads after it accepts a value, or after its lease expires`() {
        #expect(network.readable == [true, true, true])
        network.isolated = [2]
        network[0].propose("two")
        network.run(0.1)
        #expect(network.readable == [true, false, true])
        network.run(5)
        #expect(network.readable == [false, false, false])
    }

    @Test func `a new leader commits the value that only its peon has accepted`() {
        network.isolated = [1]
        network[0].propose("two")
        network.run(0.1)
        network.isolated = [0]
        network.run(30)
        #expect(network.values == ["one", "two", "two"])
    }

    @Test func `a new leader commits nothing until the leases of the previous quorum have expired`() throws {
        network.isolated = [0]
        network[1].member.tunables.electionTimeout = .seconds(1)
        network[1].member.startElection()
        network.run(1.5)
        try #require(network[1].member.isLeader && network.readable[0])
        network[1].propose("two")
        network.run(3)
        #expect(network.values == ["one", "one", "one"])
        network.run(1)
        #expect(network.values == ["one", "two", "two"] && !network.readable[0])
    }

    @Test func `a deposed leader cannot commit, and learns the commits that it missed`() {
        network.isolated = [0]
        var reasons: [WakeReason] = []
        network[0].propose("stale") { reasons.append($0) }
        network.run(30)
        network[1].propose("two")
        network.run(0.1)
        #expect(network.values == ["one", "two", "two"])
        network.isolated = []
        network.run(10)
        #expect(reasons == [.again])
        #expect(network.values == ["two", "two", "two"])
    }
}
