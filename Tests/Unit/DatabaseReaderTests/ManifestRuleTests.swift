import Testing

@testable import DatabaseReader

/// The limits of version edits, and how a MANIFEST is read while it grows or is replaced.
@Suite struct ManifestRuleTests {
    private let store = HandMadeStore(lastSequence: 50)

    private func opener() throws -> StoreOpener {
        StoreOpener(try OpenDirectory(path: store.directory.path), maximumTables: 10, isLocked: false)
    }

    private func decode(_ bytes: [UInt8]) throws -> VersionEdit {
        try VersionEdit(decoding: bytes.span)
    }

    private func reason(_ bytes: [UInt8]) -> String? {
        #expect(throws: VersionEdit.Malformed.self) { try decode(bytes) }?.reason
    }

    /// A new table in RocksDB's newest encoding.
    private func newFile(fields: [UInt8]) -> [UInt8] {
        let key = HandMade.prefixed(HandMade.key("a", 1))
        return HandMade.join([103, 0, 7, 50], key, key, [1, 1], fields, [1])
    }

    @Test func `a store with another comparator is unsupported`() {
        store.append(edit: [1] + HandMade.prefixed(Array("reverse".utf8)))
        let error = store.failure()
        #expect(error?.kind == .unsupported)
        #expect(error?.reason == #"comparator "reverse", but only leveldb.BytewiseComparator is supported"#)
    }

    @Test func `the last sequence number has at most 56 bits`() throws {
        let largest: UInt64 = 0xff_ffff_ffff_ffff
        #expect(try decode([4] + HandMade.varint(largest)).lastSequence == largest)
        #expect(reason([4] + HandMade.varint(largest + 1)) == "last sequence \(largest + 1) is over 56 bits")
    }

    @Test func `the highest level is 63`() throws {
        #expect(try decode([6, 63, 7]).deletedFiles.map(\.level) == [63])
        #expect(reason([6, 64, 7]) == "level 64, the highest is 63")
    }

    @Test func `the oldest log number in a table's fields has eight bytes`() throws {
        #expect(try decode(newFile(fields: [3, 8] + HandMade.fixed64(12))).oldestLogNumber == 12)
        let long = newFile(fields: [3, 9] + HandMade.filler(9))
        #expect(reason(long) == "version edit with a malformed oldest log number")
    }

    @Test func `a group of edits may be completed between two attempts`() throws {
        let opener = try opener()
        store.append(edit: [0xac, 2, 1, 4, 60])
        #expect(try opener.open().version.lastSequence == 50)
        store.append(edit: [0xac, 2, 0, 2, 9])
        let version = try opener.open().version
        #expect(version.lastSequence == 60)
        #expect(version.logNumber == 9)
    }

    @Test func `a later attempt reads only the new part of the MANIFEST`() throws {
        let opener = try opener()
        _ = try opener.open()
        store.overwrite(HandMadeStore.manifest, at: 8, with: [0x55])
        store.append(edit: [4, 60])
        #expect(try opener.open().version.lastSequence == 60)
    }

    @Test func `a later attempt follows CURRENT to a new MANIFEST`() throws {
        let opener = try opener()
        #expect(try opener.open().version.lastSequence == 50)
        store.directory.write(LogFileTests.piece(1, [2, 5, 3, 100, 4, 70]), to: "MANIFEST-000002")
        store.directory.write(Array("MANIFEST-000002\n".utf8), to: "CURRENT")
        let files = try opener.open()
        #expect(files.manifest.name == "MANIFEST-000002")
        #expect(files.version.lastSequence == 70)
    }

    @Test func `a table stays open between attempts until the MANIFEST deletes it`() throws {
        let name = store.add(HandMadeTable([HandMade.entry("a", 1)]))
        let opener = try opener()
        weak var file: ReadOnlyFile?
        file = try opener.open().tables[0].first?.open()
        store.directory.remove(name)
        #expect(try opener.open().tables[0].map(\.name) == [name])
        #expect(file != nil)
        store.append(edit: [6, 0, 7])
        #expect(try opener.open().tables[0].isEmpty)
        #expect(file == nil)
        withExtendedLifetime(opener) {}
    }

    @Test func `a table that is already open is checked against the MANIFEST again`() throws {
        store.add(HandMadeTable([HandMade.entry("a", 1)]))
        let opener = try opener()
        _ = try opener.open()
        let key = HandMade.prefixed(HandMade.key("a", 1))
        store.append(edit: HandMade.join([7, 0, 7], HandMade.varint(5000), key, key))
        let error = #expect(throws: DatabaseReaderError.self) { try opener.open() }
        #expect(error?.reason.hasSuffix("5000 in the MANIFEST") == true)
    }
}
