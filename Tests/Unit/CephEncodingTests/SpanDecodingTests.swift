import CephEncoding
import NIOCore
import Testing

struct SpanDecodingTests {
    @Test(arguments: 0...26)
    func `a socket address of any length keeps its bytes`(length: Int) throws {
        var encoder = CephEncoder()
        encoder.integer(UInt32(2 + length))
        encoder.integer(UInt16(99))
        encoder.raw((0..<length).map { UInt8(0xe0 + $0) })
        let address = try CephDecoder.decode(CephEncoding.SocketAddress.self, from: encoder.buffer)
        #expect(CephEncoder.encode(address) == encoder.buffer)
        let entity = EntityAddress(nonce: 7, socket: address)
        #expect(try CephDecoder.decode(EntityAddress.self, from: CephEncoder.encode(entity)) == entity)
    }

    @Test func `a span has only the requested bytes, also after the reader index`() throws {
        var buffer = ByteBuffer(bytes: [1, 2, 3, 4, 5])
        buffer.moveReaderIndex(forwardBy: 1)
        var decoder = CephDecoder(buffer)
        #expect(try decoder.integer(UInt8.self) == 2)
        let bytes = try decoder.withSpan(2) { Array(copying: $0) }
        #expect(bytes == [3, 4])
        #expect(throws: CephDecodingError.self) { try decoder.withSpan(2) { $0.count } }
    }

    @Test(arguments: [(-1, 0), (2, 2), (9, 3)])
    func `the upcoming bytes end with the input`(limit: Int, expected: Int) {
        var decoder = CephDecoder(bytes: [1, 2, 3])
        let count = decoder.withUpcomingSpan(limit) { ($0.count, 0) }
        #expect(count == expected)
    }
}
