import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct NVMeofBeaconTests {
    private let cluster: OSDCluster
    private let session: Session
    private let key = NVMeofMap.GroupKey("rbd", "g")
    private let group: [String: CommandValue] = ["pool": "rbd", "group": "g", "id": "a", "format": "json"]
    private var gateway: NVMeofGateway? { cluster.monitor.services.gateways.map.groups[key]?.gateways["a"] }

    init() throws { try self.init(at: .tentacle) }

    private init(at release: CephRelease) throws {
        cluster = try OSDCluster(osds: 0, release: release)
        session = cluster.session(EntityName(.client, 9), OSDCluster.addresses(0, 5500))
    }

    /// Sends a differential beacon, and returns the number of replies.
    @discardableResult private func beat(
        _ sequence: UInt64, _ availability: NVMeofGateway.Availability = .available,
        _ changes: [(String, NVMeofSubsystemChanges.Kind)] = []
    ) throws -> Int {
        var listener = NVMeofSubsystem.Listener()
        listener.family = "ipv4"
        listener.address = "10.0.0.1"
        listener.port = "4420"
        let subsystems = changes.map { name, _ in
            var subsystem = NVMeofSubsystem()
            subsystem.name = name
            subsystem.listeners = [listener]
            return subsystem
        }
        var beacon = MNVMeofGwBeacon(
            gateway: "a", group: key, subsystems: subsystems, availability: availability,
            osdEpoch: cluster.map.epoch, mapEpoch: 0)
        beacon.isDifferential = true
        beacon.sequence = sequence
        beacon.changes = NVMeofSubsystemChanges(changes.map(\.1))
        return try cluster.tell(beacon, from: session).count
    }

    private func start() throws {
        try cluster.monitor.run("nvme-gw create", group)
        try beat(0, .created)
        try beat(1, .available, [("x", .added), ("y", .added)])
    }

    @Test func `an unknown gateway gets a reply only while it starts`() throws {
        #expect(try [beat(0, .created), beat(1)] == [1, 0])
    }

    @Test func `differences add and remove subsystems`() throws {
        try start()
        try beat(2, .available, [("x", .deleted), ("none", .deleted), ("z", .added)])
        #expect(gateway?.subsystems.map(\.name) == ["y", "z"])
        #expect(gateway?.administration.subsystemChanges.kinds == [.added, .added])
    }

    @Test(arguments: [1023, 2049]) func `too many subsystems leave the list as it was`(_ count: Int) throws {
        try start()
        try beat(2, .available, (0..<count).map { ("s\($0)", .added) })
        #expect(gateway?.subsystems.count == 2)
    }

    @Test func `the listeners of available gateways are listed`() throws {
        try start()
        let listener = #"{"address_family":"ipv4","address":"10.0.0.1","svcid":"4420","gw_id":"a"}"#
        #expect(try cluster.monitor.output("nvme-gw listeners", group).contains(#""x":[\#(listener)]"#))
    }

    @Test func `a gateway that was given up must restart before it serves again`() throws {
        try start()
        try beat(2, .unavailable)
        try beat(3)
        #expect(gateway?.availability == .unavailable)
    }

    @Test(arguments: [(CephRelease.tentacle, NVMeofGateway.Availability.created), (.umbrella, .unavailable)])
    func `after 20.2.4, a silent gateway without listeners times out`(
        release: CephRelease, expected: NVMeofGateway.Availability
    ) throws {
        let bench = try Self(at: release)
        try bench.start()
        try bench.beat(2, .available, [("x", .deleted), ("y", .deleted)])
        try #require(bench.gateway?.availability == .created)
        try bench.cluster.environment.advance(by: .seconds(60))
        #expect(bench.gateway?.availability == expected)
    }

    @Test func `a deleted gateway serves nothing, whatever it reports`() throws {
        try start()
        try cluster.monitor.run("nvme-gw create", group.merging(["id": "b"]) { $1 })
        try cluster.monitor.run("nvme-gw delete", group)
        try beat(2)
        #expect(
            gateway?.availability == .deleting && gateway?.states.values.allSatisfy { $0 == .standby } == true
        )
    }
}
