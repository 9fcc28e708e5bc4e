import SeededRandom
import Testing

@testable import DatabaseReader

@Suite struct CursorReuseTests {
    private let directory = TemporaryDirectory()

    /// Several tables per level, a deleted range, and a log. The compressions have dictionaries.
    @Test(arguments: [(0, 0), (2, 2), (3, 7)] as [(Int32, Int32)])
    func `one cursor may seek and advance in any order`(indexType: Int32, compression: Int32) throws {
        var form = RocksDBForm()
        (form.indexType, form.compression, form.blockSize, form.dictionarySize) = (
            indexType, compression, 500, 4096
        )
        let database = try TestRocksDB(directory.path, form)
        var random = SeededRandom(seed: UInt64(indexType))
        for round in 0..<4 {
            for _ in 0..<150 {
                try database.put(RandomWriter.key(&random), random.bytes(round == 0 ? 1500 : 40))
            }
            if round == 1 {
                try database.write([.deleteRange(Array("auth\u{0}2".utf8), Array("osdmap\u{0}13".utf8))])
            }
            if round == 0 { database.compact() } else if round < 3 { try database.flush() }
        }
        let expected = database.entries()
        let cursor = try DatabaseSnapshot(path: directory.path).makeCursor()
        var position = expected.count
        for _ in 0..<600 {
            switch Int.random(in: 0..<10, using: &random) {
            case 0:
                try cursor.seekToFirst()
                position = 0
            case 1, 2:
                let key = RandomWriter.key(&random)
                try cursor.seek(key)
                position = expected.firstIndex { !$0.key.lexicographicallyPrecedes(key) } ?? expected.count
            default:
                try cursor.next()
                position += 1
            }
            let found =
                cursor.isValid
                ? Entry(key: cursor.withKey(Array.init), value: cursor.withValue(Array.init)) : nil
            try #require(found == expected.dropFirst(position).first)
        }
    }

    @Test func `a cursor is invalid after an error, and can seek to intact blocks`() throws {
        do {
            let database = try TestDatabase(directory.path, snappy: false)
            for number in UInt8(0)..<15 { try database.put([number], [UInt8](repeating: 1, count: 1000)) }
            database.compact()
        }
        let table = try #require(directory.names(ending: ".ldb").first)
        var bytes = directory.read(table)
        bytes[5500] = 2
        directory.write(bytes, to: table)
        let cursor = try DatabaseSnapshot(path: directory.path).makeCursor()
        try cursor.seek([4])
        #expect(throws: DatabaseReaderError.self) { try cursor.next() }
        #expect(!cursor.isValid)
        try cursor.seek([10])
        #expect(cursor.withKey(Array.init) == [10])
        // Lookups and sizes that do not need the block are unaffected.
        #expect(try DatabaseSnapshot(path: directory.path).get([11])?.count == 1000)
        #expect(
            try DatabaseSnapshot(path: directory.path, verifyChecksums: false).get([5])?.contains(2) == true)
    }
}
