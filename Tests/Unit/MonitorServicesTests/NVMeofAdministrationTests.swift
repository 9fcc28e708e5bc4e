import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Commands, beacons and ticks for a group of the gateways `a` and `b`.
@Suite struct NVMeofAdministrationTests {
    private let bench: ServiceBench
    private let key = NVMeofMap.GroupKey("rbd", "g")
    private var service: NVMeofService { bench.services.gateways }

    init() throws {
        bench = try ServiceBench()
        for name in ["a", "b"] { try ask("create", name) }
    }

    @discardableResult private func ask(_ verb: String, _ name: String) throws -> CommandReply {
        try bench.ask("nvme-gw \(verb)", ["pool": "rbd", "group": "g", "id": .string(name)])
    }

    private func gateway(_ name: String) -> NVMeofGateway? { service.pending.groups[key]?.gateways[name] }

    /// Sends a beacon of `a`, with two namespaces that share a client.
    private func beat(_ availability: NVMeofGateway.Availability) throws {
        var namespace = NVMeofSubsystem.Namespace()
        namespace.groupID = 1
        namespace.nonce = "127.0.0.1:0/1"
        var subsystem = NVMeofSubsystem()
        subsystem.name = "nqn"
        subsystem.listeners = [NVMeofSubsystem.Listener()]
        subsystem.namespaces = [namespace, namespace]
        var beacon = MNVMeofGwBeacon(
            gateway: "a", group: key, subsystems: [subsystem], availability: availability, osdEpoch: 1,
            mapEpoch: 0)
        beacon.isDifferential = false
        _ = try service.prepare(ServiceBench.request(beacon))
    }

    /// Lets `a` serve its ANA group.
    private func serve() throws {
        try beat(.available)
        service.pending.groups[key]?.gateways["a"]?.states[0] = .active
    }

    @Test func `a client of several namespaces is listed once`() throws {
        try serve()
        #expect(gateway("a")?.nonces == [0: ["127.0.0.1:0/1"]])
    }

    @Test func `a gateway that restarts unnoticed serves nothing, and failovers pause for it`() throws {
        try serve()
        try beat(.created)
        #expect(gateway("a")?.availability == .created)
        #expect(gateway("a")?.states.values == [.standby, .standby])
        let allowsFailover = service.change(key) { $0.allowsFailover }
        #expect(!allowsFailover)
    }

    @Test func `disabling a gateway that serves nothing does not mark it as down`() throws {
        #expect(try ask("disable", "b") == CommandReply())
        #expect(gateway("b")?.availability == .created)
        #expect(gateway("b")?.administration.isDisabled == true)
    }

    @Test func `disabling a disabled gateway changes nothing`() throws {
        try serve()
        service.pending.groups[key]?.gateways["a"]?.administration.isDisabled = true
        let before = service.pending
        try ask("disable", "a")
        #expect(service.pending == before)
    }

    @Test func `deleting a gateway again does not restart its grace period`() throws {
        try ask("delete", "b")
        try bench.environment.advance(
            by: bench.member.options.duration(.mon_nvmeofgw_delete_grace) + .seconds(1))
        try ask("delete", "b")
        #expect(service.health(of: service.pending).checks.keys == ["NVMEOF_GATEWAY_DELETING"])
    }

    @Test(arguments: [true, false])
    func `a tick that can write removes a deleted gateway without namespaces`(_ canWrite: Bool) throws {
        try serve()
        try ask("delete", "b")
        service.hasPending = canWrite
        service.tick()
        #expect(service.pending.groups[key]?.gateways.keys == (canWrite ? ["a"] : ["a", "b"]))
    }

    @Test(arguments: [(true, 1), (false, 1), (true, 0)] as [(Bool, UInt64)])
    func `differential beacons are enabled only in a committed map that can be written`(
        _ canWrite: Bool, _ version: UInt64
    ) {
        bench.member.monmap.persistentFeatures.insert(.nvmeofBeaconDiff)
        service.pending.decidedOnDifferences = 0
        service.pending.tellsDifferences = 0
        service.hasPending = canWrite
        service.lastCommitted = version
        service.onActive()
        #expect(service.pending.tellsDifferences == (canWrite ? version : 0))
    }

    @Test func `commands are refused until all monitors support them`() throws {
        bench.member.monmap.persistentFeatures.remove(.nvmeofBeaconDiff)
        #expect(
            try bench.ask("nvme-gw set", ["var": "beacon-diff", "val": "enable"])
                == CommandReply(code: -22, status: "beacon-diff not supported by a quorum of monitors"))
        bench.member.monmap.minMonRelease = .squid
        #expect(
            try ask("create", "c")
                == CommandReply(
                    code: -95, status: "Not all monitors support NVMe-oF gateways; please upgrade first!"))
    }

    @Test func `a group without gateways lists no listeners`() throws {
        let reply = try bench.ask("nvme-gw listeners", ["pool": "rbd", "group": "h", "format": "json"])
        #expect(
            String(buffer: reply.output)
                == #"{"epoch":\#(service.map.epoch),"pool":"rbd","group":"h","num gws":0}"#)
    }

    @Test(arguments: [(1023, 1024), (1024, 0)] as [(UInt32, Int)])
    func `a gateway is sent no states if its map has an implausible ANA group`(_ group: UInt32, _ count: Int)
        throws
    {
        try serve()
        var map = service.pending
        map.groups[key]?.gateways["a"]?.states[group] = .standby
        let message = service.message(for: "a", key, of: map)
        #expect(message.groups[key]?["a"]?.subsystems["nqn"]?.states.count == count)
    }
}
