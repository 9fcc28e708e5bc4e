import Synchronization

/// The cipher of `aes256k` keys: AES256-CTS-HMAC-SHA384-192 (RFC 8009, src/auth/Crypto.cc of 20.2.4).
///
/// A message is a 16-byte random confounder and the plaintext, encrypted in CBC mode with a zero IV and
/// ciphertext stealing: the last two blocks are swapped, and the final one is truncated to the length of the
/// plaintext. 24 bytes of an HMAC follow.
struct AES256K: Sendable {
    static let secretSize = 32
    static let blockSize = AESCBC.blockSize
    private static let codeSize = 24
    private static let zeros = [UInt8](repeating: 0, count: blockSize)
    /// The size of an encrypted empty message.
    static let shortestMessage = blockSize + codeSize

    private let cipher: AESCBC
    private let integrityKey: [UInt8]

    /// Derives the keys for one key usage. The entire secret is used, even if it is longer than
    /// ``secretSize``.
    init(secret: [UInt8], usage: UInt32) throws(OpenSSLError) {
        cipher = AESCBC(
            key: try Self.derive(from: secret, usage: usage, purpose: 0xaa, size: Self.secretSize),
            initialVector: Self.zeros)
        integrityKey = try Self.derive(from: secret, usage: usage, purpose: 0x55, size: Self.codeSize)
    }

    private struct Origin: Hashable {
        let secret: [UInt8]
        let usage: UInt32

        /// Hashes the secret in one call. An array would hash its bytes one by one.
        func hash(into hasher: inout Hasher) {
            // Sound: the hasher reads the array within its count.
            unsafe secret.withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
            hasher.combine(usage)
        }
    }

    /// The recently derived keys: at most ``cacheCapacity``, after which the cache starts empty again.
    private static let cache = Mutex<[Origin: AES256K]>([:])
    private static let cacheCapacity = 128

    /// The cipher for one key usage. A derivation costs more than sealing a ticket, and every authentication seals a dozen
    /// records with the same few keys.
    static func cached(secret: [UInt8], usage: UInt32) throws(OpenSSLError) -> AES256K {
        let origin = Origin(secret: secret, usage: usage)
        if let cipher = cache.withLock({ $0[origin] }) { return cipher }
        let cipher = try AES256K(secret: secret, usage: usage)
        cache.withLock { cache in
            if cache.count >= cacheCapacity { cache.removeAll(keepingCapacity: true) }
            cache[origin] = cipher
        }
        return cipher
    }

    /// `KDF-HMAC-SHA2` with a single round: the number 1, usage and purpose, a zero byte, the size in bits.
    private static func derive(
        from secret: [UInt8], usage: UInt32, purpose: UInt8, size: Int
    ) throws(OpenSSLError) -> [UInt8] {
        func bigEndian(_ number: UInt32) -> [UInt8] {
            stride(from: 24, through: 0, by: -8).map { UInt8(truncatingIfNeeded: number >> UInt32($0)) }
        }
        let label = bigEndian(1) + bigEndian(usage) + [purpose, 0] + bigEndian(UInt32(size * 8))
        return Array(try OpenSSL.hmac(.sha384, of: label, key: secret).prefix(size))
    }

    /// - Parameter confounder: 16 random bytes, so that equal plaintexts produce different ciphertexts.
    func encrypt(_ plain: [UInt8], confounder: [UInt8]) throws(OpenSSLError) -> [UInt8] {
        var text = confounder + plain
        let count = text.count
        let rest = Self.sizeOfLastBlock(of: count)
        text.append(contentsOf: Self.zeros.prefix(Self.blockSize - rest))
        var message = try cipher.encrypt(text)
        if message.count > Self.blockSize { Self.exchangeLastBlocks(of: &message) }
        message.removeLast(message.count - count)
        return message + (try code(of: message))
    }

    /// - Returns: nil if the message is corrupt, or was encrypted with another key or for another usage.
    func decrypt(_ sealed: [UInt8]) throws(OpenSSLError) -> [UInt8]? {
        guard sealed.count >= Self.shortestMessage else { return nil }
        var message = Array(sealed.dropLast(Self.codeSize))
        guard OpenSSL.areEqual(try code(of: message), sealed.suffix(Self.codeSize)) else { return nil }
        let count = message.count
        if count > Self.blockSize {
            // Ciphertext stealing: the tail of the second-to-last block must be recovered from the last
            // block, which is stored first.
            let rest = Self.sizeOfLastBlock(of: count)
            let last = try cipher.decrypt(Array(message[(count - rest - Self.blockSize)..<(count - rest)]))
            message.append(contentsOf: last.suffix(Self.blockSize - rest))
            Self.exchangeLastBlocks(of: &message)
        }
        let plain = try cipher.decrypt(message)
        return Array(plain.prefix(count).dropFirst(Self.blockSize))
    }

    /// The size of the last block, from 1 to 16 bytes.
    private static func sizeOfLastBlock(of count: Int) -> Int { (count - 1) % blockSize + 1 }

    private static func exchangeLastBlocks(of bytes: inout [UInt8]) {
        let middle = bytes.count - blockSize
        let last = bytes[middle...]
        bytes.replaceSubrange(middle..., with: bytes[(middle - blockSize)..<middle])
        bytes.replaceSubrange((middle - blockSize)..<middle, with: last)
    }

    private func code(of message: [UInt8]) throws(OpenSSLError) -> [UInt8] {
        Array(try OpenSSL.hmac(.sha384, of: Self.zeros + message, key: integrityKey).prefix(Self.codeSize))
    }
}
