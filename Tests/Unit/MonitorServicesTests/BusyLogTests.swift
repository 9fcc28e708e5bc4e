import CephCluster
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct BusyLogTests {
    @Test func `a few log lines wait to be batched, and many are committed at once`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        let log = monitor.services.log
        _ = try monitor.ask("log", ["logtext": .strings(["first"])])
        try environment.advance(by: .seconds(10))
        let version = log.lastCommitted
        func write(_ count: Int) throws {
            monitor.turn { for number in 0..<count { monitor.clusterLog(.info, "line \(number)") } }
            try environment.advance(by: .milliseconds(1))
        }
        try write(LogService.mostLinesAtOnce - 1)
        #expect(log.lastCommitted == version)
        try write(1)
        #expect(log.lastCommitted == version + 1 && log.pending.isEmpty)
    }

    @Test func `a line that is written during the log's own commit is kept`() throws {
        let (monitor, environment) = try StubMonitor.newCluster()
        try environment.advance(by: .seconds(6))
        environment.holdsWrites = true
        monitor.clusterLog(.info, "first")
        monitor.services.log.proposeNow()
        try #require(monitor.services.log.isProposing)
        monitor.clusterLog(.info, "second")
        environment.holdsWrites = false
        try environment.advance(by: .seconds(3))
        #expect(environment.clusterLog.map(\.message).contains(["first", "second"]))
    }
}
