import Foundation
import SeededRandom
import TestSupport
import Testing

@testable import DatabaseReader

/// The number of random stores.
let randomStores = Tier.count(20, long: 1000)

@Suite("Reading RocksDB stores in every format")
struct RandomRocksDBTests {
    @Test("Random stores are read as RocksDB reads them", arguments: 0..<randomStores)
    func randomStore(seed: Int) throws {
        var random = SeededRandom(seed: UInt64(seed))
        let form = RocksDBForm(using: &random)
        let directory = TemporaryDirectory()
        var writer = RandomWriter(directory: directory, random: random)
        for _ in 0..<Int.random(in: 1...3, using: &random) {
            let database = try TestRocksDB(directory.path, form)
            for _ in 0..<Int.random(in: 1...4, using: &random) {
                try writer.change(database)
                try Self.compare(directory, database, &random, "seed \(seed): \(form)")
            }
        }
        try Self.compareSalvage(directory, "seed \(seed): \(form)")
        try Self.compareCut(directory, form, &random, "seed \(seed): \(form)")
    }

    private static func compare(
        _ directory: TemporaryDirectory, _ database: TestRocksDB, _ random: inout SeededRandom,
        _ context: String
    ) throws {
        let snapshot = try DatabaseSnapshot(path: directory.path)
        #expect(snapshot.engine == .rocksDB)
        let expected = database.entries()
        let found = try snapshot.entries()
        #expect(found == expected, "\(context)")
        for _ in 0..<20 {
            let key = RandomWriter.key(&random)
            let place = expected.firstIndex { !$0.key.lexicographicallyPrecedes(key) } ?? expected.count
            #expect(try snapshot.get(key) == database.get(key), "\(context)")
            #expect(
                try snapshot.entries(from: key, limit: 3) == Array(expected[place...].prefix(3)), "\(context)"
            )
        }
    }

    /// Truncates the last log at a random offset. RocksDB must read the same entries from it.
    private static func compareCut(
        _ directory: TemporaryDirectory, _ form: RocksDBForm, _ random: inout SeededRandom, _ context: String
    ) throws {
        let name = try #require(directory.names(ending: ".log").last, "\(context)")
        let log = directory.read(name)
        let copy = directory.copy()
        copy.write(Array(log.prefix(Int.random(in: 0...log.count, using: &random))), to: name)
        let found = try DatabaseSnapshot(path: copy.path).entries()
        #expect(try found == TestRocksDB(copy.path, form).entries(), "\(context)")
    }

    /// A salvage of an intact store has its own readers, and must find the same.
    private static func compareSalvage(_ directory: TemporaryDirectory, _ context: String) throws {
        let salvage = try DatabaseSalvage(path: directory.path)
        let cursor = salvage.makeCursor()
        var found: [Entry] = []
        try cursor.seekToFirst()
        while cursor.isValid {
            found.append(Entry(key: cursor.withKey(Array.init), value: cursor.withValue(Array.init)))
            try cursor.next()
        }
        #expect(try found == DatabaseSnapshot(path: directory.path).entries(), "\(context)")
        #expect(!salvage.hasLostTables, "\(context)")
    }
}

/// Applies every kind of write to a store.
struct RandomWriter {
    let directory: TemporaryDirectory
    var random: SeededRandom
    private var onlyOnce = 0

    init(directory: TemporaryDirectory, random: SeededRandom) {
        self.directory = directory
        self.random = random
    }

    static func key(_ random: inout SeededRandom) -> [UInt8] {
        let number = Int.random(in: 0..<250, using: &random)
        return Array("\(["auth", "osdmap", "paxos"][number % 3])\0\(number)".utf8)
    }

    mutating func change(_ database: TestRocksDB) throws {
        for _ in 0..<Int.random(in: 1...150, using: &random) {
            try database.write((0..<Int.random(in: 1...3, using: &random)).map { _ in change() })
        }
        switch Int.random(in: 0..<6, using: &random) {
        case 0: database.compact()
        case 1, 2, 3: try database.flush()
        case 4: try ingest(into: database)
        default: break
        }
    }

    private mutating func change() -> Change {
        let key = Self.key(&random)
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<20: return .delete(key)
        case 20:
            // Usually delete a few keys, and occasionally a large share of them.
            let end = Int.random(in: 0..<10, using: &random) == 0 ? Self.key(&random) : key + [0xff]
            return key.lexicographicallyPrecedes(end) ? .deleteRange(key, end) : .deleteRange(end, key)
        case 21: return .remark(key)
        case 22..<26:
            onlyOnce += 1
            return .put(Array("once\0\(onlyOnce)".utf8), key)
        case 26..<28 where onlyOnce > 0:
            // A single delete is valid only for a key that was written once and not deleted.
            onlyOnce -= 1
            return .deleteOnlyValue(Array("once\0\(onlyOnce + 1)".utf8))
        case 28: return .put(key, random.bytes(40_000))
        default: return .put(key, random.bytes(Int.random(in: 0...300, using: &random)))
        }
    }

    /// Ingests new entries between and over the existing ones.
    private mutating func ingest(into database: TestRocksDB) throws {
        let keys = Set((0..<30).map { _ in Self.key(&random) }).sorted { $0.lexicographicallyPrecedes($1) }
        let entries = keys.map { Entry(key: $0, value: random.bytes(50)) }
        try database.ingest(entries, by: "\(directory.path)/ingested")
    }
}
