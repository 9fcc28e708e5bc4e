import Monitor
import MonitorStore
import StoreCheck

extension CheckReport {
    /// Checks the store in a data directory, as `monstore-tool check` does.
    package init(of directory: MonitorDirectory) throws {
        self = try StoreChecker.check(directory, start: Self.start)
    }

    static func start(on store: any KeyValueReader) throws { try Monitor.tryStart(on: store) }
}
