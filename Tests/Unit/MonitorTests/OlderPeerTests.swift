import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCluster
@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests what peers with other feature bits than the monitor's receive.
@Suite struct OlderPeerTests {
    /// Linux 6.1, which has the feature bit of Nautilus and none of a later release.
    private static let linux = CephFeatures(rawValue: 0x2f01_8fb8_7aa4_aafe)
    /// librados 12.2.
    private static let luminous = CephFeatures(rawValue: 0x3ffd_dff8_eeac_fffb)

    private func client(of world: OSDCluster, with features: CephFeatures) -> Session {
        let session = world.session(EntityName(.client, 4100), OSDCluster.addresses(0, 9900))
        session.features = features
        return session
    }

    private func subscription(_ name: String, isOneTime: Bool = false) -> MMonSubscribe {
        var message = MMonSubscribe()
        message.what[name] = MMonSubscribe.Item(start: 0, flags: isOneTime ? 1 : 0)
        return message
    }

    /// The payload of the first message that a new subscriber gets.
    private func payload(of name: String, for features: CephFeatures, in world: OSDCluster) throws
        -> ByteBuffer
    {
        let messages = try world.tell(subscription(name), from: client(of: world, with: features))
        return try #require(messages.first).encodedPayload(features: features).front
    }

    @Test(arguments: [(CephRelease.pacific, UInt8(12)), (.reef, 13), (.tentacle, 14)])
    func `every client since Nautilus gets the mgrmap in the encoding of the cluster's release`(
        release: CephRelease, version: UInt8
    ) throws {
        let world = try OSDCluster(osds: 0, release: release)
        for features in [Self.linux, .nautilus, .all, .reef, .tentacle] {
            #expect(try payload(of: "mgrmap", for: features, in: world).readableBytesView.first == version)
        }
        #expect(try payload(of: "mgrmap", for: Self.luminous, in: world).readableBytesView.first == 5)
    }

    @Test(arguments: ["monmap", "fsmap"], [CephRelease.pacific, .tentacle])
    func `every client since Nautilus gets the same bytes of a map`(name: String, release: CephRelease) throws
    {
        let world = try OSDCluster(osds: 0, release: release)
        try addFileSystem(to: world)
        let expected = try payload(of: name, for: .all(of: release), in: world)
        for features in [Self.linux, .nautilus, .all, .tentacle] {
            #expect(try payload(of: name, for: features, in: world) == expected)
        }
    }

    private func addFileSystem(to world: OSDCluster) throws {
        for pool in ["m", "d"] {
            try world.monitor.run("osd pool create", ["pool": .string(pool), "pg_num": .int(8)])
        }
        try world.monitor.run(
            "fs new", ["fs_name": .string("f"), "metadata": .string("m"), "data": .string("d")])
    }

    @Test func `a client from before Nautilus gets the MDS map's settings of the cluster's release`() throws {
        let world = try OSDCluster(osds: 0, release: .tentacle)
        try addFileSystem(to: world)
        // Only the entries of MDS daemons depend on the features, and this map has none.
        let expected = try payload(of: "mdsmap", for: .tentacle, in: world)
        #expect(try payload(of: "mdsmap", for: Self.luminous, in: world) == expected)
    }

    /// librados 12.2 aborts if two monitors have the same address, and blank addresses are the same.
    @Test func `a client from before Nautilus gets an address for each monitor without msgr v1`() throws {
        let world = try OSDCluster(osds: 0)
        var map = world.monitor.monmap
        let name = try #require(map.ranks.first)
        map.monitors[name]?.publicAddresses = try #require(EntityAddressVector("v2:10.0.0.1:3300/0"))
        let expected = try #require(EntityAddressVector("v1:10.0.0.1:3300/0"))
        for features in [Self.luminous, Self.luminous.subtracting(.monEnc)] {
            let received = try MonMap.decode(from: map.encoded(features: features))
            #expect(received.monitors[name]?.publicAddresses == expected)
        }
    }

    @Test func `only a lasting subscription of a client from before Jewel is acknowledged`() throws {
        let world = try OSDCluster(osds: 0)
        func replies(_ features: CephFeatures, isOneTime: Bool = false) throws -> [MessageType] {
            let message = subscription("monmap", isOneTime: isOneTime)
            return try world.tell(message, from: client(of: world, with: features)).map(\.messageType)
        }
        let hammer = Self.luminous.subtracting(.serverJewel)
        #expect(try replies(hammer) == [MMonMap.type, MMonSubscribeAck.type])
        #expect(try replies(hammer.subtracting(.subscribe2), isOneTime: true) == [MMonMap.type])
        #expect(try replies(Self.linux) == [MMonMap.type])
    }

    @Test func `a client from before Octopus may send mon_status as a cluster command`() throws {
        let world = try OSDCluster(osds: 0)
        func reply(to prefix: String, _ features: CephFeatures) throws -> MMonCommandAck {
            let command = MMonCommand(fsid: world.monitor.monmap.fsid, command: [#"{"prefix":"\#(prefix)"}"#])
            let replies = try world.tell(command, from: client(of: world, with: features))
            return try #require(replies.last as? MMonCommandAck)
        }
        #expect(String(buffer: try reply(to: "mon_status", .nautilus).data).contains("election_epoch"))
        #expect(try reply(to: "mon_status", .all).result == -22)
        #expect(try reply(to: "sync_force", .nautilus).result == -22)
    }

    @Test func `only an MDS since Octopus gets a reply when it removes snapshots`() throws {
        let world = try OSDCluster(osds: 0)
        try addFileSystem(to: world)
        for (features, count) in [(CephFeatures.nautilus, 0), (.all, 1)] {
            let replies = try world.tell(
                MRemoveSnaps(snaps: [1: [4]]), from: client(of: world, with: features))
            #expect(replies.count == count)
        }
    }

    @Test func `a gateway without the HA feature gets exactly 16 ANA groups`() throws {
        for count in [1, 20] {
            var gateway = MNVMeofGwMap.Gateway()
            gateway.subsystems["nqn"] = .init(Array(repeating: .init(), count: count))
            for (features, expected) in [(CephFeatures.reef, 16), (.tentacle, count)] {
                let bytes = CephEncoder.encode(gateway, features: features)
                let received = try CephDecoder.decode(
                    MNVMeofGwMap.Gateway.self, from: bytes, named: "gateway")
                #expect(received.subsystems["nqn"]?.states.count == expected)
            }
        }
    }
}
