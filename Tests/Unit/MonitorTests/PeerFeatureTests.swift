import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests how monitors track their peers' features, and which features the OSD map requires.
@Suite struct PeerFeatureTests {

    /// The features of a kernel client.
    private static let old = CephFeatures(rawValue: 0x3f01_cfb8_ffed_ffff)

    private func requireReef(_ world: OSDCluster) throws -> CommandReply {
        try world.monitor.ask("osd set-require-min-compat-client", ["version": .string("reef")])
    }

    @Test func `clients that are too old are counted before a requirement locks them out`() throws {
        let world = try OSDCluster(osds: 1, release: .tentacle)
        let session = world.session(EntityName(.client, 4100), OSDCluster.addresses(0, 9900))
        session.features = Self.old.subtracting(CephFeatures(rawValue: 1 << 31))
        let refusal = try requireReef(world)
        #expect(refusal.code == -1)
        #expect(
            refusal.status
                == "cannot set require_min_compat_client to reef: 1 connected client(s) look like luminous"
                + " (missing 0x80000000); add --yes-i-really-mean-it to do it anyway")
    }

    @Test func `clients of the other monitors count too`() throws {
        let world = try OSDCluster(osds: 1, release: .tentacle)
        var map = FeatureMap()
        map.add(.client, .serverLuminous)
        world.monitor.paxos.featureMaps[1] = CephEncoder.encode(map)
        #expect(try requireReef(world).status.contains("1 connected client(s)"))
        let features = try world.monitor.ask("features", ["format": .string("json")])
        #expect(String(buffer: features.output).contains(#""client":[{"features":"0x200000000200000""#))
    }

    @Test func `releases have the names that Ceph gives them`() {
        let names = [.pacific, .reef, .tentacle].map { CephFeatures.tentacle.namedRelease(at: $0).name }
        #expect(names == ["luminous", "reef", "squid"])
        #expect(CephFeatures.crushTunables.namedRelease(at: .tentacle) == .argonaut)
        #expect(CephFeatures().namedRelease(at: .tentacle) == .unknown)
    }

    @Test func `an OSD from before Reef blocks the choice of primaries`() throws {
        let world = try OSDCluster(osds: 2, release: .reef)
        _ = try requireReef(world)
        let service = world.monitor.services.osdMaps
        let quincy = CephFeatures.all(of: .quincy).rawValue
        service.drafts.add { $0.withXInfo(of: 1, in: service.pending.next) { $0.features = quincy } }
        let reply = try world.monitor.ask("osd pg-upmap-primary", ["pgid": .string("1.0"), "id": .int(0)])
        #expect(reply.status.hasSuffix("unsupported by: osd.1"))
    }

    @Test func `new clients must have the features that the map uses`() throws {
        let world = try OSDCluster(osds: 3, release: .tentacle)
        let service = world.monitor.services.osdMaps
        var asked: [EntityType: CephFeatures] = [:]
        service.onRequirementsChanged = { asked = $0 }
        #expect(service.requirements[.client]?.contains(.serverReef) == false)
        _ = try world.monitor.ask("osd pool create", ["pool": .string("p"), "pg_num": .int(8)])
        _ = try requireReef(world)
        let pool = try #require(world.map.pools.keys.last)
        let acting = world.map.placement(of: PGID(pool: pool, seed: 1)).acting
        let reply = try world.monitor.ask(
            "osd pg-upmap-primary", ["pgid": .string("\(pool).1"), "id": .int(Int64(acting[1]))])
        #expect(reply.code == 0, "\(reply.status)")
        #expect(asked[.client]?.contains(.serverReef) == true && asked[.osd]?.contains(.serverReef) == true)
    }
}
