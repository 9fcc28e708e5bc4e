import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import CephTypes
import DatabaseReader
import Foundation
import LevelDBWriter
import MonitorStore
import NIOCore
import StoreEditing
import TestSupport
import Testing

/// Compiles and runs the examples of the DocC catalogues (Sources/GROUP/MODULE/MODULE.docc), copied verbatim.
@Suite(.ownThreads) struct DocumentationExamplesTests {
    private static let root = Repository.root
    private let small = root.appendingPathComponent("Tests/Fixtures/stores/small").path

    @Test func `Every example in the catalogues is tested here`() throws {
        let modules = [
            "Ceph/CephEncoding", "Ceph/CephTypes", "Store/DatabaseReader", "Store/LevelDBWriter",
            "Store/MonitorStore", "Store/StoreEditing",
        ]
        for path in modules { try expectExamples(of: path, in: #filePath) }
    }

    @Test(arguments: ["Ceph/CephEncoding", "Ceph/CephTypes", "Store/MonitorStore"])
    func `The outside package has every example of a library`(path: String) throws {
        let module = URL(filePath: path).lastPathComponent
        let sources = "\(Fixtures.directory)/compatibility/outside/Sources/outside"
        try expectExamples(of: path, in: "\(sources)/\(module)Examples.swift")
    }

    private func expectExamples(of path: String, in file: String) throws {
        let source = Self.lines(of: try String(contentsOfFile: file, encoding: .utf8))
        let module = URL(filePath: path).lastPathComponent
        let page = Self.root.appendingPathComponent("Sources/\(path)/\(module).docc/\(module).md")
        let text = try String(contentsOf: page, encoding: .utf8)
        let examples = text.components(separatedBy: "```swift\n").dropFirst()
        #expect(!examples.isEmpty, "\(module) has no example")
        for example in examples {
            let code = Self.lines(of: example.components(separatedBy: "```")[0])
            #expect(source.contains(code), "\(module): \(file) lacks the example\n\(code)")
        }
    }

    /// Strips indentation, which may differ between a catalogue and this file.
    private static func lines(of text: String) -> String {
        text.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }.joined(separator: "\n")
    }

    // MARK: CephEncoding

    @Test func `A record with an envelope round-trips, and truncated input is an error`() throws {
        let lease = Lease(holder: "mon.a", until: UTime(seconds: 1_795_252_858), renewals: 3)
        let bytes = CephEncoder.encode(lease)
        let copy = try CephDecoder.decode(Lease.self, from: bytes, named: "lease")
        #expect(copy == lease)

        let error = #expect(throws: CephDecodingError.self) {
            try CephDecoder.decode(Lease.self, from: Self.cutOff, named: "lease")
        }
        #expect(
            error?.description
                == "lease.holder: at byte 6: a count of 5 elements, but only 2 bytes are left")
    }

    /// A six-byte envelope that contains the start of a five-byte string.
    private static let cutOff = ByteBuffer(bytes: [2, 1, 6, 0, 0, 0, 5, 0, 0, 0, 0x6d, 0x6f])

    // MARK: CephTypes

    @Test func `A stored monmap decodes`() throws {
        let store = try SnapshotStore(path: "\(small)/store.db")
        let value = try #require(try store.value(of: StoreKey("monmap", "1")))
        let monMap = try MonMap.decode(from: value)
        for name in monMap.ranks {
            print(name, monMap.monitors[name]?.publicAddresses.description ?? "")
        }
        print(CephFormatter.format(monMap, as: .jsonPretty))
        #expect(monMap.ranks == ["a"])
    }

    @Test func `A stored OSD map maps PGs to OSDs`() async throws {
        let store = try SnapshotStore(path: "\(small)/store.db")
        let value = try #require(try store.value(of: StoreKey("osdmap", "full_19")))
        // The example may return early, which must fail the test.
        try await confirmation { reachedEnd in
            let record = try StoredValues.decode(value, prefix: "osdmap", key: "full_19")
            guard let osdMap = record as? OSDMap else { return }
            let mapper = PGMapper(osdMap)
            for seed in 0..<8 {
                print(mapper.placement(of: PGID(pool: 1, seed: UInt32(seed))))
            }
            #expect(osdMap.epoch == 19)
            reachedEnd()
        }
    }

    // MARK: DatabaseReader, LevelDBWriter

    @Test func `A database can be iterated`() throws {
        let path = "\(small)/store.db"
        let snapshot = try DatabaseSnapshot(path: path)
        let cursor = snapshot.makeCursor()
        var valueBytes = 0
        try cursor.seek(Array("osdmap".utf8))
        while cursor.isValid, cursor.withKey({ $0.starts(with: "osdmap".utf8) }) {
            valueBytes += cursor.withValue { $0.count }
            try cursor.next()
        }
        #expect(valueBytes > 2987)
    }

    @Test func `A database can be compacted`() throws {
        let directory = try TemporaryDirectory()
        let path = try directory.copy(of: "\(small)/store.db", as: "store.db")
        switch try DatabaseRewrite.run(path: path, blockSize: 4096, compresses: true) {
        case .done: print("compacted")
        case .locked: print("another process has the store open")
        case .noSpace: print("the disk has no room for a second store")
        }
        #expect(try DatabaseSnapshot(path: path).logs.isEmpty)
    }

    // MARK: MonitorStore

    @Test func `The newest OSD map can be read from a store`() async throws {
        let path = small
        // The example may return early, which must fail the test.
        try await confirmation { reachedEnd in
            let directory = try MonitorDirectory(path: path)
            let store = try SnapshotStore(path: directory.database)
            guard let epoch = try store.version("osdmap", "last_committed"),
                let value = try store.value(of: StoreKey("osdmap", "full_\(epoch)"))
            else { return }
            #expect(try OSDMap.decode(from: value).epoch == 20)
            reachedEnd()
        }
    }

    @Test func `A transaction changes a store`() throws {
        let store = MemoryStore()
        var transaction = StoreTransaction()
        transaction.put("kv", "last_committed", version: 6)
        transaction.put("mon_config_key", "notes/first", ByteBuffer(string: "plain text"))
        transaction.erase("mon_config_key", "notes/second")
        try store.apply(transaction)
        #expect(try store.version("kv", "last_committed") == 6)
    }

    // MARK: StoreEditing

    @Test func `The CRUSH map of bad epochs can be replaced`() throws {
        let directory = try TemporaryDirectory()
        let store = try LevelDBStore(path: try directory.copy(of: "\(small)/store.db", as: "store.db"))
        let rewrite = try CrushRewrite(store, goodEpoch: -3, crush: nil)
        if rewrite.isNeeded {
            let content = try rewrite.content { print($0) }
            try store.apply(rewrite.proposal(content) { print($0) })
        }
        #expect(try store.version("paxos", "pending_v") == 60)
    }
}

private struct Lease: Equatable {
    var holder: String
    var until: UTime
    var renewals: UInt32
}

extension Lease: CephCodable {
    init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2) { version, body in
            Lease(
                holder: try body.decode("holder"), until: try body.decode("until"),
                renewals: version >= 2 ? try body.decode("renewals") : 0)
        }
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.versioned(2, compatible: 1) { body in
            body.encode(holder)
            body.encode(until)
            body.integer(renewals)
        }
    }
}
