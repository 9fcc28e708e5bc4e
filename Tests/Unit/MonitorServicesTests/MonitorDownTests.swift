import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes
import MonitorServices
import TestClusters
import Testing

@Suite struct MonitorDownTests {
    @Test func `a leader that has just started gives the other monitors time to join`() throws {
        let options = MonitorOptions(["mon_down_mkfs_grace": "0", "mon_down_uptime_grace": "30"])
        let (monitor, environment) = try StubMonitor.newCluster(options: options, release: .reef)
        try #require(try monitor.ask("mon add", ["name": "b", "addr": "10.0.0.2"]).code == 0)
        for isReported in [false, true] {
            try environment.advance(by: .seconds(25))
            #expect((monitor.services.health.report.checks.checks["MON_DOWN"] != nil) == isReported)
        }
    }

    @Test func `a monitor that was just added has time to join`() throws {
        let options = MonitorOptions([
            "mon_down_mkfs_grace": "0", "mon_down_uptime_grace": "0", "mon_down_added_grace": "30",
        ])
        let (monitor, environment) = try StubMonitor.newCluster(options: options, release: .tentacle)
        try monitor.run("mon add", ["name": "b", "addr": "10.0.0.2"])
        for isReported in [false, true] {
            try environment.advance(by: .seconds(25))
            #expect((monitor.services.health.report.checks.checks["MON_DOWN"] != nil) == isReported)
        }
    }
}
