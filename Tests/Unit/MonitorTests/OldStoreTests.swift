import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import StoreModel
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// If OSDs have newer maps than the monitors, the store is outdated and must not make the OSDs delete pools.
@Suite struct OldStoreTests {

    private func beacon(_ epoch: UInt32) -> MOSDBeacon {
        var message = MOSDBeacon()
        message.paxos.version = UInt64(epoch)
        return message
    }

    private func health(_ world: OSDCluster) throws -> String {
        String(buffer: try world.monitor.ask("health", ["detail": "detail"]).output)
    }

    @Test func `osdmap updates are frozen when an OSD has seen a later epoch, until an operator allows them`()
        throws
    {
        let world = try OSDCluster(osds: 2)
        let epoch = world.map.epoch
        try world.tell(beacon(epoch + 5), from: world.osd(1), wait: .seconds(20))
        #expect(try world.monitor.ask("osd set", ["key": .string("noout")]).code == -1)
        // Another OSD's request must wait.
        try world.boot(0)
        #expect(world.map.epoch == epoch)
        let text = try health(world)
        #expect(text.contains("MON_STORE_OLD"), "\(text)")
        #expect(text.contains("osd.1 has seen OSD map \(epoch + 5), the monitors' newest is \(epoch)"))

        _ = try world.monitor.ask(
            "config set", ["who": "mon", "name": "mon_osd_map_may_be_old", "value": "true"])
        try world.environment.advance(by: .seconds(10))
        for flag in ["noout", "noin", "noup", "norebalance", "norecover"] {
            _ = try world.monitor.ask("osd set", ["key": .string(flag)])
        }
        try world.environment.advance(by: .seconds(20))
        #expect(world.map.epoch >= epoch + 5)
        #expect(!(try health(world).contains("MON_STORE_OLD")))
    }

    @Test func `an OSD with a different map for an epoch that no OSD has fetched gets no full map`() throws {
        let world = try OSDCluster(osds: 2)
        let service = world.monitor.services.osdMaps
        let epoch = world.map.epoch
        // Simulate a restart from an old copy of the store, which the cluster has since diverged from.
        service.storeGuard = StaleStoreGuard(service: service)
        for flag in ["noout", "noin", "norecover"] {
            _ = try world.monitor.ask("osd set", ["key": .string(flag)])
        }
        let stored = try #require(try world.environment.store.value(of: UnseenEpochs.key))
        #expect(String(buffer: stored) == "\(epoch + 1)-\(epoch + 3)")
        service.storeGuard = StaleStoreGuard(service: service)
        try service.storeGuard.loadUnseen()

        service.storeGuard.noteContact(world.osd(0), with: UInt64(epoch))
        service.storeGuard.noteContact(world.osd(1), with: UInt64(epoch + 2))
        func ask(_ osd: Int32, from first: UInt32) throws -> [any CephMessage] {
            try world.tell(
                MMonGetOSDMap(fullFirst: first, fullLast: first + 1), from: world.osd(osd), wait: .seconds(20)
            )
        }
        #expect(try ask(0, from: epoch + 1).contains { $0 is MOSDMap })
        #expect(!(try health(world).contains("MON_STORE_OLD")))
        #expect(try ask(1, from: epoch + 3).isEmpty)
        #expect(try health(world).contains("osd.1 has a different osdmap e\(epoch + 2) from the monitors"))
        #expect(try world.monitor.ask("osd set", ["key": .string("noup")]).code == -1)

        _ = try world.monitor.ask(
            "config set", ["who": "mon", "name": "mon_osd_map_may_be_old", "value": "true"])
        world.environment.sent = []
        try world.environment.advance(by: .seconds(10))
        #expect(world.environment.sent.contains { $0.message.body is MOSDMap })
        #expect(!(try health(world).contains("MON_STORE_OLD")))
    }

    @Test func `an OSD that has seen only committed epochs changes nothing`() throws {
        let world = try OSDCluster(osds: 2)
        let epoch = world.map.epoch
        try world.tell(beacon(epoch), from: world.osd(1), wait: .seconds(20))
        _ = try world.monitor.ask("osd set", ["key": .string("noout")])
        #expect(world.map.epoch > epoch)
        #expect(!(try health(world).contains("MON_STORE_OLD")))
    }
}
