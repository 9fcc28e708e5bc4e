import MonitorStore
import StoreCheck
import ToolAdvice

/// A command that writes a store or a copy of it.
protocol StoreWritingCommand: StoreCommand {
    /// Whether the command keeps the original, and records its losses in the store that it writes.
    var recordsLosses: Bool { get }
}

extension StoreWritingCommand {
    var recordsLosses: Bool { false }

    /// After a write, a store without its log would pass for intact, and the log could not be put back.
    func refuseLostLog() throws {
        guard !recordsLosses, let directory = try? store.directory,
            let loss = StoreChecker.SmallFiles(directory).lostLog
        else { return }
        let fix = loss.fixText(path: store.path).map { "; \($0)" } ?? ""
        throw ToolError(.corrupt, "nothing changed: in \(store.path), \(loss.sentence)\(fix)")
    }

    /// Makes new files resemble the store's in owner, modes and compression. Call this before a second thread starts.
    mutating func adoptStoreConventions() {
        // The command itself explains a path that is not a store, or creates the store.
        guard let database = try? store.directory.database else { return }
        try? StoreAccess(ofDatabase: database).adoptForNewFiles()
        settings.adoptCompression(of: database)
    }
}
