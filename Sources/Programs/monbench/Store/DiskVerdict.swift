import CephCluster
import ConsensusTypes

/// Whether the slowest commits on a disk leave a monitor's timers a safe margin.
///
/// Between two leases, `ceph-mon` may wait for four syncs in a row: the leader and a peon each store the proposal, and then
/// the commit. An election needs about as many. These four may take half of a timer, so one commit may take an eighth.
struct DiskVerdict: Codable {
    struct Check: Codable {
        let name: String
        let measuredMs: Double
        let limitMs: Double
        /// The timer from which the limit is derived.
        let timer: String
        let passed: Bool

        var text: String {
            "  \(passed ? "ok" : "too slow"): \(name) \(measuredMs.fixed(1)) ms, limit \(limitMs.fixed(0)) ms "
                + "(an eighth of \(timer))"
        }
    }

    private static let commitsPerTimer = 8.0

    let passed: Bool
    let checks: [Check]

    /// The limit for all but the slowest percent of the commits, in milliseconds. A lease that ends before its renewal makes a
    /// peon's reads wait.
    static var usualLimit: Double { leaseMargin * 1000 / commitsPerTimer }

    /// The seconds from the renewal of a lease until the end of the previous one.
    private static var leaseMargin: Double {
        let options = MonitorOptions()
        return options.float(.mon_lease) * (1 - options.float(.mon_lease_renew_interval_factor))
    }

    init(_ commits: BenchResult) {
        let election = MonitorOptions().float(.mon_election_timeout)
        checks = [
            Self.check(
                "p99 of all commits", commits.percentile(99), limit: Self.usualLimit,
                timer: "the \(Self.leaseMargin.fixed(0)) s that mon_lease leaves for a renewal"),
            Self.check(
                "slowest commit", commits.maximum,
                limit: election * 1000 / Self.commitsPerTimer,
                timer: "mon_election_timeout, \(election.fixed(0)) s"),
        ]
        passed = checks.allSatisfy(\.passed)
    }

    private static func check(_ name: String, _ measured: Double, limit: Double, timer: String) -> Check {
        Check(name: name, measuredMs: measured, limitMs: limit, timer: timer, passed: measured <= limit)
    }

    func text(for directory: String) -> String {
        let headline =
            passed
            ? "PASS: \(directory) is fast enough for a monitor"
            : "FAIL: \(directory) is too slow for a monitor; use a faster disk, or one with less other I/O"
        return ([headline] + checks.map(\.text)).joined(separator: "\n")
    }
}
