import CephCluster

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

extension Monitor {
    /// The monmap, for tests that change it without a commit.
    var uncommittedMonMap: MonMap {
        get { monmap }
        set { member.replaceMap(newValue) }
    }
}
