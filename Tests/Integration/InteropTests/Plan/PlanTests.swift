import Foundation
import TestSupport
import Testing

/// `monctl plan` against Ceph's own monitor, manager and OSDs.
@Suite(
    .tier(.ceph),
    .enabled(
        if: !CephRoot.all.isEmpty,
        "no Debian root with Ceph 20.2 in CEPH_TENTACLE_ROOT (see tools/dev/ceph-root)"),
    .serialized)
struct PlanTests {

    @Test(arguments: CephRoot.all)
    func `a key that only reads gets the verdict, up sets and bytes of the real execution`(root: CephRoot)
        throws
    {
        let lab = try PlanCluster(root)
        var trial = try PlanTrial(lab)
        try trial.check(["osd out 1"])
        try trial.check(["osd crush rule rm copies-host"])
        #expect(trial.counts == ["plans": 2, "with data movement": 1, "refused": 1])

        // The monitor has mon_allow_pool_delete from its ceph.conf only.
        let removal = try lab.plan(["osd", "pool", "rm", "even", "even", "--yes-i-really-really-mean-it"])
        #expect(removal.status == 2)
        #expect(removal.text.contains("pool even deleted with 32 objects, 4 MiB"), "\(removal.text)")
        let key = try lab.plan(["auth", "rm", "client.admin"])
        #expect(key.status == 2)
        #expect(
            key.text.contains("cannot plan 'auth rm' without the cephx keys: 'auth export': access denied"))
        #expect(try lab.plan(["osd", "reweight-by-utilization"]).text.contains("the manager handles"))

        lab.cluster.kill("mgr.x")
        try lab.cluster.clients.run("mgr fail")
        let estimate = try #require(try lab.prediction(["--fail", "host", "h0"]).movement)
        #expect(estimate.sizesFrom == "pool_totals" && estimate.bytes > 0)
        try expectOnlyReads(lab)
    }

    @Test(.tier(.all), arguments: CephRoot.all)
    func `random plans end as predicted`(root: CephRoot) throws {
        let seed = Tier.seed
        print("plan: TEST_SEED=\(seed) on \(root.release)")
        let lab = try PlanCluster(root)
        var (trial, plans) = (try PlanTrial(lab), RandomPlans(seed: seed))
        for _ in 0..<Tier.count(1, long: 150) {
            if !trial.isClean {
                try trial.check(RandomPlans.repair)
            } else if plans.chance(4) {
                try trial.checkFailure(of: [plans.osd()])
            } else {
                try trial.check(plans.next(for: trial.pgs))
            }
        }
        print("plan: \(root.release): \(trial.counts)")
        try expectOnlyReads(lab)
    }

    private func expectOnlyReads(_ lab: PlanCluster) throws {
        let reads =
            ["osd getmap", "get_command_descriptions", "features", "config dump", "osd count-metadata", "df"]
            + ["config show", "pg getmap", "config-key ls", "auth export", "quorum_status", "node ls"]
            + ["mon versions", "health"]
        let lines = try lab.auditedCommands()
        #expect(lines.contains { $0.contains("osd getmap") })
        #expect(lines.filter { line in !reads.contains { line.contains("\"prefix\":\"\($0)\"") } } == [])
    }
}
