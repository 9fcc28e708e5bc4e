import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct MonMapChangeRuleTests {
    private let bench: ServiceBench
    private var service: MonMapService { bench.services.monMaps }

    init() throws { bench = try ServiceBench(.pacific) }

    private func join(_ name: String, at text: String) throws -> MMonJoin {
        MMonJoin(
            fsid: bench.member.monmap.fsid, name: name, addresses: try #require(EntityAddressVector(text)))
    }

    @Test func `a cipher setting takes one cipher, and is committed only if it changes`() throws {
        service.pending.persistentFeatures.insert(.cephxAES256K)
        bench.member.terms.monFeatures.insert(.cephxAES256K)
        #expect(
            try bench.ask("mon set", ["name": "auth_service_cipher", "value": "aes"])
                == CommandReply(status: "already set"))
        #expect(
            try bench.ask("mon set", ["name": "auth_service_cipher", "value": "aes,aes256k"])
                == CommandReply(code: -22, status: "(22) Invalid argument"))
    }

    @Test func `the current election strategy needs no new map`() throws {
        #expect(
            ServiceBench.step(try bench.begin("mon set election_strategy", ["strategy": "classic"]))
                == "reply")
    }

    @Test func `a disallowed leader is allowed again, once`() throws {
        service.pending.strategy = .disallow
        service.pending.disallowedLeaders = ["a"]
        #expect(try bench.ask("mon rm disallowed_leader", ["name": "a"]) == CommandReply())
        #expect(bench.member.monmap.disallowedLeaders.isEmpty)
        #expect(try bench.ask("mon rm disallowed_leader", ["name": "a"]).status == "mon.a is already allowed")
    }

    @Test func `a feature that the quorum lacks can be neither used nor set`() throws {
        bench.member.terms.monFeatures.remove(.electorPinging)
        let strategy = try bench.ask("mon set election_strategy", ["strategy": "disallow"])
        #expect(strategy.code == -95)
        #expect(
            strategy.status == "Not all monitors support changing election strategies; please upgrade first!")
        let feature = try bench.ask(
            "mon feature set", ["feature_name": "feature-pinging", "yes_i_really_mean_it": true])
        #expect(feature.code == -22)
        #expect(feature.status.hasPrefix("current quorum does not support feature"))
    }

    @Test func `the release is not raised while a monitor is out of the quorum`() throws {
        try bench.addMonitor("b", at: "v2:127.0.0.2:3300")
        let status =
            "mon.b not in quorum: cannot verify support for quincy. Start it, or remove it with 'ceph mon rm'"
        #expect(
            try bench.ask("mon feature set", ["feature_name": "quincy", "yes_i_really_mean_it": true])
                == CommandReply(code: -1, status: status))
    }

    @Test func `before nautilus monitors have only the legacy protocol`() throws {
        bench.member.monmap.persistentFeatures.remove(.nautilus)
        #expect(
            try bench.ask("mon enable-msgr2")
                == CommandReply(code: -13, status: "all monitors must be running nautilus to enable v2"))
        try bench.begin("mon add", ["name": "b", "addr": "127.0.0.2"])
        #expect(service.pending.monitors["b"]?.publicAddresses == EntityAddressVector("v1:127.0.0.2:6789"))
    }

    @Test func `a location skips words without a value`() throws {
        #expect(try MonMemberCommands.location(["rack=", "room=r1"]) == ["room": "r1"])
    }

    @Test func `no map has a negative epoch`() throws {
        #expect(
            try bench.ask("mon dump", ["epoch": -1])
                == CommandReply(code: -2, status: "there is no map for epoch -1"))
    }

    @Test func `a join is ignored if it is for another cluster or changes nothing`() throws {
        try bench.addMonitor("b", at: "v2:127.0.0.2:3300")
        var moved = try join("b", at: "v2:127.0.0.3:3300")
        #expect(try service.preprocess(ServiceBench.request(try join("b", at: "v2:127.0.0.2:3300"))))
        #expect(try !service.preprocess(ServiceBench.request(moved)))
        moved.fsid = .zero
        #expect(try service.preprocess(ServiceBench.request(moved)))
    }

    @Test(arguments: [
        ("b", "b", "v2:127.0.0.2:3300", "a b c"), ("b", "b", "v2:127.0.0.4:3300", "a b c"),
        ("noname-b", "b", "v2:127.0.0.2:3300", "a b c"), ("noname-b", "c", "v2:127.0.0.2:3300", "a c"),
    ])
    func `a joining monitor keeps its rank, also if it was a placeholder`(
        _ known: String, _ name: String, _ address: String, _ ranks: String
    ) throws {
        try bench.addMonitor(known, at: "v2:127.0.0.2:3300")
        try bench.addMonitor("c", at: "v2:127.0.0.3:3300")
        let message = try join(name, at: address)
        _ = try service.prepare(ServiceBench.request(message))
        #expect(service.pending.ranks.joined(separator: " ") == ranks)
        #expect(service.pending.monitors[name]?.publicAddresses == message.addresses)
    }

    @Test func `a map that skips an epoch or has no monitor is not proposed`() throws {
        service.pending.epoch += 1
        #expect(throws: (any Error).self) { try service.encodeProposal(checkingCountersOf: []) }
        try service.createPending()
        _ = service.pending.remove("a")
        let error = #expect(throws: (any Error).self) { try service.encodeProposal(checkingCountersOf: []) }
        #expect(error.map { "\($0)" }?.contains("the monmap would have no monitor") == true)
    }

    @Test(arguments: [true, false])
    func `the release of the quorum is adopted only when the map can be written`(_ canWrite: Bool) {
        service.pending.minMonRelease = .octopus
        service.hasPending = canWrite
        service.onActive()
        #expect(bench.wantsProposal(service) == canWrite)
    }

    @Test func `a first map has no features if so configured`() throws {
        let lone = try LoneService(as: .leader) { MonMapService(context: $0) }
        lone.member.options = MonitorOptions(["mon_debug_no_initial_persistent_features": "true"])
        try lone.service.createInitial()
        #expect(lone.service.pending.persistentFeatures == [])
    }

    @Test(arguments: [CephRelease.unknown, .pacific])
    func `only a known release is written to the data directory`(_ release: CephRelease) throws {
        bench.member.monmap.minMonRelease = release
        try service.updateFromPaxos()
        #expect(bench.writtenFiles == (release == .unknown ? [] : ["min_mon_release: pacific\n"]))
    }

    @Test(arguments: [0, 1] as [UInt32]) func `a peer's saved map is used only if it is newer`(
        _ ahead: UInt32
    ) throws {
        var saved = bench.member.monmap
        saved.epoch += ahead
        saved.strategy = .disallow
        try bench.store { $0.put(.newerMonMap, bench.context.encoded(saved)) }
        #expect(
            try MonMap.stored(in: bench.environment.memory).strategy == (ahead == 1 ? .disallow : .classic))
    }

    @Test func `a store whose counter is zero starts with the map of mkfs`() throws {
        let store = MemoryStore()
        var transaction = MonitorMkfs(monmap: bench.member.monmap, keyring: nil).transaction
        transaction.put(.lastCommitted(StorePrefix.monMap), version: 0)
        try store.apply(transaction)
        #expect(try MonMap.stored(in: store).ranks == ["a"])
    }
}
