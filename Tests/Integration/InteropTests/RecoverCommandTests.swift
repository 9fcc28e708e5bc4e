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
