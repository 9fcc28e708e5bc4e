import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct ClusterLogDeliveryTests {
    private func line(_ number: Int) -> LogEntry {
        LogEntry(sequence: UInt64(number), priority: .info, message: "line \(number)", channel: "cluster")
    }

    /// A cluster whose last two log versions have one line each.
    private func cluster(_ settings: [String: String] = [:]) throws -> ServiceBench {
        let bench = try ServiceBench(.quincy, settings)
        for number in 1...2 {
            bench.services.log.add(line(number))
            try bench.commit(bench.services.log)
        }
        bench.effects = []
        return bench
    }

    @Test(arguments: [0, 1, 2] as [UInt64])
    func `a subscriber gets the versions that it lacks, and a warning only about trimmed ones`(
        _ behind: UInt64
    ) throws {
        let bench = try cluster()
        let log = bench.services.log
        let last = log.lastCommitted
        log.firstCommitted = last - 1
        let session = ServiceBench.session()
        session.subscribe(to: "log-info", Subscription(next: last - behind, isOneTime: false))
        log.checkSubscriptions(of: session)
        let all = ["skipped log messages from \(last - 2) to \(last - 1)", "line 1", "line 2"]
        #expect(bench.sent(MLog.self).flatMap(\.entries).map(\.message) == Array(all.suffix(Int(behind) + 1)))
        #expect(session.subscriptions["log-info"]?.next == last + 1)
    }

    @Test func `a subscription waits for the first version`() throws {
        let lone = try LoneService(as: .leader) { LogService(context: $0) { 0 } }
        let session = ServiceBench.session()
        let subscription = Subscription(next: 0, isOneTime: true)
        session.subscribe(to: "log-info", subscription)
        lone.service.checkSubscriptions(of: session)
        #expect(session.subscriptions["log-info"] == subscription)
    }

    @Test func `a line that is sent twice before its commit is logged once`() throws {
        let bench = try cluster()
        let log = bench.services.log
        #expect([log.add(line(3)), log.add(line(3))] == [true, false])
        #expect(log.pending == [line(3)])
    }

    @Test func `a full batch still waits for a configured proposal interval`() throws {
        let bench = try cluster(["paxos_propose_interval": "2"])
        for number in 0..<LogService.mostLinesAtOnce { bench.services.log.add(line(number + 3)) }
        #expect(bench.services.log.proposalDelay() == .seconds(2))
    }

    @Test func `shutdown cancels the sending of lines, and records the last written version`() throws {
        let bench = try cluster()
        let log = bench.services.log
        for number in 3...4 { log.append([line(number)], canWait: true) }
        log.shutDown()
        try bench.environment.advance(by: .seconds(6))
        #expect(log.pending == [])
        #expect(bench.writtenFiles == ["external_log_to: \(log.lastCommitted)\n"])
    }

    @Test func `a missing version that no summary covers is an error`() throws {
        let bench = try cluster()
        let log = bench.services.log
        let missing = log.lastCommitted + 1
        try bench.store { $0.put(.lastCommitted(log.name), version: missing) }
        let error = #expect(throws: (any Error).self) { try log.refresh() }
        #expect(error.map { "\($0)" }?.contains("logm/\(missing) is not in the store") == true)
    }

    @Test(arguments: [(900, 500), (400, 400)] as [(UInt64, UInt64)])
    func `a trim keeps the versions that the stored summary does not cover`(summary: UInt64, target: UInt64)
        throws
    {
        let bench = try cluster()
        let log = bench.services.log
        log.lastCommitted = 1000
        try bench.store { $0.put(StoreKey(log.name, StoreKeyName.fullLatest), version: summary) }
        #expect(try log.trimTarget() == target)
    }

    @Test func `a missing version that the summary covers only leaves a gap in the log files`() throws {
        let bench = try ServiceBench(.pacific)
        let log = bench.services.log
        let reader = LogService(context: bench.context) { 0 }
        try reader.refresh()
        let missing = log.lastCommitted + 1
        for number in 1...2 {
            log.add(line(number))
            try bench.commit(log)
        }
        try bench.store { $0.erase(log.name, String(missing)) }
        try reader.refresh()
        #expect(reader.summary.version == log.lastCommitted)
        #expect(
            bench.environment.lines.contains(
                "logm/\(missing) is not in the store, so the log files lack its lines"))
    }
}
