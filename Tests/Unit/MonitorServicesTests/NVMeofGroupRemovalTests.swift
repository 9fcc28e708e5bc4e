import CephCluster
import CephEncoding
import TestClusters
import Testing

@testable import MonitorServices

struct NVMeofGroupRemovalTests {
    @Test func `a group leaves the map with its last gateway`() throws {
        let (monitor, environment) = try StubMonitor.newCluster(release: .tentacle)
        _ = try monitor.ask("nvme-gw create", ["id": "a", "pool": "rbd", "group": "g"])
        #expect(monitor.services.gateways.map.groups.count == 1)
        _ = try monitor.ask("nvme-gw delete", ["id": "a", "pool": "rbd", "group": "g"])
        try environment.advance(by: .seconds(60))
        #expect(monitor.services.gateways.map.groups.isEmpty)
    }
}
