import CephAuth
import CephEncoding
import NIOCore
import Testing

@testable import Messenger

/// What each protocol does with a peer that is old, confused or at a limit.
@Suite struct WireRuleTests {
    private func started(isV1: Bool) -> WirePair {
        var pair = WirePair(isV1: isV1, keys: TestKeys(modes: [.crc]))
        pair.start()
        return pair
    }

    private func opened(isV1: Bool) throws -> WirePair {
        var pair = started(isV1: isV1)
        try pair.run()
        try #require(pair.client.isReady && pair.server.isReady)
        return pair
    }

    private func refusal(_ body: () throws -> Void) -> String {
        #expect(throws: WireError.self, performing: body)?.description ?? ""
    }

    private func bytes(of frame: Frame) throws -> ByteBuffer {
        var writer = FrameWriter()
        var bytes = ByteBuffer()
        try writer.write(frame, to: &bytes)
        return bytes
    }

    private func names(of events: some Sequence<WireEvent>) -> [String] { events.map { "\($0)" } }

    // MARK: Both protocols

    @Test(arguments: [false, true])
    func `a message may be as large as the limit, and no larger`(isV1: Bool) throws {
        var pair = try opened(isV1: isV1)
        func message(_ seq: UInt64, size: Int) -> WireMessage {
            WireMessage(header: MessageHeader(seq: seq), data: ByteBuffer(repeating: 1, count: size))
        }
        try pair.client.write(message(1, size: 1 << 20), acknowledging: 0)
        try pair.run()
        #expect(pair.messagesToServer.map(\.size) == [1 << 20])
        try pair.client.write(message(2, size: 1 << 20 + 1), acknowledging: 0)
        #expect(refusal { try pair.run() }.contains("exceeds the limit of 1048576"))
    }

    @Test(arguments: [false, true])
    func `an answer that nobody has asked for is an error`(isV1: Bool) throws {
        var pair = try opened(isV1: isV1)
        let refused = AuthServerReply.refused(errno: 13, reason: "late")
        #expect(refusal { try pair.server.answer(refused) }.contains("answered twice"))
        #expect(refusal { try pair.server.answer(SessionReply.wait) }.contains("cannot answer"))
        #expect(refusal { try pair.client.open(pair.opening) }.contains("cannot open a session"))
    }

    @Test(arguments: [false, true])
    func `each side reports the other's type once`(isV1: Bool) throws {
        let pair = try opened(isV1: isV1)
        for events in [pair.clientEvents, pair.serverEvents] {
            #expect(names(of: events).count { $0.hasPrefix("hello") } == 1)
        }
        #expect(pair.client.peerType == .mon)
        #expect(pair.server.peerType == .client)
    }

    // MARK: msgr v1

    @Test func `a client waits for an authorizer reply of 64 KiB, but for no larger one`() throws {
        func announce(_ length: UInt32) throws {
            var pair = started(isV1: true)
            var reply = V1ConnectReply()
            reply.authorizerLength = length
            var bytes = pair.server.output
            reply.write(to: &bytes)
            try pair.giveClient(bytes)
        }
        try announce(64 << 10)
        #expect(refusal { try announce(64 << 10 + 1) }.contains("too large"))
    }

    @Test func `an old keepalive has no timestamp, and gets no reply`() throws {
        var pair = try opened(isV1: true)
        let seen = pair.serverEvents.count
        pair.client.features.subtract(.msgrKeepalive2)
        try pair.client.writeKeepalive(at: UTime(seconds: 5))
        #expect(pair.client.output == ByteBuffer(bytes: [V1Tag.keepalive.rawValue]))
        pair.server.receive(pair.client.output)
        #expect(try names(of: [pair.server.next(), pair.server.next()].compactMap(\.self)) == ["keepalive"])
        #expect(pair.server.output.readableBytes == 0)
        #expect(pair.serverEvents.count == seen)
    }

    @Test func `nothing is read after the peer's close tag`() throws {
        var server = try opened(isV1: true).server
        server.receive(ByteBuffer(bytes: [V1Tag.close.rawValue, V1Tag.keepalive.rawValue]))
        #expect(try names(of: [server.next(), server.next()].compactMap(\.self)) == ["closed"])
        #expect(!server.isReady)
        #expect(server.heldBytes == 1)
    }

