import CephAuth
import CephEncoding
import CephMessages
import NIOCore
import Testing

@testable import Messenger

/// What one side puts into a handshake or a message is what the other side reports.
@Suite struct WireContentTests {
    private func pair(isV1: Bool, mode: ConnectionMode = .crc) -> WirePair {
        var pair = WirePair(isV1: isV1, keys: TestKeys(modes: [mode]))
        pair.opening.clientCookie = 11
        pair.opening.connectSeq = 12
        pair.opening.inSeq = 13
        pair.start()
        return pair
    }

    private func requests(_ pair: WirePair) -> [SessionRequest] {
        pair.serverEvents.compactMap { if case .sessionRequested(let request) = $0 { request } else { nil } }
    }

    private func acknowledgedAtStart(_ events: [WireEvent]) -> [UInt64?] {
        events.flatMap { event -> [UInt64?] in if case .ready(let seq) = event { [seq] } else { [] } }
    }

    @Test func `a resumed session presents its cookies and numbers, and learns what has arrived`() throws {
        var pair = pair(isV1: false)
        pair.opening.kind = .resumed(serverCookie: 14)
        pair.answers = [
            .retry(connectSeq: 3), .retryGlobal(globalSeq: 4), .reset(isFull: false), .resumed(inSeq: 5),
        ]
        let answers = pair.answers
        try pair.run()
        let kind = SessionRequest.Kind.resumed(
            clientCookie: 11, serverCookie: 14, connectSeq: 12, messageSeq: 13)
        #expect(
            Set(requests(pair)) == [
                SessionRequest(kind: kind, addresses: pair.opening.addresses, globalSeq: 7)
            ])
        #expect(pair.sessionAnswers == answers)
        #expect(acknowledgedAtStart(pair.clientEvents) == [5])
    }

    @Test(arguments: [nil, 5] as [UInt64?])
    func `msgr v1 exchanges its numbers, and a client is known by the address that the server sees`(
        inSeq: UInt64?
    ) throws {
        var pair = pair(isV1: true)
        pair.acceptance.inSeq = inSeq
        try pair.run()
        let address = EntityAddressVector([TestAddress.v1(0, nonce: 77)])
        #expect(
            requests(pair) == [SessionRequest(kind: .v1(connectSeq: 12), addresses: address, globalSeq: 7)])
        #expect(acknowledgedAtStart(pair.clientEvents) == [inSeq])
        #expect(acknowledgedAtStart(pair.serverEvents) == [inSeq.map { _ in 13 }])
        #expect(pair.server.isReady)
        var bytes = pair.fromClient
        bytes.moveReaderIndex(forwardBy: WireV1.banner.count + WireV1.addressSize)
        #expect(V1Connect(from: &bytes)?.flags == UInt8(ConnectFlags.lossy))
    }

    @Test(arguments: [false, true]) func `every field of a message's header arrives`(isV1: Bool) throws {
        var pair = pair(isV1: isV1)
        pair.acceptance.number = 6
        try pair.run()
        #expect([pair.client.features, pair.server.features] == [.own, .own])
        func message(from source: EntityName) -> WireMessage {
            let header = MessageHeader(
                seq: 1, tid: 2, type: MessageType(3), priority: 4, version: 6, compatible: 5, dataOffset: 7,
                source: source)
            return WireMessage(header: header)
        }
        try pair.client.write(message(from: EntityName(.client, 1)), acknowledging: 8)
        try pair.server.write(message(from: EntityName(.mon, 6)), acknowledging: 9)
        try pair.run()
        #expect(pair.messagesToServer.map(\.header) == [message(from: EntityName(.client, 1)).header])
        #expect(pair.messagesToClient.map(\.header) == [message(from: EntityName(.mon, 6)).header])
        #expect(
            pair.serverEvents.acknowledgements + pair.clientEvents.acknowledgements == (isV1 ? [] : [8, 9]))
    }

    @Test func `a message's header overwrites every byte of a reused buffer`() {
        var buffer = ByteBuffer(repeating: 0xff, count: 64)
        buffer.clear()
        MessageHeader2.write(
            MessageHeader(priority: 0, version: 0, compatible: 0), acknowledging: 0, to: &buffer)
        #expect(Array(buffer.readableBytesView) == (0..<41).map { $0 == 36 ? 1 : 0 })
    }

    @Test(arguments: [ConnectionMode.crc, .secure]) func `only secure mode hides a message`(
        mode: ConnectionMode
    ) throws {
        var pair = pair(isV1: false, mode: mode)
        try pair.run()
        try pair.client.write(
            WireMessage(header: MessageHeader(seq: 1), front: ByteBuffer(string: "a secret")),
            acknowledging: 0)
        #expect(pair.client.output.readableBytesView.contains("a secret".utf8) == (mode == .crc))
    }

    @Test(
        arguments: [(0, 0, "only msgr v2.0"), (1, 4, "features that this side lacks")]
            as [(UInt64, UInt64, String)])
    func `a banner must offer revision 1, and require nothing unknown`(
        supported: UInt64, required: UInt64, reason: String
    ) {
        var pair = pair(isV1: false)
        var banner = ByteBuffer(bytes: WireV2.banner)
        banner.writeMultipleIntegers(UInt16(16), supported, required, endianness: .little)
        #expect(
            #expect(throws: WireError.self) { try pair.giveServer(banner) }?.description.contains(reason)
                == true)
    }

    @Test(arguments: [1, 3] as [UInt64])
    func `compression is negotiated only with a peer whose banner offers it`(supported: UInt64) throws {
        var wire = try #require(pair(isV1: false).client as? WireV2)
        var banner = ByteBuffer(bytes: WireV2.banner)
        banner.writeMultipleIntegers(UInt16(16), supported, UInt64(0), endianness: .little)
        wire.receive(banner)
        _ = try wire.next()
        _ = try wire.negotiateCompression()
        #expect(wire.state == (supported == 3 ? .compressionExpected : .openingPending))
    }

    @Test func `a peer may repeat a refused request, but not without end`() throws {
        var pair = pair(isV1: false)
        try pair.giveClient(pair.server.output)
        var writer = FrameWriter()
        var bytes = pair.client.output
        let request = AuthRequestFrame(
            method: .unknown, preferredModes: [], payload: ByteBuffer(repeating: 0, count: 60_000))
        for _ in 0...WireConfiguration.maximumHandshakeSize / 60_000 {
            try writer.write(request.frame, to: &bytes)
        }
        #expect(
            #expect(throws: WireError.self) { try pair.giveServer(bytes) }?.description.hasPrefix(
                "the handshake exceeds") == true)
    }

    @Test func `a monitor of msgr v1 that accepts without authenticating is rejected`() throws {
        let keys = TestKeys()
        var pair = WirePair(isV1: true, keys: keys, clientType: .mon, authClient: keys.monitor("a"))
        pair.start()
        var bytes = pair.server.output
        var reply = V1ConnectReply()
        reply.tag = V1Tag.ready.rawValue
        reply.features = .own
        reply.write(to: &bytes)
        let error = #expect(throws: WireError.self) { try pair.giveClient(bytes) }
        #expect(error?.description == "cannot verify the peer's authorizer reply")
    }
}
