import CephCommon
import CephEncoding
import StoreModel

/// Every service stores its health checks with its map, under `health/NAME`.
extension PaxosService {
    /// This service's stored checks; read once for each commit.
    package var storedHealth: HealthCheckMap { context.health.checks(of: name) }

    /// Writes the checks of the proposed state, and logs the changes among them
    /// (`PaxosService::encode_health`).
    package func encodeHealth(_ checks: HealthCheckMap, into transaction: inout StoreTransaction) {
        transaction.put(StorePrefix.health, name, context.encoded(checks))
        context.emit(.healthProposed(checks, service: name))
    }
}
