import ArgumentParser
import ByteText
import DatabaseReader
import Messenger
import NIOCore
import NIOPosix

/// `monbench logins`: measures the authentication of many clients.
struct LoginBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logins",
        abstract:
            "Times client authentication, one at a time and all at once as after a network failure.",
        discussion: """
            Each client connects, authenticates, fetches the monmap, and stays connected until the run ends.

              monbench logins test/ceph.conf --clients 5000 --pid-file test/mon.a.pid
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var credentials: Credentials

    @Option(help: "Clients in each of the two runs.")
    var clients = 1000

    /// The default is long because thousands of clients share this program's two threads, which delays them.
    @Option(
        help: ArgumentHelp(
            "Timeout before a client abandons its first attempt and reconnects (librados: 3).",
            valueName: "seconds"))
    var timeout = 60

    @Option(help: "Pid file of the cluster's only monitor, to measure its CPU time.")
    var pidFile: String?

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        guard (1...20_000).contains(clients) else { throw ValidationError("--clients takes 1 to 20000") }
        guard (1...3600).contains(timeout) else { throw ValidationError("--timeout takes 1 to 3600") }
    }

    func run() async throws {
        let process = try pidFile.map { try MonitorProcess(pidFile: $0) }
        try Self.allowSockets(clients)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        var target = try await credentials.target(conf, group)
        target.huntInterval = .seconds(Int64(timeout))
        var runs: [LoginRun] = []
        for (name, atOnce) in [("in turn", 1), ("at once", clients)] {
            let all = (0..<clients).map { _ in MonClient(group: group, configuration: target) }
            runs.append(try await LoginRun(name, all, atOnce: atOnce, process))
            for client in all { await client.shutdown() }
            // Let the monitor close these sessions, so that this work does not count towards the next run.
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

/// The authentication latencies of one run, and the monitor's CPU time per client.
private struct LoginRun {
    private var latencies: BenchResult
    private let cpuMilliseconds: Double?

    init(_ name: String, _ clients: [MonClient], atOnce: Int, _ process: MonitorProcess?) async throws {
        let (began, before) = (ContinuousClock.now, process?.cpuMilliseconds)
        latencies = try await withThrowingTaskGroup(of: Duration.self) { logins in
            var latencies = BenchResult(name: name, proposers: 0)
            for (number, client) in clients.enumerated() {
                if number >= atOnce, let latency = try await logins.next() { latencies.record(latency) }
                logins.addTask { try await ContinuousClock().measure { try await client.connect() } }
            }
            for try await latency in logins { latencies.record(latency) }
            return latencies
        }
        latencies.elapsed = ContinuousClock.now - began
        let after = process?.cpuMilliseconds
        cpuMilliseconds = before.flatMap { before in after.map { ($0 - before) / Double(clients.count) }
        }
    }

    static func table(_ runs: [LoginRun]) -> String {
        let rows = runs.map { run in
            let latencies = run.latencies
            var cells = [
                latencies.name, "\(latencies.count)".rightAligned(8), latencies.perSecond.fixed(0, width: 11),
            ]
            for time in [latencies.percentile(50), latencies.percentile(99), latencies.maximum] {
                cells.append(time.fixed(2, width: 9))
            }
            if let time = run.cpuMilliseconds { cells.append(time.fixed(3, width: 15)) }
            return cells.joined(separator: " ")
        }
        let last = runs.contains { $0.cpuMilliseconds != nil } ? "        CPU time" : ""
        let head = ["times in ms", "", "         clients  per second    median       p99       max" + last]
        return (head + rows).joined(separator: "\n")
    }

    /// One run in the JSON output. Scripts depend on its keys.
    private struct Row: Encodable {
        let name: String
        let logins: UInt64
        let perSecond, p50Ms, p99Ms, maxMs: Double
        let processorMs: Double?
    }

    static func json(_ runs: [LoginRun]) throws -> String {
        let rows = runs.map { run in
            let latencies = run.latencies
            return Row(
                name: latencies.name, logins: latencies.count, perSecond: latencies.perSecond,
                p50Ms: latencies.percentile(50), p99Ms: latencies.percentile(99), maxMs: latencies.maximum,
                processorMs: run.cpuMilliseconds)
        }
        return try jsonText(["runs": rows])
    }
}
