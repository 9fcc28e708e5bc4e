import CephCommon
import CephEncoding
import ConsensusTypes
import NIOCore
import StoreModel

/// A cache of the values under `health`. Reading them after each commit would take longer than the commit.
final class StoredHealth {

    private let environment: any BasicEnvironment
    private var values: [String: ByteBuffer] = [:]
    private var decoded: [String: HealthCheckMap] = [:]

    init(_ environment: any BasicEnvironment) { self.environment = environment }

    func apply(_ changes: CommittedChanges) {
        for (key, value) in changes.health { (values[key], decoded[key]) = (value, nil) }
    }

    func forget() { (values, decoded) = ([:], [:]) }

    func record<T: CephRecord>(_ key: String, _ absent: T) throws -> T {
        let value =
            try values[key] ?? environment.store.value(of: StoreKey(StorePrefix.health, key)) ?? ByteBuffer()
        values[key] = value
        guard value.readableBytes > 0 else { return absent }
        return try CephDecoder.decode(T.self, from: value, named: "\(StorePrefix.health)/\(key)")
    }

    /// A service's committed checks. Unreadable ones count as none, and are logged.
    func checks(of service: String) -> HealthCheckMap {
        if let known = decoded[service] { return known }
        var checks = HealthCheckMap()
        do {
            checks = try record(service, checks)
        } catch {
            environment.log(0, .mon, "cannot read health/\(service): \(error)")
        }
        decoded[service] = checks
        return checks
    }
}
