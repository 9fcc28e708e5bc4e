import Foundation
import TestSupport
import Testing

/// Conversions between LevelDB and RocksDB, and writing commands on RocksDB stores.
@Suite struct ConversionTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try SmallStore.copy(in: directory)
    }

    private func checksums(_ path: String) throws -> String {
        let result = try Tool.run(path, "list-crc")
        #expect(result.status == 0, "\(result.errorText)")
        return result.text
    }

    private func backend(_ path: String) throws -> String {
        try String(contentsOfFile: "\(path)/kv_backend", encoding: .utf8)
    }

    @Test func `A store is converted in place and back, and the old databases are kept`() throws {
        let before = try checksums(store)
        let there = try Tool.run(store, "convert", "--to", "rocksdb")
        #expect(there.status == 0, "\(there.errorText)")
        #expect(there.text.contains("\(store) is now a RocksDB store"))
        #expect(
            there.text.contains(
                "next: ceph-mon of pacific (16), quincy (17), reef (18) can open this store\n"))
        #expect(try backend(store) == "rocksdb\n")
        #expect(try checksums(store) == before)

        let again = try Tool.run(store, "convert", "--to", "rocksdb")
        #expect(again.status == 64 && again.errorText.contains("is already a RocksDB store"))

        let back = try Tool.run(store, "convert", "--to", "leveldb")
        #expect(back.status == 0, "\(back.errorText)")
        #expect(back.text.contains("next: ceph-mon of pacific (16) can open this store\n"))
        #expect(try backend(store) == "leveldb\n")
        #expect(try checksums(store) == before)
        for number in 1...2 {
            #expect(try checksums("\(store)/store.db.before-conversion-\(number)") == before)
        }
        #expect(try Tool.run(store, "check").status == 0)
    }

    @Test func `A store is converted into a new directory, with its other files`() throws {
        let before = try FileState.all(below: store)
        let target = "\(directory.path)/new"
        let result = try Tool.run(store, "convert", "--to", "rocksdb", "--into", target)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(try FileState.all(below: store) == before)
        #expect(try checksums(target) == checksums(store))
        #expect(try backend(target) == "rocksdb\n")
        let names = try FileManager.default.contentsOfDirectory(atPath: target).sorted()
        #expect(names == ["keyring", "kv_backend", "min_mon_release", "store.db"])
    }

    @Test func `Conversion warns if the store's release no longer supports LevelDB`() throws {
        try "reef\n".write(toFile: "\(store)/min_mon_release", atomically: false, encoding: .utf8)
        #expect(
            try Tool.run(store, "convert", "--to", "rocksdb").text.contains("ceph-mon of reef (18), squid"))
        #expect(try Tool.run(store, "convert", "--to", "leveldb").text.contains("next: no ceph-mon can open"))
    }

    @Test func `A compacted RocksDB store has the same contents, and nothing else is left`() throws {
        #expect(try Tool.run(store, "convert", "--to", "rocksdb").status == 0)
        #expect(try Tool.run(store, "rm-prefix", "osdmap", "--no-undo").status == 0)
        let before = try checksums(store)
        let names = try FileManager.default.contentsOfDirectory(atPath: store).sorted()
        // A killed compaction leaves these behind: one before the copy is complete, the other after it
        // replaced the store.
        for left in ["store.db.converting.unfinished", "store.db.before-compaction-1"] {
            try FileManager.default.copyItem(atPath: "\(store)/store.db", toPath: "\(store)/\(left)")
        }

        let result = try Tool.run(store, "compact")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(try checksums(store) == before)
        #expect(try FileManager.default.contentsOfDirectory(atPath: store).sorted() == names)
    }

    @Test func `Commands that write detect a RocksDB store automatically`() throws {
        #expect(try Tool.run(store, "convert", "--to", "rocksdb").status == 0)
        let before = try checksums(store)
        #expect(try Tool.run(store, "set", "paxos", "last_committed", "ver", "7").status == 0)
        #expect(try Tool.run(store, "rm-prefix", "osdmap").status == 0)
        #expect(try Tool.run(store, "exists", "osdmap").status == 1)
        for number in (1...2).reversed() {
            #expect(
                try Tool.run(store, "replay-trace", "\(store)/undo-\(number).trace", "--no-undo").status == 0)
        }
        #expect(try Tool.run(store, "compact-prefix", "paxos", "--rocksdb_block_size=16K").status == 0)
        #expect(try Tool.run(store, "compact").status == 0)
        #expect(try checksums(store) == before)
        let refused = try Tool.run(store, "compact", "--rocksdb_nope=1")
        #expect(refused.status == 64 && refused.errorText.contains("--rocksdb_nope=1"))

        let copy = "\(directory.path)/copy"
        #expect(try Tool.run(store, "store-copy", copy).status == 0)
        #expect(try backend(copy) == "rocksdb\n")
        let other = "\(directory.path)/other"
        #expect(try Tool.run(store, "store-copy", other, "128", "leveldb").status == 0)
        #expect(try backend(other) == "leveldb\n")
        #expect(try checksums(copy) == before && checksums(other) == before)
    }

    @Test func `Everything in a RocksDB store except the corrupt block is salvaged`() throws {
        #expect(try Tool.run(store, "convert", "--to", "rocksdb").status == 0)
        let before = try checksums(store).split(separator: "\n")
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(store)/store.db")
        let table = "\(store)/store.db/\(try #require(names.first { $0.hasSuffix(".sst") }))"
        var bytes = try Data(contentsOf: URL(fileURLWithPath: table))
        bytes[bytes.count / 3] ^= 1
        try bytes.write(to: URL(fileURLWithPath: table))
        #expect(try Tool.run(store, "list-crc").status == 65)

        let repaired = try Tool.run(store, "destructive-repair")
        #expect(
            repaired.status == 0 && repaired.errorText.contains("corrupt: store.db/"), "\(repaired.errorText)"
        )
        let after = Set(try checksums(store).split(separator: "\n"))
        #expect(after.count < before.count && after.count > before.count * 9 / 10)
        #expect(after.subtracting(before).allSatisfy { $0.hasPrefix("monitor\trepair_gaps") })
        #expect(try Tool.run("\(store)/store.db.before-repair-1", "list-crc").status == 65)
    }

    @Test func `A new store uses the backend that Ceph's option selects`() throws {
        let new = "\(directory.path)/random"
        let made = try Tool.run(
            new, "random-gen", "-k", "3", "-n", "2", "--no-undo", "--mon-keyvaluedb=rocksdb")
        #expect(made.status == 0, "\(made.errorText)")
        #expect(try backend(new) == "rocksdb\n")
        #expect(try checksums(new).split(separator: "\n").count == 6)
    }
}
