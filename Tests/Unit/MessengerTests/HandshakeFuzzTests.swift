import CephAuth
import CephEncoding
import NIOCore
import SeededRandom
import TestSupport
import Testing

@testable import Messenger

/// Feeds corrupt, truncated, duplicated and foreign bytes into each step of both protocols' handshakes, on both sides.
/// They must never cause a trap or high memory use.
@Suite struct HandshakeFuzzTests {
    static let count = Tier.count(500, long: 25_000)

    enum Target: CaseIterable, Sendable {
        case serverV1
        case clientV1
        case serverV2
        case clientV2
        case serverV2Ready
    }

    /// The chunks that one side sends in a valid handshake, followed by some messages.
    static func conversation(isV1: Bool, fromServer: Bool, keys: TestKeys) throws -> [[UInt8]] {
        var pair = WirePair(isV1: isV1, keys: keys, clientType: .mon, authClient: keys.monitor("b"))
        pair.start()
        try pair.run()
        for seq in 1...3 { try pair.client.write(.sample(seq: UInt64(seq), front: 200), acknowledging: 0) }
        for seq in 1...3 { try pair.server.write(.sample(seq: UInt64(seq), front: 200), acknowledging: 0) }
        try pair.client.writeKeepalive(at: UTime(seconds: 1))
        try pair.server.writeAcknowledgement(3)
        try pair.run()
        let bytes = Array((fromServer ? pair.fromServer : pair.fromClient).readableBytesView)
        return stride(from: 0, to: bytes.count, by: 61).map { Array(bytes[$0..<min($0 + 61, bytes.count)]) }
    }

    @Test(arguments: Target.allCases)
    func `both handshakes survive any bytes`(target: Target) throws {
        let keys = TestKeys(modes: [.crc])
        let isV1 = target == .serverV1 || target == .clientV1
        let isServer = target != .clientV1 && target != .clientV2
        var random = SeededRandom(seed: 77)
        let pieces = try Self.conversation(isV1: isV1, fromServer: !isServer, keys: keys)
        var refused = 0
        for _ in 0..<Self.count {
            var pair = WirePair(isV1: isV1, keys: keys, clientType: .mon, authClient: keys.monitor("b"))
            pair.start()
            if target == .serverV2Ready { try pair.run() }
            // Recorded responses do not match this run's challenges, so also corrupt the early chunks.
            var input = pieces
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let at = Int.random(in: 0..<input.count, using: &random)
                input[at] = random.damage(input[at])
            }
            if target == .serverV2Ready { input = Array(input.suffix(12)) }
            do {
                for piece in input {
                    let bytes = ByteBuffer(bytes: piece)
                    if isServer { try pair.giveServer(bytes) } else { try pair.giveClient(bytes) }
                }
            } catch {
                refused += 1
            }
            let side = isServer ? pair.server : pair.client
            #expect(side.output.readableBytes < 64 << 10)
        }
        #expect(refused > 0)
    }

    /// Frames with valid framing, but invalid contents and order.
    @Test(arguments: [false, true])
    func `well-formed frames in any order are answered or refused`(isReady: Bool) throws {
        let keys = TestKeys(modes: [.crc])
        var random = SeededRandom(seed: 78)
        for _ in 0..<Self.count {
            var pair = WirePair(isV1: false, keys: keys)
            pair.start()
            if isReady {
                try pair.run()
            } else {
                try? pair.giveServer(pair.client.output)
            }
            var bytes = ByteBuffer()
            for _ in 0..<Int.random(in: 1...6, using: &random) {
                let tag = FrameTag(rawValue: .random(in: 1...20, using: &random)) ?? .ack
                let size = Int.random(in: 0...120, using: &random)
                let content = (0..<size).map { _ in
                    Bool.random(using: &random) ? 0 : UInt8.random(in: 0...255, using: &random)
                }
                var writer = FrameWriter()
                var frame = Frame(tag: tag, first: ByteBuffer(bytes: content))
                if tag == .message { frame.second = ByteBuffer(bytes: content) }
                try writer.write(frame, to: &bytes)
            }
            try? pair.giveServer(bytes)
            #expect(pair.server.output.readableBytes < 64 << 10)
        }
    }

    @Test func `an endless handshake is cut off`() throws {
        let keys = TestKeys(modes: [.crc])
        for isV1 in [false, true] {
            var pair = WirePair(isV1: isV1, keys: keys)
            pair.start()
            try pair.giveServer(pair.client.output)
            var sent = 0
            #expect(throws: WireError.self) {
                if isV1 { try pair.giveServer(CephEncoder.encode(TestAddress.v1(0), features: [])) }
                while sent < 10 << 20 {
                    var bytes = ByteBuffer()
                    if isV1 {
                        var connect = V1Connect()
                        connect.hostType = .client
                        connect.protocolVersion = 1
                        connect.authorizerLength = 60_000
                        connect.write(to: &bytes)
                        bytes.writeRepeatingByte(0, count: 60_000)
                    } else {
                        var writer = FrameWriter()
                        let request = AuthRequestFrame(
                            method: .cephx, preferredModes: [],
                            payload: ByteBuffer(repeating: 0, count: 60_000))
                        try writer.write(request.frame, to: &bytes)
                    }
                    sent += bytes.readableBytes
                    try pair.giveServer(bytes)
                }
            }
            #expect(sent < 1 << 20)
        }
    }
}
