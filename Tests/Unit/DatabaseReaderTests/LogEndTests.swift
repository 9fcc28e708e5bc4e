import Testing

@testable import DatabaseReader

/// Where a log or MANIFEST ends, and when invalid bytes there are corruption.
@Suite struct LogEndTests {
    private static let compression = LogFileTests.piece(9, [7, 0, 0, 0])

    private func finished(_ bytes: [UInt8]) throws -> LogFile {
        let directory = TemporaryDirectory()
        directory.write(bytes, to: "log")
        let file = try #require(try OpenDirectory(path: directory.path).openIfPresent("log"))
        let log = LogFile(file, number: 7, limit: bytes.count)
        try log.forEachRecord { _, _ in }
        return log
    }

    private func records(_ bytes: [UInt8], number: UInt64? = 7) throws -> [[UInt8]] {
        try LogFileTests.read(bytes, number: number).map(\.bytes)
    }

    private func failure(_ bytes: [UInt8], number: UInt64? = 7) -> DatabaseReaderError? {
        #expect(throws: DatabaseReaderError.self) { try records(bytes, number: number).count }
    }

    /// A record of 1000 bytes whose second sector was not written.
    private func torn(type: UInt8) -> [UInt8] {
        LogFileTests.piece(type, HandMade.filler(993)).prefix(512) + HandMade.filler(488, 0)
    }

    private func extent(count: Int, _ operations: [UInt8]) -> BatchExtent {
        let batch = HandMade.join(HandMade.fixed64(5), HandMade.fixed32(count), operations)
        return BatchExtent(batch.span)
    }

    @Test func `only a data record of a write-ahead log can be torn`() throws {
        #expect(try finished(torn(type: 1)).isZeroFilled)
        #expect(failure(torn(type: 1), number: nil)?.reason.contains("checksum mismatch") == true)
        #expect(failure(torn(type: 128))?.reason.contains("checksum mismatch") == true)
    }

    @Test func `a header within one sector cannot be torn`() {
        let first = LogFileTests.piece(1, HandMade.filler(512 - 14))
        let error = failure(HandMade.join(first, [9, 9, 9, 9, 5, 0], HandMade.filler(600, 0)))
        #expect(error?.reason == "record of type 0")
        #expect(error?.offset == 505)
    }

    @Test func `a corrupt last record that ends with a page is not taken for a torn one`() {
        let record = HandMade.replacing(LogFileTests.piece(1, HandMade.filler(4096 - 7)), at: 100, with: [1])
        #expect(failure(record)?.reason.contains("checksum mismatch") == true)
    }

    @Test func `zeros before a record are reported where they begin`() {
        let zeros = HandMade.filler(2 * LogFile.blockSize - 24, 0)
        let error = failure(HandMade.join(HandMade.record(1), zeros, HandMade.record(2)))
        #expect(error?.reason == "zeros where a record is expected")
        #expect(error?.offset == 24)
    }

    @Test(
        arguments: [
            ([2, 4], 14, nil), ([2, 1], 14, nil), ([1, 2], 7, 7), ([1, 2, 3], 7, 7),
        ] as [([UInt8], Int, Int?)])
    func `reading can resume after the last complete record`(types: [UInt8], consumed: Int, cutOff: Int?)
        throws
    {
        let log = try finished(types.flatMap { LogFileTests.piece($0, []) })
        #expect(log.consumed == consumed)
        #expect(log.cutOff == cutOff)
    }

    @Test func `a last record whose checksum fits a shorter length is corrupt`() {
        let record = HandMade.replacing(HandMade.record(1), at: 4, with: [99])
        #expect(failure(record)?.reason == "record whose length or type is corrupt")
    }

    @Test func `only an uncompressed log's truncated record is checked as a batch`() throws {
        let truncated = Array(LogFileTests.piece(1, HandMade.batch(1) + HandMade.filler(50)).dropLast(10))
        #expect(failure(truncated)?.reason == "record of 67 bytes, but its batch ends earlier")
        #expect(try records(truncated, number: nil).isEmpty)
        #expect(try records(Self.compression + truncated).isEmpty)
    }

