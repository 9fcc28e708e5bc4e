import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import NIOCore

/// msgr v2.1 on one socket, either side of it (doc/dev/msgr2.rst, src/msg/async/ProtocolV2.cc).
///
/// Both sides send a banner and `HELLO`. After the authentication, each signs the bytes that it has received
/// so far, and all that follows is in the agreed mode. Then a session is opened or resumed, and messages
/// flow.
struct WireV2: WireProtocol {
    enum State: Hashable, Sendable {
        case banner
        case bannerPayload(Int)
        case hello
        /// Connecting side: the authentication is under way.
        case authenticating
        /// Accepting side: `AUTH_REQUEST` or its continuation is expected.
        case authenticationExpected(isFirst: Bool)
        /// Accepting side: the owner has to answer a request.
        case authenticationPending
        case signature
        /// The connecting side's compression request is expected, or the answer to it.
        case compressionExpected
        /// Connecting side: the owner has to open a session.
        case openingPending
        case opening(isNew: Bool)
        /// Accepting side: a request for a session is expected.
        case sessionExpected
        case sessionPending
        case ready
    }

    static let banner = Array("ceph v2\n".utf8)
    /// The banner's payload: revision 1 of the frames is supported and required.
    static let revision1: UInt64 = 1
    /// Compression is supported, and not required: versions before 17 do not know it.
    static let compression: UInt64 = 2
    /// The features that a session over msgr v2 needs (`msgr2_required`).
    static let requiredFeatures = CephFeatures.msgAddr2

    let configuration: WireConfiguration
    var output = ByteBuffer()
    var input = ByteBuffer()
    /// A reusable buffer for the header of the message being written.
    var header = ByteBuffer()
    var state = State.banner
    var reader: FrameReader
    var writer = FrameWriter()
    /// The bytes that both sides will sign; nil once they have.
    var transcript: Transcript? = Transcript()
    /// Events that occurred together with the last one returned.
    var waiting: [WireEvent] = []
    /// The acknowledgement carried by the last returned message, until it is reported as an event.
    var acknowledged: UInt64?

    var peerKnowsCompression = false
    var peerType: EntityType?
    var peerNumber: Int64 = -1
    var features = CephFeatures()
    var authentication: AuthResult?
    var mode = ConnectionMode.unknown
    var method = AuthMethod.unknown
    var clientSession: (any AuthClientSession)?

    struct Transcript: Sendable {
        var received = ByteBuffer()
        var sent = ByteBuffer()
    }

    init(_ configuration: WireConfiguration) {
        self.configuration = configuration
        reader = FrameReader(limits: FrameReader.Limits(message: configuration.maximumMessageSize))
        reader.verifiesChecksums = configuration.authPolicy.verifiesDataChecksums
    }

    var isReady: Bool { state == .ready }
    var heldBytes: Int { input.readableBytes }
    var messagesAcknowledge: Bool { true }

    var policy: ConnectionPolicy { configuration.policies[peerType ?? EntityType(rawValue: 0)] }
    var required: CephFeatures { policy.required.union(Self.requiredFeatures) }

    mutating func start() {
        var bytes = ByteBuffer(bytes: Self.banner)
        bytes.writeInteger(UInt16(16), endianness: .little)
        bytes.writeInteger(Self.revision1 | Self.compression, endianness: .little)
        bytes.writeInteger(Self.revision1, endianness: .little)
        transcript?.sent.writeImmutableBuffer(bytes)
        output.writeImmutableBuffer(bytes)
    }

    var frameCompression: FrameCompression? { reader.compression }

    mutating func receive(_ bytes: ByteBuffer) {
        if input.readableBytes == 0 {
            input = bytes
        } else {
            input.writeImmutableBuffer(bytes)
        }
    }

    mutating func next() throws(WireError) -> WireEvent? {
        while true {
            if let seq = acknowledged.take() { return .acknowledged(seq) }
            if !waiting.isEmpty { return waiting.removeFirst() }
            switch state {
            case .banner:
                guard try readBanner() else { return nil }
            case .bannerPayload(let length):
                guard try readBannerPayload(length) else { return nil }
            case .authenticationPending, .openingPending, .sessionPending:
                return nil
            default:
                switch try nextStep() {
                case .incomplete:
                    // The socket reads into these bytes again, and would copy all of them first if they were still held.
                    if input.readableBytes == 0 { input = ByteBuffer() }
                    return nil
                case .aborted: continue
                case .announced(let preamble):
                    guard preamble.tag == .message else { continue }
                    guard state == .ready else { throw WireError("a message before the session is open") }
                    return .announced(size: Int(preamble.trailingLength))
                case .frame(let frame):
                    if state == .ready { return try handleReady(frame) }
                    if let event = try handle(frame) { return event }
                }
            }
        }
    }

    private mutating func readBanner() throws(WireError) -> Bool {
        let start = input.readableBytesView.prefix(Self.banner.count)
        guard Self.banner.starts(with: start) else {
            let isV1 = start.starts(with: Array("ceph v0".utf8))
            throw WireError(isV1 ? "the peer speaks msgr v1" : "invalid msgr v2 banner")
        }
        guard var bytes = take(Self.banner.count + 2) else { return false }
        bytes.moveReaderIndex(forwardBy: Self.banner.count)
        state = .bannerPayload(Int(bytes.readInteger(endianness: .little, as: UInt16.self) ?? 0))
        return true
    }

