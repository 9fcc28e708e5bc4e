import MonitorStore

extension StoreSource {
    /// Opens the store in a data directory. If its files are corrupt, everything that can be read is copied first.
    /// - Parameter scratch: an unused path for that copy, which must outlive the source.
    package static func open(
        name: String, _ directory: MonitorDirectory, scratch: String
    ) throws -> StoreSource {
        do {
            return try StoreSource(name: name, SnapshotStore(path: directory.database))
        } catch let error as StoreError where directory.canBeSalvaged(after: error) {
            return try salvage(name: name, directory.database, scratch: scratch)
        }
    }

    private static func salvage(name: String, _ database: String, scratch: String) throws -> StoreSource {
        let copy = try SalvagedCopy(of: database, at: scratch)
        return try StoreSource(name: name, copy.store, gaps: copy.gaps, mayBeOld: copy.mayBeOld)
    }
}

/// A copy of the readable contents of a corrupt database.
package struct SalvagedCopy {
    package let store: SnapshotStore
    package let gaps: [StoreSource.Gap]
    let mayBeOld: (StoreKey) -> Bool

    /// - Parameter scratch: an unused path for the copy, which must outlive this value.
    package init(of database: String, at scratch: String) throws {
        let salvaged = try SalvagedStore(path: database)
        let cursor = salvaged.makeCursor()
        let builder = try StoreEngine.leveldb.build(scratch)
        try cursor.seekToFirst()
        while cursor.isValid {
            try builder.put(cursor.rawKey, cursor.rawValue)
            try cursor.next()
        }
        try builder.finish()
        store = try SnapshotStore(path: scratch)
        (gaps, mayBeOld) = (salvaged.gaps, salvaged.mayBeOld)
    }
}
