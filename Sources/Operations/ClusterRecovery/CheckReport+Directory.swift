import Monitor
import MonitorStore
import StoreAnalysis

extension CheckReport {
    /// Checks the store in a data directory, as `monstore-tool check` does.
    /// - Parameter watching: may wrap the opened store, for example to show the progress.
    package init(
        of directory: MonitorDirectory, watching: (any KeyValueReader) -> any KeyValueReader = { $0 }
    ) throws {
        self = try StoreChecker.check(directory, start: Self.start, watching: watching)
    }

    static func start(on store: any KeyValueReader) throws { try Monitor.tryStart(on: store) }
}
