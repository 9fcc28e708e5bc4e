import CephAuth
import CephCluster
import CephEncoding
import NIOCore
import Testing

@testable import Messenger

/// Tests each side of msgr v2 against frames that the test writes.
@Suite struct FrameProtocolTests {
    private static let monitor = TestAddress.v2(3300)
    private static let signature = AuthSignatureFrame(signature: Array(repeating: 0, count: 32)).frame
    private static let request = AuthRequestFrame(
        method: .cephx, preferredModes: [.crc], payload: ByteBuffer())
    private static let message = Frame(
        tag: .message, first: ByteBuffer(repeating: 0, count: MessageHeader2.size))

    @discardableResult
    private func feed(_ wire: inout WireV2, _ frames: Frame...) throws -> [WireEvent] {
        var writer = FrameWriter()
        var bytes = ByteBuffer()
        for frame in frames { try writer.write(frame, to: &bytes) }
        return try ScriptedWire.feed(&wire, bytes)
    }

    private func takeFrames(_ wire: inout WireV2) throws -> [Frame] {
        var reader = FrameReader(limits: FrameTests.limits)
        return try FrameTests.read(&reader, wire.takeOutput() ?? ByteBuffer())
    }

    /// A side that has received the peer's banner and `HELLO`, and has no output.
    private func greeted(_ configuration: WireConfiguration, by type: EntityType) throws -> WireV2 {
        var wire = WireV2(configuration)
        var banner = ByteBuffer(bytes: WireV2.banner)
        banner.writeMultipleIntegers(UInt16(16), UInt64(3), UInt64(1), endianness: .little)
        try ScriptedWire.feed(&wire, banner)
        try feed(&wire, HelloFrame(type: type, peerAddress: Self.monitor).frame)
        wire.output.clear()
        return wire
    }

    private func done(_ mode: ConnectionMode = .crc) -> Frame {
        AuthDoneFrame(globalID: 1, mode: mode, payload: ByteBuffer()).frame
    }

    /// A connecting side that has asked an OSD for LZ4 or Snappy.
    private func negotiatingClient() throws -> WireV2 {
        var configuration = ScriptedWire.connecting(to: Self.monitor, type: .osd)
        configuration.compression.methods = [.lz4, .snappy]
        var wire = try greeted(configuration, by: .osd)
        try feed(&wire, done(), Self.signature)
        return wire
    }

    /// A connecting side that has asked for a session, and has no output.
    private func openingClient(_ kind: SessionOpening.Kind) throws -> WireV2 {
        var wire = try negotiatingClient()
        try feed(&wire, CompressionDoneFrame(nil).frame)
        try wire.open(
            SessionOpening(
                kind: kind, addresses: EntityAddressVector(), target: Self.monitor, globalSeq: 7,
                isLossy: false))
        wire.output.clear()
        return wire
    }

    /// An accepting side that waits for the reply to a peer's `AUTH_REQUEST`.
    private func authenticatingServer(for type: EntityType = .client) throws -> WireV2 {
        var wire = try greeted(ScriptedWire.accepting, by: type)
        try feed(&wire, Self.request.frame)
        return wire
    }

    private func offer(_ features: CephFeatures) -> SessionOffer {
        SessionOffer(number: 3, globalSeq: 7, supported: features, required: [], isLossy: false, cookie: 11)
    }

    // MARK: Authentication

    @Test func `a client's session remembers each refusal and challenge`() throws {
        var wire = try greeted(ScriptedWire.connecting(to: Self.monitor), by: .mon)
        let refusal = AuthBadMethodFrame(method: .cephx, result: -13, allowedMethods: [], allowedModes: [])
        let challenges = ["one", "two"].map { AuthReplyMoreFrame(payload: ByteBuffer(string: $0)).frame }
        try feed(&wire, refusal.frame, challenges[0], challenges[1])
        var retry = Self.request
        retry.payload = ByteBuffer(string: "begin -13")
        let replies = ["begin -13 one", "begin -13 one two"].map {
            AuthRequestMoreFrame(payload: ByteBuffer(string: $0)).frame
        }
        #expect(try takeFrames(&wire) == [retry.frame] + replies)
    }

