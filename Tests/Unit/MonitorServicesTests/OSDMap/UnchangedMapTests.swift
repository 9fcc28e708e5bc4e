import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import MonitorServices

/// Messages of OSDs and clients that are answered without a new epoch, next to those that need one.
@Suite struct UnchangedMapTests {
    private let world: OSDCluster
    private var fsid: CephUUID { world.monitor.monmap.fsid }

    init() throws {
        world = try OSDCluster(osds: 2)
        _ = try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(1)])
        try world.environment.advance(by: .seconds(10))
    }

    private func bootMessage(_ change: (inout MOSDBoot) -> Void = { _ in }) -> MOSDBoot {
        var message = MOSDBoot(
            clusterAddresses: OSDCluster.addresses(0, 6804), features: CephFeatures.all.rawValue)
        message.superblock.clusterFSID = fsid
        message.superblock.osdFSID = OSDCluster.uuid(0)
        message.superblock.whoami = 0
        message.superblock.currentEpoch = world.map.epoch - 1
        message.paxos.version = UInt64(world.map.epoch)
        change(&message)
        return message
    }

    /// Whether the OSD is sent maps. The message must not change the map.
    private func isAnsweredWithMaps(_ message: any CephMessage) throws -> Bool {
        let epoch = world.map.epoch
        let replies = try world.tell(message, from: world.osd(0))
        #expect(world.map.epoch == epoch)
        return replies.contains { $0 is MOSDMap }
    }

    private func markDown() throws { _ = try world.monitor.ask("osd down", ["ids": .strings(["0"])]) }

    @Test func `a boot from before the OSD was last up gets the newer maps`() throws {
        try markDown()
        #expect(try isAnsweredWithMaps(bootMessage { $0.paxos.version = 1 }))
    }

    @Test func `a boot under noup gets the newer maps`() throws {
        try markDown()
        _ = try world.monitor.ask("osd set", ["key": "noup"])
        #expect(try isAnsweredWithMaps(bootMessage()))
    }

    @Test func `a crimson OSD, and one with another UUID, stay down`() throws {
        try markDown()
        #expect(try !isAnsweredWithMaps(bootMessage { $0.metadata = ["osd_type": "crimson"] }))
        #expect(world.environment.clusterLog.contains { $0.message.contains("crimson") })
        #expect(try !isAnsweredWithMaps(bootMessage { $0.superblock.osdFSID = OSDCluster.uuid(7) }))
    }

    @Test func `an OSD can declare itself dead only once it is down`() throws {
        let message = MOSDMarkMeDead(fsid: fsid, targetOSD: 0, epoch: world.map.epoch - 1)
        #expect(try isAnsweredWithMaps(message))
        try markDown()
        let epoch = world.map.epoch
        try world.tell(message, from: world.osd(0))
        #expect(world.map.epoch == epoch + 1)
    }

    @Test func `an OSD gets the purged snapshots of the epochs that it asks for`() throws {
        let service = world.monitor.services.osdMaps
        try world.tell(MRemoveSnaps(snaps: [1: [2, 4], 9: [1]]), from: world.osd(0))
        #expect(world.map.pools.keys == [1])
        let epochs = try [2, 4].map { (snap: UInt64) in
            var purged = SnapIntervalSet()
            purged.insert(snap)
            service.changeWithoutRequest { try service.snapshots.takePurgedSnaps([1: purged]) }
            try world.environment.advance(by: .seconds(1))
            return world.map.epoch
        }
        let replies = try world.tell(MMonGetPurgedSnaps(start: 1, last: epochs[0]), from: world.osd(0))
        let reply = try #require(replies.first as? MMonGetPurgedSnapsReply)
        #expect(reply.purgedSnaps.keys == [epochs[0]])
        #expect(reply.last == epochs[1])
    }

    @Test func `statistics are given only for this cluster and its pools`() throws {
        let other = CephUUID(high: 1, low: 2)
        let requests: [any CephMessage] = [
            MStatfs(fsid: fsid), MStatfs(fsid: fsid, dataPool: 1), MGetPoolStats(fsid: fsid, pools: ["p"]),
            MStatfs(fsid: fsid, dataPool: 9), MStatfs(fsid: other), MGetPoolStats(fsid: other),
        ]
        let counts = try requests.map { try world.tell($0, from: world.osd(0)).count }
        #expect(counts == [1, 1, 1, 0, 0, 0])
    }

    @Test func `a PG may have one upmap pair for each replica`() throws {
        _ = try world.monitor.ask("osd set-require-min-compat-client", ["version": "luminous"])
        func status(pairs: Int) throws -> String {
            let osds = Array(repeating: [0, 1], count: pairs).flatMap(\.self)
            return try world.monitor.ask(
                json: #"{"prefix": "osd pg-upmap-items", "pgid": "1.0", "id": \#(osds)}"#
            ).status
        }
        #expect(try status(pairs: 3) == "num of osd pairs (3) > pool size (2)")
        #expect(try !status(pairs: 2).hasPrefix("num of osd pairs"))
    }

    @Test(arguments: [false, true])
    func `an OSD that stops is marked down unless nodown is set, and is acknowledged once`(isHeldUp: Bool)
        throws
    {
        if isHeldUp { _ = try world.monitor.ask("osd set", ["key": "nodown"]) }
        let message = MOSDMarkMeDown(
            fsid: fsid, targetOSD: 0, targetAddresses: OSDCluster.addresses(0, 6800),
            epoch: world.map.epoch - 1,
            requestAck: true)
        #expect(try world.tell(message, from: world.osd(0)).count { $0 is MOSDMarkMeDown } == 1)
        #expect(world.map.isUp(0) == isHeldUp)
        #expect(try isAnsweredWithMaps(message) == !isHeldUp)
    }
}
