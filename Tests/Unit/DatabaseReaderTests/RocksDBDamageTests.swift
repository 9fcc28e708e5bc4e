import CRocksDB
import SeededRandom
import TestSupport
import Testing

@testable import DatabaseReader

@Suite("RocksDB stores that are corrupt or use unsupported features")
struct RocksDBDamageTests {
    @Test(
        "Any corruption ends in an error or a clean scan",
        arguments: 0..<max(8, randomStores / 4))
    func randomDamage(seed: Int) throws {
        var random = SeededRandom(seed: UInt64(seed) + 1 << 32)
        let directory = TemporaryDirectory()
        var writer = RandomWriter(directory: directory, random: random)
        let form = RocksDBForm(using: &random)
        for _ in 0..<2 {
            let database = try TestRocksDB(directory.path, form)
            for _ in 0..<2 { try writer.change(database) }
        }
        let names = directory.names().filter { name in
            ["MANIFEST", "CURRENT", ".sst", ".log"].contains { name.contains($0) }
        }
        for _ in 0..<150 {
            let name = try #require(names.randomElement(using: &random))
            let original = directory.read(name)
            directory.write(DamageTests.damaged(original, &random), to: name)
            do {
                // Without checksums, more of the corruption reaches the block parser.
                _ = try DamageTests.readAll(directory, Int.random(in: 0..<4, using: &random) == 0, &random)
            } catch let error as DatabaseReaderError {
                #expect(!error.file.isEmpty && !error.reason.isEmpty)
            }
            directory.write(original, to: name)
        }
    }

    private static func failure(_ directory: TemporaryDirectory) -> DatabaseReaderError? {
        #expect(throws: DatabaseReaderError.self) { _ = try DatabaseSnapshot(path: directory.path).entries() }
    }

    @Test(
        "A flipped bit in a block is a checksum mismatch at the block's offset, with every kind of checksum")
    func flippedBlock() throws {
        for checksum in Int8(1)...4 {
            let directory = TemporaryDirectory()
            var form = RocksDBForm()
            form.checksum = checksum
            do {
                let database = try TestRocksDB(directory.path, form)
                try database.put([1], [UInt8](repeating: 7, count: 100))
                try database.flush()
            }
            let name = try #require(directory.names(ending: ".sst").first)
            var bytes = directory.read(name)
            bytes[30] ^= 1
            directory.write(bytes, to: name)
            let error = Self.failure(directory)
            #expect(error?.kind == .corruption && error?.offset == 0)
            #expect(error?.reason.contains("checksum mismatch") == true)
        }
    }

    @Test("A merge operand is refused with its key, in the log and in a table")
    func merge() throws {
        let directory = TemporaryDirectory()
        let database = try TestRocksDB(directory.path) { options in
            rocksdb_options_set_uint64add_merge_operator(options)
        }
        let (key, value) = (Array("paxos\0sum".utf8), [UInt8](repeating: 1, count: 8))
        try withCharacters(key) { key, keyCount in
            try withCharacters(value) { value, valueCount in
                let options = rocksdb_writeoptions_create()
                defer { rocksdb_writeoptions_destroy(options) }
                try TestRocksDB.checked {
                    rocksdb_merge(database.handle, options, key, keyCount, value, valueCount, &$0)
                }
            }
        }
        for _ in 0..<2 {
            let error = Self.failure(directory)
            #expect(error?.kind == .unsupported)
            #expect(error?.reason.contains("key paxos\\x00sum has a merge operand") == true)
            try database.flush()
        }
    }

    @Test("Further column families are refused by name, and forgotten when they are dropped")
    func columnFamilies() throws {
        let directory = TemporaryDirectory()
        let database = try TestRocksDB(directory.path)
        try database.put([1], [2])
        let options = rocksdb_options_create()
        defer { rocksdb_options_destroy(options) }
        let family = try TestRocksDB.checked {
            rocksdb_create_column_family(database.handle, options, "extra", &$0)
        }
        defer { rocksdb_column_family_handle_destroy(family) }
        let error = Self.failure(directory)
        #expect(error?.kind == .unsupported)
        #expect(error?.reason.contains("column families (extra)") == true)
        try TestRocksDB.checked { rocksdb_drop_column_family(database.handle, family, &$0) }
        #expect(try DatabaseSnapshot(path: directory.path).entries() == [Entry(key: [1], value: [2])])
    }

    @Test("Values in blob files are refused by name")
    func blobFiles() throws {
        let directory = TemporaryDirectory()
        let database = try TestRocksDB(directory.path) { rocksdb_options_set_enable_blob_files($0, 1) }
        try database.put([1], [2])
        try database.flush()
        #expect(Self.failure(directory)?.reason.contains("blob files") == true)
    }

    @Test("Logs that are kept in another directory are reported as missing")
    func foreignLogs() throws {
        let (directory, logs) = (TemporaryDirectory(), TemporaryDirectory())
        let database = try TestRocksDB(directory.path) { rocksdb_options_set_wal_dir($0, logs.path) }
        try database.put([1], [2])
        let error = Self.failure(directory)
        #expect(error?.kind == .unsupported)
        #expect(error?.reason.contains("wal_dir=\(logs.path)") == true)
    }

    @Test("A truncated log is corruption only if the next log continues with later changes")
    func gapBetweenLogs() throws {
        let directory = TemporaryDirectory()
        var form = RocksDBForm()
        form.keepsLogs = true
        for round in UInt8(0)..<2 {
            let database = try TestRocksDB(directory.path, form)
            for number in UInt8(0)..<10 { try database.put([round, number], [number]) }
        }
        let names = directory.names(ending: ".log")
        #expect(try DatabaseSnapshot(path: directory.path).logs.count == 2)
        let log = directory.read(names[0])
        // A partly written record that was never acknowledged.
        directory.write(log + log.prefix(20), to: names[0])
        #expect(try DatabaseSnapshot(path: directory.path).entries().count == 20)
        directory.write(Array(log.dropLast(3)), to: names[0])
        let error = Self.failure(directory)
        #expect(error?.kind == .corruption && error?.file.hasSuffix(names[0]) == true)
        #expect(error?.offset == log.count / 10 * 9)
        #expect(error?.reason.contains("1 between them are missing") == true)
    }

    @Test("A store that RocksDB encrypts is refused by name")
    func encryption() throws {
        let directory = TemporaryDirectory()
        _ = try TestRocksDB(directory.path)
        directory.write([UInt8](repeating: 0xa5, count: 4096 + 16), to: "CURRENT")
        let error = Self.failure(directory)
        #expect(error?.kind == .unsupported && error?.reason.contains("encrypts") == true)
    }

    @Test("Tables of newer formats than Ceph's RocksDB writes are read", arguments: [6, 7])
    func newerFormats(format: Int) throws {
        var expected: [[UInt8]: [UInt8]] = [:]
        for number in 0..<200 where number % 7 != 0 {
            let text = String(repeating: "value \(number) ", count: number % 9)
            expected[Array("osdmap\0\(number)".utf8)] = Array((number % 5 == 0 ? "new \(number)" : text).utf8)
        }
        let snapshot = try DatabaseSnapshot(path: "\(Fixtures.directory)/rocksdb/format-\(format)")
        #expect(!snapshot.tableFiles.isEmpty)
        let entries = try snapshot.entries()
        #expect(entries.count == expected.count)
        for entry in entries {
            #expect(expected[entry.key] == entry.value)
            #expect(try snapshot.get(entry.key) == entry.value)
        }
    }
}
