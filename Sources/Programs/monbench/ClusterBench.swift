import ArgumentParser
import Glibc
import Messenger
import NIOCore
import NIOPosix
import SystemSupport

/// The common options of the commands that load a cluster.
struct ClusterOptions: ParsableArguments {
    @OptionGroup var credentials: Credentials

    @Option(help: "Numbers of clients, with one run for each.")
    var clients: String = "1,32"

    @Option(help: "Commands in each run.")
    var commands: Int = 2000

    @Option(help: "Duration of each run in seconds; overrides --commands.")
    var seconds: Int?

    @Option(help: "Extra clients that repeatedly connect, fetch the osdmap and disconnect.")
    var visitors = 0

    @Option(help: "Size of each value in bytes.")
    var valueSize: Int = 128

    @Option(help: "The kind of write: config-key or log.")
    var operation: String = "config-key"

    @Option(help: "The percentage of commands that only read.")
    var reads: Int = 0

    @Flag(help: "Connect all clients to the leader, so that no request is forwarded.")
    var atLeader = false

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        guard !numbers.isEmpty, numbers.allSatisfy({ (1...1000).contains($0) }) else {
            throw ValidationError("--clients takes numbers from 1 to 1000, such as 1,8,32")
        }
        guard ["config-key", "log"].contains(operation) else {
            throw ValidationError("--operation takes config-key or log")
        }
        guard (0...100).contains(reads), (0...60_000).contains(valueSize), (1...10_000_000).contains(commands)
        else {
            throw ValidationError("--reads takes 0 to 100, --value-size 0 to 60000, --commands 1 to 10000000")
        }
        guard (1...86_400).contains(seconds ?? 1), (0...1000).contains(visitors) else {
            throw ValidationError("--seconds takes 1 to 86400, --visitors 0 to 1000")
        }
    }

    var numbers: [Int] {
        let parts = clients.split(separator: ",")
        let numbers = parts.compactMap { Int($0) }
        return numbers.count == parts.count ? numbers : []
    }

    /// The load options whose values differ from their defaults.
    var changedLoadOptions: [String] {
        guard let defaults = try? Self.parse([]) else { return [] }
        let options = [
            ("--clients", clients != defaults.clients), ("--commands", commands != defaults.commands),
            ("--seconds", seconds != defaults.seconds), ("--visitors", visitors != defaults.visitors),
            ("--value-size", valueSize != defaults.valueSize),
            ("--operation", operation != defaults.operation),
            ("--reads", reads != defaults.reads),
        ]
        return options.filter(\.1).map(\.0)
    }

    /// Runs the load against one cluster, once for each number of clients.
    func measure(_ path: String, _ group: any EventLoopGroup) async throws -> BenchReport {
        let cluster = try await credentials.target(path, group)
        let target = atLeader ? try await QuorumTargets(cluster, group).leader : cluster
        let results = try await KeyCleanup.around(target, group) { try await runLoads(on: target, group) }
        return BenchReport(results, BenchDocument(valueSize: valueSize, cluster: path))
    }

    private func runLoads(on target: MonClientConfiguration, _ group: any EventLoopGroup) async throws
        -> [BenchResult]
    {
        var results: [BenchResult] = []
        for number in numbers where !DeferredStop.isPending {
            var clients: [MonClient] = []
            for _ in 0..<number { clients.append(try await MonClient.connected(target, group)) }
            // Warm up, so that cold caches do not affect the result.
            _ = try await ClusterLoad(plan(number, commands: max(number, 50))).run(clients)
            var measured = plan(number, commands: commands)
            measured.seconds = seconds
            let load = ClusterLoad(measured)
            let ready = clients
            results += try await Visitors(visitors, of: target, group).during { try await load.run(ready) }
            for client in clients { await client.shutdown() }
        }
        return results
    }

    private func plan(_ clients: Int, commands: Int) -> ClusterLoad.Plan {
        ClusterLoad.Plan(
            clients: clients, commands: commands, valueSize: valueSize, operation: operation,
            readPercent: reads)
    }
}

/// Removes the keys that the benchmark has written.
enum KeyCleanup {
    /// Removes the keys of a killed run before `body`, and its own keys afterwards, also after an error or Ctrl-C.
    static func around<Value>(
        _ target: MonClientConfiguration, _ group: any EventLoopGroup, _ body: () async throws -> Value
    ) async throws -> Value {
        try await run(target, group)
        let stop = DeferredStop()
        defer { stop.end() }
        do {
            let value = try await body()
            if DeferredStop.isPending {
                Terminal.note("monbench: interrupted; removing the keys under monbench/")
            }
            try await run(target, group)
            return value
        } catch {
            try? await run(target, group)
            throw error
        }
    }

