import CephAuth
import CephEncoding
import CephMessages
import NIOCore
import SeededRandom
import Testing

@testable import Messenger

struct CompressionTests {
    private static let segments: [[UInt8]] = [
        [], [7], Array(repeating: 0, count: 100_000), (0..<5000).map { UInt8(truncatingIfNeeded: $0 &* 31) },
        Array(String(repeating: "osdmap ", count: 400).utf8),
    ]

    @Test(arguments: FrameCompression.allCases)
    func `segments round-trip, and their decompressed size is limited`(_ method: FrameCompression) throws {
        for bytes in Self.segments {
            let segment = ByteBuffer(bytes: bytes)
            let packed = try #require(method.compress(segment))
            #expect(try method.expand(packed, limit: bytes.count) == segment)
            if bytes.count > 1000 { #expect(packed.readableBytes < bytes.count / 3) }
            guard !bytes.isEmpty else { continue }
            #expect(throws: WireError.self) { try method.expand(packed, limit: bytes.count - 1) }
        }
    }

    /// The blocks that Ceph's LZ4 produces for data in two buffers. The second block refers to the first.
    @Test func `lz4 data may come in several blocks`() throws {
        let first: [UInt8] = [0xc0] + Array("abcdefghijkl".utf8)
        // No literals, a match of 12 bytes at distance 12, then five literals.
        let second: [UInt8] = [0x08, 12, 0, 0x50] + Array("vwxyz".utf8)
        var packed = ByteBuffer()
        packed.writeMultipleIntegers(
            UInt32(2), UInt32(12), UInt32(first.count), UInt32(17), UInt32(second.count), endianness: .little)
        packed.writeBytes(first + second)
        let plain = try FrameCompression.lz4.expand(packed, limit: 100)
        #expect(String(buffer: plain) == "abcdefghijklabcdefghijklvwxyz")
    }

    @Test(arguments: FrameCompression.allCases)
    func `corrupt segments give an error or output of bounded size`(_ method: FrameCompression)
        throws
    {
        var random = SeededRandom(seed: UInt64(method.rawValue))
        let packed = try #require(method.compress(ByteBuffer(bytes: Self.segments[3] + Self.segments[4])))
        var errors = 0
        for _ in 0..<3000 {
            do {
                let bytes = random.damage(packed.byteArray)
                let plain = try method.expand(ByteBuffer(bytes: bytes), limit: 10_000)
                #expect(plain.readableBytes <= 10_000)
            } catch { errors += 1 }
        }
        #expect(errors > 500)
        // A few bytes that claim to be 4 GiB.
        let claims: [ByteBuffer] = [
            ByteBuffer(bytes: [0xff, 0xff, 0xff, 0xff, 0x0f, 0]), ByteBuffer(repeating: 0xff, count: 16),
            ByteBuffer(bytes: [1, 0, 0, 0, 0xff, 0xff, 0xff, 0x7f, 1, 0, 0, 0, 0]),
        ]
        for claim in claims {
            #expect(throws: WireError.self) { try method.expand(claim, limit: 1 << 30) }
        }
    }

    private static func policy(_ methods: [FrameCompression], secure: Bool = false) -> CompressionPolicy {
        var policy = CompressionPolicy()
        (policy.methods, policy.minimumSize, policy.includesSecure) = (methods, 1024, secure)
        return policy
    }

    /// Only connections between OSDs request compression, so the test builds the request itself.
    @Test func `the accepting side picks the first method that both support`() throws {
        var pair = HandshakeTests.pair(.crc, compression: Self.policy([.zstandard, .lz4]))
        pair.start()
        try pair.run()
        let client = try #require(pair.client as? WireV2)
        var server = try #require(pair.server as? WireV2)
        #expect(client.isReady && server.isReady && client.reader.compression == nil)
        server.peerType = .osd

        func answer(_ methods: [UInt32], wanted: Bool = true) throws -> CompressionDoneFrame {
            var request = CompressionRequestFrame([])
            (request.isWanted, request.methods) = (wanted, methods)
            server.state = .compressionExpected
            server.output.clear()
            _ = try server.handleCompression(request.frame)
            #expect(server.state == .sessionExpected)
            var reader = client.reader
            let frames = try FrameTests.read(&reader, server.output)
            return try CompressionDoneFrame.read(#require(frames.first).first)
        }
        #expect(try answer([1, 2, 99]).isAgreed == false)
        #expect(try answer([3], wanted: false).isAgreed == false)
        #expect(server.reader.compression == nil && server.writer.compression == nil)
        #expect(try answer([1, 4, 3]).method == FrameCompression.zstandard.rawValue)
        #expect(server.writer.compression?.method == .zstandard && server.reader.compression == .zstandard)
    }

    @Test func `only connections with OSDs are compressed, encrypted ones if asked for`() {
        let policy = Self.policy([.snappy])
        #expect(policy.methods(for: .osd, mode: .crc) == [.snappy])
        #expect(policy.methods(for: .osd, mode: .secure) == [])
        #expect(Self.policy([.lz4], secure: true).methods(for: .osd, mode: .secure) == [.lz4])
        #expect(policy.methods(for: .mon, mode: .crc) == [])
        #expect(CompressionPolicy().methods(for: .osd, mode: .crc) == [])
    }

    @Test func `frames are compressed above a minimum size, and only if that was negotiated`() throws {
        var writer = FrameWriter()
        writer.compression = FrameWriter.Compression(method: .snappy, minimumSize: 1024)
        let large = Frame(
            tag: .message, first: FrameTests.buffer(41), second: ByteBuffer(repeating: 1, count: 5000),
            fourth: ByteBuffer(repeating: 2, count: 9000))
        let small = Frame(tag: .message, first: FrameTests.buffer(41), second: FrameTests.buffer(100))
        var bytes = ByteBuffer()
        try writer.write(large, to: &bytes)
        #expect(bytes.readableBytes < 1500)
        #expect(bytes.getInteger(at: 26, as: UInt8.self) == 1)
        let size = bytes.readableBytes
        try writer.write(small, to: &bytes)
        #expect(bytes.getInteger(at: size + 26, as: UInt8.self) == 0)
        var reader = FrameReader(limits: FrameTests.limits)
        reader.compression = .snappy
        #expect(try FrameTests.read(&reader, bytes) == [large, small])
        var other = FrameReader(limits: FrameTests.limits)
        #expect(throws: WireError.self) { try FrameTests.read(&other, bytes) }
        // The limit applies to the decompressed size.
        var strict = FrameReader(limits: FrameReader.Limits(message: 10_000))
        strict.compression = .snappy
        #expect(throws: WireError.self) { try FrameTests.read(&strict, bytes) }
    }

    @Test(arguments: FrameCompression.allCases)
    func `an empty segment stays empty, and an impossible size is refused below the limit too`(
        method: FrameCompression
    ) throws {
        #expect(try method.expand(ByteBuffer(), limit: 10).readableBytes == 0)
        let claim = ByteBuffer(bytes: [0x80, 0x80, 0x04, 0])
        let error = #expect(throws: WireError.self) { try FrameCompression.snappy.expand(claim, limit: .max) }
        #expect(error?.description.contains("claims to be 65536 bytes") == true)
    }
}
