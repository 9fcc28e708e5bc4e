import CephCluster
import CephEncoding
import ConsensusTypes
import Monitor
import MonitorServices
import MonitorStore
import NIOCore

/// A quorum of one monitor in this process, without a network, on a new store or an existing one.
package final class StandaloneMonitor: @unchecked Sendable {
    // Unchecked: `monitor` and `environment` are only touched on `loop`.
    package let loop: any EventLoop
    package let monitor: Monitor
    package let environment: DaemonEnvironment

    private init(loop: any EventLoop, monitor: Monitor, environment: DaemonEnvironment) {
        self.loop = loop
        self.monitor = monitor
        self.environment = environment
    }

    /// Creates a new cluster's store in a new directory, and starts its only monitor.
    /// - Parameters:
    ///   - engine: the engine of the new store.
    ///   - synced: false disables syncs, to measure their cost.
    package static func create(
        in directory: String, on loop: any EventLoop, engine: StoreEngine = .leveldb, synced: Bool = true,
        log: any DaemonLog = QuietLog(), options: MonitorOptions = MonitorOptions()
    ) throws -> StandaloneMonitor {
        let mkfs = MonitorMkfs(
            monmap: try initialMap(), keyring: ByteBuffer(cephText: MonitorKeyring.generate()))
        try MonitorDataDirectory.mkfs(mkfs, in: directory, engine: engine)
        return try open(directory, on: loop, synced: synced, log: log, options: options)
    }

    /// Starts the monitor of an existing store.
    package static func open(
        _ directory: String, on loop: any EventLoop, synced: Bool = true, log: any DaemonLog = QuietLog(),
        options: MonitorOptions = MonitorOptions()
    ) throws -> StandaloneMonitor {
        let store = try MonitorDirectory(path: directory).open()
        return try loop.submit {
            let environment = try DaemonEnvironment(
                loop: loop, store: store, dataDirectory: directory, log: log, synced: synced)
            let monmap = try MonMap.atStart(on: store)
            let name = monmap.ranks.first ?? "a"
            let monitor = Monitor(
                name: name, monmap: monmap, environment: environment, options: options)
            try monitor.load()
            monitor.start()
            return StandaloneMonitor(loop: loop, monitor: monitor, environment: environment)
        }.wait()
    }

    /// Stops the monitor after its submitted changes are written.
    package func stop() throws {
        try loop.submit { [self] in
            monitor.shutDown()
            environment.close()
        }.wait()
    }

    private static func initialMap() throws -> MonMap {
        var map = MonMap()
        var generator = SystemRandomNumberGenerator()
        map.fsid = .random(using: &generator)
        map.minMonRelease = .pacific
        let addresses = EntityAddressVector("[v2:127.0.0.1:3300/0,v1:127.0.0.1:6789/0]")
        _ = map.add(MonInfo(name: "a", publicAddresses: addresses ?? EntityAddressVector()))
        return map
    }
}
