import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import StoreModel

extension KeyValueReader {
    /// The first monmap of a store that `rebuild` has made, and on which no monitor has formed a quorum; nil for any other store.
    package func monMapOfRebuild() throws -> MonMap? {
        guard try awaitsFirstQuorumAfterRebuild(), let value = try value(of: .initialMonMap) else {
            return nil
        }
        return try? MonMap.decode(from: value)
    }

    /// Returns `min_mon_release` of the newest monmap, or `unknown` if that map is unreadable. A rebuilt store has the
    /// release at which it will start.
    package func minMonRelease() throws -> CephRelease {
        if let first = try monMapOfRebuild() {
            return (try? first.resolved(in: self).minMonRelease) ?? .unknown
        }
        guard let counter = try value(of: .lastCommitted(StorePrefix.monMap)),
            let last = try? StoredNumber.decode(from: counter).number,
            let map = try value(of: StoreKey(StorePrefix.monMap, "\(last)"))
        else { return .unknown }
        return (try? MonMap.decode(from: map).minMonRelease) ?? .unknown
    }
}
