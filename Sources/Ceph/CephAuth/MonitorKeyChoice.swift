import CephCluster
import CephEncoding
import Synchronization

/// Chooses the `mon.` key for each connection to another monitor.
///
/// Around a rotation, a monitor has several keys and cannot tell which of them a peer accepts. It tries them in turn,
/// and begins with the key that the peer accepted last.
final class MonitorKeyChoice: Sendable {
    private struct Attempt {
        let key: CryptoKey
        var wasAccepted = false
    }

    /// The last attempt with each peer.
    private let attempts = Mutex<[EntityAddressVector: Attempt]>([:])

    /// The key for the next attempt; nil if there are no candidates.
    func next(of candidates: [CryptoKey], for peer: EntityAddressVector) -> CryptoKey? {
        attempts.withLock { attempts in
            guard candidates.count > 1 else {
                attempts[peer] = nil
                return candidates.first
            }
            var index = 0
            if let last = attempts[peer], let tried = candidates.firstIndex(of: last.key) {
                index = last.wasAccepted ? tried : (tried + 1) % candidates.count
            }
            attempts[peer] = Attempt(key: candidates[index])
            return candidates[index]
        }
    }

    /// Records that the peer accepted the key of the last attempt.
    func accepted(by peer: EntityAddressVector) { attempts.withLock { $0[peer]?.wasAccepted = true } }
}