    @Test func `the records of a compressed log are decompressed`() throws {
        #expect(
            try records(Self.compression + LogFileTests.piece(1, HandMade.frame([1, 2, 3]))) == [[1, 2, 3]])
        let error = failure(Self.compression + LogFileTests.piece(1, HandMade.filler(20)))
        #expect(error?.reason == "malformed compressed record")
        #expect(error?.offset == Self.compression.count)
    }

    @Test func `a recycled log is padded only where no header fits`() throws {
        func log(padding: Int) -> [UInt8] {
            HandMade.join(
                HandMade.numbered(log: 7, HandMade.filler(LogFile.blockSize - 11 - padding)),
                HandMade.filler(padding, 0), HandMade.numbered(log: 7, [1]))
        }
        #expect(try records(log(padding: 10)).last == [1])
        #expect(failure(log(padding: 11))?.reason == "record of type 0, but the log continues at byte 32768")
    }

    @Test func `the remains in a recycled log may overrun the file`() throws {
        #expect(try records(HandMade.numbered(log: 7, [1]) + HandMade.filler(100)) == [[1]])
    }

    @Test func `a recycled log is corrupt if it continues in any later block`() {
        let own = HandMade.numbered(log: 7, [1])
        let garbage = HandMade.filler(2 * LogFile.blockSize - own.count, 1)
        #expect(failure(own + garbage + own)?.reason.hasSuffix("the log continues at byte 65536") == true)
    }

    @Test func `a record belongs to a log only if its complete header has that number`() throws {
        func isOwn(_ bytes: [UInt8], available: Int) throws -> Bool {
            try LogPiece(ByteBuffer(bytes), isOfLog: true).isOf(7, available: available)
        }
        #expect(try isOwn(HandMade.numbered(log: 7, []), available: 11))
        #expect(try !isOwn(HandMade.numbered(log: 7, []), available: 10))
        #expect(try !isOwn(LogFileTests.piece(1, [7, 0, 0, 0]), available: 11))
    }

    @Test func `a batch needs its header, and then its first operation`() {
        let short = HandMade.filler(11, 0)
        let end = BatchExtent(short.span).end
        #expect(end == .cutOff(needs: 12, isLast: false))
        #expect(extent(count: 1, []).end == .cutOff(needs: 13, isLast: false))
    }

    @Test func `an annotation does not count as an operation`() {
        #expect(extent(count: 1, [3, 1, 9, 0, 1, 7]).end == .complete(18))
    }

    @Test func `a batch has no known end without operations, or with a malformed column family`() {
        #expect(extent(count: 0, []).end == .unknown)
        #expect(extent(count: 1, [4, 0x80, 0x80, 0x80, 0x80, 0x10, 1, 7]).end == .unknown)
    }

    @Test func `a last fragment continues the collected batch, and a full record does not`() throws {
        let batch = HandMade.batch(1)
        var pieces = RecordPieces(file: "log")
        try pieces.append(ByteBuffer(Array(batch.prefix(10))))
        func extent(_ piece: [UInt8]) throws -> BatchExtent {
            try pieces.extent(of: LogPiece(ByteBuffer(piece), isOfLog: true), available: piece.count)
        }
        let last = try extent(LogFileTests.piece(4, Array(batch.dropFirst(10))))
        #expect(last.end == .complete(7))
        #expect(last.covered == 7)
        #expect(try extent(LogFileTests.piece(1, batch)).end == .complete(17))
    }

    @Test func `a length is repaired only from a batch that has all its operations`() throws {
        func repairedSize(count: UInt8) throws -> Int? {
            let batch = HandMade.replacing(HandMade.batch(1), at: 8, with: [count])
            let record = HandMade.replacing(LogFileTests.piece(1, batch), at: 4, with: [99])
            var pieces = RecordPieces(file: "log")
            return try pieces.repaired(at: ByteBuffer(record), available: 24, isOfLog: true)?.size
        }
        #expect(try repairedSize(count: 1) == 24)
        #expect(try repairedSize(count: 2) == nil)
    }

    @Test func `the sequence numbers of a batch stay within 56 bits`() throws {
        let largest: UInt64 = 0xff_ffff_ffff_ffff
        func lastSequence(first: UInt64, count: Int) throws -> UInt64? {
            let deletions = (0..<count).flatMap { [0, 1, UInt8($0)] as [UInt8] }
            var replay = WriteBatchReplay(table: MemTable(), file: "log")
            let batch = HandMade.join(HandMade.fixed64(first), HandMade.fixed32(count), deletions)
            try replay.apply(batch.span, at: 0)
            return replay.lastSequence
        }
        #expect(try lastSequence(first: largest - 1, count: 1) == largest - 1)
        #expect(try lastSequence(first: largest, count: 0) == nil)
        for first in [largest, .max] {
            let error = #expect(throws: DatabaseReaderError.self) { try lastSequence(first: first, count: 2) }
            #expect(error?.reason.hasSuffix("which is over 56 bits") == true)
        }
    }
}
