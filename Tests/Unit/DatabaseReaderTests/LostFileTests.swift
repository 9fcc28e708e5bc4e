import Glibc
import Testing

@testable import DatabaseReader

/// What is found in a database that has lost a file, or part of one.
@Suite struct LostFileTests {
    private let directory = TemporaryDirectory()

    /// The keys 0 to 9 are in a table, and 10 to 19 in the log, one record each.
    init() throws {
        let database = try TestDatabase(directory.path, snappy: false)
        for number in UInt8(0)..<20 {
            if number == 10 { database.compact() }
            try database.put([number], [UInt8](repeating: 1, count: 1000))
        }
    }

    private func file(_ part: String) throws -> String {
        try #require(directory.names().last { $0.contains(part) })
    }

    private func salvage() throws -> (keys: [UInt8], result: DatabaseSalvage) {
        let salvage = try DatabaseSalvage(path: directory.path)
        let cursor = salvage.makeCursor()
        var keys: [UInt8] = []
        try cursor.seekToFirst()
        while cursor.isValid {
            keys += cursor.withKey(Array.init)
            try cursor.next()
        }
        return (keys, salvage)
    }

    @Test func `a missing table is reported, and the log is kept`() throws {
        directory.remove(try file(".ldb"))
        let (keys, result) = try salvage()
        #expect(keys == Array(10..<20))
        #expect(result.hasLostTables)
        #expect(result.lost.map(\.reason) == ["no such file"])
    }

