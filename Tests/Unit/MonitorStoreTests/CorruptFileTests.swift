import Foundation
import MonitorStore
import NIOCore
import SeededRandom
import TestSupport
import Testing

/// Tests how the storage engines handle corrupt files when a store is open for writing.
@Suite struct CorruptFileTests {
    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws { directory = try TemporaryDirectory() }

    private func key(_ number: Int) -> StoreKey { StoreKey("test", "\(1000 + number)") }

    /// Writes 100 values of 1,000 bytes, one transaction each.
    private func fill(_ engine: StoreEngine, intoTable: Bool) throws {
        var options = StoreOptions()
        options.createIfMissing = true
        let store = try engine.open(path, options: options)
        var random = SeededRandom(seed: 1)
        for number in 0..<100 {
            var batch = WriteBatch()
            batch.put(key(number), ByteBuffer(bytes: (0..<1000).map { _ in UInt8(random.next() % 255 + 1) }))
            try store.write(batch, sync: false)
        }
        if intoTable { try store.compactAll() }
    }

    private func file(endingIn suffixes: String...) throws -> URL {
        let names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        return URL(filePath: "\(path)/\(try #require(names.last { suffixes.contains(where: $0.hasSuffix) }))")
    }

    private func change(_ file: URL, _ body: (inout Data) -> Void) throws {
        var bytes = try Data(contentsOf: file)
        body(&bytes)
        try bytes.write(to: file)
    }

    private func expectCorruption(_ body: () throws -> Void) {
        #expect(#expect(throws: StoreError.self) { try body() }?.kind == .corruption)
    }

    @Test(arguments: StoreEngine.allCases)
    func `a flipped bit in a table fails scans and compactions, and stays detectable`(engine: StoreEngine)
        throws
    {
        try fill(engine, intoTable: true)
        try change(file(endingIn: ".ldb", ".sst")) { $0[$0.count / 2] ^= 4 }
        do {
            let store = try engine.open(path)
            var numbers: [String] = []
            expectCorruption {
                try store.forEach { _, key, _ in
                    numbers.append(String(decoding: key, as: UTF8.self))
                    return true
                }
            }
            #expect(numbers == (0..<numbers.count).map { key($0).key } && numbers.count < 100)
            var batch = WriteBatch()
            for number in [0, 99] { batch.put(key(number), ByteBuffer(string: "new")) }
            try store.write(batch, sync: true)
            expectCorruption { try store.compactAll() }
        }
        expectCorruption { _ = try SnapshotStore(path: path).keys(of: "test") }
    }

    @Test func `a table that vanishes under LevelDB is an error, not an absent key`() throws {
        try fill(.leveldb, intoTable: true)
        let store = try StoreEngine.leveldb.open(path)
        try FileManager.default.removeItem(at: file(endingIn: ".ldb"))
        expectCorruption { _ = try store.value(of: key(5)) }
    }

    @Test(arguments: StoreEngine.allCases)
    func `a hole in the write-ahead log keeps the store from opening, and the files stay as they are`(
        engine: StoreEngine
    ) throws {
        try fill(engine, intoTable: false)
        try change(file(endingIn: ".log")) { $0.resetBytes(in: 32768..<65536) }
        let before = try FileState.all(below: path)
        expectCorruption { _ = try engine.open(path) }
        #expect(try FileState.all(below: path) == before)
    }

    @Test(arguments: StoreEngine.allCases)
    func `a log that does not continue the tables is corrupt for readers too`(engine: StoreEngine) throws {
        try fill(engine, intoTable: false)
        // The first record has a header of 7 bytes, which ends with the record's length and type.
        try change(file(endingIn: ".log")) { bytes in
            let size = 7 + Int(bytes[4]) + Int(bytes[5]) << 8
            bytes = Data(bytes[size..<size * 3])
        }
        expectCorruption { _ = try SnapshotStore(path: path) }
        expectCorruption { _ = try engine.open(path) }
    }

    @Test(arguments: StoreEngine.allCases, [false, true])
    func `a torn last record is dropped, whether the file ends within it or is filled with zeros`(
        engine: StoreEngine, isZeroFilled: Bool
    ) throws {
        try fill(engine, intoTable: false)
        try change(file(endingIn: ".log")) { bytes in
            let tear = (bytes.count - 100) / 512 * 512
            if isZeroFilled {
                bytes.resetBytes(in: tear..<bytes.count)
            } else {
                bytes.removeSubrange(tear...)
            }
        }
        #expect(try engine.open(path).keys(of: "test").count == 99)
    }

    @Test(arguments: StoreEngine.allCases)
    func `a log that is zero from any page on opens with the records before that page`(engine: StoreEngine)
        throws
    {
        try fill(engine, intoTable: false)
        let log = try file(endingIn: ".log")
        let size = try Data(contentsOf: log).count
        for tear in stride(from: 4096, to: size, by: 4096) {
            let copy = try directory.copy(of: path, as: "torn-\(tear)")
            try change(URL(filePath: "\(copy)/\(log.lastPathComponent)")) { $0.resetBytes(in: tear..<size) }
            let count = try engine.open(copy).keys(of: "test").count
            #expect(count == tear / (size / 100), "zeros from \(tear)")
        }
    }
}
