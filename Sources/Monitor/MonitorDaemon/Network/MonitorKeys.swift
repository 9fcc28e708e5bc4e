import CephAuth
import CephCluster
import CephEncoding
import Monitor
import MonitorServices
import NIOConcurrencyHelpers
import NIOCore

/// A copy of the monitor's keys and peer requirements for the messenger's threads, replaced whenever they
/// change.
final class KeySnapshot: Sendable {
    private let keys: NIOLockedValueBox<KeyServer?>
    private let policy = NIOLockedValueBox(AuthPolicy())
    private let features = NIOLockedValueBox<[EntityType: CephFeatures]>([:])

    init(keyring: KeyRing) { keys = NIOLockedValueBox(KeyServer(keyring: keyring)) }

    var currentPolicy: AuthPolicy { policy.withLockedValue { $0 } }

    /// The feature bits that each type of peer needs to use the cluster's maps.
    var requiredFeatures: [EntityType: CephFeatures] {
        get { features.withLockedValue { $0 } }
        set { features.withLockedValue { $0 = newValue } }
    }

    func adopt(_ new: AuthPolicy) { policy.withLockedValue { $0 = new } }

    /// Uses a saved `mon.` key before that of the keyring, as long as the store has no keys.
    func preferUntilLoaded(_ key: CryptoKey) {
        keys.withLockedValue { server in
            server?.data.secrets[AuthEntityName(.mon)] = EntityAuth(key: key, capTexts: [("mon", "allow *")])
        }
    }

    func update(_ server: KeyServer?) {
        guard let server else { return }
        keys.withLockedValue { $0 = server }
    }

    /// The monitor's data that an authentication needs.
    /// - Parameter monitor: called on `loop` only.
    func environment(loop: any EventLoop, monitor: @escaping @Sendable () -> Monitor?)
        -> MonitorAuthServer.Environment
    {
        let stock = GlobalIDStock()
        var environment = MonitorAuthServer.Environment(
            now: { UTime.now }, random: .system, policy: { self.currentPolicy },
            keys: { self.keys.withLockedValue { $0 } },
            allocateGlobalID: { use in
                if let id = stock.take(at: .now()) { return use(id) }
                loop.execute {
                    guard let monitor = monitor() else { return }
                    let auth = monitor.services.auth
                    monitor.turn {
                        auth.allocateGlobalID(use)
                        stock.refill(at: .now(), from: auth.spareGlobalIDs)
                    }
                }
            })
        environment.hasQuorumKeys = { self.keys.withLockedValue { ($0?.data.version ?? 0) > 0 } }
        return environment
    }
}
