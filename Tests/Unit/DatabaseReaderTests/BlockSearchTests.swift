import Testing

@testable import DatabaseReader

/// How cursors move within a single data block or index block, and the limits of a block's encoding.
@Suite struct BlockSearchTests {
    /// An index block whose entries point to empty blocks at the offsets 0, 10, 20 and so on.
    private static func index(_ keys: [[UInt8]], after handle: [UInt8] = []) -> [UInt8] {
        HandMade.block(keys.enumerated().map { Entry(key: $1, value: [UInt8($0 * 10), 0] + handle) })
    }

    private static let threeKeys = index(["a", "b", "c"].map { HandMade.key($0, 1) })
    private static let oneRestart: [UInt8] = [0, 0, 0, 0, 1, 0, 0, 0]

    private func key(_ name: String, _ sequence: UInt64) -> InternalKey {
        InternalKey(userKey: Array(name.utf8), trailer: sequence << 8 | 1)
    }

    private func withIndex<R>(
        _ block: [UInt8], _ encoding: IndexEncoding = IndexEncoding(),
        _ body: (inout IndexBlockCursor) throws -> R
    ) throws -> R {
        var cursor = IndexBlockCursor()
        try cursor.attach(ByteBuffer(block), encoding, file: "table", blockOffset: 0, limit: 100)
        return try body(&cursor)
    }

    private func offsets(in block: [UInt8], _ encoding: IndexEncoding = IndexEncoding()) throws -> [Int] {
        try withIndex(block, encoding) { cursor in
            var offsets: [Int] = []
            try cursor.seekToFirst()
            while let handle = cursor.handle {
                offsets.append(handle.offset)
                try cursor.next()
            }
            return offsets
        }
    }

    private func offset(
        of name: String, _ sequence: UInt64, in block: [UInt8], _ encoding: IndexEncoding = IndexEncoding()
    ) throws -> Int? {
        try withIndex(block, encoding) { cursor in
            try cursor.seek(key(name, sequence))
            return cursor.handle?.offset
        }
    }

    @Test func `an index of internal keys finds the block of a key's older entries`() throws {
        let block = Self.index([HandMade.key("a", 9), HandMade.key("a", 5)])
        #expect(try offset(of: "a", 9, in: block) == 0)
        #expect(try offset(of: "a", 7, in: block) == 10)
        #expect(try offset(of: "a", 4, in: block) == nil)
    }

    @Test func `an index of user keys finds the first block that can hold a key`() throws {
        let block = Self.index([[0x61], [0x62], [0x62]])
        #expect(try offset(of: "b", 1, in: block, IndexEncoding(hasInternalKeys: false)) == 10)
    }

    @Test func `an index without delta encoding has full handles, even where keys share a prefix`() throws {
        let block = HandMade.join([0, 2, 2, 0x61, 0x61, 0, 0], [1, 1, 2, 0x62, 40, 0], Self.oneRestart)
        #expect(try offsets(in: block, IndexEncoding(hasInternalKeys: false)) == [0, 40])
    }

    @Test func `the bytes after a handle are skipped by the length of the value`() throws {
        #expect(try offsets(in: Self.index([[1], [2]], after: [7, 7, 7])) == [0, 10])
    }

    @Test func `an index entry that points outside of the table is corruption`() {
        let block = HandMade.block([Entry(key: HandMade.key("a", 1), value: [96, 0])])
        let error = #expect(throws: DatabaseReaderError.self) { try offsets(in: block) }
        #expect(error?.reason == "index entry with a block handle outside of the table")
    }

    @Test func `an index entry's first key must end within the block`() {
        let block = [0, 1, 0x61, 0, 0, 5] + Self.oneRestart
        let encoding = IndexEncoding(hasShortHandles: true, hasFirstKeys: true)
        let error = #expect(throws: DatabaseReaderError.self) { try offsets(in: block, encoding) }
        #expect(error?.reason == "index entry with a malformed first key")
    }

    @Test func `a seek reads no entry before the nearest restart`() throws {
        let block = HandMade.replacing(Self.threeKeys, at: 0, with: [5])
        #expect(try offset(of: "c", 1, in: block) == 20)

        var cursor = BlockCursor()
        try cursor.attach(ByteBuffer(block), file: "table", blockOffset: 0)
        try cursor.seek(key("c", 1))
        let value = Array(copying: cursor.value)
        #expect(value == [20, 0])
    }

    @Test func `a cursor that is not positioned stays invalid when it advances`() throws {
        try withIndex(Self.threeKeys) { cursor in
            try cursor.next()
            #expect(cursor.handle == nil)
        }
        var cursor = BlockCursor()
        try cursor.attach(ByteBuffer(Self.threeKeys), file: "table", blockOffset: 0)
        try cursor.next()
        #expect(!cursor.isValid)
    }

    @Test func `a block's first entry cannot share bytes with the block before`() throws {
        var cursor = BlockCursor()
        func start(_ block: [UInt8]) throws {
            try cursor.attach(ByteBuffer(block), file: "table", blockOffset: 0)
            try cursor.seekToFirst()
        }
        try start(Self.threeKeys)
        let error = #expect(throws: DatabaseReaderError.self) {
            try start(HandMade.replacing(Self.threeKeys, at: 0, with: [1]))
        }
        #expect(error?.reason == "malformed entry at 0 bytes into the block")
    }

    @Test func `the restart of an empty block must be 0`() throws {
        var cursor = BlockCursor()
        func seek(restart: UInt8) throws {
            try cursor.attach(
                ByteBuffer(HandMade.replacing(Self.oneRestart, at: 0, with: [restart])), file: "table",
                blockOffset: 0)
            try cursor.seek(key("a", 1))
        }
        try seek(restart: 0)
        #expect(!cursor.isValid)
        let error = #expect(throws: DatabaseReaderError.self) { try seek(restart: 1) }
        #expect(error?.reason == "restart 0 points outside of the block's entries")
    }

    @Test func `a hash table may fill the rest of its block`() throws {
        let block: [UInt8] = [0xff, 0xff, 0xff, 3, 0, 0, 0, 0, 0x80]
        let layout = try BlockLayout(block.span)
        #expect(layout.entriesEnd == 0)
        #expect(layout.restartCount == 0)
    }

    @Test(
        arguments: [
            (.lz4, 3, 765, "malformed lz4 block"),
            (.lz4, 3, 766, "lz4 block of 3 bytes that claims 766 bytes of contents"),
            (
                .zstandard, 40_000, 1 << 30 + 1,
                "zstandard block of 40000 bytes that claims 1073741825 bytes of contents"
            ),
        ] as [(Compression, Int, Int, String)])
    func `a block may claim as much as its compression can yield, up to 1 GiB`(
        compression: Compression, size: Int, claim: Int, reason: String
    ) {
        let header = HandMade.varint(claim)
        let block = header + HandMade.filler(size - header.count)
        let problem = #expect(throws: BlockScratch.Problem.self) {
            try BlockScratch().unpack(block.span, compression, hasSize: true, dictionary: nil, file: "table")
                .count
        }
        #expect(problem?.reason == reason)
    }

    @Test func `a reader refuses a negative number of bytes`() {
        let bytes: [UInt8] = [1, 2]
        var reader = ByteReader(bytes.span)
        let range = reader.skip(-1)
        #expect(range == nil)
    }

    @Test func `a key in a message has its backslashes and control characters escaped`() {
        let key = Array("a\\b\0~".utf8)
        let text = key.span.readableKey
        #expect(text == #"a\x5cb\x00~"#)
    }
}
