import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests how the monitor interprets a returning OSD's superblock. Marking it lost makes the other OSDs
/// continue without its writes.
@Suite struct ReturningOSDTests {

    /// OSD 0 goes down and sends a superblock as its release writes it.
    private func bringBack(
        release: CephRelease, change: (inout OSDSuperblock) -> Void,
        edit: (ByteBuffer) -> ByteBuffer = { $0 }
    ) throws -> OSDMap {
        let world = try OSDCluster(osds: 3, release: release)
        _ = try world.monitor.ask("osd down", ["ids": .strings(["0"])])
        #expect(world.map.isDown(0))
        var block = OSDSuperblock()
        block.clusterFSID = world.monitor.monmap.fsid
        block.osdFSID = OSDCluster.uuid(0)
        block.whoami = 0
        block.currentEpoch = world.map.epoch - 1
        change(&block)
        let bytes = edit(CephEncoder.encode(block, features: .all(of: release), level: release))
        let message = MOSDBoot(
            paxos: PaxosServiceHeader(version: UInt64(world.map.epoch)),
            superblock: try CephDecoder.decode(OSDSuperblock.self, from: bytes, named: "superblock"),
            heartbeatBackAddresses: OSDCluster.addresses(0, 7200),
            clusterAddresses: OSDCluster.addresses(0, 6804),
            bootEpoch: 0, heartbeatFrontAddresses: OSDCluster.addresses(0, 7204),
            features: CephFeatures.all(of: release).rawValue)
        try world.tell(message, from: world.osd(0))
        #expect(world.map.isUp(0))
        return world.map
    }

    @Test(arguments: [.pacific, .reef, .tentacle] as [CephRelease])
    func `an OSD that has maps is not lost, and keeps the interval in which it was clean`(
        _ release: CephRelease
    ) throws {
        let map = try bringBack(release: release) {
            ($0.oldestMap, $0.newestMap, $0.mounted, $0.cleanThrough) = (1, 9, 4, 8)
        }
        #expect(map.osdInfos[0].lostAt == 0)
        #expect(map.osdInfos[0].lastCleanBegin == 4 && map.osdInfos[0].lastCleanEnd == 8)
    }

    @Test(arguments: [.pacific, .reef, .tentacle] as [CephRelease])
    func `an OSD without any map has lost its data`(_ release: CephRelease) throws {
        #expect(try bringBack(release: release) { _ in }.osdInfos[0].lostAt > 0)
    }

    @Test func `an OSD that describes its maps in an unknown encoding is not lost`() throws {
        let map = try bringBack(release: .tentacle) { _ in
        } edit: { bytes in
            // Version 12, with one extra field.
            var newer = bytes
            newer.setInteger(12 as UInt8, at: newer.readerIndex)
            let length = newer.getInteger(at: newer.readerIndex + 2, endianness: .little, as: UInt32.self)
            newer.setInteger((length ?? 0) + 4, at: newer.readerIndex + 2, endianness: .little)
            newer.writeInteger(77 as UInt32, endianness: .little)
            return newer
        }
        #expect(map.osdInfos[0].lostAt == 0)
    }
}