    private mutating func readBannerPayload(_ length: Int) throws(WireError) -> Bool {
        guard var bytes = take(length) else { return false }
        guard let supported = bytes.readInteger(endianness: .little, as: UInt64.self),
            let required = bytes.readInteger(endianness: .little, as: UInt64.self)
        else { throw WireError("invalid banner payload of \(length) bytes; at least 16 are required") }
        guard supported & Self.revision1 != 0 else {
            throw WireError("the peer supports only msgr v2.0; v2.1 is required")
        }
        guard required & ~(Self.revision1 | Self.compression) == 0 else {
            throw WireError(
                "the peer requires msgr v2 features that this side lacks: \(String(required, radix: 16))")
        }
        peerKnowsCompression = supported & Self.compression != 0
        state = .hello
        try send(HelloFrame(type: configuration.ownType, peerAddress: configuration.peerAddress).frame)
        return true
    }

    /// Takes bytes out of ``input`` while the handshake is not signed yet.
    private mutating func take(_ count: Int) -> ByteBuffer? {
        guard let bytes = input.readSlice(length: count) else { return nil }
        transcript?.received.writeImmutableBuffer(bytes)
        return bytes
    }

    private mutating func nextStep() throws(WireError) -> FrameReader.Step {
        guard state != .ready, transcript != nil else { return try reader.next(&input) }
        let before = input
        let step = try reader.next(&input)
        let length = before.readableBytes - input.readableBytes
        if let used = before.getSlice(at: before.readerIndex, length: length) {
            transcript?.received.writeImmutableBuffer(used)
            guard (transcript?.received.readableBytes ?? 0) <= WireConfiguration.maximumHandshakeSize else {
                throw WireError("the handshake exceeds \(WireConfiguration.maximumHandshakeSize) bytes")
            }
        }
        return step
    }

    mutating func send(_ frame: Frame) throws(WireError) {
        guard transcript != nil else { return try writer.write(frame, to: &output) }
        var bytes = ByteBuffer()
        try writer.write(frame, to: &bytes)
        transcript?.sent.writeImmutableBuffer(bytes)
        output.writeImmutableBuffer(bytes)
    }

    private mutating func handle(_ frame: Frame) throws(WireError) -> WireEvent? {
        switch (state, frame.tag) {
        case (.hello, .hello): return try handleHello(HelloFrame.read(frame.first))
        case (.authenticating, _): return try handleAsClient(frame)
        case (.authenticationExpected(let isFirst), _): return try handleAsServer(frame, isFirst: isFirst)
        case (.signature, .authSignature): return try handleSignature(AuthSignatureFrame.read(frame.first))
        case (.compressionExpected, _): return try handleCompression(frame)
        case (.opening(let isNew), _): return try handleAnswer(frame, isNew: isNew)
        case (.sessionExpected, _): return try handleSessionRequest(frame)
        default: throw WireError("unexpected frame \(frame.tag) in state \(state)")
        }
    }

    private mutating func handleHello(_ hello: HelloFrame) throws(WireError) -> WireEvent? {
        if case .client(let expected) = configuration.role, expected != hello.type {
            throw WireError("the peer is of type \(hello.type.name), not \(expected.name)")
        }
        peerType = hello.type
        if configuration.isServer {
            state = .authenticationExpected(isFirst: true)
        } else {
            state = .authenticating
            try beginAuthentication()
        }
        return .hello(hello.type, ownAddress: hello.peerAddress)
    }

    private mutating func handleSignature(_ frame: AuthSignatureFrame) throws(WireError) -> WireEvent? {
        guard OpenSSL.areEqual(frame.signature, try sign(transcript?.sent ?? ByteBuffer())) else {
            throw WireError("bad handshake signature: the handshake was modified in transit")
        }
        transcript = nil
        return try negotiateCompression()
    }

    func sign(_ bytes: ByteBuffer) throws(WireError) -> [UInt8] {
        guard let key = authentication?.sessionKey, !key.isEmpty else {
            return [UInt8](repeating: 0, count: AuthSignatureFrame.size)
        }
        do {
            return try key.hmacSHA256(bytes)
        } catch {
            throw WireError(error.reason)
        }
    }

    /// Switches to the negotiated mode, and sends this side's signature as the first frame.
    mutating func finishAuthentication(_ result: AuthResult) throws(WireError) {
        authentication = result
        guard mode == .crc || mode == .secure else {
            throw WireError("unsupported connection mode \(mode.rawValue)")
        }
        if mode == .secure {
            let pair = try FrameCipher.pair(secret: result.connectionSecret, isServer: configuration.isServer)
            reader.cipher = pair.receive
            writer.cipher = pair.send
        }
        let signature = AuthSignatureFrame(signature: try sign(transcript?.received ?? ByteBuffer()))
        // The signatures themselves are not signed.
        try writer.write(signature.frame, to: &output)
        state = .signature
    }
}