    @Test(arguments: [
        (ConnectionMode.unknown, "unsupported connection mode 0"),
        (ConnectionMode(rawValue: 3), "unsupported connection mode 3"),
        (.secure, "secure mode needs a secret of 40 bytes, but got 39"),
    ])
    func `a client refuses a mode that it cannot use`(mode: ConnectionMode, failure: String) throws {
        var auth = ScriptedWire.Client()
        auth.result.connectionSecret = Array(repeating: 1, count: 39)
        var wire = try greeted(ScriptedWire.connecting(to: Self.monitor, auth), by: .mon)
        #expect(ScriptedWire.failure { try feed(&wire, done(mode)) } == failure)
    }

    @Test(arguments: [nil, CryptoKey()])
    func `a handshake without a session key is signed with zeros`(key: CryptoKey?) throws {
        var auth = ScriptedWire.Client()
        auth.result.sessionKey = key
        var wire = try greeted(ScriptedWire.connecting(to: Self.monitor, auth), by: .mon)
        try feed(&wire, done())
        #expect(try takeFrames(&wire) == [Self.signature])
    }

    @Test(arguments: [13, -13] as [Int32])
    func `a refusal has a negative errno and each allowed mode once, and the peer may try again`(errno: Int32)
        throws
    {
        var wire = try authenticatingServer()
        try wire.answer(.refused(errno: errno, reason: "wrong key"))
        let refusal = AuthBadMethodFrame(
            method: .cephx, result: -13, allowedMethods: [.cephx, .none], allowedModes: [.secure, .crc])
        #expect(try takeFrames(&wire) == [refusal.frame])
        #expect(ScriptedWire.authRequests(try feed(&wire, Self.request.frame)).map(\.isFirst) == [true])
    }

    @Test func `a disallowed method is refused with the lists of the auth server's reply`() throws {
        var wire = try authenticatingServer()
        try wire.answer(.badMethod(result: -95, allowedMethods: [.none], allowedModes: [.crc]))
        let refusal = AuthBadMethodFrame(
            method: .cephx, result: -95, allowedMethods: [.none], allowedModes: [.crc])
        #expect(try takeFrames(&wire) == [refusal.frame])
    }

    @Test func `a busy monitor closes the socket without a refusal`() throws {
        var wire = try authenticatingServer()
        let failure = ScriptedWire.failure {
            try wire.answer(.refused(errno: AuthError.busy, reason: "electing"))
        }
        #expect(failure == "busy: electing")
        #expect(wire.output.readableBytes == 0)
    }

