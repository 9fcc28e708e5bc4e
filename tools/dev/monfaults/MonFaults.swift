import ArgumentParser
import Foundation
import TestSupport

/// The duration of a run, and the limit for a bystander.
struct RunLimits: ParsableArguments {
    @Option(help: "seconds of faults in each run") var seconds = 30
    @Option(help: "seconds that a bystander's write may take during a burst of commands") var longestWrite =
        3.0

    var arguments: [String] { ["--seconds", "\(seconds)", "--longest-write", "\(longestWrite)"] }
}

@main
struct MonFaults: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monfaults",
        abstract: "Injects random faults into real clusters and checks for lost writes.",
        discussion: """
            Each run creates a cluster of three monitors and some OSDs. The seed chooses the pools, which monitors run \
            swift-ceph-mon and which ceph-mon, and the faults injected while clients write. A run passes if every \
            acknowledged write reads back, ceph_test_rados agrees with its model, the scrubs of PGs and monitors \
            find nothing, no daemon has crashed, every PG is clean, no OSD is marked lost \
            at the end, and every OSD accepted the monitors' maps. Each cluster has its own network and PID \
            namespaces, so several can run in parallel. Needs root.

            The runs avoid three bugs of Ceph's OSDs: no snapshot of an erasure-coded pool is removed, no object with \
            omap keys is replaced by a copy, and RocksDB has its own device. Only a shortened read of an erasure-coded \
            object is excused, by its exact bytes.

            With `--share 5`, five consecutive runs reuse one cluster, which saves setup time. A run then depends on \
            the earlier runs on its cluster, so include them to reproduce a failure.
            """)

    enum Monitors: String, ExpressibleByArgument, CaseIterable { case any, swift, mixed, ceph }

    @Option(help: "seed of the first run; incremented for each further run") var seed: UInt64 = 1
    @Option(help: "number of runs") var count = 1
    @Option(help: "consecutive runs per cluster") var share = 1
    @Option(help: "number of clusters to run in parallel") var jobs = 1
    @Option(
        help:
            "Ceph release: tentacle or reef (from tools/dev/ceph-root), or pacific (on this host; needs ceph_test_rados)"
    )
    var release =
        "tentacle"
    @Option(help: "which monitors run swift-ceph-mon and which ceph-mon")
    var monitors = Monitors.any
    @OptionGroup var limits: RunLimits
    @Flag(help: .hidden) var inside = false

    func run() throws {
        let root = try root()
        if inside {
            try FaultRun(seed: seed, root: root, monitors: monitors, limits: limits).run(count: count)
        } else {
            try runAll(root)
        }
    }

    private func root() throws -> CephRoot? {
        guard release != "pacific" else { return nil }
        if let root = CephRoot.all.first(where: { $0.release == release }) { return root }
        let tool = "\(Fixtures.directory)/../../tools/dev/ceph-root"
        let made = try Program.run(tool, [release], limit: 1800)
        guard made.status == 0 else { throw ValidationError(made.errorText) }
        return CephRoot(path: made.text.trimmingCharacters(in: .whitespacesAndNewlines), release: release)
    }

    func validate() throws {
        guard count > 0, share > 0, jobs > 0, (1...600).contains(limits.seconds) else {
            throw ValidationError("--count, --share and --jobs must be at least 1, and --seconds 1 to 600")
        }
    }

    private func runAll(_ root: CephRoot?) throws {
        guard geteuid() == 0 else {
            throw ValidationError("creating network namespaces requires root; run monfaults as root")
        }
        var waiting = stride(from: 0, to: count, by: share).map {
            (seed &+ UInt64($0), min(share, count - $0))
        }[...]
        var running: [IsolatedCluster] = []
        var passed = 0
        while !waiting.isEmpty || !running.isEmpty {
            while running.count < jobs, let (seed, count) = waiting.popFirst() {
                running.append(
                    try IsolatedCluster(
                        seed: seed, count: count, root: root,
                        arguments: ["--monitors", monitors.rawValue] + limits.arguments))
            }
            usleep(100_000)
            // Check each cluster only once, so that one that exits during this loop is not removed unreported.
            let ended = running.filter { !$0.isRunning }
            for cluster in ended { passed += cluster.report() }
            running.removeAll { cluster in ended.contains { $0 === cluster } }
        }
        print("\(passed) passed, \(count - passed) failed or did not start")
        if passed < count { throw ExitCode.failure }
    }
}

