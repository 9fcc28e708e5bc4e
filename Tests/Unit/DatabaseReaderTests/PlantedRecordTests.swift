import Testing

@testable import DatabaseReader

/// Tests values that contain forged log records, as an attacker might store them in the hope of a crash or a
/// bad disk.
@Suite struct PlantedRecordTests {
    private static func batch(_ sequence: UInt8, _ key: String, _ value: [UInt8]) -> [UInt8] {
        let header = [sequence, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0]
        return header + [1, UInt8(key.utf8.count)] + Array(key.utf8) + varint(value.count) + value
    }

    private static func varint(_ number: Int) -> [UInt8] {
        number < 128 ? [UInt8(number)] : [UInt8(number & 127) | 128] + varint(number >> 7)
    }

    /// Splits a record into fragments as a writer does.
    private static func record(_ batch: [UInt8], at start: Int) -> [UInt8] {
        var (log, rest) = ([UInt8](), batch[...])
        while true {
            let space = LogFile.blockSize - (start + log.count) % LogFile.blockSize - LogPiece.headerSize
            let payload = Array(rest.prefix(space))
            rest = rest.dropFirst(space)
            let kind: UInt8 = log.isEmpty ? (rest.isEmpty ? 1 : 2) : (rest.isEmpty ? 4 : 3)
            log += LogFileTests.piece(kind, payload)
            if rest.isEmpty { return log }
        }
    }

    private static let planted = LogFileTests.piece(1, batch(9, "auth", Array("mine".utf8)))
    private static let first = record(batch(1, "a", [1]), at: 0)

    /// A log whose second record has a value full of forged records.
    private static func log(valueSize: Int) -> (bytes: [UInt8], second: Range<Int>) {
        var value: [UInt8] = []
        while value.count < valueSize { value += [0, 0, 0] + planted }
        let second = record(batch(2, "b", value), at: first.count)
        let end = first.count + second.count
        return (first + second + record(batch(3, "c", [3]), at: end), first.count..<end)
    }

    private func keys(_ bytes: [UInt8]) throws -> [String] {
        var keys: [String] = []
        var salvage = LogSalvage(try ByteBuffer(bytes), number: 7, file: "log")
        try salvage?.forEachPart { part, _ in
            guard case .record(let record) = part else { return }
            keys.append(record.span.extracting(14..<14 + Int(record[13])).text)
        }
        return keys
    }

    @Test(arguments: [50, 3000, 40_000, 70_000])
    func `A crash in the middle of such a value ends the log, and no forged record is read`(size: Int) throws
    {
        let (log, second) = Self.log(valueSize: size)
        #expect(try keys(log) == ["a", "b", "c"])
        for end in stride(from: second.lowerBound, to: second.upperBound, by: max(1, size / 100)) {
            let cut = Array(log.prefix(end))
            #expect(try LogFileTests.read(cut, number: 7).count == 1, "cut at \(end)")
            #expect(try keys(cut) == ["a"], "cut at \(end)")
        }
    }

    @Test(arguments: [50, 3000, 40_000, 70_000])
    func `A flipped bit in such a value exposes no forged record`(size: Int) throws {
        let (log, second) = Self.log(valueSize: size)
        for place in stride(from: second.lowerBound, to: second.upperBound, by: max(1, size / 100)) {
            var damaged = log
            damaged[place] ^= 4
            // The record itself is recovered if only its length was corrupted.
            #expect(try keys(damaged).filter { $0 != "b" } == ["a", "c"], "bit of \(place)")
        }
    }

    @Test(arguments: [3000, 40_000], [0, 0x41] as [UInt8])
    func `A lost sector at the end of such a value exposes no forged record`(
        size: Int, filler: UInt8
    ) throws {
        let (log, second) = Self.log(valueSize: size)
        for start in stride(from: second.upperBound - 1000, to: second.upperBound, by: 50) {
            // The lost sector includes the next record's header.
            var damaged = log
            for place in start..<second.upperBound + 8 { damaged[place] = filler }
            #expect(try keys(damaged) == ["a"], "from \(start)")
        }
    }

    /// The forged records have a sequence number that the store has not reached.
    private static let far = LogFileTests.piece(1, [0, 0, 0, 0, 0, 1] + batch(0, "auth", [1]).dropFirst(6))

    @Test(arguments: [
        far, LogFileTests.piece(4, []) + far, LogFileTests.piece(128, []) + far,
        LogFileTests.piece(9, [1, 0, 0, 0]) + far,
        Array((1...29).map { LogFileTests.piece(8, [$0, 0, 0, 0]) }.joined()) + far,
    ])
    func `A lost sector at the start of such a record exposes no forged record`(
        planted: [UInt8]
    ) throws {
        let value = [UInt8](repeating: 0x41, count: 600) + planted + [0x41]
        let second = Self.record(Self.batch(2, "b", value), at: Self.first.count)
        var log = Self.first + second
        for sequence in [3, 4, 5] as [UInt8] {
            log += Self.record(Self.batch(sequence, "c\(sequence)", [3]), at: log.count)
        }
        for place in Self.first.count..<Self.first.count + 512 { log[place] = 0x55 }
        #expect(try keys(log) == ["a", "c3", "c4", "c5"])
    }

    @Test func `Records after two corrupt regions are recovered`() throws {
        // One record loses 2,000 changes, and a small record after it is lost entirely.
        let deletion: [UInt8] = [0, 20] + [UInt8](repeating: 7, count: 20)
        let header: [UInt8] = [1, 0, 0, 0, 0, 0, 0, 0, 0xd0, 7, 0, 0]
        let deletions = header + [[UInt8]](repeating: deletion, count: 2000).joined()
        let long = Self.record(deletions, at: 0)
        var log = long + Self.record(Self.batch(0, "b", [UInt8](repeating: 1, count: 60)), at: long.count)
        let end = log.count
        for number in 0..<20 as Range<UInt8> {
            var batch = Self.batch(0, "c\(number)", [3])
            let sequence = 2002 + Int(number)
            (batch[0], batch[1]) = (UInt8(sequence & 255), UInt8(sequence >> 8))
            log += Self.record(batch, at: log.count)
        }
        log[100] ^= 1
        for place in long.count..<end - 10 { log[place] = 0x55 }
        #expect(try keys(log) == (0..<20).map { "c\($0)" })
    }

    @Test func `A record with only a corrupt length or type is reported and recovered`() throws {
        let (log, second) = Self.log(valueSize: 50)
        for (record, byte) in [
            (second.lowerBound, 4), (second.lowerBound, 5), (second.upperBound, 4), (second.upperBound, 5),
        ] {
            for bit in 0..<8 {
                var damaged = log
                damaged[record + byte] ^= 1 << bit
                #expect(throws: DatabaseReaderError.self, "byte \(byte), bit \(bit)") {
                    try LogFileTests.read(damaged, number: 7)
                }
                #expect(try keys(damaged) == ["a", "b", "c"], "byte \(byte), bit \(bit)")
            }
        }
    }
}
