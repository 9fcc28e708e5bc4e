import Testing

@testable import DatabaseReader

/// How a salvage divides a log into records, corruption and unwritten space.
@Suite struct LogSalvageTests {
    private static func piece(_ kind: UInt8, _ payload: UInt8...) -> [UInt8] {
        LogFileTests.piece(kind, payload)
    }

    /// A record of a recycled log.
    private static func numbered(_ log: UInt8, _ payload: UInt8) -> [UInt8] {
        var piece = piece(5, log, 0, 0, 0, payload)
        piece[4] = 1
        return piece
    }

    private static func batch(_ sequence: UInt8) -> [UInt8] {
        LogFileTests.piece(1, [sequence, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, 1, 7, 1, 8])
    }

    private static func changing(_ bytes: [UInt8], at index: Int, to value: UInt8) -> [UInt8] {
        var bytes = bytes
        bytes[index] = value
        return bytes
    }

    /// One text for each part that a salvage finds in a log of these pieces.
    static func describeParts(_ pieces: [[UInt8]], number: UInt64?) throws -> [String] {
        var parts: [String] = []
        let bytes = try ByteBuffer(pieces.flatMap(\.self))
        var salvage = LogSalvage(bytes, number: number, file: "log")
        try salvage?.forEachPart { part, offset in
            switch part {
            case .record(let record): parts.append("\(record.count) bytes at \(offset)")
            case .corruption(let range, _): parts.append("corrupt \(range)")
            case .unwritten(let range): parts.append("unwritten \(range)")
            }
        }
        return parts
    }

    private func parts(_ pieces: [[UInt8]], number: UInt64? = nil) throws -> String {
        try Self.describeParts(pieces, number: number).joined(separator: ", ")
    }

    @Test(arguments: [
        ([piece(2, 1), piece(3, 2), piece(4, 3), piece(1, 4)], "3 bytes at 0, 1 bytes at 24"),
        ([piece(2, 1), piece(1, 2)], "corrupt 0..<8, 1 bytes at 8"),
        ([piece(2), piece(1, 2)], "1 bytes at 7"),
        (
            [piece(2, 1), piece(2, 2), piece(4, 3), piece(4, 4)],
            "corrupt 0..<8, 2 bytes at 8, corrupt 24..<32"
        ),
        ([piece(1, 1), piece(2, 2)], "1 bytes at 0, unwritten 8..<16"),
        ([piece(1, 1), piece(1)], "1 bytes at 0, 0 bytes at 8"),
        ([piece(1, 1), [1, 2, 3]], "1 bytes at 0"),
        ([piece(1, 1), [UInt8](repeating: 0, count: 20)], "1 bytes at 0, unwritten 8..<28"),
        (
            [piece(2, 1), changing(piece(3, 2), at: 7, to: 9), piece(4, 3)],
            "corrupt 0..<8, corrupt 8..<16, corrupt 16..<24"
        ),
    ])
    func `fragments form a record only if they are complete and in order`(pieces: [[UInt8]], expected: String)
        throws
    {
        #expect(try parts(pieces) == expected)
    }

    @Test func `the remains of a recycled log are neither records nor corruption`() throws {
        let log = [Self.numbered(7, 1), Self.numbered(7, 2), Self.numbered(6, 3), Self.piece(1, 4)]
        #expect(try parts(log, number: 7) == "1 bytes at 0, 1 bytes at 12")
    }

    @Test func `a record whose type alone is corrupt is recovered`() throws {
        let log = [Self.batch(1), Self.changing(Self.batch(2), at: 6, to: 3), Self.batch(3)]
        #expect(try parts(log, number: 7) == "17 bytes at 0, 17 bytes at 24, 17 bytes at 48")
    }

    @Test func `a batch shows where its record ends if both length and checksum are corrupt`() throws {
        let corrupt = [9, 9, 9, 9, 3, 0] + Self.batch(2).dropFirst(6)
        // A search would not believe this sequence number.
        let log = [Self.batch(1), corrupt, Self.batch(200)]
        #expect(try parts(log, number: 7) == "17 bytes at 0, corrupt 24..<48, 17 bytes at 48")
    }

    @Test func `after a search, sequence numbers must advance plausibly up to the block's end`() throws {
        let garbage = [UInt8](repeating: 0x55, count: 24)
        let log = [Self.batch(5), garbage, Self.batch(5), Self.batch(7), Self.batch(200), Self.batch(9)]
        #expect(
            try parts(log, number: 7)
                == "17 bytes at 0, corrupt 24..<72, 17 bytes at 72, corrupt 96..<120, 17 bytes at 120")
    }

    @Test func `a record that the file's end cuts off is unwritten, unless its batch is complete`() throws {
        #expect(
            try parts([Self.batch(1), Self.batch(2).dropLast()], number: 7)
                == "17 bytes at 0, unwritten 24..<47")
        let tooLong = [9, 9, 9, 9, 99, 0] + Self.batch(2).dropFirst(6)
        #expect(try parts([Self.batch(1), tooLong], number: 7) == "17 bytes at 0, corrupt 24..<48")
    }

    @Test func `names are recovered only from puts and deletions of a monitor's keys`() {
        let operations: [(UInt8, String)] = [
            (1, "ab\0cd"), (0, "ab\0c"), (2, "ab\0cf"), (1, "ab\0"), (1, "a\0bc"), (1, "ab\0c\n"),
            (1, "ab\0cd"),
        ]
        let bytes = operations.flatMap { [$0, UInt8($1.utf8.count)] + $1.utf8 }
        let keys = LostNames.keys(in: bytes.span)
        #expect(keys.map { String(decoding: $0, as: UTF8.self) } == ["ab\0cd", "ab\0c"])
    }
}
