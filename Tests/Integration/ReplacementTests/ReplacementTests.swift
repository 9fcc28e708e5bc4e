import Foundation
import TestSupport
import Testing

@Suite(
    .tier(.ceph),
    .enabled(
        if: CephRoot.all.contains { $0.release == "tentacle" } && geteuid() == 0, "needs root and Ceph 20.2"),
    .serialized)
struct ReplacementTests {
    @Test(arguments: ReplacementTable.selectedRows)
    func `replacing every ceph-mon and switching back harms no daemon and no object`(setup: ClusterSetup)
        throws
    {
        try ReplacementStory(setup).run()
    }

    @Test func `the selection matches a row`() {
        #expect(!ReplacementTable.selectedRows.isEmpty)
    }
}
