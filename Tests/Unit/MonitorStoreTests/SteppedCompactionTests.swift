import Glibc
import NIOCore
import Synchronization
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore
@testable import StoreModel

/// The steps in which a store that is larger than the free space is compacted.
///
/// Every size is either a few bytes or as large as the file system, so the actual free space does not matter.
@Suite struct SteppedCompactionTests {
    private struct Endless: Error {}

    /// A store with keys of one letter, which records its compactions. Capital letters have values as large
    /// as the file system.
    private final class ScriptedStore: DatabaseStore {
        let path: String
        let counters: StoreCounters
        private let directory: TemporaryDirectory
        private let keys: [UInt8]
        private let diskSize: Int
        private let levels: String
        private let recorded = Mutex<[String]>([])

        /// - Parameter levels: rows of level, tables and MiB, in which `huge` is the file system's size.
        init(_ keys: String, engine: StoreEngine = .rocksdb, levels: [String] = [], fits: Bool = false) throws
        {
            directory = try TemporaryDirectory()
            path = directory.path
            counters = StoreCounters(engine, database: path)
            self.keys = Array(keys.utf8)
            diskSize = Int(try #require(DiskSpace(of: directory.path)).total)
            self.levels = levels.joined(separator: "\n").replacing("huge", with: "\(diskSize >> 20)")
            if !fits { try StoreSamples.makeOversizedFile("\(path)/000007.sst") }
        }

        /// Compacts a range, and returns its steps as `from-to`.
        func steps(from: String? = nil, to: String? = nil) throws -> [String] {
            try compactWithinFreeSpace(from: from.map { Array($0.utf8) }, to: to.map { Array($0.utf8) })
            return recorded.withLock { $0 }
        }

        func compact(from: [UInt8]?, to: [UInt8]?) throws {
            let ends = [from, to].map { String(decoding: $0 ?? [], as: UTF8.self) }
            try recorded.withLock { steps in
                guard steps.count <= keys.count else { throw Endless() }
                steps.append(ends.joined(separator: "-"))
            }
        }

        func property(_ name: String) -> String? {
            name == (counters.engine == .leveldb ? "leveldb.stats" : "rocksdb.levelstats") ? levels : nil
        }

        func makeCursor() throws -> any StoreCursor { try Cursor(keys: keys, largeSize: diskSize) }
        func value(of key: StoreKey) -> ByteBuffer? { nil }
        func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 { 0 }
        func write(_ batch: borrowing WriteBatch, sync: Bool) {}
    }

    private final class Cursor: StoreCursor {
        private let keys: [UInt8]
        private let key = PinnedBytes()
        /// A read-only mapping of zeros, which takes no memory.
        private let zeros: UnsafeMutableRawBufferPointer
        private var index = Int.max

        init(keys: [UInt8], largeSize: Int) throws {
            self.keys = keys
            let start = mmap(nil, largeSize, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0)
            try #require(start != MAP_FAILED)
            zeros = UnsafeMutableRawBufferPointer(start: start, count: largeSize)
        }

        deinit { munmap(zeros.baseAddress, zeros.count) }

        var isValid: Bool { index < keys.count }
        func seekToFirst() { index = 0 }
        func seek(_ key: [UInt8]) { index = keys.count { [$0].lexicographicallyPrecedes(key) } }
        func next() { index += 1 }

        var rawKey: UnsafeRawBufferPointer {
            [keys[index]].withUnsafeBytes(key.set)
            return key.view
        }

        var rawValue: UnsafeRawBufferPointer {
            UnsafeRawBufferPointer(rebasing: zeros.prefix(keys[index] < UInt8(ascii: "a") ? zeros.count : 10))
        }
    }

    @Test func `a store whose files fit into the free space is compacted in one step`() throws {
        #expect(try ScriptedStore("ABC", fits: true).steps() == ["-"])
    }

    @Test func `each step starts where the last one ended, and covers at least one key`() throws {
        #expect(try ScriptedStore("ABC").steps() == ["-B", "B-C", "C-"])
    }

    @Test func `the steps stay within the requested range`() throws {
        #expect(try ScriptedStore("ABCDE").steps(from: "B", to: "D") == ["B-C", "C-D"])
    }

    @Test func `keys whose values fit into the free space share a step`() throws {
        #expect(try ScriptedStore("Aabcd").steps() == ["-a", "a-"])
    }

    @Test(arguments: StoreEngine.allCases)
    func `a full compaction needs space only for the live data`(engine: StoreEngine) throws {
        #expect(try ScriptedStore("abc", engine: engine, levels: ["0 4 huge"]).steps() == ["-"])
    }

    @Test(arguments: [("b", nil), (nil, "b"), ("a", "c")] as [(String?, String?)])
    func `a range also needs space for the tables that it shares with other keys`(from: String?, to: String?)
        throws
    {
        let store = try ScriptedStore("abc", engine: .leveldb, levels: ["0 1 0", "1 5 huge"])
        let error = #expect(throws: StoreError.self) { try store.steps(from: from, to: to) }
        #expect(error?.isOutOfSpace == true)
        #expect(store.counters.compactionSpace.isShort)
    }

    @Test(arguments: [["0 4 huge"], ["0 5 huge"], ["0 4 1", "1 0 0", "6 9 huge"]])
    func `RocksDB needs space for its top levels once level 0 has four tables`(levels: [String]) throws {
        let error = #expect(throws: StoreError.self) {
            try ScriptedStore("abc", levels: levels).steps(from: "b")
        }
        #expect(error?.isOutOfSpace == true)
    }

    @Test(arguments: [["0 3 huge"], ["0 0 0", "6 9 huge"], ["0 4 1", "5 1 1", "6 9 huge"]])
    func `RocksDB needs no space for levels whose compaction is not overdue`(levels: [String]) throws {
        #expect(try ScriptedStore("abc", levels: levels).steps(from: "b") == ["b-"])
    }

    @Test func `a compaction from a key to the end of the store does not end a shortage`() throws {
        let store = try ScriptedStore("abc", fits: true)
        store.counters.compactionSpace.noteShortage()
        #expect(try store.steps(from: "b") == ["b-"])
        #expect(store.counters.compactionSpace.isShort)
    }
}
