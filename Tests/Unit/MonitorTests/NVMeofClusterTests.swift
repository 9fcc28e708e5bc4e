import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// A cluster of 20.2 with two gateways that send beacons every second.
@Suite struct NVMeofClusterTests {
    private let monitor: Monitor
    private let environment: SteppedEnvironment
    private let a: PlayedGateway
    private let b: PlayedGateway

    init() throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: .tentacle)
        (self.monitor, self.environment) = (monitor, environment)
        for name in ["a", "b"] { try #require(try monitor.ask("nvme-gw create", Self.place(name)).code == 0) }
        a = try PlayedGateway("a", number: 1, monitor: monitor)
        b = try PlayedGateway("b", number: 2, monitor: monitor)
    }

    private static func place(_ name: String) -> [String: CommandValue] {
        ["id": .string(name), "pool": "rbd", "group": "g"]
    }

    private var service: NVMeofService { monitor.services.gateways }
    private var gateways: CephMap<String, NVMeofGateway> {
        service.map.groups[PlayedGateway.key]?.gateways ?? [:]
    }

    /// Advances the clock while these gateways send beacons.
    private func pass(_ seconds: Int, _ gateways: [PlayedGateway]) throws {
        for _ in 0..<seconds {
            for gateway in gateways { gateway.beat() }
            try environment.advance(by: .seconds(1))
        }
        for gateway in gateways { gateway.listen() }
    }

    /// The gateway that serves each ANA group.
    private var places: [String] {
        gateways.values.map(\.groupID).sorted().map { group in
            gateways.filter { $0.value.states[group] == .active }.map(\.key).joined(separator: "+")
        }
    }

    private func isBlocklisted(_ address: String) throws -> Bool {
        monitor.osdMap.blocklist.contains(try #require(EntityAddress(address)))
    }

    @Test(arguments: [true, false])
    func `the ANA group of a gateway that dies moves, and comes back with it`(knowsDifferences: Bool) throws {
        (a.knowsDifferences, b.knowsDifferences) = (knowsDifferences, knowsDifferences)
        try pass(30, [a, b])
        #expect(places == ["a", "b"])
        #expect(service.healthChecks().isEmpty)

        try pass(20, [b])
        #expect(places == ["b", "b"] && b.served == [0, 1])
        #expect(try isBlocklisted("10.0.0.1:0/77"))
        #expect(service.healthChecks().checks["NVMEOF_GATEWAY_DOWN"] != nil)

        let restartedGateway = try PlayedGateway("a", number: 3, monitor: monitor)
        restartedGateway.knowsDifferences = knowsDifferences
        try pass(30, [restartedGateway, b])
        #expect(places == ["a", "b"] && restartedGateway.served == [0] && b.served == [1])
        #expect(service.healthChecks().isEmpty)
        #expect(environment.failure == nil)

        // The committed map survives a restart.
        let map = service.map
        monitor.shutDown()
        let restarted = try TestEnvironment.start(environment)
        #expect(restarted.services.gateways.map.groups == map.groups)
    }

    @Test(arguments: [true, false])
    func `gateways whose targets start slowly get their groups`(knowsDifferences: Bool) throws {
        for gateway in [a, b] { (gateway.startupBeacons, gateway.knowsDifferences) = (12, knowsDifferences) }
        try pass(35, [a, b])
        #expect(a.served == [0] && b.served == [1])
        #expect(service.healthChecks().isEmpty)
    }

    @Test func `while the osdmap is frozen, gateways get replies, and failovers wait`() throws {
        try pass(30, [a, b])
        let osd = Session(connection: ConnectionID(9), name: EntityName(.osd, 0))
        monitor.services.osdMaps.storeGuard.notice(epoch: 1000, of: osd)
        try pass(20, [b])
        let heard = environment.sent.count
        try pass(20, [b])
        #expect(environment.sent[heard...].contains { $0.connection == ConnectionID(2) })
        #expect(places == ["", "b"])
        #expect(try monitor.ask("nvme-gw delete", Self.place("b")).code == -1)
        _ = try monitor.ask("config set", ["who": "mon", "name": "mon_osd_map_may_be_old", "value": "true"])
        try pass(15, [b])
        #expect(places == ["b", "b"])
        #expect(try isBlocklisted("10.0.0.1:0/77"))
    }

    @Test func `a tick that waits for the osdmap runs as soon as the osdmap is writeable`() throws {
        try pass(30, [a, b])
        let gatewayID = NVMeofService.GatewayID(group: PlayedGateway.key, name: "a")
        service.leaderStates[gatewayID]?.lastBeacon = monitor.quorumTime - .seconds(100)
        try monitor.tickDuringOSDMapProposal()
        #expect(service.pending.groups[PlayedGateway.key]?.gateways["a"]?.availability == .unavailable)
    }

    @Test func `a restarted gateway gets its group back only after the failback delay`() throws {
        let option: [String: CommandValue] = [
            "who": "mon", "name": "mon_nvmeofgw_failback_delay", "value": "30",
        ]
        try pass(30, [a, b])
        try #require(try monitor.ask("config set", option).code == 0)
        try pass(20, [b])
        let restarted = try PlayedGateway("a", number: 3, monitor: monitor)
        try pass(25, [restarted, b])
        #expect(places == ["b", "b"])
        try pass(25, [restarted, b])
        #expect(places == ["a", "b"])
    }

    @Test func `a disabled gateway is notified at once, and blocklisted before its group moves`() throws {
        try pass(30, [a, b])
        try #require(try monitor.ask("nvme-gw disable", Self.place("a")).code == 0)
        a.listen()
        #expect(a.served.isEmpty && b.served == [1])
        try pass(15, [a, b])
        #expect(b.served == [0, 1])
        #expect(try isBlocklisted("10.0.0.1:0/77"))

        let restarted = try PlayedGateway("a", number: 3, monitor: monitor)
        try pass(20, [restarted, b])
        #expect(!restarted.hasExited && restarted.served.isEmpty && b.served == [0, 1])
        try #require(try monitor.ask("nvme-gw enable", Self.place("a")).code == 0)
        try pass(20, [restarted, b])
        #expect(restarted.served == [0] && b.served == [1])
    }

    @Test func `a lost beacon or an election makes gateways resend everything, and moves no group`() throws {
        try pass(30, [a, b])
        a.offers.append("second")
        a.beat(isLost: true)
        try pass(4, [a, b])
        #expect(gateways["a"]?.subsystems.map(\.name) == ["nqn", "second"])
        monitor.turn { monitor.member.bootstrap() }
        try pass(20, [a, b])
        #expect(gateways["a"]?.subsystems.map(\.name) == ["nqn", "second"])
        #expect(a.served == [0] && b.served == [1] && monitor.osdMap.blocklist.isEmpty)
    }

    @Test(arguments: ["disable", "enable"])
    func `switching the beacon format keeps the subsystems and the groups`(last: String) throws {
        try pass(30, [a, b])
        for value in ["disable", last] {
            try #require(
                try monitor.ask("nvme-gw set", ["var": "beacon-diff", "val": .string(value)]).code == 0)
            for _ in 0..<20 {
                try pass(1, [a, b])
                try #require(places == ["a", "b"] && gateways["a"]?.subsystems.count == 1)
            }
        }
    }

    @Test func `a differential beacon in flight is not mistaken for the complete list`() {
        var sequence = BeaconSequence(emptyAt: 7)
        let verdicts = [8, 7, 8, 9].map { sequence.accept($0) }
        #expect(verdicts == [.difference, .outOfOrder, .outOfOrder, .outOfOrder])
        let next = sequence.last + 1
        let afterRequest = [next, next + 1].map { sequence.accept($0) }
        #expect(afterRequest == [.complete, .difference])
    }

    private func shown() throws -> String {
        String(
            buffer: try monitor.ask("nvme-gw show", ["pool": "rbd", "group": "g", "format": "json"]).output)
    }

    @Test func `nvme-gw show counts no listeners for an unavailable gateway`() throws {
        try pass(30, [a, b])
        #expect(try shown().ranges(of: "num-listeners").count == 2)
        try pass(20, [b])
        #expect(try shown().ranges(of: "num-listeners").count == 1)
    }

    @Test func `nvme-gw show marks a location that recovers from a disaster`() throws {
        var map = service.map
        map.groups[PlayedGateway.key]?.gateways["a"]?.administration.location = "west"
        for (isRecovering, state) in [(false, "Disaster"), (true, "Disaster-cleanup")] {
            map.disasters[PlayedGateway.key] = ["west": isRecovering]
            var formatter = CephFormatter(.json, release: .tentacle)
            formatter.object("common") { map.dump(PlayedGateway.key, rebalanced: nil, to: &$0) }
            #expect(formatter.text.contains(#""disaster state":"\#(state)""#))
        }
    }
}
