import ArgumentParser
import DatabaseReader
import Foundation
import Messenger
import NIOPosix

/// Many clients that log in, at our monitor or Ceph's.
struct LoginBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logins",
        abstract:
            "Times client authentication, one at a time and all at once as after a network failure.",
        discussion: """
            Each client connects, authenticates, fetches the monmap, and stays until all have done so.

              monbench logins test/ceph.conf --clients 5000 --pid-file test/mon.a.pid
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var login: Login

    @Option(help: "Clients in each of the two runs.")
    var clients = 1000

    /// Thousands of clients wait for the two threads of this program, which is no reason to give up on the monitor.
    @Option(
        help: "Timeout in seconds before a client abandons its first attempt and reconnects (librados: 3).")
    var patience = 60

    @Option(help: "Pid file of the cluster's only monitor, to measure its CPU time.")
    var pidFile: String?

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        guard (1...20_000).contains(clients) else { throw ValidationError("--clients takes 1 to 20000") }
        guard (1...3600).contains(patience) else { throw ValidationError("--patience takes 1 to 3600") }
    }

    func run() async throws {
        let process = try pidFile.map { try MonitorProcess(pidFile: $0) }
        try Self.allowSockets(clients)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        var target = try await login.target(conf, group)
        target.huntInterval = .seconds(Int64(patience))
        var runs: [LoginRun] = []
        for (name, atOnce) in [("in turn", 1), ("at once", clients)] {
            let all = (0..<clients).map { _ in MonClient(group: group, configuration: target) }
            runs.append(try await LoginRun(name, all, atOnce: atOnce, process))
            for client in all { await client.shutdown() }
            // The monitor's work on those who leave is not to count for the next run.
            try await Task.sleep(for: .milliseconds(200) + .microseconds(200) * clients)
        }
        print(format == .json ? try LoginRun.json(runs) : LoginRun.table(runs))
    }

    private static func allowSockets(_ count: Int) throws {
        let needed = count + 100
        guard let limit = OpenFileLimit.raise(to: needed), limit < needed else { return }
        throw BenchError(
            "\(count) clients need \(needed) open files, but the limit is \(limit); raise `ulimit -Hn`")
    }
}

/// How long clients have waited for their logins, and what these have cost the monitor.
private struct LoginRun {
    private var waits: BenchResult
    private let processorMilliseconds: Double?

    init(_ name: String, _ clients: [MonClient], atOnce: Int, _ process: MonitorProcess?) async throws {
        let (began, before) = (ContinuousClock.now, process?.processorMilliseconds)
        waits = try await withThrowingTaskGroup(of: Duration.self) { logins in
            var waits = BenchResult(name: name, proposers: 0)
            for (number, client) in clients.enumerated() {
                if number >= atOnce, let wait = try await logins.next() { waits.record(wait) }
                logins.addTask { try await ContinuousClock().measure { try await client.connect() } }
            }
            for try await wait in logins { waits.record(wait) }
            return waits
        }
        waits.elapsed = ContinuousClock.now - began
        let after = process?.processorMilliseconds
        processorMilliseconds = before.flatMap { before in after.map { ($0 - before) / Double(clients.count) }
        }
    }

    static func table(_ runs: [LoginRun]) -> String {
        let rows = runs.map { run in
            let waits = run.waits
            return waits.name
                + String(
                    format: " %8d %11.0f %9.2f %9.2f %9.2f", Int(waits.count), waits.perSecond,
                    waits.percentile(50),
                    waits.percentile(99), waits.maximum)
                + (run.processorMilliseconds.map { String(format: " %15.3f", $0) } ?? "")
        }
        let last = runs.contains { $0.processorMilliseconds != nil } ? "        CPU time" : ""
        let head = ["milliseconds", "", "          logins  per second    median       p99       max" + last]
        return (head + rows).joined(separator: "\n")
    }

    static func json(_ runs: [LoginRun]) throws -> String {
        let rows = runs.map { run in
            var row: [String: Any] = [
                "name": run.waits.name, "logins": run.waits.count, "per_second": run.waits.perSecond,
                "p50_ms": run.waits.percentile(50), "p99_ms": run.waits.percentile(99),
                "max_ms": run.waits.maximum,
            ]
            row["processor_ms"] = run.processorMilliseconds
            return row
        }
        let data = try JSONSerialization.data(
            withJSONObject: ["runs": rows], options: [.prettyPrinted, .sortedKeys])
        return String(decoding: data, as: UTF8.self)
    }
}
