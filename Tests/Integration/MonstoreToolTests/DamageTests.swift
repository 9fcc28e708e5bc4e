import Foundation
import TestSupport
import Testing

@Suite struct DamageTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try SmallStore.copy(in: directory)
        // Compact first, so that there are tables to corrupt and not only a log.
        try Tool.run(store, "compact")
        try Tool.run(store, "random-gen", "--", "--ntrans", "1", "--num-keys", "50", "--no-undo")
        try Tool.run(store, "set", "paxos", "extra", "ver", "1", "--no-undo")
    }

    private func file(_ test: (String) -> Bool) throws -> String {
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(store)/store.db").sorted()
        let sizes = names.filter(test).map { name in
            (
                name,
                (try? FileManager.default.attributesOfItem(atPath: "\(store)/store.db/\(name)")[.size] as? Int)
                    ?? 0
            )
        }
        let largest = try #require(sizes.max { $0.1 < $1.1 })
        return "\(store)/store.db/\(largest.0)"
    }

    private func change(_ path: String, _ body: (inout Data) -> Void) throws {
        var bytes = try Data(contentsOf: URL(fileURLWithPath: path))
        body(&bytes)
        try bytes.write(to: URL(fileURLWithPath: path))
    }

    /// Expects one line on standard error, a specific exit status, and an unchanged store.
    private func expectRefusal(_ status: Int32, mentioning word: String, _ command: [String] = ["list-crc"])
        throws
    {
        let before = try FileState.all(below: store)
        let result = try Program.run(Tool.path, [store] + command)
        #expect(result.status == status, "\(result.errorText)")
        #expect(result.errorText.split(separator: "\n").count == 1)
        #expect(result.errorText.hasPrefix("monstore-tool: "))
        #expect(result.errorText.contains(word), "\(result.errorText)")
        #expect(try FileState.all(below: store) == before)
    }

    @Test func `A flipped bit in a table is reported with file and offset`() throws {
        let table = try file { $0.hasSuffix(".ldb") }
        try change(table) { $0[$0.count / 2] ^= 4 }
        try expectRefusal(65, mentioning: "\(URL(fileURLWithPath: table).lastPathComponent): at byte ")
    }

    @Test func `A truncated table is reported`() throws {
        let table = try file { $0.hasSuffix(".ldb") }
        try change(table) { $0.removeLast($0.count / 3) }
        try expectRefusal(65, mentioning: URL(fileURLWithPath: table).lastPathComponent)
    }

    @Test func `A missing table is reported`() throws {
        let table = try file { $0.hasSuffix(".ldb") }
        try FileManager.default.removeItem(atPath: table)
        try expectRefusal(65, mentioning: URL(fileURLWithPath: table).lastPathComponent)
    }

    @Test func `A flipped bit in the MANIFEST is reported`() throws {
        let manifest = try file { $0.hasPrefix("MANIFEST") }
        try change(manifest) { $0[20] ^= 1 }
        try expectRefusal(65, mentioning: "MANIFEST")
    }

    @Test func `A CURRENT that names a missing MANIFEST is reported`() throws {
        try "MANIFEST-999999\n".write(toFile: "\(store)/store.db/CURRENT", atomically: false, encoding: .utf8)
        try expectRefusal(65, mentioning: "MANIFEST-999999")
    }

    @Test func `A path that is not a store is rejected with a description of what it is`() throws {
        for path in ["\(directory.path)/absent", directory.path, "/etc/hostname"] {
            let result = try Tool.run(path, "list")
            #expect(result.status == 66)
            #expect(result.errorText.contains(path))
        }
    }

    @Test func `A store with another engine's kv_backend is read, but not written`() throws {
        try "rocksdb\n".write(toFile: "\(store)/kv_backend", atomically: false, encoding: .utf8)
        #expect(try Tool.run(store, "list-crc").status == 0)
        try expectRefusal(69, mentioning: "kv_backend file next to it must contain leveldb", ["compact"])
        try "memdb\n".write(toFile: "\(store)/kv_backend", atomically: false, encoding: .utf8)
        try expectRefusal(69, mentioning: "unsupported backend memdb")
    }

    @Test func `Repair saves what is readable and keeps the old files`() throws {
        let table = try file { $0.hasSuffix(".ldb") }
        try change(table) { $0[$0.count / 2] ^= 4 }
        let damaged = try FileState.all(below: "\(store)/store.db").map(\.bytesAndName)
        let result = try Tool.run(store, "destructive-repair")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.text.hasPrefix("destructive-repair completed without reporting an error\n"))
        let listing = try Tool.run(store, "list")
        #expect(listing.status == 0)
        #expect(listing.text.split(separator: "\n").count > 20)
        let kept = try FileState.all(below: "\(store)/store.db.before-repair-1").map(\.bytesAndName)
        #expect(kept == damaged)
    }
}

extension FileState {
    /// The name and contents, for comparing directories whose timestamps differ.
    fileprivate var bytesAndName: String { "\(name)=\(bytes.base64EncodedString())" }
}
