import Foundation
import TestSupport
import Testing

/// Checks that the daemon's log has the lines that an operator needs, at the default log levels.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct LogTests {
    /// Waits for up to a minute until a monitor's log has a matching line.
    private func wait(for pattern: String, in name: String, of cluster: OwnCluster) throws {
        try waitUntil("mon.\(name) logs '\(pattern)': \(cluster.log(name))") {
            cluster.log(name).range(of: pattern, options: .regularExpression) != nil
        }
    }

    @Test func `the log records a monitor's startup, elections and shutdown`() throws {
        let cluster = try OwnCluster(["a", "b", "c"])
        for line in [
            " 0 ceph version .*, process swift-ceph-mon, pid [0-9]+, version [0-9.]+ \\(commit .+\\)\n",
            " 0 starting mon.b rank 1 at public addrs .* mon_data .*/mon.b fsid [0-9a-f-]{36}\n",
            " 0 mon.b@1\\(probing\\) e[0-9]+ looking for a quorum: probing mon.a, mon.c\n",
            " 0 log_channel\\(cluster\\) log \\[INF\\] : mon.b calling monitor election\n",
            " 0 mon.b@1\\(peon\\) e[0-9]+ mon.a is the leader, mons a,b(,c)? in quorum, election epoch [0-9]+\n",
        ] {
            try wait(for: line, in: "b", of: cluster)
        }
        // Wait for mon.c to join first. During an election, the loss of the leader would not be logged.
        try cluster.waitForQuorum()
        cluster.kill("a")
        // The next line may already be in the log: on a busy host, b and c can form a quorum before mon.a
        // starts.
        try cluster.waitForQuorum(of: ["b", "c"])
        try wait(for: "mon.b is new leader, mons b,c in quorum", in: "b", of: cluster)
        // The first monitor to detect the failure logs it. On a busy host, the reason may be a lease timeout.
        let reasons = ["rank 0 refuses connections,", "no heartbeat from rank 0 within the lease,"].map {
            $0 + " calling new election\n"
        }
        #expect(["b", "c"].contains { name in reasons.contains { cluster.log(name).contains($0) } })
        let before = cluster.log("b").count
        try cluster.start("a")
        try cluster.waitForQuorum()
        #expect(cluster.log("b").dropFirst(before).contains("mon.a is the leader, mons a,b,c in quorum"))
        cluster.stop("b")
        try wait(for: "-1 received  signal: Terminated\n(.*\n)*.* shutdown complete\n", in: "b", of: cluster)
    }
}
