import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import DatabaseReader
import MonitorStore
import NIOCore
import StoreContents

/// A read-only consistency check of a monitor store, comparable to fsck.
///
/// The first pass reads every key in database order and keeps only version numbers. The later checks look up
/// one or two values at a time, which bounds memory use.
///
/// Loops iterate over existing versions, never between two counters, because a corrupt counter may be 2^64 -
/// 1.
package struct StoreChecker {
    let reader: any KeyValueReader
    let files: SmallFiles?
    /// Whether a newer value of a key may have been lost when the store was salvaged.
    let mayBeOld: (StoreKey) -> Bool
    private let start: Start?
    /// Receives every key, in database order.
    var visit: (StoreKey) -> Void = { _ in }
    var list = FindingList()
    var scan = StoreScan()
    /// The release whose encodings the cluster's monitors write.
    private(set) var release: CephRelease = .pacific
    /// Whether `rebuild` has made the store, and its first quorum has yet to complete it.
    private(set) var isRebuilt = false

    /// Loads a store as a monitor does at startup, and throws if the monitor would fail.
    package typealias Start = (any KeyValueReader) throws -> Void

    /// - Parameters:
    ///   - files: nil if only a database is checked.
    ///   - mayBeOld: whether a newer value of a key may have been lost when the store was salvaged.
    package init(
        _ reader: any KeyValueReader, files: SmallFiles? = nil, start: Start? = nil,
        mayBeOld: @escaping (StoreKey) -> Bool = { _ in false }
    ) {
        self.reader = reader
        self.files = files
        self.start = start
        self.mayBeOld = mayBeOld
    }

    /// Checks a store. Corruption is reported as findings; only system errors are thrown.
    package static func check(
        _ reader: any KeyValueReader, files: SmallFiles? = nil, start: Start? = nil
    ) throws -> CheckReport {
        try StoreChecker(reader, files: files, start: start).report()
    }

    /// Checks the store in a data directory, even if its database cannot be opened. Every command takes a store's condition
    /// from this report.
    /// - Parameters:
    ///   - opened: receives the store, which saves the caller opening it again.
    ///   - visit: receives every key, which saves the caller a second pass.
    package static func check(
        _ directory: MonitorDirectory, start: @escaping Start,
        opened: (any KeyValueReader) -> Void = { _ in },
        visit: @escaping (StoreKey) -> Void = { _ in }
    ) throws -> CheckReport {
        do {
            let store = try SnapshotStore(path: directory.database)
            opened(store)
            var checker = StoreChecker(store, files: SmallFiles(directory), start: start)
            checker.visit = visit
            return try checker.report()
        } catch let error as StoreError where directory.canBeSalvaged(after: error) {
            return CheckReport(unreadable: error)
        }
    }

    /// Checks the store.
    package consuming func report() throws -> CheckReport {
        var checker = self
        try checker.run()
        return checker.findings
    }

    private mutating func run() throws {
        do {
            if let newer = try NewerRelease.finding(in: reader, files: files) {
                list.add(newer)
                return try verifyChecksums()
            }
            let storedRelease = try reader.minMonRelease()
            release = max(.pacific, storedRelease)
            isRebuilt = try reader.monMapOfRebuild() != nil
            for finding in files?.findings(release: storedRelease) ?? [] { list.add(finding) }
            if let hole = (reader as? SnapshotStore)?.snapshot.hole {
                list.add(
                    .info, "store.db/\(hole.name)",
                    "ends with an incomplete write at byte \(hole.intactSize); the rest was not examined")
            }
            try scanValues()
            let replay = try checkPaxos()
            try checkMonitor()
            try checkRepairDoubts()
            try checkRebuiltStore()
            try checkRequiredServices(storedRelease)
            for service in scan.services { try checkService(service, replay) }
            try checkOSDMaps()
            try checkLogSummaries()
            try checkAuth()
            checkReferences()

            tryStart()
        } catch let error as StoreError where error.kind == .corruption {
            list.add(.error, "database", "\(error.description); \(Self.unreadable)", fix: .salvage)
        }
    }

    /// Reads every block of the database without interpreting any value.
    private mutating func verifyChecksums() throws {
        let cursor = try reader.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            scan.keys += 1
            visit(StoreKey(combined: cursor.rawKey))
            try cursor.next()
        }
    }

    /// Runs the monitor's own startup code, which detects failures that the other checks miss.
    private mutating func tryStart() {
        guard let start else { return }
        do {
            try start(reader)
        } catch {
            list.add(.error, "start", "a monitor fails to start: \(error)", fix: .advice(Self.elsewhere))
        }
    }

    static let unreadable = "the rest of the store was not checked"

    private var findings: CheckReport {
        CheckReport(
            findings: list.sorted(), dropped: list.dropped, keys: scan.keys, values: scan.values,
            services: scan.services.count)
    }

    /// Returns a counter, or nil if it is missing or corrupt. The scan has already reported corrupt values.
    func counter(_ key: StoreKey) throws -> UInt64? {
        guard let value = try reader.value(of: key) else { return nil }
        return try? StoredNumber.decode(from: value).number
    }

    /// Returns a decoded value, or nil if it is missing or corrupt.
    func value<T: CephRecord>(_ key: StoreKey, as type: T.Type) throws -> T? {
        guard !scan.damaged.contains(key),
            let value = try reader.value(of: key)
        else { return nil }
        return try? type.decode(from: value)
    }

    /// The number of monitors in the newest readable map.
    func monitorCount() throws -> Int? {
        guard let newest = scan.usable(StorePrefix.monMap).last else { return nil }
        return try value(StoreKey(StorePrefix.monMap, "\(newest)"), as: MonMap.self)?.monitors.count
    }
}
