import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct ManagerServiceTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }
    private var map: MgrMap { monitor.services.managers.map }

    init() throws { cluster = try OSDCluster(osds: 0, release: .tentacle) }

    private func beacon(_ gid: UInt64, modules: [ModuleInfo] = []) throws {
        var beacon = MMgrBeacon(
            gid: gid, name: "m\(gid)", fsid: monitor.monmap.fsid, metadata: ["hostname": "h\(gid)"])
        beacon.modules = modules
        try cluster.tell(beacon, from: cluster.session(EntityName(.mgr, Int64(gid)), EntityAddressVector()))
    }

    @Test func `a standby that becomes active is no standby any more, and keeps its metadata`() throws {
        try monitor.run("mgr set", ["var": "down", "val": "true"])
        try beacon(1)
        #expect(map.activeGID == 0)
        #expect(map.standbys.keys == [1])
        try monitor.run("mgr set", ["var": "down", "val": "false"])
        for gid: UInt64 in [1, 2] { try beacon(gid) }
        try cluster.environment.advance(by: .seconds(6))
        #expect(map.activeGID == 1)
        #expect(map.standbys.keys == [2])
        let metadata = try monitor.output("mgr metadata", ["format": "json"])
        #expect(metadata == #"[{"name":"m1","hostname":"h1"},{"name":"m2","hostname":"h2"}]"#)
    }

    @Test func `a module that cannot run is enabled only by force`() throws {
        var module = ModuleInfo(name: "broken")
        module.canRun = false
        module.errorText = "no library"
        try beacon(1, modules: [module])
        #expect(
            try monitor.refusal("mgr module enable", ["module": "broken"])?.contains("no library") == true)
        try monitor.run("mgr module enable", ["module": "broken", "force": true])
        #expect(map.modules.contains("broken"))
    }
}
