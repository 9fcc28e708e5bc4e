import Testing

@testable import DatabaseReader

/// Blocks whose checksum is right, although no library can have written them.
@Suite struct MalformedBlockTests {
    /// An entry whose value is also the handle of an empty block.
    private static func entry(_ key: UInt8, shared: UInt8 = 0) -> [UInt8] {
        [shared, 9, 2, key, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0]
    }

    private static func block(_ entries: [UInt8], restarts: [UInt8] = [0]) -> [UInt8] {
        entries + (restarts + [UInt8(restarts.count)]).flatMap { [$0, 0, 0, 0] }
    }

    private static let intact = block(entry(1) + entry(2), restarts: [0, 14])

    private static let malformed: [([UInt8], String)] = [
        (block(entry(1, shared: 1)), "malformed entry at 0 bytes into the block"),
        (block(entry(1) + entry(2, shared: 10)), "malformed entry at 14 bytes into the block"),
        (block(entry(1).dropLast()), "malformed entry at 0 bytes into the block"),
        (block(entry(1) + [0, 0]), "malformed entry at 14 bytes into the block"),
        (block(entry(1), restarts: [0, 14]), "restart 1 points outside of the block's entries"),
        (block(entry(1) + entry(2, shared: 1), restarts: [0, 14]), "restart 1 points to a malformed entry"),
    ]

    private func key(_ byte: UInt8) -> InternalKey { InternalKey(userKey: [byte], trailer: .max) }

    /// The cursor has read another block before, whose last key must not complete this one's.
    @Test(arguments: malformed) func `a data block's error gives its location`(block: [UInt8], reason: String)
        throws
    {
        var cursor = BlockCursor()
        try cursor.attach(ByteBuffer(Self.intact), file: "other", blockOffset: 0)
        try cursor.seek(key(2))
        #expect(cursor.isValid)
        try cursor.attach(ByteBuffer(block), file: "table", blockOffset: 77)
        #expect(!cursor.isValid)
        let error = #expect(throws: DatabaseReaderError.self) { try cursor.seek(key(9)) }
        #expect(error?.reason == reason)
        #expect(error?.file == "table")
        #expect(error?.offset == 77)
        #expect(!cursor.isValid)
    }

    @Test(arguments: malformed) func `an index block's error gives its location`(
        block: [UInt8], reason: String
    )
        throws
    {
        var cursor = IndexBlockCursor()
        try cursor.attach(ByteBuffer(Self.intact), IndexEncoding(), file: "other", blockOffset: 0, limit: 5)
        try cursor.seek(key(2))
        #expect(cursor.handle?.end == 5)
        try cursor.attach(ByteBuffer(block), IndexEncoding(), file: "table", blockOffset: 77, limit: 5)
        #expect(cursor.handle == nil)
        let error = #expect(throws: DatabaseReaderError.self) { try cursor.seek(key(9)) }
        #expect(error?.reason == reason)
        #expect(error?.file == "table")
        #expect(error?.offset == 77)
    }

    @Test func `a block handle must end within the table`() {
        let handles = [(0, 5), (1, 5), (10, 0), (11, 0), (-1, 1), (0, -1)]
        #expect(
            handles.map { BlockHandle(offset: $0, size: $1, limit: 10)?.end } == [
                10, nil, nil, nil, nil, nil,
            ])
    }

    @Test func `the hint that keys are evenly spread is ignored`() throws {
        let bytes: [UInt8] = [0, 0, 0, 0, 1, 0, 0, 0x20]
        let layout = try BlockLayout(bytes.span)
        #expect(layout.restartCount == 1)
    }

    @Test func `a varint has at most 64 bits`() {
        let values = [1, 2].map { last in
            let bytes = [UInt8](repeating: 0x80, count: 9) + [UInt8(last)]
            var reader = ByteReader(bytes.span)
            return reader.varint64()
        }
        #expect(values == [1 << 63, nil])
    }

    @Test func `a compressed block must hold as much as it claims`() {
        func unpack(_ bytes: [UInt8], _ compression: Compression, hasSize: Bool = true) -> String {
            let scratch = BlockScratch()
            do {
                let contents = try scratch.unpack(
                    bytes.span, compression, hasSize: hasSize, dictionary: nil, file: "table")
                return "\(Array(copying: contents.span))"
            } catch { return (error as? BlockScratch.Problem)?.reason ?? "\(error)" }
        }
        #expect(unpack([2, 0x20, 7, 8], .lz4) == "[7, 8]")
        #expect(unpack([3, 0x20, 7, 8], .lz4) == "malformed lz4 block")
        #expect(
            unpack([0xff, 0x7f, 0x20], .lz4) == "lz4 block of 3 bytes that claims 16383 bytes of contents")
        #expect(unpack([1, 2, 0, 0xfd, 0xff, 7, 8], .zlib, hasSize: false) == "[7, 8]")
        #expect(unpack([1, 2, 0, 0xfd, 0xff, 7], .zlib, hasSize: false) == "malformed zlib block")
        #expect(unpack([1, 2, 3], .bzip2, hasSize: false) == "malformed bzip2 block")
    }

    @Test func `a compressed record must be a complete frame of a known compression`() throws {
        func unpack(_ record: [UInt8], type: [UInt8]) -> String {
            do {
                let unpacker = try RecordUnpacker(ByteBuffer(type), file: "log", offset: 0)
                let contents = try unpacker.unpack(record.span, file: "log", offset: 0)
                return "\(Array(copying: contents.span))"
            } catch { return (error as? DatabaseReaderError)?.reason ?? "\(error)" }
        }
        let frame: [UInt8] = [0x28, 0xb5, 0x2f, 0xfd, 0x20, 2, 0x11, 0, 0, 7, 8]
        #expect(unpack(frame, type: [7, 0, 0, 0]) == "[7, 8]")
        #expect(unpack(frame.dropLast(), type: [7, 0, 0, 0]) == "malformed compressed record")
        #expect(unpack(frame, type: [7, 0, 0]) == "malformed log compression record")
        #expect(unpack(frame, type: [1, 0, 0, 0]) == "log with unknown compression 1")
    }
}
