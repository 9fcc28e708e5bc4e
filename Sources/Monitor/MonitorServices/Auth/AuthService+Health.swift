import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes

extension AuthService {
    /// The health checks for the keys.
    func health(of keys: KeyServerData) -> HealthCheckMap {
        var checks = weakCiphers(of: keys)
        entityHealth.update(to: keys.secrets)
        checks.merge(entityHealth.badCaps)
        let created = newestServiceKey(of: keys)
        if let now = context.quorum.agreedTime,
            created.since(now).inSeconds > policy.serviceTicketLifetime
        {
            checks.add(
                "AUTH_KEYS_FROM_FUTURE", .warning,
                "the rotating service keys were created by a clock that was ahead", count: 1,
                detail: [
                    "the newest key is from \(created), and no key rotates before then; check the monitors' clocks"
                ])
        }
        return checks
    }
}