    @Test func `a wrong protocol version is answered, and a change of the peer's type is refused`() throws {
        var pair = started(isV1: true)
        pair.server.output = ByteBuffer()
        var connect = V1Connect()
        connect.features = .own
        connect.hostType = .client
        connect.protocolVersion = 99
        var bytes = ByteBuffer(bytes: WireV1.banner)
        bytes.writeImmutableBuffer(CephEncoder.encode(TestAddress.v1(0, nonce: 7), features: []))
        connect.write(to: &bytes)
        try pair.giveServer(bytes)
        var output = pair.server.output
        let reply = V1ConnectReply(from: &output)
        #expect(reply?.tag == V1Tag.badProtocolVersion.rawValue)
        #expect(reply?.protocolVersion == 15)

        connect.hostType = .osd
        bytes.clear()
        connect.write(to: &bytes)
        #expect(refusal { try pair.giveServer(bytes) }.contains("changed its type to osd"))
    }

    @Test(arguments: [("v1:127.0.0.1:3301/0", true), ("v1:0.0.0.0:3301/0", true), ("v1:0.0.0.0:9/0", false)])
    func `a server of msgr v1 must be the one that was called, or listen on all addresses`(
        claimed: String, isAccepted: Bool
    ) throws {
        var pair = started(isV1: true)
        var bytes = ByteBuffer(bytes: WireV1.banner)
        for address in [try #require(EntityAddress(claimed)), TestAddress.v1(40000)] {
            bytes.writeImmutableBuffer(CephEncoder.encode(address, features: []))
        }
        #expect(((try? pair.giveClient(bytes)) != nil) == isAccepted)
    }

    @Test(arguments: [CephFeatures(), .msgAuth])
    func `a footer has a signature only for peers that know signatures`(features: CephFeatures) {
        var footer = V1MessageFooter(.sample(seq: 1, front: 10))
        footer.signature = features.isEmpty ? 0 : 77
        var bytes = ByteBuffer()
        footer.write(to: &bytes, features)
        #expect(bytes.readableBytes == (features.isEmpty ? 13 : 21))
        bytes.writeRepeatingByte(0xff, count: 8)
        #expect(V1MessageFooter(from: &bytes, features) == footer)
    }

    // MARK: msgr v2

    @Test func `a server of another type than was called is refused`() throws {
        var pair = started(isV1: false)
        try pair.giveClient(pair.server.output)
        let hello = try bytes(of: HelloFrame(type: .osd, peerAddress: TestAddress.v2(1)).frame)
        #expect(refusal { try pair.giveClient(hello) } == "the peer is of type osd, not mon")
    }

    @Test func `a message before the session is refused at its preamble`() throws {
        var pair = started(isV1: false)
        try pair.giveServer(pair.client.output)
        let message = try bytes(of: Frame(tag: .message, first: ByteBuffer(repeating: 0, count: 41)))
        #expect(refusal { try pair.giveServer(message) } == "a message before the session is open")
    }

    @Test func `both sides check the addresses in a session request`() {
        var impostor = started(isV1: false)
        impostor.acceptance.addresses = TestAddress.both(4400)
        #expect(refusal { try impostor.run() }.hasPrefix("the peer is [v2:127.0.0.1:4400"))

        var nameless = started(isV1: false)
        nameless.opening.addresses = EntityAddressVector([EntityAddress()])
        #expect(refusal { try nameless.run() } == "the peer has no address")

        var astray = started(isV1: false)
        astray.opening.target = TestAddress.v2(4400)
        #expect(refusal { try astray.run() }.hasPrefix("the peer wants to reach v2:127.0.0.1:4400"))
    }

    @Test func `a truncated message header is an error`() {
        let header = ByteBuffer(repeating: 0, count: MessageHeader2.size - 1)
        let text = refusal { _ = try MessageHeader2.read(header, source: EntityName(.client, 1)) }
        #expect(text == "truncated message header: 40 of 41 bytes")
    }

    @Test(arguments: [
        (0, "invalid segment count 0"), (5, "invalid segment count 5"), (2, "last segment is empty"),
    ])
    func `a preamble must count the segments that it has`(count: Int, reason: String) {
        var preamble = FramePreamble(tag: .message, lengths: [41, 0, 0, 0])
        preamble.segmentCount = count
        var bytes = ByteBuffer()
        preamble.write(into: &bytes)
        #expect(refusal { _ = try FramePreamble(from: &bytes) }.contains(reason))
    }

    @Test(arguments: [FrameTag.hello, .message], [100, 101])
    func `the first segment of any frame is limited like a control frame`(tag: FrameTag, size: Int) throws {
        var reader = FrameReader(limits: FrameReader.Limits(control: 100, message: 1000))
        var bytes = try bytes(of: Frame(tag: tag, first: ByteBuffer(repeating: 1, count: size)))
        #expect(((try? reader.next(&bytes)) != nil) == (size == 100))
    }

    @Test func `a cipher needs a key of 16 bytes`() {
        #expect(throws: WireError.self) {
            try GCMContext(key: Array(repeating: 1, count: 17)[...], isSealing: true)
        }
    }
}
