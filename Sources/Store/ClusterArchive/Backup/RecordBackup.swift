import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// Reads a backup of version 1 as a store. Only the keys and the locations of their values are held in memory.
package final class RecordBackup {
    private struct Location {
        let offset: Int
        let size: Int
        let operation: Int
    }

    private let path: String
    /// The size of the complete records. An interrupted append may have left a partial record after them.
    private let size: Int
    /// The size of the file, including any bytes after the last complete record.
    private let fileSize: Int
    private let file: OpenFile
    private var entries: [(key: [UInt8], location: Location)] = []
    /// The last record that was read, cached because adjacent keys are usually in the same record.
    private var recent: (offset: Int, transaction: StoreTransaction)?

    package init(path: String) throws {
        let file = try translated { try OpenFile(reading: path) }
        guard let status = try? file.status(), status.isRegularFile else {
            throw StoreError(.notAStore, "\(path) is not a backup of a monitor's store")
        }
        let index = try Self.index(file, total: status.size)
        size = index.size
        entries = index.entries
        self.path = path
        self.file = file
        fileSize = status.size
    }

    /// A warning that the end of the file is unreadable, so that the backup may lack commits; nil if the file
    /// is intact.
    package var warning: String? {
        guard size < fileSize else { return nil }
        return
            "\(path): the last \(fileSize - size) bytes are incomplete or corrupt; using the state before byte \(size)"
    }

    private static let blockSize = 1 << 20

    /// Whether a file has only zeros from an offset on, as after a power loss during an append.
    private static func isZero(_ file: borrowing OpenFile, from start: Int, total: Int) throws -> Bool {
        try stride(from: start, to: total, by: blockSize).allSatisfy { offset in
            try file.readBuffer(min(blockSize, total - offset), at: offset).readableBytesView.allSatisfy {
                $0 == 0
            }
        }
    }

    private static func index(
        _ file: borrowing OpenFile, total: Int
    ) throws -> (size: Int, entries: [(key: [UInt8], location: Location)]) {
        var locations: [StoreKey: Location] = [:]
        var offset = 0
        while offset < total {
            guard total - offset >= BackupFile.headerSize,
                let size = BackupFile.size(ofRecord: try file.readBuffer(BackupFile.headerSize, at: offset)),
                size <= total - offset
            else { break }
            let record = try file.readBuffer(size, at: offset)
            let transaction: StoreTransaction
            do {
                transaction = try BackupFile.decode(record, named: "\(file.path), byte \(offset)")
            } catch {
                guard try isZero(file, from: offset + size - 4, total: total) else { throw error }
                break
            }
            for (number, operation) in transaction.operations.enumerated() {
                switch operation {
                case .put(let key, _):
                    locations[key] = Location(offset: offset, size: size, operation: number)
                case .erase(let key): locations[key] = nil
                case .eraseRange(let prefix, let start, let end):
                    let (first, last) = (StoreKey(prefix, start), StoreKey(prefix, end))
                    for key in locations.keys
                    where !StoreKey.precedes(key, first) && StoreKey.precedes(key, last) {
                        locations[key] = nil
                    }
                case .compact: break
                }
            }
            offset += size
        }
        guard locations.removeValue(forKey: BackupFile.completed) != nil else {
            throw StoreError(.notAStore, "\(file.path) is not a complete backup of a monitor's store")
        }
        let entries = locations.map { (key: $0.key.combined, location: $0.value) }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }
        return (offset, entries)
    }

    private func value(at location: Location) throws -> ByteBuffer {
        if recent?.offset != location.offset {
            let record = try file.readBuffer(location.size, at: location.offset)
            recent = (
                location.offset, try BackupFile.decode(record, named: "\(path), byte \(location.offset)")
            )
        }
        guard let operations = recent?.transaction.operations,
            operations.indices.contains(location.operation),
            case .put(_, let value) = operations[location.operation]
        else { throw StoreError(.corruption, "\(path) changed while it was being read") }
        return value
    }

    package func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        let share = Double(max(0, position(of: to) - position(of: from))) / Double(max(1, entries.count))
        return UInt64(Double(size) * share)
    }
}

extension RecordBackup: SortedEntries {
    package var entryCount: Int { entries.count }
    package func entryKey(at index: Int) -> [UInt8] { entries[index].key }
    package func entryValue(at index: Int) throws -> ByteBuffer { try value(at: entries[index].location) }

    package func value(of key: StoreKey) throws -> ByteBuffer? { try storedValue(of: key) }
    package func makeCursor() -> any StoreCursor { SortedEntriesCursor(self) }
}
