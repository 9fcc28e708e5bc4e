import DatabaseReader
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// Databases of a newer RocksDB, and the files that this build writes for an older one.
@Suite struct RocksDBVersionTests {
    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws { directory = try TemporaryDirectory() }

    private func copyFixture(_ name: String) throws {
        _ = try directory.copy(of: "\(Fixtures.directory)/rocksdb/\(name)", as: "store.db")
    }

    private func create(_ settings: String = "") throws -> RocksDBStore {
        var options = RocksDBOptions()
        options.createIfMissing = true
        options.settings = settings
        let store = try RocksDBStore(path: path, options: options)
        var transaction = StoreTransaction()
        transaction.put("p", "key", version: 7)
        try store.apply(transaction, sync: true)
        return store
    }

    private func entries(of store: any KeyValueReader) throws -> [[UInt8]: [UInt8]] {
        var entries: [[UInt8]: [UInt8]] = [:]
        let cursor = try store.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            entries[Array(cursor.rawKey)] = Array(cursor.rawValue)
            try cursor.next()
        }
        return entries
    }

    private func files(containing part: String) throws -> [URL] {
        let names = try FileManager.default.contentsOfDirectory(atPath: path)
        return names.filter { $0.contains(part) }.map { URL(filePath: "\(path)/\($0)") }
    }

    private func databases() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory.path).filter {
            $0.hasPrefix("store.db")
        }
    }

    private func edit(fileContaining part: String, _ change: (inout Data) -> Void) throws {
        let file = try #require(try files(containing: part).first)
        var bytes = try Data(contentsOf: file)
        change(&bytes)
        try bytes.write(to: file)
    }

    /// The format version and the kind of checksum in each table's footer.
    private func tableFormats() throws -> Set<[UInt8]> {
        let tables = try files(containing: ".sst").map { try Data(contentsOf: $0) }
        return Set(tables.map { [$0[$0.count - 12], $0[$0.count - 53]] })
    }

    private static let format4WithXXHash64: [UInt8] = [4, 3]

    /// A record of a log or a MANIFEST, with a valid checksum.
    private func record(type: UInt8, _ payload: [UInt8]) -> Data {
        var bytes = ByteBuffer()
        let covered = [type] + payload
        bytes.writeInteger(TableChecksum.masked(covered.span), endianness: .little)
        bytes.writeInteger(UInt16(payload.count), endianness: .little)
        bytes.writeBytes([type] + payload)
        return Data(bytes.readableBytesView)
    }

    private static let readsFormat6 = RocksDBRewrite.library.newestTableFormat >= 6

    @Test(arguments: [("format-6", 6), ("format-7", 7), ("monitor-format-6/store.db", 6)])
    func `Tables of a newer RocksDB open with every key, and are rewritten only if the library needs that`(
        fixture: String, format: Int
    ) throws {
        try copyFixture(fixture)
        let before = try entries(of: SnapshotStore(path: path))
        try #require(!before.isEmpty)
        #expect(try entries(of: RocksDBStore(path: path)) == before)
        let isRewritten = try tableFormats() == [Self.format4WithXXHash64]
        #expect(isRewritten == (format > RocksDBRewrite.library.newestTableFormat))
        #expect(try databases() == ["store.db"])
    }

    @Test func `A database directory that cannot be exchanged is rewritten too`() throws {
        try copyFixture("format-7")
        try Data().write(to: URL(filePath: "\(path)/notes.txt"))
        let before = try entries(of: SnapshotStore(path: path))
        #expect(try entries(of: RocksDBStore(path: path)) == before)
        #expect(try files(containing: "notes.txt").count == 1)
        #expect(try files(containing: "store.db").isEmpty)
    }

    @Test func `A log record of a newer RocksDB costs no write`() throws {
        _ = try create()
        try edit(fileContaining: ".log") { $0 = record(type: 130, [UInt8](repeating: 0, count: 24)) + $0 }
        #expect(try RocksDBStore(path: path).keys(of: "p") == ["key"])
    }

    @Test(.enabled(if: readsFormat6, "the library is older than RocksDB 8.6"))
    func `A corrupt block does not keep a library from opening a format that it reads`() throws {
        try copyFixture("monitor-format-6/store.db")
        try edit(fileContaining: ".sst") { $0[20] ^= 1 }
        #expect(try RocksDBStore(path: path).value(of: StoreKey("test", "log")) == ByteBuffer(string: "new"))
    }

    @Test(.disabled(if: readsFormat6, "the library reads format 6"))
    func `A corrupt table of a newer RocksDB is not rewritten`() throws {
        try copyFixture("monitor-format-6/store.db")
        try edit(fileContaining: ".sst") { $0[20] ^= 1 }
        let before = try DatabaseDirectory.fingerprint(of: path)
        let error = #expect(throws: StoreError.self) { try RocksDBStore(path: path) }
        #expect(error?.kind == .corruption)
        #expect(error?.description.contains("checksum mismatch") == true)
        #expect(try DatabaseDirectory.fingerprint(of: path) == before)
        #expect(try databases() == ["store.db"])
    }

    @Test func `A table format from the future is unsupported, and not corrupt`() throws {
        try copyFixture("format-7")
        try edit(fileContaining: ".sst") { $0[$0.count - 12] = 99 }
        let before = try DatabaseDirectory.fingerprint(of: path)
        let error = #expect(throws: StoreError.self) { try RocksDBStore(path: path) }
        #expect(error?.kind == .unsupported)
        #expect(error?.description.contains("table of format 99") == true)
        #expect(try DatabaseDirectory.fingerprint(of: path) == before)
    }

    @Test func `A MANIFEST field from the future is unsupported, and not corrupt`() throws {
        _ = try create()
        try edit(fileContaining: "MANIFEST") { $0 += record(type: 1, [104, 0]) }
        let error = #expect(throws: StoreError.self) { try RocksDBStore(path: path) }
        #expect(error?.kind == .unsupported)
        #expect(error?.description.contains("unknown tag 104") == true)
        #expect(error?.description.lowercased().contains("corrupt") == false)
    }

    @Test(arguments: [12, 53])
    func `A flipped bit in a footer without a checksum is corruption`(bytesFromEnd: Int) throws {
        try create().compactAll()
        try edit(fileContaining: ".sst") { $0[$0.count - bytesFromEnd] ^= 0x10 }
        let error = #expect(throws: StoreError.self) { try entries(of: SnapshotStore(path: path)) }
        #expect(error?.kind == .corruption)
    }

    @Test func `A store with more than seven levels opens without an option`() throws {
        try create("num_levels=10,level_compaction_dynamic_level_bytes=true").compactAll()
        try #require(try DatabaseSnapshot(path: path).tableFiles.map(\.level) == [9])
        #expect(try RocksDBStore(path: path).keys(of: "p") == ["key"])
    }

    @Test(arguments: ["", "block_based_table_factory={block_size=8192}"])
    func `The format of new tables does not depend on the library's defaults`(settings: String) throws {
        try create(settings).compactAll()
        #expect(try tableFormats() == [Self.format4WithXXHash64])
    }
}
