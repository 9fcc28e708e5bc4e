import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@Suite struct SalvagedStoreTests {
    private let directory: TemporaryDirectory
    private let path: String

    init() throws {
        directory = try TemporaryDirectory()
        path = "\(directory.path)/store.db"
    }

    /// Writes keys to tables, and then more keys to a log.
    private func fill(_ engine: StoreEngine) throws {
        try build(engine)
        let store = try engine.open(path)
        for number in 0..<20 {
            var transaction = StoreTransaction()
            transaction.put("bb", "\(1000 + number)", ByteBuffer(string: "new\(number)"))
            transaction.put("aa", "\(1000 + number)", ByteBuffer(string: "new\(number)"))
            try store.apply(transaction)
        }
    }

    private func build(_ engine: StoreEngine) throws {
        let builder = try engine.build(path)
        for number in 0..<400 {
            try Array("aa\0\(1000 + number)".utf8).withUnsafeBytes { key in
                try Array(String(repeating: "old\(number)", count: 40).utf8).withUnsafeBytes {
                    try builder.put(key, $0)
                }
            }
        }
        try builder.finish()
    }

    private func salvage() throws -> (store: SalvagedStore, values: [String: String]) {
        let store = try SalvagedStore(path: path)
        let cursor = store.makeCursor()
        try cursor.seekToFirst()
        var values: [String: String] = [:]
        while cursor.isValid {
            values[StoreKey(combined: cursor.rawKey).description] = String(cephBytes: cursor.rawValue)
            try cursor.next()
        }
        return (store, values)
    }

    private func change(_ suffixes: [String], _ body: (inout Data) -> Void) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        let name = try #require(names.last { name in suffixes.contains { name.hasSuffix($0) } })
        var bytes = try Data(contentsOf: URL(fileURLWithPath: "\(path)/\(name)"))
        body(&bytes)
        try bytes.write(to: URL(fileURLWithPath: "\(path)/\(name)"))
    }

    @Test(arguments: StoreEngine.allCases)
    func `All keys are salvaged without CURRENT, MANIFEST and a table's footer`(_ engine: StoreEngine) throws
    {
        try fill(engine)
        let whole = try salvage()
        #expect(whole.values.count == 420 && whole.store.lostParts.isEmpty)
        for name in try FileManager.default.contentsOfDirectory(atPath: path)
        where name == "CURRENT" || name.hasPrefix("MANIFEST") {
            try FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        try change([".ldb", ".sst"]) { $0.removeLast(60) }
        let rest = try salvage()
        #expect(rest.values == whole.values)
        #expect(!rest.store.lostParts.isEmpty)
    }

    @Test(arguments: StoreEngine.allCases)
    func `Without a table's footer, a corrupt block loses only its own keys`(_ engine: StoreEngine) throws {
        try build(engine)
        try change([".ldb", ".sst"]) { bytes in
            bytes[30] ^= 1
            bytes.removeLast(60)
        }
        let rest = try salvage()
        // Blocks have 4 KiB before they are compressed: 10 to 20 of these keys.
        #expect((370..<400).contains(rest.values.count), "\(rest.values.count)")
        #expect(!rest.store.lostParts.isEmpty)
    }

    @Test(arguments: StoreEngine.allCases)
    func `A table replaced by an older one is detected, although its checksums are valid`(
        _ engine: StoreEngine
    )
        throws
    {
        var older = Data()
        let builder = try engine.build(path)
        try Array("aa\u{0}1000".utf8).withUnsafeBytes { try builder.put($0, $0) }
        try builder.finish()
        try change([".ldb", ".sst"]) { older = $0 }
        try FileManager.default.removeItem(atPath: path)
        try build(engine)
        try change([".ldb", ".sst"]) { $0 = older }
        let rest = try salvage()
        #expect(rest.values.count == 1)
        #expect(!rest.store.lostParts.isEmpty)
    }

    @Test(arguments: StoreEngine.allCases)
    func `A lost log record is reported, and the values after it are salvaged`(_ engine: StoreEngine) throws {
        try fill(engine)
        let whole = try salvage()
        try change([".log"]) { bytes in
            let place = bytes.range(of: Data("new7".utf8))?.lowerBound ?? 0
            bytes[place] ^= 1
        }
        let rest = try salvage()
        #expect(rest.store.lostKeys.map(\.description) == ["aa/1007", "bb/1007"])
        #expect(rest.values["bb/1007"] == nil && rest.values["aa/1007"]?.hasPrefix("old7") == true)
        #expect(rest.store.mayBeOld(StoreKey("aa", "1007")) && !rest.store.mayBeOld(StoreKey("aa", "1008")))
        for (key, value) in whole.values where !key.hasSuffix("/1007") { #expect(rest.values[key] == value) }
    }

    @Test(arguments: StoreEngine.allCases)
    func `The other blocks of a table with a corrupt block are salvaged`(_ engine: StoreEngine) throws {
        try fill(engine)
        let whole = try salvage()
        try change([".ldb", ".sst"]) { $0[$0.count / 2] ^= 1 }
        let rest = try salvage()
        #expect(rest.store.lostParts.count == 1)
        #expect(rest.values.count < 420 && rest.values.count > 300)
        for (key, value) in rest.values { #expect(whole.values[key] == value) }
    }

    @Test(arguments: StoreEngine.allCases)
    func `A CURRENT that names an old MANIFEST is corruption, and nothing is lost`(_ engine: StoreEngine)
        throws
    {
        try build(engine)
        let manifests = try FileManager.default.contentsOfDirectory(atPath: path).filter {
            $0 == "CURRENT" || $0.hasPrefix("MANIFEST")
        }
        let old = try manifests.map { ($0, try Data(contentsOf: URL(fileURLWithPath: "\(path)/\($0)"))) }
        // The second open moves the first one's write from the log to a new table.
        for key in ["1", "2"] {
            let store = try engine.open(path)
            var transaction = StoreTransaction()
            transaction.put("bb", key, ByteBuffer(string: "new"))
            try store.apply(transaction)
        }
        let whole = try salvage()
        #expect(whole.values.count == 402)
        for (name, bytes) in old { try bytes.write(to: URL(fileURLWithPath: "\(path)/\(name)")) }
        let error = #expect(throws: StoreError.self) { try SnapshotStore(path: path) }
        #expect(error?.kind == .corruption)
        #expect(try salvage().values == whole.values)
    }

    @Test(arguments: StoreEngine.allCases)
    func `A key of a lost record is not lost if it was written again`(_ engine: StoreEngine) throws {
        var options = StoreOptions()
        options.createIfMissing = true
        do {
            let store = try engine.open(path, options: options)
            for (keys, value) in [(["x"], "first"), (["y", "z"], "second"), (["y"], "third")] {
                var transaction = StoreTransaction()
                for key in keys { transaction.put("aa", key, ByteBuffer(string: value)) }
                try store.apply(transaction)
            }
        }
        try change([".log"]) { bytes in bytes[bytes.range(of: Data("second".utf8))?.lowerBound ?? 0] ^= 1 }
        let rest = try salvage()
        #expect(rest.store.lostKeys == [StoreKey("aa", "z")])
        #expect(rest.store.mayBeOld(StoreKey("aa", "x")))
    }

    @Test(arguments: StoreEngine.allCases)
    func `a table that a full disk has left unfinished is no loss`(engine: StoreEngine) throws {
        try fill(engine)
        let names = try FileManager.default.contentsOfDirectory(atPath: path)
        let table = try #require(names.first { $0.hasSuffix(".ldb") || $0.hasSuffix(".sst") })
        let bytes = try Data(contentsOf: URL(filePath: "\(path)/\(table)"))
        try bytes.prefix(bytes.count / 2).write(to: URL(filePath: "\(path)/000900.\(table.suffix(3))"))
        let (store, values) = try salvage()
        #expect(store.lostParts.isEmpty)
        #expect(values.count == 420)
    }
}
