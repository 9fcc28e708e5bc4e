import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the handling of OSD map messages from OSDs and clients.
@Suite struct OSDMapMessageTests {

    @Test func `an OSD that boots is up and in`() throws {
        let world = try OSDCluster(osds: 2)
        #expect(world.map.osdCount == 2 && world.map.upOSDCount == 2 && world.map.inOSDCount == 2)
        let epoch = world.map.epoch
        // A repeated boot of the same OSD process changes nothing, and the OSD is sent the maps that it
        // lacks.
        #expect(try world.boot(0).isEmpty && world.map.epoch == epoch)
        // An OSD with a different UUID is rejected.
        var stranger = MOSDBoot(features: CephFeatures.all.rawValue)
        stranger.superblock.clusterFSID = world.monitor.monmap.fsid
        stranger.superblock.osdFSID = CephUUID(high: 5, low: 5)
        let session = world.session(EntityName(.osd, 0), OSDCluster.addresses(0, 9000))
        try world.tell(stranger, from: session)
        #expect(world.map.epoch == epoch)
        let metadata = try world.monitor.ask("osd metadata", ["id": .int(0), "format": .string("json")])
        #expect(String(buffer: metadata.output).contains("host0"))
    }

    @Test func `a restarted OSD is marked down before it is marked up`() throws {
        let world = try OSDCluster(osds: 1)
        let epoch = world.map.epoch
        var again = MOSDBoot(
            clusterAddresses: OSDCluster.addresses(0, 9004), features: CephFeatures.all.rawValue)
        again.superblock.clusterFSID = world.monitor.monmap.fsid
        again.superblock.osdFSID = OSDCluster.uuid(0)
        again.superblock.currentEpoch = epoch
        let session = world.session(EntityName(.osd, 0), OSDCluster.addresses(0, 9000))
        let answers = try world.tell(again, from: session, wait: .seconds(5))
        #expect(world.map.epoch == epoch + 2 && world.map.isUp(0))
        #expect(world.map.clientAddresses[0] == OSDCluster.addresses(0, 9000))
        #expect(answers.contains { ($0 as? MOSDMap)?.newestMap == world.map.epoch })
    }

    @Test func `failures need enough reporters and the grace period`() throws {
        let world = try OSDCluster(osds: 4, settings: ["mon_osd_reporter_subtree_level": "osd"])
        let report = world.failure(of: 3, for: 30, .failed)
        try world.tell(report, from: world.osd(0))
        #expect(world.map.isUp(3))
        // After the report is cancelled, the second reporter is the only one.
        try world.tell(world.failure(of: 3, for: 30, []), from: world.osd(0))
        try world.tell(report, from: world.osd(1))
        #expect(world.map.isUp(3))
        let answers = try world.tell(report, from: world.osd(2), wait: .seconds(10))
        #expect(world.map.isDown(3))
        #expect(answers.contains { $0 is MOSDMap })
        // The failure is too recent, so it waits until the grace period ends.
        try world.tell(world.failure(of: 2, for: 0, .failed), from: world.osd(0))
        try world.tell(world.failure(of: 2, for: 0, .failed), from: world.osd(1))
        #expect(world.map.isUp(2))
        try world.environment.advance(by: .seconds(60))
        #expect(world.map.isDown(2))
    }

    @Test func `a refused connection marks an OSD down immediately`() throws {
        let world = try OSDCluster(osds: 4)
        try world.tell(world.failure(of: 3, for: 0, [.failed, .immediate]), from: world.osd(0))
        #expect(world.map.isDown(3) && world.map.osdXInfos[3].deadEpoch == world.map.epoch)
    }

    @Test func `an OSD can mark itself down`() throws {
        let world = try OSDCluster(osds: 3)
        var message = MOSDMarkMeDown(
            fsid: world.monitor.monmap.fsid, targetOSD: 1, targetAddresses: OSDCluster.addresses(1, 6800),
            epoch: world.map.epoch, requestAck: true, downAndDead: true)
        let answers = try world.tell(message, from: world.osd(1))
        #expect(world.map.isDown(1))
        message.requestAck = false
        #expect(answers.contains { ($0 as? MOSDMarkMeDown) == message })
    }

