import SeededRandom
import TestSupport
import Testing

@testable import DatabaseReader

@Suite("Corrupt stores")
struct DamageTests {
    /// A store with a few small tables in two levels, and a log.
    private static func makeStore() throws -> TemporaryDirectory {
        let directory = TemporaryDirectory()
        var random = SeededRandom(seed: 9)
        do {
            let database = try TestDatabase(directory.path, writeBuffer: 64 << 10)
            try churn(database, &random, keys: 200, changes: 600, largestValue: 300)
            database.compact()
            try churn(database, &random, keys: 200, changes: 600, largestValue: 300)
        }
        do {
            let database = try TestDatabase(directory.path)
            try churn(database, &random, keys: 200, changes: 100, largestValue: 300)
        }
        return directory
    }

    private static func manifest(_ directory: TemporaryDirectory) throws -> String {
        try #require(directory.names().first { $0.hasPrefix("MANIFEST-") })
    }

    private func failure(_ directory: TemporaryDirectory) throws -> DatabaseReaderError {
        try #require(throws: DatabaseReaderError.self) {
            _ = try DatabaseSnapshot(path: directory.path).entries()
        }
    }

    private func damage(
        _ name: String, in directory: TemporaryDirectory, _ change: (inout [UInt8]) -> Void
    ) throws -> DatabaseReaderError {
        let bytes = directory.read(name)
        var changed = bytes
        change(&changed)
        directory.write(changed, to: name)
        defer { directory.write(bytes, to: name) }
        return try failure(directory)
    }

    @Test("Directories that are not stores are distinguished from corrupt stores")
    func noStore() throws {
        let directory = TemporaryDirectory()
        #expect(try failure(directory).kind == .notADatabase)
        let absent = #expect(throws: DatabaseReaderError.self) {
            try DatabaseSnapshot(path: directory.path + "/absent")
        }
        #expect(absent?.kind == .notADatabase)
        directory.write([], to: "file")
        let file = #expect(throws: DatabaseReaderError.self) {
            try DatabaseSnapshot(path: directory.path + "/file")
        }
        #expect(file?.kind == .notADatabase)
    }

    @Test("A CURRENT file that names no MANIFEST is reported")
    func badCurrent() throws {
        let directory = try Self.makeStore()
        for text in ["", "MANIFEST-000002", "../../etc/passwd\n", "MANIFEST-\0\n", "MANIFEST-../x\n"] {
            let error = try damage("CURRENT", in: directory) { $0 = Array(text.utf8) }
            #expect(error.kind == .corruption)
            #expect(error.file.hasSuffix("/CURRENT"))
        }
        let error = try damage("CURRENT", in: directory) { $0 = Array("MANIFEST-999999\n".utf8) }
        #expect(error.kind == .missingFile)
        #expect(error.file.hasSuffix("/MANIFEST-999999"))
    }

    @Test("A missing table is reported by name")
    func missingTable() throws {
        let directory = try Self.makeStore()
        let name = try #require(try DatabaseSnapshot(path: directory.path).tableFiles.last?.name)
        try #require(rename(directory, name, "elsewhere"))
        let error = try failure(directory)
        #expect(error.kind == .missingFile)
        #expect(error.file.hasSuffix("/" + name))
    }

    @Test("A table with the suffix of old stores is found")
    func oldSuffix() throws {
        let directory = try Self.makeStore()
        let expected = try DatabaseSnapshot(path: directory.path).entries()
        for name in directory.names(ending: ".ldb") {
            try #require(rename(directory, name, name.dropLast(4) + ".sst"))
        }
        #expect(try DatabaseSnapshot(path: directory.path).entries() == expected)
    }

    private func rename(_ directory: TemporaryDirectory, _ old: String, _ new: String) -> Bool {
        let bytes = directory.read(old)
        directory.remove(old)
        directory.write(bytes, to: new)
        return !bytes.isEmpty
    }

    @Test("A flipped bit in a block is a checksum mismatch at the block's offset")
    func flippedBlock() throws {
        let directory = try Self.makeStore()
        let name = try #require(try DatabaseSnapshot(path: directory.path).tableFiles.last?.name)
        let error = try damage(name, in: directory) { $0[10] ^= 4 }
        #expect(error.kind == .corruption)
        #expect(error.offset == 0)
        #expect(error.description.contains("/\(name): at byte 0: block checksum mismatch (stored 0x"))
    }

    @Test("A truncated table is reported with both sizes")
    func truncatedTable() throws {
        let directory = try Self.makeStore()
        let table = try #require(try DatabaseSnapshot(path: directory.path).tableFiles.last)
        for size in [0, 10, 47, Int(table.size) - 1] {
            let error = try damage(table.name, in: directory) { $0 = Array($0.prefix(size)) }
            #expect(error.kind == .corruption)
            #expect(error.reason.contains("\(size) bytes"))
        }
        let error = try damage(table.name, in: directory) { $0[$0.count - 1] ^= 1 }
        #expect(error.reason.contains("magic"))
    }

    @Test("A flipped bit in the MANIFEST is reported with its record's offset")
    func flippedManifest() throws {
        let directory = try Self.makeStore()
        let error = try damage(Self.manifest(directory), in: directory) { $0[9] ^= 1 }
        #expect(error.kind == .corruption)
        #expect(error.offset == 0)
        #expect(error.reason.contains("checksum"))
    }

    @Test("A truncated MANIFEST yields the records before the cut, or is rejected as incomplete")
    func truncatedManifest() throws {
        let directory = try Self.makeStore()
        let name = try Self.manifest(directory)
        let bytes = directory.read(name)
        let expected = try DatabaseSnapshot(path: directory.path).entries()
        for size in 0..<bytes.count {
            directory.write(Array(bytes.prefix(size)), to: name)
            do {
                _ = try DatabaseSnapshot(path: directory.path)
            } catch let error as DatabaseReaderError {
                #expect(error.kind == .corruption || error.kind == .missingFile)
            }
            // Append the start of one more record, as a writer briefly leaves it.
            directory.write(bytes + bytes.prefix(size % 20), to: name)
            #expect(try DatabaseSnapshot(path: directory.path).entries() == expected)
        }
        directory.write([], to: name)
        #expect(try failure(directory).reason.contains("next file number is missing"))
    }

    @Test("Any corruption ends in an error or a clean scan", arguments: [true, false])
    func randomDamage(verifyChecksums: Bool) throws {
        let directory = try Self.makeStore()
        let names = directory.names().filter { !["LOCK", "LOG", "LOG.old"].contains($0) }
        let originals = names.map { directory.read($0) }
        let expected = try DatabaseSnapshot(path: directory.path).entries()
        var random = SeededRandom(seed: verifyChecksums ? 10 : 11)
        var errors = 0
        var unnoticed = 0
        for _ in 0..<1500 {
            let victim = Int.random(in: 0..<names.count, using: &random)
            directory.write(Self.damaged(originals[victim], &random), to: names[victim])
            do {
                let found = try Self.readAll(directory, verifyChecksums, &random)
                if found != expected { unnoticed += 1 }
            } catch is DatabaseReaderError {
                errors += 1
            }
            directory.write(originals[victim], to: names[victim])
        }
        #expect(errors > 500)
        // With checksums, only a truncated log or MANIFEST can appear intact.
        if verifyChecksums { #expect(unnoticed < 400) }
        #expect(try DatabaseSnapshot(path: directory.path).entries() == expected)
    }

    static func readAll(
        _ directory: TemporaryDirectory, _ verifyChecksums: Bool, _ random: inout SeededRandom
    ) throws -> [Entry] {
        let snapshot = try DatabaseSnapshot(path: directory.path, verifyChecksums: verifyChecksums)
        let key = Array("osdmap\0\(Int.random(in: 0..<200, using: &random))".utf8)
        _ = snapshot.approximateSize(from: [], to: key)
        _ = try snapshot.get(key)
        _ = try snapshot.entries(from: key, limit: 10)
        // The limit is far above the number of entries, so it detects a scan that loops.
        let entries = try snapshot.entries(limit: 100_000)
        #expect(entries.count < 100_000)
        return entries
    }

    /// Flips bits, overwrites, cuts off, repeats or inserts.
    static func damaged(_ bytes: [UInt8], _ random: inout SeededRandom) -> [UInt8] {
        var bytes = bytes
        guard !bytes.isEmpty else { return [UInt8.random(in: 0...255, using: &random)] }
        let tail = Int.random(in: 0..<2, using: &random) == 0 ? min(400, bytes.count) : bytes.count
        let place = bytes.count - 1 - Int.random(in: 0..<tail, using: &random)
        switch Int.random(in: 0..<6, using: &random) {
        case 0: bytes[place] ^= 1 << UInt8.random(in: 0..<8, using: &random)
        case 1: bytes[place] = [0, 0x7f, 0x80, 0xff].randomElement(using: &random) ?? 0
        case 2: bytes.removeSubrange(place...)
        case 3: bytes.insert(contentsOf: random.bytes(7), at: place)
        case 4:
            for index in place..<min(place + 9, bytes.count) { bytes[index] = 0xff }
        default:
            for index in place..<min(place + 60, bytes.count) {
                bytes[index] = UInt8.random(in: 0...255, using: &random)
            }
        }
        return bytes
    }
}
