import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorServices
import NIOCore

/// The committed state of a ``MonitorSandbox`` at one moment.
package struct SandboxState: Sendable {
    package let monMap: MonMap
    package let osdMap: OSDMap
    package let fsMap: FSMap
    package let mgrMap: MgrMap
    package let gateways: NVMeofMap
    /// The keys in the store, and the `mon.` key if it is known.
    package let keys: CephMap<AuthEntityName, EntityAuth>
    package let digest: PGMapDigest
    package let options: MonitorOptions
    /// The health checks that follow from the maps alone.
    package let health: HealthCheckMap

    package var hasMonitorKey: Bool { keys[AuthEntityName(.mon)] != nil }

    init(of monitor: Monitor) {
        monMap = monitor.monmap
        osdMap = monitor.osdMap
        fsMap = monitor.fsMap
        mgrMap = monitor.mgrMap
        gateways = monitor.services.gateways.map
        var secrets = monitor.services.auth.state.keys.secrets
        secrets[AuthEntityName(.mon)] = monitor.services.auth.auth(of: AuthEntityName(.mon))
        keys = secrets
        digest = monitor.digest
        options = monitor.options
        var checks = monitor.services.osdMaps.healthChecks()
        checks.merge(fsMap.healthChecks(at: monitor.release))
        checks.merge(monMap.healthChecks)
        health = checks
    }
}

/// A config-key with its old and new value; nil where the key does not exist.
package struct ConfigKeyChange: Sendable {
    package let key: String
    package let old: ByteBuffer?
    package let new: ByteBuffer?
}
