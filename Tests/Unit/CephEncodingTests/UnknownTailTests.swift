import CephEncoding
import NIOCore
import Testing

/// A record that knows versions up to 2, which added `second`. The tests feed it version 3.
private struct Record: TailKeeping, CephCodable, Equatable {
    var first: UInt8
    var second: UInt8 = 0
    var unknownTail = UnknownTail.none

    init(first: UInt8) { self.first = first }

    init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2) { version, body in
            var record = Record(first: try body.decode("first"))
            if version >= 2 { record.second = try body.decode("second") }
            return record
        }
    }

    func encode(into encoder: inout CephEncoder) {
        let isOld = encoder.level < .pacific
        encoder.versioned(isOld ? 1 : 2, compatible: 1, tail: unknownTail) { body in
            body.integer(first)
            if !isOld { body.integer(second) }
        }
    }
}

@Suite struct UnknownTailTests {
    private func record(_ bytes: [UInt8]) throws -> Record {
        try CephDecoder.decode(from: ByteBuffer(bytes: bytes))
    }

    @Test("Fields of a newer release are re-encoded unchanged, with their version")
    func newerFieldsAreKept() throws {
        let newer: [UInt8] = [4, 2, 5, 0, 0, 0, 10, 20, 30, 40, 50]
        var record = try record(newer)
        #expect(record.second == 20)
        #expect(CephEncoder.encode(record) == ByteBuffer(bytes: newer))
        record.first = 11
        #expect(CephEncoder.encode(record) == ByteBuffer(bytes: [4, 2, 5, 0, 0, 0, 11, 20, 30, 40, 50]))
    }

    @Test("A newer version is preserved even if it adds no bytes")
    func newerVersionAlone() throws {
        let newer: [UInt8] = [3, 1, 2, 0, 0, 0, 10, 20]
        #expect(CephEncoder.encode(try record(newer)) == ByteBuffer(bytes: newer))
    }

    @Test("An older encoding omits the unknown fields")
    func olderFormHasNone() throws {
        let record = try record([3, 1, 3, 0, 0, 0, 10, 20, 30])
        #expect(CephEncoder.encode(record, level: .octopus) == ByteBuffer(bytes: [1, 1, 1, 0, 0, 0, 10]))
    }

    @Test("Records are equal only if their unknown fields are")
    func equality() throws {
        let known = try record([2, 1, 2, 0, 0, 0, 10, 20])
        #expect(known.unknownTail.isEmpty)
        let newer = try record([3, 1, 3, 0, 0, 0, 10, 20, 30])
        #expect(newer != known)
        #expect(try newer == record([3, 1, 3, 0, 0, 0, 10, 20, 30]))
        #expect(try newer != record([3, 1, 3, 0, 0, 0, 10, 20, 31]))
    }
}