/// The runs of one cluster, in a child process with its own directory and network and PID namespaces.
final class IsolatedCluster {
    private let count: Int
    private let directory: String
    private let process = Process()
    private let began = Date()
    private let reproducer: String

    init(seed: UInt64, count: Int, root: CephRoot?, arguments: [String]) throws {
        self.count = count
        let release = root?.release ?? "pacific"
        // Keep the path short: the paths of admin sockets are limited to 107 bytes.
        directory = "\(FileManager.default.temporaryDirectory.path)/monfaults-\(getpid())-\(seed)"
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        let options = ["--seed", "\(seed)", "--count", "\(count)", "--release", release] + arguments
        reproducer = (["monfaults"] + options + (count > 1 ? ["--share", "\(count)"] : [])).joined(
            separator: " ")
        let program = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath().path
        // The kernel kills the child and its descendants when this program exits.
        let isolated = [
            "--pdeathsig", "KILL", "unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
        ]
        process.executableURL = URL(fileURLWithPath: Program.installed("setpriv") ?? "/usr/bin/setpriv")
        // Foundation needs the loopback device. The shell stays as PID 1 to reap orphans.
        let shell = ["sh", "-c", "ip link set lo up && \"$0\" \"$@\"; exit $?"]
        process.arguments = isolated + shell + [program, "--inside"] + options
        var environment = ["TMPDIR": directory, "KEEP_TEST_FOLDERS": "1"]
        if let root { environment["CEPH_\(root.release.uppercased())_ROOT"] = root.path }
        process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        let output = "\(directory)/output"
        try Data().write(to: URL(fileURLWithPath: output))
        let file = FileHandle(forWritingAtPath: output)
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = file
        process.standardError = file
        try process.start()
    }

    /// The percentage of the last minute in which a task waited for a CPU, or nil if the kernel does not report it.
    private static var pressure: Double? {
        let text = try? String(contentsOfFile: "/proc/pressure/cpu", encoding: .utf8)
        return text?.split(whereSeparator: \.isWhitespace).first { $0.hasPrefix("avg60=") }
            .flatMap { Double($0.dropFirst(6)) }
    }

    var isRunning: Bool {
        // Kill a cluster that hangs. The limit is many times the duration of a normal run.
        if process.isRunning, Date().timeIntervalSince(began) > Double(900 * count) {
            kill(process.processIdentifier, SIGKILL)
        }
        return process.isRunning
    }

    /// Prints the results, and removes the directory if all runs passed.
    /// - Returns: the number of runs that passed.
    func report() -> Int {
        let output = (try? String(contentsOfFile: "\(directory)/output", encoding: .utf8)) ?? ""
        let passed = output.split(separator: "\n").filter { $0.contains(FaultRun.passed) }
        let seconds = Int(Date().timeIntervalSince(began))
        if process.terminationReason == .exit, process.terminationStatus == 0, passed.count == count {
            print((passed + ["\(count) in \(seconds) s"]).joined(separator: "\n"))
            try? FileManager.default.removeItem(atPath: directory)
        } else {
            print("FAILED after \(seconds) s, see \(directory)\n\(output)  to reproduce: \(reproducer)")
            if let pressure = Self.pressure, pressure > 50 {
                print(
                    "  \(Int(pressure)) % CPU pressure in the last minute; an overloaded host may have caused this failure"
                )
            }
        }
        fflush(nil)
        return passed.count
    }
}
