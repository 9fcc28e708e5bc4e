import CephAuth
import CephEncoding
import NIOCore
import Testing

@testable import Messenger

/// Tests each side of msgr v1 against records that the test writes.
@Suite struct LegacyProtocolTests {
    private static let monitor = TestAddress.v1(3301)
    private static let done = AuthServerReply.done(
        AuthResult(entityName: ScriptedWire.name), reply: ByteBuffer(string: "welcome"))

    private func greeting(_ addresses: EntityAddress...) -> ByteBuffer {
        var bytes = ByteBuffer(bytes: WireV1.banner)
        for address in addresses { bytes.writeImmutableBuffer(CephEncoder.encode(address, features: [])) }
        return bytes
    }

    /// An accepting side that waits for a connect message.
    private func server(_ configuration: WireConfiguration = ScriptedWire.accepting) throws -> WireV1 {
        var wire = WireV1(configuration)
        try ScriptedWire.feed(&wire, greeting(TestAddress.v1(0, nonce: 7)))
        return wire
    }

    private func connect(_ authorizer: String = "", _ change: (inout V1Connect) -> Void = { _ in })
        -> ByteBuffer
    {
        var connect = V1Connect()
        connect.features = .own
        connect.hostType = .client
        connect.protocolVersion = 15
        connect.authorizerLength = UInt32(authorizer.utf8.count)
        change(&connect)
        var bytes = ByteBuffer()
        connect.write(to: &bytes)
        bytes.writeString(authorizer)
        return bytes
    }

    private func takeReply(_ wire: inout WireV1) throws -> V1ConnectReply {
        var output = wire.takeOutput() ?? ByteBuffer()
        let reply = V1ConnectReply(from: &output)
        return try #require(reply)
    }

    /// A connecting side whose output is its first connect message.
    private func client(
        _ configuration: WireConfiguration = ScriptedWire.connecting(to: Self.monitor)
    ) throws -> WireV1 {
        var wire = WireV1(configuration)
        try ScriptedWire.feed(&wire, greeting(Self.monitor, TestAddress.v1(40000)))
        wire.output.clear()
        try wire.open(
            SessionOpening(
                kind: .new, addresses: EntityAddressVector(), target: Self.monitor, globalSeq: 7,
                isLossy: false))
        return wire
    }

    private func reply(_ tag: V1Tag, _ authorizer: String = "", features: CephFeatures = .own) -> ByteBuffer {
        var reply = V1ConnectReply()
        reply.tag = tag.rawValue
        reply.features = features
        reply.authorizerLength = UInt32(authorizer.utf8.count)
        var bytes = ByteBuffer()
        reply.write(to: &bytes)
        bytes.writeString(authorizer)
        return bytes
    }

    /// A side with an open, unsigned session.
    private func opened(_ change: (inout AuthPolicy) -> Void = { _ in }) -> WireV1 {
        var configuration = ScriptedWire.accepting
        change(&configuration.authPolicy)
        var wire = WireV1(configuration)
        wire.features = .own
        wire.becomeReady()
        return wire
    }

    /// A message with one byte in each of its three segments.
    private func message() throws -> ByteBuffer {
        var wire = opened()
        let segment = ByteBuffer(bytes: [1])
        try wire.write(
            WireMessage(header: MessageHeader(seq: 1), front: segment, middle: segment, data: segment),
            acknowledging: 0)
        return wire.output
    }

    // MARK: The accepting side

    @Test(
        arguments: [(65536, nil), (65537, "an authorizer of 65537 bytes is too large")] as [(UInt32, String?)]
    )
    func `an authorizer may have 64 KiB`(length: UInt32, failure: String?) throws {
        var wire = try server()
        let bytes = connect { $0.authorizerLength = length }
        #expect(ScriptedWire.failure { try ScriptedWire.feed(&wire, bytes) } == failure)
    }

    @Test(arguments: [(0, nil), (1, "the handshake exceeds 262144 bytes")] as [(Int, String?)])
    func `all connect messages together may have 256 KiB`(excess: Int, failure: String?) throws {
        var wire = try server()
        let authorizer = String(repeating: "a", count: 64 << 10 - V1Connect.size)
        for _ in 0..<3 { try ScriptedWire.feed(&wire, connect(authorizer) { $0.protocolVersion = 0 }) }
        let last = connect { $0.authorizerLength = UInt32(authorizer.utf8.count + excess) }
        #expect(ScriptedWire.failure { try ScriptedWire.feed(&wire, last) } == failure)
    }

    @Test(arguments: [("first", "sessionRequested"), ("second", "authenticate")])
    func `a repeated connect message is authenticated again only if its authorizer differs`(
        authorizer: String, event: String
    ) throws {
        var wire = try server()
        try ScriptedWire.feed(&wire, connect("first"))
        try wire.answer(Self.done)
        try ScriptedWire.feed(&wire)
        try wire.answer(SessionReply.retry(connectSeq: 1))
        #expect(ScriptedWire.names(try ScriptedWire.feed(&wire, connect(authorizer))) == [event])
    }

