import CephCluster
import CephEncoding
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The versions of the cluster log.
@Suite struct LogVersionTests {
    @Test(arguments: [CephRelease.pacific, .tentacle])
    func `lines are found by the version that added them`(_ release: CephRelease) throws {
        let (monitor, environment) = try StubMonitor.newCluster(release: release)
        let log = monitor.services.log
        func write(_ text: String) throws {
            _ = try monitor.ask("log", ["logtext": .strings([text])])
            try environment.advance(by: .seconds(5))
        }
        try write("first")
        let version = log.lastCommitted
        try write("second")
        let written = { (line: LogEntry) in ["first", "second"].contains(line.message) }
        #expect(try log.lines(after: 0).filter(written).map(\.message) == ["first", "second"])
        #expect(try log.lines(after: version).filter(written).map(\.message) == ["second"])
        #expect(try log.lines(after: log.lastCommitted).isEmpty)
        #expect(try log.lines(after: .max).isEmpty)
    }

    @Test(arguments: [CephRelease.pacific, .tentacle])
    func `a version's lines are sorted by time, and equal times by arrival`(_ release: CephRelease) throws {
        let (monitor, environment) = try StubMonitor.newCluster(release: release)
        let log = monitor.services.log
        _ = try monitor.ask("log", ["logtext": .strings(["first"])])
        try environment.advance(by: .seconds(10))
        let version = log.lastCommitted
        var line = try #require(try log.lines(after: 0).last)
        for (text, seconds) in [("c", 9), ("a", 5), ("d", 9), ("b", 5)] {
            (line.message, line.stamp) = (text, UTime(seconds: UInt32(seconds)))
            log.addAnyway(line)
        }
        log.proposeNow()
        try environment.advance(by: .seconds(1))
        #expect(try log.lines(after: version).map(\.message).starts(with: ["a", "b", "c", "d"]))
    }
}
