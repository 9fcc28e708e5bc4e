import CephEncoding
import MonitorStore
import NIOCore
import StoreAnalysis
import SystemSupport

/// Reads a backup of any version as a store. Only the keys and the locations of their values are held in memory.
package final class BackupStore {
    package let path: String
    /// A warning that a part of the file is unreadable; nil if no such part was found.
    package private(set) var warning: String?
    /// The keys that a salvaged snapshot may lack.
    package private(set) var gaps: [StoreSource.Gap] = []
    /// Whether a lost frame may have had newer values of the keys that are left.
    package private(set) var mayHaveOldValues = false
    private let entries: any SortedEntries

    /// Opens a backup. Reading a value from a corrupt frame fails.
    /// - Parameter secret: the key of an encrypted snapshot.
    package convenience init(path: String, secret: ArchiveKeys.Secret? = nil) throws {
        try self.init(path, secret, salvages: false)
    }

    /// Opens the intact frames of a backup. ``gaps`` describes the others.
    package convenience init(salvaging path: String, secret: ArchiveKeys.Secret? = nil) throws {
        try self.init(path, secret, salvages: true)
    }

    private init(_ path: String, _ secret: ArchiveKeys.Secret?, salvages: Bool) throws {
        self.path = path
        let keys = { (label: SnapshotLabel) in ArchiveKeys(path, secret, embedded: label.sealedKey) }
        guard FileSystem.isRegularFile(path), let snapshot = try SnapshotFile(path: path, keys: keys) else {
            let records = try RecordBackup(path: path)
            entries = records
            warning = records.warning
            return
        }
        if let loss = snapshot.loss, !salvages {
            throw StoreError(.corruption, "\(loss); use an earlier snapshot")
        }
        let corrupt = salvages ? try snapshot.corruptParts() : [:]
        let (store, gaps) = try PartContents(snapshot.parts).store().leavingOut(corrupt)
        entries = store
        self.gaps =
            gaps + (snapshot.loss.map { [StoreSource.Gap(reason: $0, after: nil, before: nil)] } ?? [])
        mayHaveOldValues = snapshot.loss != nil
        if let gap = self.gaps.first {
            warning = "\(gap.reason); using only the readable data"
        } else if snapshot.hasStrayBytes {
            warning = "\(path): a label of the snapshot is corrupt or missing, which costs no data"
        }
    }

    /// An error for each corrupt frame that was left out.
    package var findings: [Finding] {
        Set(gaps.map(\.reason)).sorted().map {
            Finding(.error, "snapshot", $0, fix: .advice("use an earlier snapshot"))
        }
    }
}

extension BackupStore: SortedEntries {
    package var entryCount: Int { entries.entryCount }
    package func entryKey(at index: Int) -> [UInt8] { entries.entryKey(at: index) }
    package func entryValue(at index: Int) throws -> ByteBuffer { try entries.entryValue(at: index) }

    package func value(of key: StoreKey) throws -> ByteBuffer? { try storedValue(of: key) }
    package func makeCursor() -> any StoreCursor { SortedEntriesCursor(self) }

    package func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64 {
        try entries.approximateSize(from: from, to: to)
    }
}
