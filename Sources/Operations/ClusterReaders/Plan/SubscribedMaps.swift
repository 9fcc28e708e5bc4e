import CephCluster
import CephEncoding
import CephMessages
import Messenger
import Synchronization

/// Receives the FSMap and the mgrmap, which monitors send in their binary encoding only to subscribers.
final class SubscribedMaps: Sendable {
    private let maps = Mutex<(fs: FSMap?, mgr: MgrMap?)>((nil, nil))

    /// Returns a client configuration that asks for each map once.
    func subscribing(_ configuration: MonClientConfiguration) -> MonClientConfiguration {
        var configuration = configuration
        let once = MMonSubscribe.Item(flags: MMonSubscribe.Item.oneTime)
        configuration.subscriptions = ["fsmap": once, "mgrmap": once]
        configuration.onMessage = { [self] message in
            if let body = message.body as? MFSMap { maps.withLock { $0.fs = body.fsMap } }
            if let body = message.body as? MMgrMap { maps.withLock { $0.mgr = body.map } }
        }
        return configuration
    }

    /// Waits for both maps, and returns those that have arrived in time.
    func received(within limit: Duration) async throws -> (FSMap?, MgrMap?) {
        let deadline = ContinuousClock.now + limit
        while maps.withLock({ $0.fs == nil || $0.mgr == nil }), ContinuousClock.now < deadline {
            try await Task.sleep(for: .milliseconds(10))
        }
        return maps.withLock { $0 }
    }
}