    @Test func `a missing or empty MANIFEST loses no key`() throws {
        let manifest = try file("MANIFEST")
        directory.write([], to: manifest)
        #expect(try salvage().keys == Array(0..<20))
        #expect(try salvage().result.lost.map(\.reason) == ["empty, all files were read"])
        directory.remove(manifest)
        #expect(try salvage().keys == Array(0..<20))
        #expect(
            try salvage().result.lost.map(\.reason) == ["no such file", "no MANIFEST, all files were read"])
    }

    @Test func `a table without its end is scanned for blocks`() throws {
        let table = try file(".ldb")
        let second = try #require(try EntryLocations(path: directory.path).locations[[9]]).bytes
        directory.write(Array(directory.read(table).prefix(second.lowerBound + 6)), to: table)
        let (keys, result) = try salvage()
        #expect(keys == Array(0..<5) + Array(10..<20))
        #expect(result.lost.map(\.offset) == [second.lowerBound])
    }

    @Test(arguments: [12, 19] as [UInt8])
    func `a corrupt record makes every earlier write suspect`(key: UInt8) throws {
        let location = try #require(try EntryLocations(path: directory.path).locations[[key]])
        #expect(location.bytes.count == 1024)
        var log = directory.read(location.file)
        log[location.bytes.lowerBound + 500] ^= 1
        directory.write(log, to: location.file)
        let (keys, result) = try salvage()
        #expect(keys == (0..<20).filter { $0 != key })
        #expect(result.lost.map(\.offset) == [location.bytes.lowerBound])
        let extent = key == 19 ? "the last changes are missing" : ": 1 changes are missing"
        #expect(result.lost.allSatisfy { $0.reason.hasSuffix(extent) })
        #expect(!result.hasLostTables)
        #expect([13, 14].map { result.mayBeOld(sequence: $0) } == [true, key == 19])
    }

    @Test(arguments: [0, 1] as [UInt8])
    func `a sector of zeros before more records is a hole, and other bytes are not`(filler: UInt8) throws {
        func findHole() -> LogHole? {
            try? DatabaseSnapshot(path: directory.path, verifyChecksums: true) { _ in true }.hole
        }
        #expect(findHole() == nil)
        let name = try file(".log")
        var log = directory.read(name)
        log.replaceSubrange(3584..<4096, with: [UInt8](repeating: filler * 2, count: 512))
        directory.write(log, to: name)
        let hole = findHole()
        #expect(hole?.intactSize == (filler == 0 ? 3072 : nil))
        #expect(hole?.lastSequence == (filler == 0 ? 13 : nil))
    }

    @Test func `a recycled log ends with the last record that has its number`() throws {
        func record(of log: UInt8, _ payload: UInt8) -> [UInt8] {
            var piece = LogFileTests.piece(5, [log, 0, 0, 0, payload])
            piece[4] = 1
            return piece
        }
        let own = record(of: 7, 1) + record(of: 7, 2)
        let remains = [
            record(of: 6, 3), [UInt8](repeating: 0, count: 20) + [1], [UInt8](repeating: 1, count: 300),
        ]
        for rest in remains {
            #expect(try LogFileTests.read(own + rest, number: 7).map(\.bytes) == [[1], [2]])
        }

        let garbage = [UInt8](repeating: 1, count: LogFile.blockSize - own.count)
        let error = #expect(throws: DatabaseReaderError.self) {
            try LogFileTests.read(own + garbage + record(of: 7, 3), number: 7)
        }
        #expect(error?.reason.hasSuffix("but the log continues at byte 32768") == true)
    }

    @Test func `a pipe in place of a table is refused, and does not block`() throws {
        let table = try file(".ldb")
        directory.remove(table)
        try #require(mkfifo("\(directory.path)/\(table)", 0o600) == 0)
        let error = #expect(throws: DatabaseReaderError.self) { try DatabaseSnapshot(path: directory.path) }
        #expect(error?.reason == "not a regular file")
    }

    @Test func `garbage between two consecutive records loses nothing`() throws {
        let name = try file(".log")
        var log = directory.read(name)
        log.insert(contentsOf: [UInt8](repeating: 0x55, count: 20), at: 1024)
        directory.write(log, to: name)
        let (keys, result) = try salvage()
        #expect(keys == Array(0..<20))
        #expect(result.lost.isEmpty)
    }

    @Test func `a corrupt block of a table makes every value suspect`() throws {
        let name = try file(".ldb")
        var table = directory.read(name)
        table[500] ^= 1
        directory.write(table, to: name)
        let (keys, result) = try salvage()
        #expect(keys == Array(5..<20))
        #expect(result.hasLostTables)
    }

    @Test func `a table of another size than the MANIFEST records is suspect`() throws {
        let name = try file(".ldb")
        directory.write(directory.read(name) + [0], to: name)
        #expect(try salvage().result.lost.map { $0.reason.contains("but the MANIFEST records") } == [true])
    }

    @Test func `a table that the MANIFEST does not know is corruption, unless the log has its changes`()
        throws
    {
        let manifest = try file("MANIFEST")
        let current = directory.read("CURRENT")
        let old = directory.read(manifest)
        let log = try file(".log")
        let logged = directory.read(log)
        // Opening moves the log's changes to a new table.
        _ = try TestDatabase(directory.path)
        directory.write(current, to: "CURRENT")
        directory.write(old, to: manifest)
        let error = #expect(throws: DatabaseReaderError.self) { try DatabaseSnapshot(path: directory.path) }
        #expect(error?.reason.contains("which has newer changes") == true)
        #expect(try salvage().keys == Array(0..<20))
        directory.write(logged, to: log)
        #expect(try DatabaseSnapshot(path: directory.path).entries().count == 20)
    }

    @Test(arguments: [
        ("", "0 bytes long"), ("MANIFEST-000002", "does not end with a newline"),
        ("LOG\n", "does not name a MANIFEST"),
    ])
    func `CURRENT must be one line that names a MANIFEST`(text: String, reason: String) {
        directory.write(Array(text.utf8), to: "CURRENT")
        #expect(
            #expect(throws: DatabaseReaderError.self) { try DatabaseSnapshot(path: directory.path) }?.reason
                == reason)
    }

    @Test func `a file that cannot be opened is not taken for a missing one`() throws {
        directory.remove("CURRENT")
        try #require(symlink("CURRENT", "\(directory.path)/CURRENT") == 0)
        #expect(
            #expect(throws: DatabaseReaderError.self) { try DatabaseSnapshot(path: directory.path) }?.kind
                == .unreadable)
    }

    @Test(arguments: [nil, 0] as [Int?])
    func `a truncated table is noticed whether or not tables are held open`(limit: Int?) throws {
        let name = try file(".ldb")
        directory.write(directory.read(name).dropLast(), to: name)
        let error = #expect(throws: DatabaseReaderError.self) {
            try DatabaseSnapshot(path: directory.path, verifyChecksums: true, maximumTables: limit)
        }
        #expect(error?.reason.hasSuffix("in the MANIFEST") == true)
    }

    @Test func `a renamed log is told from a deleted one`() throws {
        let open = try OpenDirectory(path: directory.path)
        let name = try file(".log")
        let log = try #require(try open.openIfPresent(name))
        #expect(try !open.hasRenamed(log, from: name))
        try #require(rename("\(directory.path)/\(name)", "\(directory.path)/recycled") == 0)
        directory.write([], to: name)
        #expect(try open.hasRenamed(log, from: name))
        directory.remove("recycled")
        #expect(try !open.hasRenamed(log, from: name))
    }
}
