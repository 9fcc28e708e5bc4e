import Foundation
import TestSupport

/// A run of `ceph_test_rados`, which compares every read of a pool with its own model, also in snapshots.
final class ModelChecker {
    private let process = Process()
    private let log: String

    init(_ pool: RandomPool, on cluster: DataCluster, seconds: Int) throws {
        let program = "/usr/bin/ceph_test_rados"
        let path = (cluster.programs?.path ?? "") + program
        guard FileManager.default.isExecutableFile(atPath: path) else {
            throw FaultRun.Failure(description: "\(path) not found; install ceph-test there")
        }
        var words = [
            program, "--pool", pool.name, "--max-seconds", "\(seconds)", "--max-ops", "1000000", "--objects",
            "25",
        ]
        words += [
            "--max-in-flight", "2", "--size", "65536", "--min-stride-size", "8192", "--max-stride-size",
            "16384",
        ]
        var weights = ["read": 20, "append": 8, "delete": 2, "snap_create": 1, "rollback": 2]
        // Each operation would trigger a bug of Ceph's OSDs in the other kind of pool (docs/ceph-problems.md): a copy leaves
        // stale omap keys on a replica, and a snapshot trim aborts a shard whose log is empty.
        if pool.kind == .erasure { weights["copy_from"] = 2 } else { weights["snap_remove"] = 1 }
        if pool.changes == .whole { words.append("--ec-pool") } else { weights["write"] = 12 }
        if pool.kind == .erasure { words.append("--no-omap") }
        // A pool has either its own snapshots or those of clients.
        if !pool.hasSnapshots { words.append("--pool-snaps") }
        words += weights.sorted(by: <).flatMap { ["--op", $0, "\($1)"] }
        words = cluster.programs?.command(words) ?? words
        (process.executableURL, process.arguments) = (
            URL(fileURLWithPath: words[0]), Array(words.dropFirst())
        )
        process.environment = ProcessInfo.processInfo.environment.merging([
            "CEPH_CONF": cluster.monitors.configuration
        ]) { $1 }
        let output = try cluster.directory.file("\(pool.name).model")
        (process.standardOutput, process.standardError) = (output, output)
        log = "\(cluster.directory.path)/\(pool.name).model"
        try process.start()
    }

    /// Waits for the checker's last reads.
    func finish() throws {
        let status = process.waitForEnd(seconds: 300)
        guard status != 0 else { return }
        throw FaultRun.Failure(
            description: "ceph_test_rados \(status.map { "exited with status \($0)" } ?? "hangs"); see \(log)"
        )
    }
}
