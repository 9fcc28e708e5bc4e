import ArgumentParser
import DatabaseReader
import Glibc
import Messenger
import NIOCore
import NIOPosix

/// `monbench fleet`: measures monitors while simulated OSDs boot, fail and backfill.
struct FleetBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fleet",
        abstract: "Simulates connected OSDs that boot, fail and backfill, and measures the monitors.",
        discussion: """
            Use a throwaway cluster of either monitor: it must have no OSDs or pools, and the new ones are not removed. \
            Exits with status 1 if a scenario does not settle.

              monbench fleet test/ceph.conf --osds 3000 --pid-file test/mon.*.pid

            Scenarios:
              boot       all OSDs start after a power loss
              rack       a tenth of the OSDs fail, and return
              flap       five OSDs restart three times
              backfill   a rack's CRUSH weight doubles, and the PGs move
              logs       every OSD logs slow requests
              readers    four clients repeat large queries
              snapshots  RBD snapshots, with an upmap for every fifth PG
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var credentials: Credentials

    @Option(help: "Number of OSDs.")
    var osds: Int32 = 300

    @Option(parsing: .upToNextOption, help: "The scenarios to run, in order.")
    var scenarios = FleetScenario.allCases

    @Option(help: "The period over which a scenario spreads its events.")
    var seconds = 20

    @Flag(help: "Also simulate a manager's beacons and reports.")
    var manager = false

    @Option(help: "Seconds after which the setup or a scenario is given up.")
    var timeout = 600

    @Option(
        parsing: .upToNextOption,
        help: "The monitors' pid files, to measure their memory, CPU time and writes.")
    var pidFile: [String] = []

    @Option(name: .shortAndLong, help: "Output format: plain or json.")
    var format = BenchFormat.plain

    func validate() throws {
        guard (4...10_000).contains(osds), (1...86_400).contains(seconds),
            (seconds + 1...172_800).contains(timeout)
        else {
            throw ValidationError(
                "--osds takes 4 to 10000, --seconds 1 to 86400, --timeout more than --seconds and up to 172800"
            )
        }
        guard Set(scenarios).count == scenarios.count else {
            throw ValidationError("--scenarios takes each scenario once")
        }
    }

    @MainActor func run() async throws {
        guard OpenFileLimit.raise(to: OpenFileLimit.highest) ?? 0 > osds + 100 else {
            throw BenchError("\(osds) OSDs need \(osds + 100) open files; raise the limit with ulimit -Hn")
        }
        let processes = try pidFile.map { try MonitorProcess(pidFile: $0) }
        // Real OSDs have cores of their own. With too few threads, the simulated ones leave their sockets unread for seconds.
        let group = MultiThreadedEventLoopGroup(
            numberOfThreads: max(System.coreCount / 2, 1 + Int(osds) / 1250))
        let target = try await credentials.target(conf, group)
        let fleet = try await Fleet(FleetLayout(osds: osds), on: FleetNetwork(target, group))
        guard try await inTime(fleet, FleetSetup(fleet: fleet).run) != nil else {
            throw unfinished("the setup", fleet)
        }
        if manager { try await FleetManager(in: fleet).report() }
        let meter = FleetMeter(fleet: fleet, processes: processes, clients: try await probeClients(target))
        var results: [FleetResult] = []
        show(FleetResult.header)
        for scenario in scenarios where results.allSatisfy(\.settled) {
            let result = try await play(scenario, meter)
            results.append(result)
            show(result.text)
        }
        if format == .json { print(try jsonText(results)) }
        if let last = results.last, !last.settled { throw unfinished("the scenario \(last.scenario)", fleet) }
    }

    private func probeClients(_ cluster: MonClientConfiguration) async throws -> [MonClient] {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        var clients: [MonClient] = []
        for member in try await QuorumTargets(cluster, group).members {
            clients.append(try await MonClient.connected(member, group))
        }
        return clients
    }

    @MainActor private func play(_ scenario: FleetScenario, _ meter: FleetMeter) async throws -> FleetResult {
        let fleet = meter.fleet
        let scenarios = FleetScenarios(fleet: fleet, seconds: Double(seconds))
        guard let action = try await inTime(fleet, { try await scenarios.prepare(scenario) }) else {
            throw unfinished("the preparation of \(scenario)", fleet)
        }
        return try await meter.measure(scenario) {
            try await inTime(fleet) {
                try await action()
                try await fleet.settle()
            } != nil
        }
    }

    /// Returns nil after the timeout. Commands cannot be cancelled, so the work then continues until the program exits.
    @MainActor private func inTime<Value: Sendable>(
        _ fleet: Fleet, _ work: @escaping @MainActor () async throws -> Value
    ) async throws -> Value? {
        var result: Result<Value, any Error>?
        Task { do { result = .success(try await work()) } catch { result = .failure(error) } }
        let deadline = ContinuousClock.now + .seconds(timeout)
        try await waitUntil {
            if let failure = fleet.failure { throw BenchError("cannot follow the osdmap: \(failure)") }
            return result != nil || .now > deadline
        }
        return try result?.get()
    }

    private func show(_ line: String) {
        guard format == .plain else { return }
        print(line)
        fflush(nil)
    }

    @MainActor private func unfinished(_ step: String, _ fleet: Fleet) -> BenchError {
        BenchError(
            "\(step) did not finish within \(timeout) s: \(fleet.outstanding); check the monitors' logs, or raise --timeout"
        )
    }
}

extension FleetScenario: ExpressibleByArgument {}