    @Test func `a challenge continues the authentication, and a refusal starts it again`() throws {
        var wire = try server()
        var isFirst: [Bool] = []
        var tags: [V1Tag?] = []
        let challenge = AuthServerReply.more(ByteBuffer(string: "challenge"))
        for answer in [challenge, .refused(errno: 13, reason: ""), Self.done] {
            isFirst += ScriptedWire.authRequests(try ScriptedWire.feed(&wire, connect("a"))).map(\.isFirst)
            try wire.answer(answer)
            if wire.output.readableBytes > 0 { tags.append(V1Tag(rawValue: try takeReply(&wire).tag)) }
        }
        #expect(isFirst == [true, false, true])
        #expect(tags == [.challengeAuthorizer, .badAuthorizer])
    }

    @Test func `a peer without the features for cephx learns which are required`() throws {
        var wire = try server()
        let bytes = connect("a") {
            $0.features = .msgAuth
            $0.authorizerMethod = .cephx
        }
        #expect(ScriptedWire.authRequests(try ScriptedWire.feed(&wire, bytes)).isEmpty)
        let reply = try takeReply(&wire)
        #expect(reply.tag == V1Tag.features.rawValue)
        #expect(reply.features == [.msgAuth, .cephxV2])
    }

    @Test(arguments: [false, true], [false, true])
    func `an acceptance has this side's features, and a position only for a peer that expects one`(
        knowsPositions: Bool, isLossy: Bool
    ) throws {
        var wire = try server()
        let features: CephFeatures = knowsPositions ? .reconnectSeq : .msgAuth
        try ScriptedWire.feed(&wire, connect { $0.features = features })
        try wire.answer(Self.done)
        try wire.answer(.accepted(SessionAcceptance(globalSeq: 9, isLossy: isLossy, connectSeq: 4, inSeq: 3)))
        let reply = try takeReply(&wire)
        #expect(V1Tag(rawValue: reply.tag) == (knowsPositions ? .seq : .ready))
        #expect(reply.features == .own)
        #expect([reply.globalSeq, reply.connectSeq] == [9, 4])
        #expect(reply.flags == (isLossy ? 1 : 0))
        #expect(wire.features == features)
        #expect(wire.isReady == !knowsPositions)
    }

