import CephCluster
import CephEncoding
import CephPlacement
import ClusterRecovery
import DamagedStores
import MonitorStore
import NIOCore
import StoreCheck
import Testing

/// Before rebooting a host with encrypted disks, an operator must know whether their keys were rescued.
@Suite struct RescuedDiskKeyTests {
    private func rescue(_ store: DamagedStore, gaps: [StoreGap] = []) throws -> Rescue {
        var inputs = Rescue.Inputs()
        inputs.old = [try StoreSource(name: "old", store.store, gaps: gaps)]
        inputs.members = [("a", nil)]
        return try Rescue(inputs)
    }

    @Test func `An encrypted OSD whose disk key is gone is named`() throws {
        let damaged = try DamagedStore()
        let map = try rescue(damaged).osdMap
        let osd = try #require(map.osdNumbers.first(where: map.exists))
        let uuid = "\(map.osdUUIDs[Int(osd)])"
        let latest = try #require(try damaged.store.version("auth", "full_latest"))
        for key in try damaged.store.keys(of: "auth") {
            if let version = UInt64(key), version > latest { damaged.erase("auth", key) }
        }
        try damaged.edit("auth", "full_\(latest)", as: AuthFull.self) {
            $0.keys.secrets[AuthEntityName(.client, "osd-lockbox.\(uuid)")] = EntityAuth()
        }
        let rescue = try rescue(damaged)
        #expect(rescue.lockedOSDs == ["osd.\(osd)"])
        #expect(rescue.losses.contains { $0.what.contains("disk keys of osd.\(osd)") })
        damaged["mon_config_key", "dm-crypt/osd/\(uuid)/luks"] = .init(string: "key")
        #expect(try self.rescue(damaged).lockedOSDs.isEmpty)
    }

    @Test func `If parts are unreadable, the disk keys are not reported as complete`() throws {
        let gap = StoreGap(reason: "a block is damaged", after: nil, before: nil)
        let rescue = try rescue(try DamagedStore(), gaps: [gap])
        let extent = rescue.findings.first { $0.part.hasPrefix("configuration") }?.extent
        #expect(extent?.contains("perhaps") == true, "\(extent ?? "")")
        #expect(rescue.losses.contains { $0.meaning.contains("do not reboot") })
    }
}
