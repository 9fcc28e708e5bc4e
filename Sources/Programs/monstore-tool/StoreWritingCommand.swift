import MonitorStore

/// A command that writes a store or a copy of it.
protocol StoreWritingCommand {
    var store: StoreArgument { get }
}

extension StoreWritingCommand {
    /// Makes new files resemble the store's in owner, modes and compression. Call this before a second thread starts.
    func adoptStoreConventions() {
        // The command itself explains a path that is not a store, or creates the store.
        guard let database = try? store.directory.database else { return }
        try? StoreAccess(ofDatabase: database).adoptForNewFiles()
        StoreSettings.shared.adoptCompression(of: database)
    }
}
