import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// A file-system check for a monitor's store. It only reads.
///
/// The first pass reads every key in the database's order, but keeps only numbers. The checks that follow
/// look values up, one or two at a time.
public struct StoreChecker {
    let reader: any KeyValueReader
    let files: SmallFiles?
    /// Whether a newer value of a key may have been lost when the store was salvaged.
    let mayBeOld: (StoreKey) -> Bool
    private let start: Start?
    var list = FindingList()
    var scan = StoreScan()
    /// The release whose forms the cluster's monitors write.
    private(set) var level: CephRelease = .pacific

    /// Reads a store as a monitor does at its start, and throws the reason why that one would not go on.
    public typealias Start = (any KeyValueReader) throws -> Void

    /// - Parameters:
    ///   - files: nil if only a database is checked.
    ///   - mayBeOld: whether a newer value of a key may have been lost when the store was salvaged.
    public init(
        _ reader: any KeyValueReader, files: SmallFiles? = nil, start: Start? = nil,
        mayBeOld: @escaping (StoreKey) -> Bool = { _ in false }
    ) {
        self.reader = reader
        self.files = files
        self.start = start
        self.mayBeOld = mayBeOld
    }

    /// Damage is reported; only failures of the system are thrown.
    public static func check(
        _ reader: any KeyValueReader, files: SmallFiles? = nil, start: Start? = nil
    ) throws -> CheckReport {
        try StoreChecker(reader, files: files, start: start).report()
    }

    /// Checks the store.
    public consuming func report() throws -> CheckReport {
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
            let release = try reader.minMonRelease()
            level = max(.pacific, release)
            for finding in files?.findings(release: release) ?? [] { list.add(finding) }
            try scanValues()
            let replay = try checkPaxos()
            try checkMonitor()
            for service in scan.services { try checkService(service, replay) }
            try checkOSDMaps()
            try checkLogSummaries()
            try checkAuth()
            tryStart()
        } catch let error as StoreError where error.kind == .corruption {
            list.add(.error, "database", "\(error.description); \(Self.unreadable)", mend: .salvage)
        }
    }

    /// Reads every block of the database without interpreting any value.
    private mutating func verifyChecksums() throws {
        let cursor = try reader.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            scan.keys += 1
            try cursor.next()
        }
    }

    /// The checks know many reasons why a monitor ends at its start, and the monitor itself knows all.
    private mutating func tryStart() {
        guard let start else { return }
        do {
            try start(reader)
        } catch {
            list.add(.error, "start", "a monitor fails to start: \(error)", mend: .advice(Self.elsewhere))
        }
    }

    static let unreadable = "the rest of the store was not checked"

    private var findings: CheckReport {
        CheckReport(
            findings: list.sorted(), dropped: list.dropped, keys: scan.keys, values: scan.values,
            services: scan.services.count)
    }

    /// A counter; nil if it is absent or damaged (which the scan has reported).
    func counter(_ prefix: String, _ key: String) throws -> UInt64? {
        guard let value = try reader.value(of: StoreKey(prefix, key)) else { return nil }
        return try? StoredNumber.decode(from: value).number
    }

    /// The value of a version; nil if it is absent or damaged.
    func value<T: CephRecord>(_ prefix: String, _ key: String, as type: T.Type) throws -> T? {
        guard !scan.damaged.contains(StoreKey(prefix, key)),
            let value = try reader.value(of: StoreKey(prefix, key))
        else { return nil }
        return try? type.decode(from: value)
    }

    /// The number of monitors in the newest readable map.
    func monitorCount() throws -> Int? {
        guard let newest = scan.usable("monmap").last else { return nil }
        return try value("monmap", "\(newest)", as: MonMap.self)?.monitors.count
    }
}

extension KeyValueReader {
    /// The oldest release that a monitor of the cluster may be of, as the newest map says; `unknown` without one.
    public func minMonRelease() throws -> CephRelease {
        guard let counter = try value(of: StoreKey("monmap", "last_committed")),
            let last = try? StoredNumber.decode(from: counter).number,
            let map = try value(of: StoreKey("monmap", "\(last)"))
        else { return .unknown }
        return (try? MonMap.decode(from: map).minMonRelease) ?? .unknown
    }
}