    @Test func `a lowered report timeout also applies to OSDs that have sent no beacon yet`() throws {
        let world = try OSDCluster(osds: 3)
        try world.environment.advance(by: .seconds(100))
        try world.monitor.run("config set", ["who": "mon", "name": "mon_osd_report_timeout", "value": "30"])
        try world.environment.advance(by: .seconds(25))
        #expect(world.map.isUp(0), "the OSD has one timeout from the change")
        try world.environment.advance(by: .seconds(25))
        #expect(world.map.isDown(0))
    }

    @Test func `under an established leader, an OSD that dies right after its boot gets one report timeout`()
        throws
    {
        let world = try OSDCluster(osds: 0)
        try world.monitor.run("config set", ["who": "mon", "name": "mon_osd_report_timeout", "value": "30"])
        try world.environment.advance(by: .seconds(40))
        _ = try world.monitor.ask("osd new", ["uuid": .string("\(OSDCluster.uuid(0))")])
        try world.boot(0)
        try world.environment.advance(by: .seconds(25))
        #expect(world.map.isUp(0))
        try world.environment.advance(by: .seconds(20))
        #expect(world.map.isDown(0))
    }

    @Test func `silent OSDs are marked down, and later out`() throws {
        let world = try OSDCluster(osds: 3)
        func beacons() throws {
            for osd in [0, 1] as [Int32] {
                try world.tell(
                    MOSDBeacon(
                        paxos: PaxosServiceHeader(version: UInt64(world.map.epoch)),
                        minLastEpochClean: 1, reportInterval: 300),
                    from: world.osd(osd))
            }
        }
        // A new leader first waits for one full report timeout.
        for _ in 0..<10 {
            try beacons()
            try world.environment.advance(by: .seconds(200))
        }
        #expect(world.map.isUp(0) && world.map.isUp(1) && world.map.isDown(2) && !world.map.isOut(2))
        for _ in 0..<4 {
            try beacons()
            try world.environment.advance(by: .seconds(200))
        }
        #expect(world.map.isUp(0) && world.map.isOut(2))
        #expect(world.map.osdXInfos[2].oldWeight == 0x10000)
    }

