import CephEncoding
import CephTypes
import MonitorStore

extension Monitor {
    /// Reads everything that a monitor reads at startup, and changes nothing.
    /// - Throws: ``MonitorStartError`` with the reason why a monitor would not start.
    public static func tryStart(on store: any KeyValueReader) throws {
        let monmap = try MonMap.stored(in: store)
        let environment = OfflineEnvironment(store: store, now: UTime())
        let monitor = Monitor(
            name: monmap.ranks.first ?? "a", monmap: monmap, environment: environment,
            options: MonitorOptions())
        try monitor.load()
        if let reason = environment.errors.first { throw MonitorStartError(reason) }
    }
}
