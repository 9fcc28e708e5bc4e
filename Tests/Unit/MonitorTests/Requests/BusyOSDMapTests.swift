import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests that periodic work is neither skipped nor lost while the osdmap is changing.
@Suite struct BusyOSDMapTests {
    private let monitor: Monitor
    private let environment: TestEnvironment

    init() throws { (monitor, environment) = try TestEnvironment.newCluster() }

    @Test func `An osdmap tick that a proposal prevents runs after the commit`() throws {
        let command = #"{"prefix":"osd blocklist","blocklistop":"add","addr":"10.0.0.1:0/1","expire":1.0}"#
        try #require(try monitor.ask(json: command).code == 0)
        try environment.advance(by: .seconds(2))
        try #require(!monitor.osdMap.blocklist.isEmpty)
        try monitor.tickDuringOSDMapProposal()
        #expect(monitor.osdMap.blocklist.isEmpty)
    }

    /// The proposal takes five seconds, in which it may have delayed a beacon.
    @Test(arguments: [(29, false), (100, true)])
    func
        `A silent manager is dropped as soon as the osdmap is writeable, unless the monitor caused the silence`(
            silence: Int, isDropped: Bool
        ) throws
    {
        let managers = monitor.services.managers
        try monitor.startManager(named: "x")
        try #require(managers.map.activeName == "x")
        managers.lastBeacons[managers.map.activeGID] = managers.context.quorum.time - .seconds(silence)
        try monitor.tickDuringOSDMapProposal()
        #expect((managers.map.activeGID == 0) == isDropped)
    }

    @Test func `A silent MDS is removed as soon as the osdmap is writeable`() throws {
        let cluster = try FileSystemCluster()
        for number: UInt64 in [11, 12] { try cluster.beacon(try cluster.server(number), .boot) }
        let now = cluster.service.context.quorum.time
        cluster.service.lastBeacons[11]?.time = now - .seconds(100)
        cluster.service.lastBeacons[12]?.time = now
        try #require(cluster.map.roles.count == 2)
        try cluster.monitor.tickDuringOSDMapProposal()
        #expect(Array(cluster.map.roles.keys) == [12])
    }

    @Test func `An osdmap commit does not discard health checks that wait to be proposed`() throws {
        let command = #"{"prefix":"config set","who":"mon","name":"mon_osd_down_out_interval","value":"0"}"#
        try #require(try monitor.ask(json: command).code == 0)
        let health = monitor.services.health
        try #require(health.report.checks.checks["OSD_NO_DOWN_OUT_INTERVAL"] == nil)
        try monitor.tickDuringOSDMapProposal()
        try environment.advance(by: .seconds(2))
        #expect(health.report.checks.checks["OSD_NO_DOWN_OUT_INTERVAL"] != nil)
    }
}
