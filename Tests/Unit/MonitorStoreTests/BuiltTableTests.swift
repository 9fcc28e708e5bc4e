import DatabaseReader
import Foundation
import MonitorStore
import TestSupport
import Testing

/// The compressed tables that tools write, after a fault.
@Suite struct BuiltTableTests {
    private static let count = 2000

    private let directory: TemporaryDirectory
    private var path: String { "\(directory.path)/store.db" }

    init() throws {
        directory = try TemporaryDirectory()
        var options = RocksDBOptions()
        options.settings += ",compression=kSnappyCompression,target_file_size_base=\(256 << 10)"
        let builder = try RocksDBBuilder(path: path, options: options)
        for number in 0..<Self.count {
            let value = (0..<100).flatMap { "osd.\($0) is up since \(number * $0), ".utf8 }
            try Array("p\0\(100_000 + number)".utf8).withUnsafeBytes { key in
                try value.withUnsafeBytes { try builder.put(key, $0) }
            }
        }
        try builder.finish()
    }

    private func file(containing part: String) throws -> URL {
        let name = try FileManager.default.contentsOfDirectory(atPath: path).first { $0.contains(part) }
        return URL(filePath: "\(path)/\(try #require(name))")
    }

    /// A stopped compaction leaves such a table, which the next start reads. A scan that finds no block tries every offset.
    @Test func `The blocks of a compressed table without its end are found`() throws {
        for name in try FileManager.default.contentsOfDirectory(atPath: path) where name.hasSuffix(".sst") {
            let table = URL(filePath: "\(path)/\(name)")
            let bytes = try Data(contentsOf: table)
            try bytes.prefix(bytes.count * 3 / 4).write(to: table)
        }
        #expect(try salvagedKeys() > Self.count * 2 / 3)
    }

    private func salvagedKeys() throws -> Int {
        let cursor = try SalvagedStore(path: path).makeCursor()
        var found = 0
        try cursor.seekToFirst()
        while cursor.isValid {
            found += 1
            try cursor.next()
        }
        return found
    }

    @Test(arguments: [false, true])
    func `No truncation of the MANIFEST hides a table of a copy`(isWrittenTo: Bool) throws {
        try #require(try DatabaseSnapshot(path: path).tableFiles.count > 2)
        if isWrittenTo {
            var transaction = StoreTransaction()
            transaction.put("p", "100000", version: 1)
            try RocksDBStore(path: path).apply(transaction)
        }
        let manifest = try file(containing: "MANIFEST")
        let bytes = try Data(contentsOf: manifest)
        for length in stride(from: 0, to: bytes.count, by: 11) {
            try bytes.prefix(length).write(to: manifest)
            let keys = try? SnapshotStore(path: path).keys(of: "p").count
            #expect(keys == nil || keys == Self.count, "\(length) bytes")
            #expect(try salvagedKeys() == Self.count, "\(length) bytes")
        }
    }
}