    @Test func `a peer that knows its host is known by the address that it reports`() throws {
        var wire = WireV1(ScriptedWire.accepting)
        let address = EntityAddress(kind: .legacy, nonce: 7, socket: .ipv4(127, 0, 0, 9, port: 6800))
        try ScriptedWire.feed(&wire, greeting(address))
        #expect(
            ScriptedWire.authRequests(try ScriptedWire.feed(&wire, connect())).map(\.peerAddress) == [address]
        )
    }

    // MARK: The connecting side

    @Test(arguments: [(EntityType.mon, 15), (.osd, 24), (.mds, 32), (.client, 13)] as [(EntityType, UInt32)])
    func `a connect message has the protocol version for the peer's type`(type: EntityType, version: UInt32)
        throws
    {
        var wire = try client(ScriptedWire.connecting(to: Self.monitor, type: type))
        let expected = connect("begin") {
            $0.protocolVersion = version
            $0.globalSeq = 7
            $0.authorizerMethod = .cephx
        }
        #expect(wire.takeOutput() == expected)
    }

    @Test func `a client without an authorizer names no method, and takes no identity from the reply`() throws
    {
        let auth = ScriptedWire.Client(method: .none, history: "")
        var wire = try client(ScriptedWire.connecting(to: Self.monitor, auth))
        #expect(wire.takeOutput() == connect { $0.globalSeq = 7 })
        try ScriptedWire.feed(&wire, reply(.ready))
        #expect(wire.isReady)
        #expect(wire.authentication == nil)
    }

    @Test func `the method none authenticates with an empty reply`() throws {
        var wire = try client(ScriptedWire.connecting(to: Self.monitor, ScriptedWire.Client(method: .none)))
        try ScriptedWire.feed(&wire, reply(.ready))
        #expect(wire.authentication?.entityName == ScriptedWire.name)
    }

    @Test func `a client keeps its answered challenge through a retry, and verifies only an acceptance`()
        throws
    {
        var wire = try client()
        try ScriptedWire.feed(&wire, reply(.challengeAuthorizer, "challenge"))
        try ScriptedWire.feed(&wire, reply(.retryGlobal, "ignored"))
        #expect(wire.authentication == nil)
        wire.output.clear()
        try wire.open(try #require(wire.opening))
        #expect(wire.output.readableBytesView.dropFirst(V1Connect.size).elementsEqual("begin challenge".utf8))
        try ScriptedWire.feed(&wire, reply(.ready, "welcome"))
        #expect(wire.authentication?.capabilities == ByteBuffer(string: "begin challenge welcome"))
    }

    @Test(arguments: [false, true])
    func `a client refuses a server that lacks a required feature`(hasFeature: Bool) throws {
        var configuration = ScriptedWire.connecting(to: Self.monitor)
        configuration.policies = PolicySet(standard: .lossyClient(required: .reconnectSeq))
        var wire = try client(configuration)
        let features: CephFeatures = hasFeature ? .reconnectSeq : .msgAuth
        let failure = ScriptedWire.failure {
            try ScriptedWire.feed(&wire, reply(.ready, "welcome", features: features))
        }
        #expect(failure == (hasFeature ? nil : "the peer lacks features that this side requires: 40"))
        #expect(wire.features == (hasFeature ? features : []))
    }

    @Test(arguments: [
        (V1Tag.features, "requires features"), (.badProtocolVersion, "version mismatch"),
        (.badAuthorizer, "rejected the authorizer"), (.keepalive, "unexpected reply"),
    ])
    func `a client reports why the server refused it`(tag: V1Tag, reason: String) throws {
        var wire = try client()
        let error = #expect(throws: WireError.self) { try ScriptedWire.feed(&wire, reply(tag)) }
        #expect(error?.description.contains(reason) == true)
        #expect(error?.authenticationErrno == (tag == .badAuthorizer ? 13 : nil))
    }

    @Test func `a client that listens announces its own address`() throws {
        var configuration = ScriptedWire.connecting(to: Self.monitor)
        configuration.ownAddresses = TestAddress.both(6800)
        var wire = WireV1(configuration)
        wire.start()
        try ScriptedWire.feed(&wire, greeting(Self.monitor, TestAddress.v1(40000)))
        #expect(wire.output == greeting(TestAddress.v1(6801)))
    }

    @Test func `a client that does not listen announces the host that the server sees, with its nonce`()
        throws
    {
        var wire = WireV1(ScriptedWire.connecting(to: Self.monitor))
        wire.start()
        try ScriptedWire.feed(&wire, greeting(Self.monitor, TestAddress.v1(40000)))
        #expect(wire.output == greeting(TestAddress.v1(0, nonce: 77)))
    }

    @Test func `a repeated connect message has the numbers and the lossy flag of the new opening`() throws {
        var wire = try client()
        try ScriptedWire.feed(&wire, reply(.retrySession))
        var opening = try #require(wire.opening)
        opening.connectSeq = 4
        opening.isLossy = true
        wire.output.clear()
        try wire.open(opening)
        let sent = V1Connect(from: &wire.output)
        #expect(sent?.connectSeq == 4)
        #expect(sent?.flags == 1)
    }

    @Test func `a client refuses a server that reports another host`() {
        var wire = WireV1(ScriptedWire.connecting(to: Self.monitor))
        let other = EntityAddress(kind: .legacy, nonce: 0, socket: .ipv4(127, 0, 0, 9, port: 3301))
        let failure = ScriptedWire.failure { try ScriptedWire.feed(&wire, greeting(other, Self.monitor)) }
        #expect(failure == "the peer is \(other), not \(Self.monitor)")
    }

    // MARK: Messages

    /// The offsets are those of the transaction id, and of the three segments.
    @Test(arguments: [(9, true), (54, true), (55, true), (56, false)], ["both", "header", "data"])
    func `a corrupt message is refused unless the option for that checksum is off`(
        corruption: (offset: Int, isUnderHeaderOption: Bool), verified: String
    ) throws {
        var wire = opened {
            $0.verifiesHeaderChecksums = verified != "data"
            $0.verifiesDataChecksums = verified != "header"
        }
        var bytes = try message()
        bytes.setInteger(UInt8(0xff), at: corruption.offset)
        let failure = ScriptedWire.failure { try ScriptedWire.feed(&wire, bytes) }
        let isVerified = verified != (corruption.isUnderHeaderOption ? "data" : "header")
        #expect(failure?.hasPrefix("bad crc in a message") == (isVerified ? true : nil))
    }

    @Test func `data is not verified if its sender computed no checksum`() throws {
        var wire = opened()
        var bytes = try message()
        bytes.setInteger(UInt8(0xff), at: 56)
        bytes.setInteger(V1MessageFooter.complete | V1MessageFooter.noDataCRC, at: bytes.writerIndex - 1)
        #expect(try ScriptedWire.feed(&wire, bytes).messages.map(\.data) == [ByteBuffer(bytes: [0xff])])
    }

    @Test func `a message that its sender aborted ends the connection`() throws {
        var wire = opened()
        var bytes = try message()
        bytes.setInteger(UInt8(0), at: bytes.writerIndex - 1)
        #expect(
            ScriptedWire.failure { try ScriptedWire.feed(&wire, bytes) } == "the sender aborted a message")
    }

    @Test(arguments: [(EntityType.mon, 5), (.client, 1)] as [(EntityType, UInt8)])
    func `only a message with a signature has the signed flag`(type: EntityType, flags: UInt8) throws {
        var pair = HandshakeTests.pair(.v1, type)
        pair.start()
        try pair.run()
        try pair.client.write(.sample(seq: 1, front: 1), acknowledging: 0)
        #expect(pair.client.output.readableBytesView.last == flags)
    }
}
