import CephEncoding
import NIOCore
import Synchronization

/// Caches a message's maps as re-encoded for older peers, such as kernel clients. While the message is the
/// newest, its maps are re-encoded only once for each set of features.
package final class OSDMapForms: Sendable {
    typealias Form = (incrementalMaps: CephMap<UInt32, ByteBuffer>, maps: CephMap<UInt32, ByteBuffer>)

    private struct State {
        var isRetired = false
        /// The cached encodings, oldest first.
        var known: [(features: CephFeatures, form: Form)] = []
    }

    /// The cache is bounded because peers choose their own features, and maps are large.
    private static let most = 4
    private let state = Mutex(State())

    package init() {}

    func form(for features: CephFeatures, make: () -> Form) -> Form {
        if let known = state.withLock({ $0.known.first { $0.features == features } }) { return known.form }
        // Encode outside the lock, so that peers with a cached encoding do not wait.
        let form = make()
        state.withLock { state in
            guard !state.isRetired, !state.known.contains(where: { $0.features == features }) else { return }
            if state.known.count >= Self.most { state.known.removeFirst() }
            state.known.append((features, form))
        }
        return form
    }

    /// Empties and disables the cache, because no memory budget accounts for it. A peer that takes the
    /// message later has the maps re-encoded again.
    package func retire() { state.withLock { $0 = State(isRetired: true) } }
}
