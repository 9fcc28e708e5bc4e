import Testing

@testable import DatabaseReader

@Suite("The log format's corner cases")
struct LogFileTests {
    struct Record: Equatable {
        let bytes: [UInt8]
        let offset: Int
    }

    /// A physical record with its masked checksum.
    static func piece(_ kind: UInt8, _ payload: [UInt8]) -> [UInt8] {
        let covered = [kind] + payload
        let crc = Checksum.crc32c(covered.span)
        let masked = ((crc >> 15) | (crc << 17)) &+ 0xa282_ead8
        return (0..<4).map { UInt8(truncatingIfNeeded: masked >> (8 * $0)) }
            + [UInt8(payload.count & 0xff), UInt8(payload.count >> 8), kind] + payload
    }

    static func read(_ bytes: [UInt8], number: UInt64? = nil) throws -> [Record] {
        let directory = TemporaryDirectory()
        directory.write(bytes, to: "log")
        let file = try #require(try OpenDirectory(path: directory.path).openIfPresent("log"))
        var records: [Record] = []
        try LogFile(file, number: number, limit: bytes.count).forEachRecord {
            records.append(Record(bytes: Array(copying: $0.span), offset: $1))
        }
        return records
    }

    private func failure(_ bytes: [UInt8]) -> DatabaseReaderError? {
        #expect(throws: DatabaseReaderError.self) { try Self.read(bytes) }
    }

    private static let hello = piece(1, Array("hello".utf8))

    @Test("The checksum is that of the published test vector")
    func checksum() {
        let digits = Array("123456789".utf8)
        let crc = Checksum.crc32c(digits.span)
        #expect(crc == 0xe306_9283)
    }

    @Test("A log cut anywhere yields the records before the cut")
    func everyCut() throws {
        let log = Self.hello + Self.piece(1, []) + Self.piece(1, [1, 2, 3])
        let ends = [12, 19, 29]
        for size in 0...log.count {
            let records = try Self.read(Array(log.prefix(size)))
            #expect(records.count == ends.count { $0 <= size })
        }
    }

    @Test("Fragments are joined across blocks, and padding is skipped")
    func pieces() throws {
        let first = [UInt8](repeating: 1, count: LogFile.blockSize - 7)
        let middle = [UInt8](repeating: 2, count: LogFile.blockSize - 7)
        // Leaves 6 bytes of the third block: too few for a header.
        let last = [UInt8](repeating: 3, count: LogFile.blockSize - 13)
        let log =
            Self.piece(2, first) + Self.piece(3, middle) + Self.piece(4, last)
            + [UInt8](repeating: 0, count: 6) + Self.hello
        let records = try Self.read(log)
        #expect(records.map(\.offset) == [0, 3 * LogFile.blockSize])
        #expect(records.first?.bytes == first + middle + last)
        #expect(records.last?.bytes == Array("hello".utf8))
        // A record without its last fragment was still being written.
        #expect(try Self.read(Array(log.prefix(2 * LogFile.blockSize))).isEmpty)
    }

    @Test("An empty first fragment before a full record is tolerated")
    func emptyFirstPiece() throws {
        #expect(try Self.read(Self.piece(2, []) + Self.hello).count == 1)
    }

    @Test("Trailing zeros are skipped, but zeros before a record are corruption")
    func zeros() throws {
        let rest = [UInt8](repeating: 0, count: LogFile.blockSize - Self.hello.count)
        #expect(try Self.read(Self.hello + rest).count == 1)
        #expect(try Self.read(Self.hello + rest + rest).count == 1)
        let error = failure(Self.hello + rest + Self.hello)
        #expect(error?.offset == Self.hello.count)
        #expect(failure(Self.hello + [0, 0, 0, 0, 0, 0, 0, 1])?.offset == Self.hello.count)
    }

    @Test("A header torn at a sector boundary ends the log, unless data follows", arguments: 1...6)
    func tornHeader(written: Int) throws {
        let first = Self.piece(1, [UInt8](repeating: 1, count: 512 - 7 - written))
        let torn = first + Self.hello.prefix(written) + [UInt8](repeating: 0, count: 600)
        #expect(try Self.read(torn, number: 1).map(\.offset) == [0])
        #expect(throws: DatabaseReaderError.self) { try Self.read(torn + Self.hello, number: 1) }
    }

    @Test("Bytes that no writer can have produced are corruption")
    func damage() throws {
        var flipped = Self.hello + Self.hello
        flipped[8] ^= 0x20
        #expect(failure(flipped)?.reason.contains("checksum mismatch") == true)
        #expect(failure(flipped)?.offset == 0)
        #expect(failure(Self.piece(3, [1]))?.reason.contains("without a first fragment") == true)
        #expect(failure(Self.piece(4, [1]))?.kind == .corruption)
        #expect(failure(Self.piece(5, [1]))?.reason.contains("unknown type 5") == true)
        #expect(failure(Self.piece(2, [1]) + Self.hello)?.reason.contains("without an end") == true)
        var long = Self.hello
        long[4] = 0xff
        long[5] = 0xff
        #expect(failure(long)?.reason.contains("extends past") == true)
    }

    @Test("A fragment that overruns the file is corruption if it is impossible or others follow")
    func falseEnd() throws {
        var long = Self.hello + Self.hello
        long[5] = 0x20
        #expect(failure(long)?.reason.contains("another one begins within it") == true)
        #expect(try Self.read(Array(long.prefix(Self.hello.count + 6))).isEmpty)
        let overwritten = [UInt8](repeating: 125, count: 4096)
        #expect(failure(overwritten)?.reason.contains("unknown type 125") == true)
        #expect(failure(Self.hello + overwritten)?.offset == Self.hello.count)
    }
}