    @Test func `alive, full and pg_temp messages update the map`() throws {
        let world = try OSDCluster(osds: 3)
        let session = world.osd(0)
        let epoch = world.map.epoch
        try world.tell(
            MOSDAlive(paxos: PaxosServiceHeader(version: UInt64(epoch)), want: epoch), from: session)
        #expect(world.map.osdInfos[0].upThru == epoch)
        try world.tell(
            MOSDFull(
                paxos: PaxosServiceHeader(version: UInt64(epoch)), mapEpoch: epoch,
                state: OSDState.nearFull.rawValue),
            from: session)
        #expect(world.map.state(of: 0).contains(.nearFull))

        let reply = try world.monitor.ask(
            "osd pool create", ["pool": .string("p"), "pg_num": .int(8)])
        #expect(reply.code == 0)
        let pool = try #require(world.map.pools.keys.first)
        let mapper = PGMapper(world.map)
        let pg = try #require(
            (0..<8).map { PGID(pool: pool, seed: $0) }.first {
                mapper.locate($0)
                return mapper.placement.actingPrimary == 0
            })
        let message = MOSDPGTemp(mapEpoch: world.map.epoch, pgTemp: [pg: [2, 0]])
        // A request from an OSD other than the primary is ignored.
        try world.tell(message, from: world.osd(1))
        #expect(world.map.pgTemp.isEmpty)
        try world.tell(message, from: session)
        #expect(world.map.pgTemp[pg] == [2, 0])
    }

    @Test func `OSDs are told which PGs to create`() throws {
        let world = try OSDCluster(osds: 2)
        for osd in [0, 1] as [Int32] {
            let subscription = MMonSubscribe(what: ["osd_pg_creates": .init(start: 0)])
            try world.tell(subscription, from: world.osd(osd))
        }
        world.environment.sent = []
        _ = try world.monitor.ask("osd pool create", ["pool": .string("p"), "pg_num": .int(8)])
        try world.environment.advance(by: .seconds(10))
        let creates = world.environment.sent.compactMap { $0.message.body as? MOSDPGCreate2 }
        #expect(Set(creates.flatMap { $0.pgs.keys.map(\.pgid.seed) }) == Set(0..<8))
        let pool = try #require(world.map.pools.keys.first)
        for seed in 0..<8 as Range<UInt32> {
            try world.tell(MOSDPGCreated(pgid: PGID(pool: pool, seed: seed)), from: world.osd(0))
        }
        #expect(world.monitor.services.osdMaps.pgCreation.creating.pgs.isEmpty)
    }

    @Test func `subscribers get every epoch`() throws {
        let world = try OSDCluster(osds: 1)
        let client = world.session(EntityName(.client, 4100), OSDCluster.addresses(0, 9900))
        let first = try world.tell(
            MMonSubscribe(what: ["osdmap": .init(start: 0)]), from: client
        ).compactMap { $0 as? MOSDMap }
        #expect(first.count == 1 && first[0].maps.keys.elementsEqual([world.map.epoch]))
        world.environment.sent = []
        _ = try world.monitor.ask("osd set", ["key": .string("noout")])
        _ = try world.monitor.ask("osd unset", ["key": .string("noout")])
        let epochs = world.environment.sent.filter { $0.connection == client.connection }
            .compactMap { $0.message.body as? MOSDMap }.flatMap { Array($0.incrementalMaps.keys) }
        #expect(epochs == [world.map.epoch - 1, world.map.epoch])
        let asked = try world.tell(
            MMonGetOSDMap(fullFirst: 2, fullLast: 3, incrementalFirst: 1, incrementalLast: 2), from: client)
        let maps = try #require(asked.first as? MOSDMap)
        #expect(Array(maps.maps.keys) == [2, 3] && Array(maps.incrementalMaps.keys) == [1, 2])
    }

    @Test func `librados can create and remove snapshots`() throws {
        let world = try OSDCluster(osds: 1)
        _ = try world.monitor.ask("osd pool create", ["pool": .string("p"), "pg_num": .int(8)])
        let pool = try #require(world.map.pools.keys.first)
        let client = world.session(EntityName(.client, 4100), OSDCluster.addresses(0, 9900))
        func operation(_ op: MPoolOp.Op, snap: UInt64 = 0, name: String = "") throws -> MPoolOpReply {
            let answers = try world.tell(
                MPoolOp(
                    fsid: world.monitor.monmap.fsid, pool: UInt32(pool), op: op.rawValue, snapID: snap,
                    name: name),
                from: client, wait: .seconds(5))
            return try #require(answers.first as? MPoolOpReply)
        }
        let first = try operation(.createUnmanagedSnap)
        #expect(first.replyCode == 0)
        let number = first.response?.getInteger(at: 0, endianness: .little, as: UInt64.self)
        #expect(number == world.map.pools[pool]?.snapSeq && first.epoch == world.map.epoch)
        // Pool snapshots and self-managed snapshots are mutually exclusive.
        #expect(Int32(bitPattern: try operation(.createSnap, name: "s").replyCode) == -22)
        #expect(try operation(.deleteUnmanagedSnap, snap: number ?? 0).replyCode == 0)
        #expect(world.map.newRemovedSnaps[pool] != nil)
        #expect(try operation(.deleteUnmanagedSnap, snap: number ?? 0).replyCode == 0)
    }

    @Test func `invalid messages do not crash the monitor`() throws {
        let world = try OSDCluster(osds: 2)
        let fsid = world.monitor.monmap.fsid
        let (epoch, most) = (world.map.epoch, Int32.max)
        for target in [-1, 2, 1000, Int32.min, most] {
            for sender in [0, 77, -1, Int64.max, Int64.min] as [Int64] {
                let session = world.session(EntityName(.osd, sender), OSDCluster.addresses(0, 6800))
                let messages: [any CephMessage] = [
                    MOSDFailure(fsid: fsid, targetOSD: target, epoch: .max, failedFor: .min),
                    MOSDMarkMeDown(fsid: fsid, targetOSD: target, epoch: .max, requestAck: true),
                    MOSDMarkMeDead(fsid: fsid, targetOSD: target, epoch: .max),
                    MOSDFull(mapEpoch: .max, state: .max),
                    MOSDPGTemp(mapEpoch: 0, pgTemp: [PGID(pool: 9, seed: .max): [target]], forced: true),
                    MOSDPGCreated(pgid: PGID(pool: -4, seed: .max)),
                    MOSDBoot(superblock: OSDSuperblock(), features: .max),
                ]
                for message in messages { try world.tell(message, from: session, wait: .zero) }
            }
        }
        try world.tell(
            MOSDFailure(
                fsid: fsid, targetOSD: 1, targetAddresses: OSDCluster.addresses(1, 6800), epoch: epoch,
                failedFor: .min), from: world.osd(0))
        for op in [0, 1, 2, 3, 0x11, 0x12, 0x21, 0x22, 99, UInt32.max] {
            let message = MPoolOp(fsid: fsid, pool: .max, op: op, snapID: .max, name: "x")
            try world.tell(message, from: world.osd(0), wait: .zero)
        }
        try world.tell(
            MMonGetOSDMap(fullFirst: 0, fullLast: .max, incrementalFirst: 5, incrementalLast: .max),
            from: world.osd(0))
        #expect(world.map.upOSDCount == 2)
        #expect(world.environment.failure == nil)
    }

    @Test func `older clients all get a new map in the same older encoding`() throws {
        let (monitor, _) = try OSDMapCluster.pacificRich()
        var message = try monitor.services.osdMaps.publisher.buildLatestFullMap()
        let alone = message.encodedPayload(features: .nautilus).front
        #expect(alone != message.encodedPayload(features: .all).front)
        message.forms = OSDMapForms()
        for _ in 0..<2 { #expect(message.encodedPayload(features: .nautilus).front == alone) }
    }

    @Test func `an OSD without a feature blocks it, even before its change is committed`() throws {
        let world = try OSDCluster(osds: 2)
        let service = world.monitor.services.osdMaps
        try service.checkClusterFeatures(.serverPacific)
        service.drafts.add { $0.withXInfo(of: 1, in: service.pending.next) { $0.features = 1 } }
        let error = #expect(throws: CommandError.self) { try service.checkClusterFeatures(.serverPacific) }
        #expect(error?.status.hasSuffix("unsupported by: osd.1") == true)
    }

    @Test func `an OSD with a blank address does not boot`() throws {
        let world = try OSDCluster(osds: 0)
        _ = try world.monitor.ask("osd new", ["uuid": .string("\(OSDCluster.uuid(0))")])
        world.osd(0).addresses = try #require(EntityAddressVector("[v2:0.0.0.0:6800/7]"))
        try world.boot(0)
        #expect(world.map.isDown(0))
    }

    @Test func `fencing a daemon overrides a pending removal from the blocklist`() throws {
        let world = try OSDCluster(osds: 1)
        let text = "10.0.0.1:0/5"
        let address = try #require(EntityAddress(text))
        _ = try world.monitor.ask("osd blocklist", ["blocklistop": "add", "addr": .string(text)])
        world.monitor.turn {
            world.monitor.execute(
                CommandArguments(prefix: "osd blocklist", ["blocklistop": "rm", "addr": .string(text)]),
                session: world.osd(0)
            ) { _ in }
            world.monitor.services.osdMaps.blocklist(
                EntityAddressVector([address]), until: world.environment.now.advanced(by: .seconds(100)),
                with: world.monitor.services.managers)
        }
        try world.environment.advance(by: .seconds(2))
        #expect(world.map.blocklist.contains(address.with(kind: .any)))
    }
}
