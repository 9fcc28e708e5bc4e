import CephCluster
import CephEncoding
import Consensus
import MonitorServices
import StoreModel

extension Monitor {
    /// The contents of the empty store into which a monitor copies a peer's. It looks like an interrupted sync.
    package static func storeToRebuild(_ monmap: MonMap) -> StoreTransaction {
        var transaction = MonitorMkfs(monmap: monmap, keyring: nil).transaction
        transaction.erase(.initialMonMap)
        // A monitor that was removed from the monmap meanwhile must not ask to be added again.
        transaction.put(.joined, version: 1)
        transaction.put(.inSync, version: 1)
        transaction.put(.monMapBeforeSync, CephEncoder.encode(monmap, level: monmap.encodingLevel))
        return transaction
    }

    /// Makes this monitor do nothing but copy a peer's store, and then exit with ``StoreChange/rebuilt``. Call this
    /// before ``start()``, on a store made by ``storeToRebuild(_:)``.
    /// - Parameters:
    ///   - advice: what the operator can do if the other monitors have no quorum.
    ///   - canGoBack: whether the monitor can still run on its old store.
    package func rebuildStore(advice: String, canGoBack: Bool) {
        member.rebuildStore(advice: advice, canGoBack: canGoBack)
    }

    /// The outcome of the last scrub.
    package var lastScrub: ScrubRecord { member.scrub.record }
}
