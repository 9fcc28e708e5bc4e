import NIOCore
import Testing

@testable import Messenger

/// Tests the bytes of a preamble, and frames whose parts do not match their declared layout.
@Suite struct FrameLayoutTests {
    @Test func `a preamble has Ceph's alignments, and overwrites every byte of a reused buffer`() {
        var bytes = ByteBuffer(repeating: 0xff, count: FramePreamble.size)
        bytes.clear()
        FramePreamble(tag: .message, lengths: [41, 1, 2, 3]).write(into: &bytes)
        let segments: [[UInt8]] = [
            [41, 0, 0, 0, 8, 0], [1, 0, 0, 0, 8, 0], [2, 0, 0, 0, 8, 0], [3, 0, 0, 0, 0, 16],
        ]
        let expected: [UInt8] = [17, 4] + segments.flatMap(\.self) + [0, 0]
        #expect(Array(bytes.readableBytesView.prefix(28)) == expected)
    }

    @Test func `a control frame with a second segment is refused at its preamble`() {
        var bytes = ByteBuffer()
        FramePreamble(tag: .ack, lengths: [8, 1, 0, 0]).write(into: &bytes)
        var reader = FrameReader(limits: FrameReader.Limits(message: 1000))
        let error = #expect(throws: WireError.self) { try reader.next(&bytes) }
        #expect(error?.description.hasPrefix("control frame ack has 2 segments") == true)
    }

    @Test(arguments: [(3, 0, "abc"), (4, 0, nil), (3, 1, nil)] as [(UInt32, Int, String?)])
    func `an lz4 block must expand to its declared size, and have no bytes after it`(
        declared: UInt32, trailing: Int, plain: String?
    ) {
        let block: [UInt8] = [0x30] + Array("abc".utf8)
        var packed = ByteBuffer()
        packed.writeMultipleIntegers(UInt32(1), declared, UInt32(block.count), endianness: .little)
        packed.writeBytes(block)
        packed.writeRepeatingByte(0, count: trailing)
        let expanded = try? FrameCompression.lz4.expand(packed, limit: 100)
        #expect(expanded.map(String.init(buffer:)) == plain)
    }
}
