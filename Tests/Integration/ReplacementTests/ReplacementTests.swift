import TestSupport
import Testing

@Suite(.enabled(if: !ReplacementTable.selection.isEmpty, "REPLACEMENTS is not set"), .serialized)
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
