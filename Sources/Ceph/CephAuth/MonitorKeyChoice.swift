import CephCluster
import CephEncoding
import Synchronization

/// Chooses the `mon.` key for each connection to another monitor.
///
/// A monitor that was down during `auth rotate mon.` has the old key in its store, and an operator has put the new key
/// into its keyring file. The monitor cannot tell which of them a peer accepts, so it tries them in turn.
final class MonitorKeyChoice: Sendable {
    /// For each peer, the number of attempts since the last one that succeeded.
    private let attempts = Mutex<[EntityAddressVector: Int]>([:])

    /// The key for the next attempt; nil if there are no candidates.
    func next(of candidates: [CryptoKey], for peer: EntityAddressVector) -> CryptoKey? {
        guard candidates.count > 1 else { return candidates.first }
        return attempts.withLock { attempts in
            let count = attempts[peer, default: 0]
            attempts[peer] = count + 1
            return candidates[count % candidates.count]
        }
    }

    /// Records that the peer accepted a key. The next connection starts with the first candidate again.
    func accepted(by peer: EntityAddressVector) { attempts.withLock { $0[peer] = nil } }
}
