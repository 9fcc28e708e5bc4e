import CephEncoding
import NIOCore

/// One direction of secure mode: AES-128-GCM. The nonce is a fixed u32 and a u64 that counts the operations;
/// their initial values come from the connection's secret (src/msg/async/crypto_onwire.cc, msgr 2.1).
///
/// Most frames are small, so the key schedule would cost more than the encryption. Each direction therefore keeps a
/// context with its schedule.
struct FrameCipher: Sendable {
    static let tagSize = 16
    static let blockSize = 16
    /// A key, and a nonce for each direction.
    static let secretSize = 16 + 12 + 12

    private let context: GCMContext
    private let fixed: UInt32
    private let initialCounter: UInt64
    private var counter: UInt64
    private var isUsed = false

    private init(key: ArraySlice<UInt8>, nonce: ArraySlice<UInt8>, isSealing: Bool) throws(WireError) {
        context = try GCMContext(key: key, isSealing: isSealing)
        var bytes = ByteBuffer(bytes: nonce)
        fixed = bytes.readInteger(endianness: .little) ?? 0
        initialCounter = bytes.readInteger(endianness: .little) ?? 0
        counter = initialCounter
    }

    /// The two directions of one connection.
    /// - Parameters:
    ///   - secret: at least ``secretSize`` bytes: key, the connecting side's receiving nonce, its sending
    ///     nonce.
    ///   - isServer: the accepting side uses the nonces the other way round.
    static func pair(
        secret: [UInt8], isServer: Bool
    ) throws(WireError) -> (receive: FrameCipher, send: FrameCipher) {
        guard secret.count >= secretSize else {
            throw WireError("secure mode needs a secret of \(secretSize) bytes, but got \(secret.count)")
        }
        let (first, second) = (secret[16..<28], secret[28..<40])
        let receive = try FrameCipher(
            key: secret[..<16], nonce: isServer ? second : first, isSealing: false)
        let send = try FrameCipher(key: secret[..<16], nonce: isServer ? first : second, isSealing: true)
        return (receive, send)
    }

    private mutating func nextNonce() throws(WireError) -> GCMContext.Nonce {
        // Using a nonce twice would break the encryption.
        if counter == initialCounter {
            guard !isUsed else { throw WireError("the connection has exhausted its encryption nonces") }
            isUsed = true
        }
        defer { counter &+= 1 }
        return GCMContext.Nonce(fixed: fixed, counter: counter)
    }

    /// Encrypts the bytes of `output` from `start` on in place, and appends their tag.
    /// - Parameter head: the plaintext of the first of those bytes, for which `output` has only reserved space.
    mutating func seal(from start: Int, in output: inout ByteBuffer, head: ByteBuffer? = nil)
        throws(WireError)
    {
        let nonce = try nextNonce()
        guard let tag = context.seal(last: output.writerIndex - start, of: &output, head: head, nonce) else {
            throw WireError("cannot encrypt a frame")
        }
        output.append(upTo: Self.tagSize) { bytes in
            bytes.append(littleEndian: UInt64(littleEndian: tag[0]))
            bytes.append(littleEndian: UInt64(littleEndian: tag[1]))
        }
    }

    /// Decrypts `sealed`, which ends with its tag.
    mutating func open(_ sealed: ByteBuffer) throws(WireError) -> ByteBuffer {
        var plain = ByteBufferAllocator().buffer(capacity: max(0, sealed.readableBytes - Self.tagSize))
        try open(sealed, appendingTo: &plain)
        return plain
    }

    mutating func open(_ sealed: ByteBuffer, appendingTo plain: inout ByteBuffer) throws(WireError) {
        let nonce = try nextNonce()
        let size = sealed.readableBytes - Self.tagSize
        guard size >= 0 else { throw WireError("an encrypted block lacks its authentication tag") }
        let isGenuine = sealed.withReadableSpan { context.open($0, appendingTo: &plain, nonce) }
        guard isGenuine else { throw WireError("an encrypted frame failed its integrity check") }
    }
}
