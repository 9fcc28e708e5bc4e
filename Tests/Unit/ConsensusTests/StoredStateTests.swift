import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// What a member leaves in its store for its next process, and for ceph-mon.
@Suite struct StoredStateTests {
    @Test(arguments: [0, 1]) func `a new process continues with the epoch, the numbers and the log`(rank: Int)
        throws
    {
        let network = try TestNetwork()
        let old = network[rank].member
        #expect(try !network[rank].reloaded().hasEverJoined)
        var mkfs = StoreTransaction()
        mkfs.put(.initialMonMap, version: 1)
        try network[rank].memory.apply(mkfs)
        old.markJoined()
        network.run(0.1)
        let new = try network[rank].reloaded()
        func numbers(_ paxos: Paxos) -> [UInt64] {
            [paxos.lastPN, paxos.acceptedPN, paxos.firstCommitted, paxos.lastCommitted]
        }
        #expect(numbers(new.paxos) == numbers(old.paxos))
        #expect(numbers(new.paxos).suffix(3) == [100, 1, 1])
        #expect(new.electionEpoch == old.electionEpoch)
        #expect(new.hasEverJoined)
        #expect(new.featureRequirements.store == old.featureRequirements.store)
        let store = network[rank].memory
        #expect(
            try [store.version(.pendingVersion), store.version(.pendingPN), store.version(.initialMonMap)]
                == [1, 100, nil])
    }

    @Test func `an election syncs its odd epoch and its promise, once each`() throws {
        let network = try TestNetwork()
        for member in network.members { member.writes = [] }
        network[0].member.startElection()
        network.run(1)
        for member in network.members { #expect(member.writes.map(\.isSynced) == [true, false, true]) }
    }

    @Test func `a quorum's members require its features of stores and peers`() throws {
        let network = try TestNetwork { $0.persistentFeatures = .pacific }
        let erasureCodes: [CompatSet.Feature] = [
            .monErasureCodes, .monErasureCodePlugins2, .monErasureCodePlugins3,
        ]
        for member in network.members {
            let requirements = try member.reloaded().featureRequirements
            #expect(
                (erasureCodes + [.monOSDMapEncoding, .monPacific]).allSatisfy(
                    requirements.store.incompat.contains))
            #expect(requirements.connections == CephFeatures.osdMapEnc.union(.serverPacific))
        }
        var map = network.monmap
        map.persistentFeatures.formUnion(.squid)
        network[0].member.replaceMap(map)
        #expect(network[0].member.featureRequirements.connections.contains(.serverSquid))
        #expect(network[0].events.last == "monmapChanged")
    }

    @Test func `a store with an unknown feature, or without its last value, is refused`() throws {
        let network = try TestNetwork { $0.persistentFeatures = .squid }
        var requirements = FeatureRequirements()
        let error = #expect(throws: MonitorStartError.self) {
            try requirements.load(
                from: network[0].memory, monmap: network.monmap,
                program: MonitorProgram.swiftCephMon(upTo: .reef))
        }
        #expect(error?.description.hasPrefix("the store needs features") == true)
        var transaction = StoreTransaction()
        transaction.erase(StorePrefix.paxos, "1")
        try network[0].memory.apply(transaction)
        #expect(throws: MonitorStartError.self) { try network[0].reloaded() }
    }

    @Test(arguments: [false, true]) func `a trim erases the oldest versions once, and compacts them if asked`(
        compacts: Bool
    ) throws {
        let network = try TestNetwork(options: [
            "paxos_min": "2", "paxos_trim_min": "1", "mon_compact_on_trim": "\(compacts)",
        ])
        network[1].writes = []
        for number in 2...5 {
            network[0].propose("\(number)")
            network.run(0.1)
        }
        #expect(network.members.allSatisfy { $0.paxos.firstCommitted == 3 && $0.paxos.lastCommitted == 6 })
        #expect(try network[1].memory.keys(of: StorePrefix.paxos).compactMap { Int($0) } == [3, 4, 5, 6])
        let compactions = network[1].writes.flatMap(\.transaction.operations).filter {
            "\($0)".hasPrefix("compact")
        }
        #expect(compactions == (compacts ? [.compact(prefix: StorePrefix.paxos, start: "0", end: "3")] : []))
    }

    @Test func `scores fall for a silent peer, are shared, and outlast a restart`() throws {
        let network = try TestNetwork(options: ["mon_con_tracker_score_halflife": "1000"]) {
            $0.strategy = .connectivity
        }
        #expect(network[0].member.elector.tracker.totalScore(of: 2) == (2, 2))
        #expect(try network[0].reloaded().elector.tracker.totalScore(of: 2).liveCount > 0)
        network.isolated = [2]
        network.run(50)
        let tracker = network[0].member.elector.tracker
        #expect(tracker.totalScore(of: 2).liveCount == 0)
        #expect(tracker.epoch == network[0].member.electionEpoch)
        // Each second of silence costs a thousandth.
        #expect(abs((tracker.reports[0]?.history[2] ?? 0) - 0.95) < 0.005)
        var smaller = network.monmap
        smaller.remove("c")
        #expect(try network[0].reloaded(monmap: smaller).elector.tracker.reports.isEmpty)
    }

    @Test func `scrubs follow their interval, and leave a record`() throws {
        let network = try TestNetwork(options: ["mon_scrub_interval": "30"])
        let scrub = network[0].member.scrub
        func scrubs() -> Int { network[0].logged.count { $0.hasPrefix("scrub ok on 0,1,2") } }
        #expect(scrub.age(of: scrub.record) == nil)
        network.run(25)
        #expect(scrubs() == 1)
        #expect(scrub.age(of: scrub.record) == .seconds(5))
        // An election does not postpone the next one.
        network[0].member.startElection()
        network.run(27)
        #expect(scrubs() == 2)
        network.run(30)
        #expect(scrubs() == 3)
        #expect(!network[0].lines.contains { $0.hasPrefix("scrub interrupted") })
    }

    @Test(arguments: [(7.0, true), (30, false)])
    func `a scrub repeats a lost request, until its timeout`(outage: Double, finishes: Bool) throws {
        let network = try TestNetwork(options: ["mon_scrub_timeout": "20"])
        let scrub = network[0].member.scrub
        network.loses = { $0 is MMonScrub }
        #expect(scrub.start())
        network.run(outage)
        #expect(scrub.record.isUnfinished)
        network.loses = { _ in false }
        network.run(5)
        #expect(!scrub.isRunning)
        #expect(scrub.record.isUnfinished == !finishes)
        #expect(network[0].logged.contains { $0.hasPrefix("scrub did not finish") } == !finishes)
    }
}
