import MonitorStore
import StoreCheck

extension StoreSource {
    /// Checks and opens the store in a data directory. If its files are corrupt, everything that can be read is copied first.
    /// - Parameter scratch: returns an unused path for that copy, which must outlive the source.
    package static func open(
        name: String, _ directory: MonitorDirectory, start: @escaping StoreChecker.Start,
        scratch: () throws -> String
    ) throws -> StoreSource {
        var snapshot: (any KeyValueReader)?
        var keys: [String: [String]] = [:]
        let report = try StoreChecker.check(
            directory, start: start,
            opened: { snapshot = $0 }, visit: { keys[$0.prefix, default: []].append($0.key) })
        if let snapshot, !report.needsSalvage {
            return try StoreSource(name: name, snapshot, report: report, keys: keys)
        }
        let copy = try SalvagedCopy(of: directory.database, at: scratch())
        return try StoreSource(
            name: name, copy.store, report: report, gaps: copy.gaps, mayBeOld: copy.mayBeOld)
    }

    /// Checks and opens a backup, or a state of an archive.
    /// - Parameters:
    ///   - files: the findings about the files. They do not concern what can be read.
    ///   - gaps: the parts of a corrupt snapshot that are left out.
    package static func open(
        name: String, backup: any KeyValueReader, files: [Finding] = [], gaps: [StoreGap] = [],
        mayBeOld: @escaping (StoreKey) -> Bool = { _ in false }, start: @escaping StoreChecker.Start
    ) throws -> StoreSource {
        let report = try StoreChecker.check(backup, start: start).ofBackup
        let source = try StoreSource(name: name, backup, report: report, gaps: gaps, mayBeOld: mayBeOld)
        source.report = CheckReport(files, with: report)
        return source
    }
}

/// A copy of the readable contents of a corrupt database.
package struct SalvagedCopy {
    package let store: SnapshotStore
    package let gaps: [StoreGap]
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
