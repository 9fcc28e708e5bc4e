import Foundation
import TestSupport
import Testing

/// Adds and removes monitors while the cluster runs.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct JoiningTests {
    /// The quorum includes a ceph-mon, which identifies peers by the rank that they had when they connected.
    @Test func `a new monitor joins, and ranks move up when the leader is removed`() throws {
        let cluster = try OwnCluster(["a", "b", "c"], originals: ["b"], options: OwnCluster.manyThreads)
        try cluster.waitForQuorum()
        #expect(try cluster.ceph("config-key", "set", "before", "1").status == 0)
        try cluster.join("d")
        try cluster.waitForQuorum()
        #expect(try cluster.ceph("config-key", "set", "with", "four").status == 0)

        #expect(try cluster.ceph("mon", "rm", "a").status == 0)
        #expect(cluster.exitStatus("a") == 0)
        try waitUntil("the other monitors form a quorum", seconds: 40) {
            ["b", "c", "d"].allSatisfy { cluster.status($0)?["quorum"] as? [Int] == [0, 1, 2] }
        }
        let ranks = ["b", "c", "d"].map { cluster.status($0)?["rank"] as? Int }
        #expect(ranks == [0, 1, 2])
        #expect(try cluster.ceph("config-key", "set", "with", "three").status == 0)
        for key in ["before", "with"] { #expect(try cluster.ceph("config-key", "get", key).status == 0) }
    }

    @Test func `one command moves all monitors to another network`() throws {
        let cluster = try OwnCluster(["a", "b", "c"], options: OwnCluster.manyThreads)
        try cluster.waitForQuorum()
        func move(_ words: String...) throws -> ProgramResult {
            let first = ["-c", cluster.configuration, "move-monitors"]
            return try Program.run(Program.built("monctl"), first + words, limit: 200)
        }
        let plan = try move("127.1.0.0/16", "--dry-run")
        #expect(
            plan.status == 0 && plan.text.contains("127.1.0.1") && plan.text.contains("leader moves last"))
        // IPv6 addresses are accepted with and without brackets. An IPv6 network alone does not determine the
        // new addresses.
        let six = try move("b=fd00::2", "c=[fd00::3]", "--dry-run").text
        #expect(six.contains("->  [v2:[fd00::2]:") && six.contains("->  [v2:[fd00::3]:"))
        #expect(try move("fd00::/64", "--dry-run").errorText.contains("address family differs"))
        let taken = try move("a=\(cluster.addresses[1])")
        #expect(taken.status != 0 && taken.errorText.contains("nothing was changed"))
        #expect(cluster.status("a")?["quorum"] as? [Int] == [0, 1, 2])

        let moved = try move("127.1.0.0/16", "--yes", "--keep-old", "1h")
        #expect(moved.status == 0, "\(moved.text)\(moved.errorText)")
        #expect(moved.text.contains("mon_host = [v2:127.1.0.1:"))
        // This ceph.conf has the old addresses.
        let map = try cluster.ceph("mon", "dump")
        #expect(map.status == 0 && !map.text.contains("127.0.0.1") && map.text.contains("127.1.0.1"))
        try cluster.wait(["health", "detail"], limit: 30) {
            $0.contains("MON_OLD_ADDRESS_IN_USE") && $0.contains("client.admin at 127.0.0.1")
        }
        let doctor = try Program.run(Program.built("monctl"), ["-c", cluster.configuration, "doctor"])
        #expect(!doctor.text.contains("monmap"), "\(doctor.text)")
        // A restarted monitor also listens at both addresses.
        cluster.stop("a")
        try cluster.start("a")
        try cluster.waitForQuorum()
        #expect(try cluster.ceph("-m", "\(cluster.addresses[0])", "mon", "stat").status == 0)
    }
}
