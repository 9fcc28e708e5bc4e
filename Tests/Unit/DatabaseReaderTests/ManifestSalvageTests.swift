import Testing

@testable import DatabaseReader

/// Which files a salvage takes for parts of the store.
@Suite struct ManifestSalvageTests {
    private let directory = TemporaryDirectory()

    /// Log 5, previous log 3, next file 10 and sequence 20. Table 7 was deleted, and table 8 has moved down a level.
    init() {
        directory.write(Array("MANIFEST-000001\n".utf8), to: "CURRENT")
        let numbers: [UInt8] = [2, 5, 9, 3, 3, 10, 4, 20]
        write(
            [numbers, Self.table(7), Self.table(8), [6, 1, 7], [6, 1, 8] + Self.table(8, level: 2)],
            to: "MANIFEST-000001")
    }

    private static func table(_ number: UInt8, level: UInt8 = 1) -> [UInt8] {
        let key: [UInt8] = [9, number, 1, 0, 0, 0, 0, 0, 0, 0]
        return [7, level, number, 50] + key + key
    }

    private func write(_ edits: [[UInt8]], to name: String) {
        directory.write(edits.flatMap { LogFileTests.piece(1, $0) }, to: name)
    }

    private func salvage() throws -> ManifestSalvage {
        try ManifestSalvage(OpenDirectory(path: directory.path), names: directory.names())
    }

    @Test func `an intact MANIFEST names the tables and logs, and admits only newer tables besides`() throws {
        let manifest = try salvage()
        #expect(manifest.tables.mapValues(\.level) == [8: 2])
        #expect(manifest.replaced == [7])
        #expect((0...6).filter(manifest.needsLog) == [3, 5, 6])
        let unlisted: [(number: UInt64, newest: UInt64)] = [(7, 99), (9, 20), (9, 21), (10, 0)]
        #expect(
            unlisted.map { manifest.mayNeedTable($0.number, newest: $0.newest) } == [
                false, false, true, true,
            ])
    }

    @Test func `a newer MANIFEST counts only if all of its tables exist`() throws {
        write([[3, 12], Self.table(11)], to: "MANIFEST-000002")
        #expect(Array(try salvage().tables.keys) == [8])
        directory.write([], to: "000011.ldb")
        #expect(Array(try salvage().tables.keys) == [11])
    }

    @Test func `the edits of another column family change nothing`() throws {
        write([[3, 12], [0xc8, 1, 1] + Self.table(11)], to: "MANIFEST-000001")
        #expect(try salvage().tables.isEmpty)
    }
}
