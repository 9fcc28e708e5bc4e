import CephTypes

@testable import Consensus
@testable import Monitor

extension Monitor {
    /// The monmap, for tests that change it without a commit.
    var uncommittedMonMap: MonMap {
        get { monmap }
        set { member.replaceMap(newValue) }
    }
}
