import TestSupport
import Testing

/// `monstore-tool recover` on the stores of monitors that have really run.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"))
struct RecoverCommandTests {
    private let recover = "monstore-tool recover --root nowhere --into mon.a --yes"

    @Test(arguments: [[], ["b", "c"]] as [Set<String>])
    func `No store is written next to a live quorum`(originals: Set<String>) throws {
        let cluster = try OwnCluster(["a", "b", "c"], originals: originals)
        try cluster.waitForQuorum()
        cluster.stop("a")
        try cluster.waitForQuorum(of: ["b", "c"])
        try cluster.shell(
            """
            \(recover) --dry-run > plan; grep 'WARNING: .* has a quorum' plan
            if \(recover) --no-start 2> errors; then exit 1; fi
            grep 'has a quorum' errors; test ! -e mon.a/store.db.before-recovery-1
            """)
    }

    @Test func `The store from before a recovery is no split, although its osdmaps are trimmed`() throws {
        let trimming = [
            "mon_min_osdmap_epochs = 2", "paxos_service_trim_min = 1", "mon_osd_force_trim_to = 5",
            "mon_tick_interval = 1",
        ]
        let cluster = try OwnCluster(["a"], options: trimming.joined(separator: "\n"))
        try cluster.waitForQuorum()
        try cluster.shell(
            "monctl osd new 00000000-0000-4000-8000-000000000001; monctl config-key set early 1")
        cluster.stop()
        try cluster.shell("\(recover) --no-start")
        try cluster.start()
        try cluster.shell(
            """
            monctl config-key rm early
            for round in 1 2 3 4; do monctl osd set noout; monctl osd unset noout; done
            timeout 60 sh -c 'while monctl osd dump 3; do sleep 0.2; done' > /dev/null
            """)
        cluster.stop()
        let plan = try cluster.shell("\(recover) mon.a/store.db.before-recovery-1 --side mon.a --dry-run")
        #expect(plan.contains("not on the side that you have chosen"), "\(plan)")
        #expect(!plan.lowercased().contains("kept out"), "\(plan)")
    }

    @Test func `A file system that had no MDS yet gets no new rank after a recovery`() throws {
        let cluster = try OwnCluster(["a"])
        try cluster.waitForQuorum()
        try cluster.shell(
            "monctl osd pool create meta 1; monctl osd pool create data 1; monctl fs new homes meta data")
        cluster.stop()
        try cluster.shell(
            """
            \(recover) --no-start > plan; grep 'ceph fs set homes joinable true' plan
            monstore-tool mon.a ask fs get homes -f json | jq -e '.mdsmap | .failed == [0] and .flags % 2 == 1'
            """)
    }
}
