import MonitorStore
import StoreCompaction
import SystemSupport

/// Writes the repaired copy of a store, and leaves the original unchanged. ``RepairedCopy`` installs the result.
package struct RepairWriter {
    private let original: MonitorDirectory
    private let target: String
    private let isDataDirectory: Bool
    private let options: StoreOptions

    /// - Parameter isDataDirectory: whether the copy is a data directory, rather than only a database.
    package init(original: MonitorDirectory, target: String, isDataDirectory: Bool, options: StoreOptions) {
        self.original = original
        self.target = target
        self.isDataDirectory = isDataDirectory
        self.options = options
    }

    /// The path of the copy's database.
    package var database: String { isDataDirectory ? "\(target)/store.db" : target }

    /// Copies all readable data.
    /// - Parameter needsSalvage: whether database files are corrupt.
    /// - Returns: the finished copier, and the salvaged store if one was needed.
    package func copy(needsSalvage: Bool) throws -> (StoreCopier, SalvagedStore?) {
        let salvaged = try needsSalvage ? salvage() : nil
        let cursor = try salvaged?.makeCursor() ?? SnapshotStore(path: original.database).makeCursor()
        let engine = StoreChecker.SmallFiles(original).detectedEngine ?? original.engine
        var copier = StoreCopier(engine: engine, options: options)
        try copier.copy(original, cursor, isDataDirectory: isDataDirectory, to: target)
        return (copier, salvaged)
    }

    /// Applies the remedies to the copy.
    /// - Parameters:
    ///   - start: runs a monitor's startup code on a store.
    ///   - log: receives a line for each change.
    /// - Returns: the result of checking the copy, and a line for each loss.
    package func repair(
        _ salvaged: SalvagedStore?, start: @escaping (any KeyValueReader) throws -> Void,
        log: (String) throws -> Void
    ) throws -> (CheckReport, lost: [String]) {
        let copy = try MonitorDirectory(path: target)
        let store = try copy.open(options: options)
        if isDataDirectory {
            for repair in try StoreChecker.SmallFiles(original).repairs(for: store) {
                try log(repair.description)
                try apply(repair)
            }
        }
        try RepairDoubts.record(salvaged?.gaps ?? [], of: original, in: store)
        var repairer = StoreRepairer(
            store, files: StoreChecker.SmallFiles(copy), start: start,
            mayBeOld: { salvaged?.mayBeOld($0) ?? false })
        let report = try repairer.run(apply: { try store.apply($0) }, log: log)
        return (report, try repairer.lost(of: salvaged?.lostKeys ?? [], after: report))
    }

    /// Stores in the copy the fingerprint that the original had before it was first read.
    package func recordOrigin(_ fingerprint: String) throws {
        let file = RepairedCopy.originFile(in: try MonitorDirectory(path: target))
        try StoreAccess(ofDatabase: original.database).replace(file, with: Array(fingerprint.utf8))
    }

    /// The partial changes of a running writer would look like corruption, so no process may have the store open.
    private func salvage() throws -> SalvagedStore {
        if let holder = try StoreHolder.find(of: original.database) {
            throw StoreError(
                .locked,
                "\(original.database) is in use by \(holder); stop the monitor first, or repair a copy")
        }
        return try SalvagedStore(path: original.database)
    }

    /// Changes a metadata file of the copy durably.
    private func apply(_ repair: FileRepair) throws {
        let path = "\(target)/\(repair.name)"
        if let line = repair.line {
            let file = try OpenFile(overwriting: path, mode: 0o600)
            try file.write(Array("\(line)\n".utf8))
            try file.close()
        } else {
            try FileSystem.remove(path)
        }
        try MonitorDirectory.sync(path: target)
    }
}
