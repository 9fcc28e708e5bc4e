import MonitorStore

/// Verifies a store at start, before its engine opens and changes it.
enum StoreVerification {
    /// How long a start may spend on tables. Reads, compactions and scrubs verify the rest of a large store.
    private static let tableTime = Duration.seconds(5)

    /// - Returns: the store's last sequence number; nil if only the engine can read this store.
    /// - Throws: ``StoreError`` of the kind `corruption`, or another kind if the store cannot be examined.
    static func run(on directory: MonitorDirectory, in dataDirectory: String) throws -> UInt64? {
        do {
            guard let logs = try LogReplayCheck.run(on: directory.database) else {
                let missing = StoreError(.notAStore, "\(directory.database)/CURRENT is missing")
                if directory.canBeSalvaged(after: missing),
                    StoreGeneration(ofDatabase: directory.database) == nil
                {
                    throw StoreError(.corruption, missing.description)
                }
                return nil
            }
            let files = logs.snapshot.snapshot
            if let loss = SyncedWrites(in: dataDirectory, database: directory.database)?.loss(in: files) {
                throw StoreError(
                    .corruption,
                    "\(loss) (to accept the loss, remove \(dataDirectory)/\(SyncedWrites.fileName))")
            }
            let deadline = ContinuousClock.now + tableTime
            try logs.snapshot.forEach { _, _, _ in ContinuousClock.now < deadline }
            return files.lastSequence
        } catch let error as StoreError where error.meansLostData {
            throw StoreError(.corruption, error.description)
        } catch let error as StoreError where error.kind == .unsupported {
            return nil
        }
    }
}