    static func run(_ target: MonClientConfiguration, _ group: any EventLoopGroup) async throws {
        let client = try await MonClient.connected(target, group)
        let listed = try await client.command(#"{"prefix":"config-key ls","format":"json"}"#)
        let keys = try listed.decoded(as: [String].self, command: "config-key ls")
        try await withThrowingTaskGroup(of: Void.self) { removals in
            for key in keys where key.hasPrefix("monbench/") {
                removals.addTask {
                    _ = try await client.command(#"{"prefix":"config-key rm","key":"\#(key)"}"#)
                }
            }
            try await removals.waitForAll()
        }
        await client.shutdown()
    }
}

/// `monbench cluster`: measures commits or failover of running monitors, over the network.
struct ClusterBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster", abstract: "Benchmarks running monitors (swift-ceph-mon or ceph-mon).",
        discussion: """
            Writes config keys under monbench/. Removes all keys there at the start and at the end, also after Ctrl-C.

              monbench cluster
              monbench cluster /etc/ceph/ceph.conf --clients 1,8,64 --commands 20000 --reads 50 -f json
              monbench cluster /etc/ceph/ceph.conf --clients 256 --visitors 16 --seconds 600
              monbench cluster test/ceph.conf --failover test/mon.a.pid
            """)

    @Argument(help: "The cluster's ceph.conf. The default is $CEPH_CONF, or /etc/ceph/ceph.conf.")
    var conf = Invocation.cephConfiguration ?? "/etc/ceph/ceph.conf"

    @OptionGroup var options: ClusterOptions
    @OptionGroup var chart: ChartOption

    @Option(
        help: "The leader's pid file. Sends SIGKILL to the leader and measures the write outage."
    )
    var failover: String?

    @Option(help: "Clients subscribed to the osdmap during --failover.")
    var subscribers = 0

    func validate() throws {
        guard (0...10_000).contains(subscribers) else {
            throw ValidationError("--subscribers takes 0 to 10000")
        }
        guard failover == nil || !options.atLeader else {
            throw ValidationError("--at-leader cannot be used with --failover, which kills the leader")
        }
        guard failover == nil || chart.chart == nil else {
            throw ValidationError("--chart cannot be used with --failover, which times one write")
        }
    }

    func run() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        warnAboutUnusedOptions()
        if let failover {
            let target = try await options.credentials.target(conf, group)
            // The subscribers must stay connected during the measurement.
            let subscribed = try await MapSubscribers(subscribers, of: target, from: 0, group)
            defer { withExtendedLifetime(subscribed) {} }
            let seconds = try await Failover.measure(target, pidFile: failover, group)
            print(
                options.format == .json
                    ? #"{"no_write_seconds": \#(seconds.fixed(4))}"#
                    : "writes succeeded again after \(seconds.fixed(2)) s")
            return
        }
        let report = try await options.measure(conf, group)
        print(try options.format.text(of: [report]))
        try chart.write([report])
    }

    /// Warns about options that have no effect. They are not errors, because released versions accept them.
    private func warnAboutUnusedOptions() {
        let lines =
            failover == nil
            ? (subscribers > 0 ? ["--subscribers has no effect without --failover"] : [])
            : options.changedLoadOptions.map {
                "\($0) has no effect with --failover, which times one write"
            }
        for line in lines { try? OpenFile(.error).write("monbench: \(line)\n".utf8) }
    }
}

/// Measures the write outage after a monitor is killed.
enum Failover {
    static func measure(
        _ target: MonClientConfiguration, pidFile: String, _ group: any EventLoopGroup
    ) async throws -> Double {
        let pid = try MonitorProcess(pidFile: pidFile).pid
        let client = try await MonClient.connected(target, group)
        _ = try await client.command(#"{"prefix":"config-key set","key":"monbench/failover","val":"before"}"#)
        guard kill(pid, SIGKILL) == 0 else {
            throw BenchError("cannot kill process \(pid): \(String(cString: strerror(errno)))")
        }
        let began = ContinuousClock.now
        let reply = try await client.command(
            #"{"prefix":"config-key set","key":"monbench/failover","val":"after"}"#)
        guard reply.code == 0 else { throw BenchError("\(reply.status) (\(reply.code))") }
        let passed = (ContinuousClock.now - began).components
        await client.shutdown()
        try await KeyCleanup.run(target, group)
        return Double(passed.seconds) + Double(passed.attoseconds) / 1e18
    }
}