    @Test func `a peer may neither continue an exchange before it begins nor begin one in the middle`() throws
    {
        var fresh = try greeted(ScriptedWire.accepting, by: .client)
        let more = AuthRequestMoreFrame(payload: ByteBuffer()).frame
        #expect(
            ScriptedWire.failure { try feed(&fresh, more) }
                == "unexpected frame authRequestMore during authentication")
        var challenged = try authenticatingServer()
        try challenged.answer(.more(ByteBuffer()))
        #expect(
            ScriptedWire.failure { try feed(&challenged, Self.request.frame) }
                == "unexpected frame authRequest during authentication")
    }

    @Test(
        arguments: [(EntityType.client, EntityType.client), (.osd, .osd), (nil, .osd)]
            as [(EntityType?, EntityType)])
    func `a client's key makes the peer a client, whatever type it claimed`(
        proven: EntityType?, expected: EntityType
    ) throws {
        var wire = try authenticatingServer(for: .osd)
        try wire.answer(
            .done(AuthResult(entityName: ScriptedWire.name, peerType: proven), reply: ByteBuffer()))
        #expect(wire.peerType == expected)
    }

    // MARK: Compression

    @Test(arguments: [nil, FrameCompression.snappy])
    func `a client compresses with the method that the server chose`(method: FrameCompression?) throws {
        var wire = try negotiatingClient()
        let request = try CompressionRequestFrame.read(try #require(takeFrames(&wire).last).first)
        #expect(request.isWanted)
        #expect(request.methods == [4, 1])
        #expect(ScriptedWire.names(try feed(&wire, CompressionDoneFrame(method).frame)) == ["sessionWanted"])
        #expect(wire.frameCompression == method)
        #expect(wire.writer.compression?.method == method)
    }

    @Test func `a client refuses a compression method that it did not offer`() throws {
        var wire = try negotiatingClient()
        let failure = ScriptedWire.failure { try feed(&wire, CompressionDoneFrame(.zlib).frame) }
        #expect(failure == "the peer chose compression 2, which was not offered")
    }

    @Test func `only the connecting side asks for compression, and only the accepting side replies`() throws {
        var client = try negotiatingClient()
        #expect(
            ScriptedWire.failure { try feed(&client, CompressionRequestFrame([]).frame) }
                == "unexpected frame compressionRequest during compression negotiation")
        var server = try authenticatingServer()
        try server.answer(.done(AuthResult(entityName: ScriptedWire.name), reply: ByteBuffer()))
        #expect(
            ScriptedWire.failure { try feed(&server, Self.signature, CompressionDoneFrame(nil).frame) }
                == "unexpected frame compressionDone during compression negotiation")
    }

    @Test(arguments: [("force", [.zstandard, .snappy]), ("none", [])] as [(String, [FrameCompression])])
    func `the options select the compression methods, and unknown names are ignored`(
        mode: String, methods: [FrameCompression]
    ) throws {
        var options = MonitorOptions(monitor: .init(name: AuthEntityName(.mon, "a")))
        try options.set("ms_osd_compress_mode", to: mode, at: .file)
        try options.set("ms_osd_compression_algorithm", to: "zstd, brotli snappy", at: .file)
        try options.set("ms_osd_compress_min_size", to: "77", at: .file)
        try options.set("ms_compress_secure", to: "true", at: .file)
        let policy = CompressionPolicy(options: options)
        #expect(policy.methods(for: .osd, mode: .secure) == methods)
        #expect(policy.minimumSize == 77)
    }

    // MARK: Sessions

    @Test(arguments: [
        (FrameTag.sessionReconnectOK, true), (.sessionReset, true), (.sessionRetry, true),
        (.sessionRetryGlobal, true), (.serverIdent, false), (.identMissingFeatures, false),
    ])
    func `a client refuses a reply that belongs to the other kind of session request`(
        tag: FrameTag, isNew: Bool
    )
        throws
    {
        var wire = try openingClient(isNew ? .new : .resumed(serverCookie: 1))
        let failure = ScriptedWire.failure { try feed(&wire, NumberFrame.frame(tag, 1)) }
        #expect(failure == "unexpected frame \(tag) in reply to a session request")
    }

    @Test func `a client reports the features that it lacks`() throws {
        var wire = try openingClient(.new)
        let failure = ScriptedWire.failure { try feed(&wire, NumberFrame.frame(.identMissingFeatures, 0x40)) }
        #expect(failure == "the peer requires features that this side lacks: 40")
    }

    @Test func `a client adopts the features and numbers of the server's acceptance`() throws {
        var wire = try openingClient(.new)
        let addresses = TestAddress.both(3300)
        let events = try feed(&wire, ServerIdentFrame(addresses: addresses, offer: offer(.msgAddr2)).frame)
        let acceptance = SessionAcceptance(addresses: addresses, number: 3, globalSeq: 7, serverCookie: 11)
        #expect(ScriptedWire.sessionReplies(events) == [.accepted(acceptance)])
        #expect(ScriptedWire.names(events) == ["sessionAnswered", "ready"])
        #expect(wire.features == .msgAddr2)
    }

    @Test func `a peer that lacks required features learns which, and gets no session`() throws {
        var wire = try authenticatingServer()
        try wire.answer(.done(AuthResult(entityName: ScriptedWire.name), reply: ByteBuffer()))
        try feed(&wire, Self.signature, CompressionRequestFrame([]).frame)
        wire.output.clear()
        let ident = ClientIdentFrame(
            addresses: TestAddress.both(6800), target: Self.monitor, offer: offer([]))
        #expect(try feed(&wire, ident.frame).isEmpty)
        #expect(
            try takeFrames(&wire) == [
                NumberFrame.frame(.identMissingFeatures, CephFeatures.msgAddr2.rawValue)
            ])
    }

    @Test func `a server's messages have the number in its acceptance as their source`() throws {
        var wire = try openingClient(.new)
        try feed(&wire, ServerIdentFrame(addresses: TestAddress.both(3300), offer: offer(.own)).frame)
        let events = try feed(&wire, Self.message)
        #expect(events.messages.map(\.header.source) == [EntityName(.osd, 3)])
    }

    @Test func `a server adopts the features and the number in a client's request`() throws {
        var wire = try authenticatingServer()
        try wire.answer(.done(AuthResult(entityName: ScriptedWire.name), reply: ByteBuffer()))
        let ident = ClientIdentFrame(
            addresses: TestAddress.both(6800), target: Self.monitor, offer: offer(.msgAddr2))
        try feed(&wire, Self.signature, CompressionRequestFrame([]).frame, ident.frame)
        try wire.answer(.accepted(SessionAcceptance()))
        #expect(wire.features == .msgAddr2)
        #expect(try feed(&wire, Self.message).messages.map(\.header.source) == [EntityName(.client, 3)])
    }

    @Test func `a client frees its auth session and transcript once the signatures are verified`() throws {
        let wire = try negotiatingClient()
        #expect(wire.clientSession == nil)
        #expect(wire.transcript == nil)
    }

    // MARK: Frames

    @Test(arguments: [false, true])
    func `a corrupt segment is accepted only if checksums are not verified`(verifies: Bool) throws {
        var configuration = ScriptedWire.accepting
        configuration.authPolicy.verifiesDataChecksums = verifies
        var wire = try greeted(configuration, by: .client)
        var writer = FrameWriter()
        var bytes = ByteBuffer()
        try writer.write(Self.request.frame, to: &bytes)
        bytes.setInteger(UInt32(0), at: bytes.writerIndex - 4)
        let failure = ScriptedWire.failure { try ScriptedWire.feed(&wire, bytes) }
        #expect(failure == (verifies ? "bad crc in a frame segment" : nil))
    }

    @Test func `a truncated preamble is an error`() {
        var bytes = ByteBuffer(repeating: 0, count: FramePreamble.size - 1)
        #expect(ScriptedWire.failure { _ = try FramePreamble(from: &bytes) } == "a truncated preamble")
    }

    @Test func `an encrypted block may be empty, but must have its whole tag`() throws {
        var sender = try FrameCipher.pair(secret: FrameTests.secret, isServer: false).send
        var receiver = try FrameCipher.pair(secret: FrameTests.secret, isServer: true).receive
        var sealed = ByteBuffer()
        try sender.seal(from: 0, in: &sealed)
        #expect(try receiver.open(sealed) == ByteBuffer())
        sealed.moveReaderIndex(forwardBy: 1)
        #expect(
            ScriptedWire.failure { _ = try receiver.open(sealed) }
                == "an encrypted block lacks its authentication tag")
    }

    @Test(arguments: [(20, true), (19, false), (15, false)])
    func `decryption yields no plaintext without the complete tag`(sealedSize: Int, isOpened: Bool) throws {
        let key = [UInt8](repeating: 0, count: 40)
        var sealed = ByteBuffer(string: "text")
        var sender = try FrameCipher.pair(secret: key, isServer: false).send
        try sender.seal(from: 0, in: &sealed)
        let context = try GCMContext(key: key[..<16], isSealing: false)
        var plain = ByteBuffer()
        let nonce = GCMContext.Nonce(fixed: 0, counter: 0)
        let result = context.open(
            sealed.readableBytesUInt8Span.extracting(first: sealedSize), appendingTo: &plain, nonce)
        #expect(result == isOpened)
        #expect(plain == ByteBuffer(string: isOpened ? "text" : ""))
    }

    @Test(arguments: [(32768, "not valid"), (32769, "claims to be")] as [(UInt32, String)])
    func `a claimed size is refused before decompression if no data could expand to it`(
        size: UInt32, reason: String
    ) {
        let segment = ByteBuffer(integer: size, endianness: .little)
        let failure = ScriptedWire.failure {
            _ = try FrameCompression.zstandard.expand(segment, limit: 1 << 20)
        }
        #expect(failure?.contains(reason) == true)
    }
}
