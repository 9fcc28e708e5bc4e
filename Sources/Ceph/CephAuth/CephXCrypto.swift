import CephCluster
import CephEncoding
import NIOCore

// Encryption and signing with cephx keys (src/auth/Crypto.cc, src/auth/cephx/CephxProtocol.h).

/// The purpose of an encrypted message (`CEPHX_KEY_USAGE_*`). With `aes256k` each usage has its own derived
/// keys, so a message of one kind cannot be passed off as another. With `aes` all usages share one key.
package enum KeyUsage: UInt32, Sendable {
    case connectionSecret = 0x03
    case ticketSessionKey = 0x04
    case ticketBlob = 0x05
    case authorize = 0x10
    case authorizeChallenge = 0x11
    case authorizeReply = 0x12
    case rotatingSecrets = 0x20
    case ticketInfo = 0x30
}

extension CryptoKey {
    /// `CEPH_AES_IV`. Every message uses this IV, so the first plaintext block must differ between messages.
    private static let initialVector = Array("cephsageyudagreg".utf8)

    /// The cipher that a key uses.
    private enum Cipher {
        /// No encryption.
        case none
        case aes(AESCBC)
        case aes256k
    }

    /// - Throws: ``AuthError`` for a key that is empty, too short, or of an unknown kind.
    private func cipher() throws(AuthError) -> Cipher {
        guard !secret.isEmpty else { throw AuthError(AuthError.invalid, "the key is empty") }
        guard let size = kind.secretSize else {
            throw AuthError(AuthError.notSupported, "unknown key type \(kind.rawValue)")
        }
        guard secret.count >= size else {
            throw AuthError(
                AuthError.invalid, "the key has \(secret.count) bytes, expected \(size) for \(kind)")
        }
        switch kind {
        case .none: return .none
        case .aes: return .aes(AESCBC(key: Array(secret.prefix(size)), initialVector: Self.initialVector))
        default: return .aes256k
        }
    }

    /// Encrypts with the key's cipher.
    /// - Throws: ``AuthError`` for a key that is empty, too short, or of an unknown kind.
    package func encrypt(
        _ plain: ByteBuffer, for usage: KeyUsage, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        guard case .aes256k = try cipher() else { return try encryptAES(plain) }
        let confounder = random.bytes(AES256K.blockSize)
        do {
            let cipher = try AES256K.cached(secret: secret, usage: usage.rawValue)
            return ByteBuffer(bytes: try cipher.encrypt(plain.byteArray, confounder: confounder))
        } catch {
            throw AuthError(AuthError.inputOutput, "\(error)")
        }
    }

    /// Encrypts with AES-128-CBC and PKCS #7 padding, or returns the input if the key type is none. The
    /// result is deterministic, as challenge responses and signatures require.
    func encryptAES(_ plain: ByteBuffer) throws(AuthError) -> ByteBuffer {
        let cipher: AESCBC
        switch try self.cipher() {
        case .none: return plain
        case .aes(let aes): cipher = aes
        case .aes256k: throw AuthError(AuthError.notSupported, "aes256k has no deterministic encryption")
        }
        let padding = AESCBC.blockSize - plain.readableBytes % AESCBC.blockSize
        let padded = plain.byteArray + [UInt8](repeating: UInt8(padding), count: padding)
        do {
            return ByteBuffer(bytes: try cipher.encrypt(padded))
        } catch {
            throw AuthError(AuthError.inputOutput, error.description)
        }
    }

    /// Decrypts the output of ``encrypt(_:for:using:)``. As in Ceph, bad `aes` padding is not reported as a
    /// separate error, which would create a padding oracle; the caller's check of the magic number decides
    /// instead.
    /// - Throws: ``AuthError`` for an invalid key, or for data that was not encrypted with this key.
    package func decrypt(_ sealed: ByteBuffer, for usage: KeyUsage) throws(AuthError) -> ByteBuffer {
        let count = sealed.readableBytes
        do {
            switch try cipher() {
            case .none: return sealed
            case .aes(let cipher): return try Self.decryptAES(sealed, cipher)
            case .aes256k:
                let cipher = try AES256K.cached(secret: secret, usage: usage.rawValue)
                guard let plain = try cipher.decrypt(sealed.byteArray) else {
                    throw AuthError(
                        AuthError.notPermitted, "cannot decrypt \(count) bytes: wrong key or corrupt data")
                }
                return ByteBuffer(bytes: plain)
            }
        } catch let error as AuthError {
            throw error
        } catch {
            throw AuthError(AuthError.inputOutput, "\(error)")
        }
    }

    private static func decryptAES(_ sealed: ByteBuffer, _ cipher: AESCBC) throws -> ByteBuffer {
        let count = sealed.readableBytes
        guard count >= AESCBC.blockSize, count.isMultiple(of: AESCBC.blockSize) else {
            throw AuthError(AuthError.invalid, "expected whole blocks of 16 bytes, found \(count) bytes")
        }
        let plain = try cipher.decrypt(sealed.byteArray)
        let padding = min(Int(plain.last ?? 0), AESCBC.blockSize)
        return ByteBuffer(bytes: plain.dropLast(padding))
    }

    /// Computes the HMAC-SHA-256 that msgr2 uses to sign its handshake, and `aes256k` for proofs and signatures.
    package func hmacSHA256(_ bytes: ByteBuffer) throws(AuthError) -> [UInt8] {
        do {
            return try OpenSSL.hmac(.sha256, of: bytes.byteArray, key: secret)
        } catch {
            throw AuthError(AuthError.inputOutput, error.description)
        }
    }
}

extension CryptoKey {
    /// `AUTH_ENC_MAGIC`: a constant in every plaintext, which shows that decryption used the right key.
    private static let magic: UInt64 = 0xff00_9cad_8826_aa55

    /// The plaintext that wraps a value: version u8, magic u64 and the value.
    static func envelope(_ value: some CephEncodable) -> ByteBuffer {
        var encoder = CephEncoder()
        encoder.integer(UInt8(1))
        encoder.integer(magic)
        encoder.encode(value)
        return encoder.buffer
    }

    /// Wraps a value in the envelope and encrypts it (`encode_encrypt_enc_bl`).
    package func seal(
        _ value: some CephEncodable, for usage: KeyUsage, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        try encrypt(Self.envelope(value), for: usage, using: &random)
    }

    /// Reverses ``seal(_:for:using:)`` (`decode_decrypt_enc_bl`). Bytes after the value are ignored.
    package func open<T: CephDecodable>(
        _ type: T.Type = T.self, from sealed: ByteBuffer, for usage: KeyUsage
    ) throws(AuthError) -> T {
        var decoder = CephDecoder(try decrypt(sealed, for: usage))
        do {
            try decoder.skip(1)
            guard try decoder.integer(UInt64.self) == Self.magic else {
                throw AuthError(AuthError.notPermitted, "bad magic: encrypted with a different key")
            }
            return try T(from: &decoder)
        } catch let error as AuthError {
            throw error
        } catch {
            throw AuthError(AuthError.notPermitted, "the decrypted bytes are not a \(T.self): \(error)")
        }
    }
}

extension CephEncoder {
    /// Appends the sealed value as a bufferlist (`encode_encrypt`).
    mutating func encode(
        _ value: some CephEncodable, sealedWith key: CryptoKey, for usage: KeyUsage,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) {
        encode(try key.seal(value, for: usage, using: &random))
    }
}

extension CephDecoder {
    /// Decrypts the bufferlist at the decoder's position (`decode_decrypt`).
    mutating func open<T: CephDecodable>(
        _ type: T.Type = T.self, sealedWith key: CryptoKey, for usage: KeyUsage, _ name: StaticString
    ) throws(AuthError) -> T {
        do {
            return try key.open(T.self, from: try decode(name, as: ByteBuffer.self), for: usage)
        } catch let error as AuthError {
            throw AuthError(error.errno, "\(name): \(error.reason)")
        } catch {
            throw AuthError(AuthError.notPermitted, "\(error)")
        }
    }

    /// Decodes one field of a peer's payload.
    mutating func read<T: CephDecodable>(_ name: StaticString, as type: T.Type = T.self) throws(AuthError)
        -> T
    {
        do {
            return try decode(name, as: T.self)
        } catch {
            throw AuthError(AuthError.notPermitted, "\(error)")
        }
    }
}

extension CryptoKey {
    /// Computes the challenge response, which shows that the client has this key. Both challenges are
    /// encrypted or hashed, and the words of the result are XORed (`cephx_calc_client_server_challenge`).
    package func proof(serverChallenge: UInt64, clientChallenge: UInt64) throws(AuthError) -> UInt64 {
        let challenges = CephXChallengeBlob(
            serverChallenge: serverChallenge, clientChallenge: clientChallenge)
        if case .aes256k = try cipher() {
            return ByteBuffer(bytes: try hmacSHA256(CephEncoder.encode(challenges))).combinedWords
        }
        var encoder = CephEncoder()
        encoder.encode(try encryptAES(Self.envelope(challenges)))
        // The bufferlist's length counts as its first four bytes; a trailing partial word is ignored.
        return encoder.buffer.combinedWords
    }

    /// Computes a message signature from the encoded fields in `bytes`.
    /// - Parameter words: the number of 64-bit words of the result to combine.
    func signature(of bytes: ByteBuffer, words: Int) throws(AuthError) -> UInt64 {
        if case .aes256k = try cipher() {
            return ByteBuffer(bytes: try hmacSHA256(bytes)).words.prefix(words).reduce(0, ^)
        }
        return try encryptAES(bytes).words.prefix(words).reduce(0, ^)
    }
}

extension ByteBuffer {
    /// The contents as little-endian 64-bit words, without a trailing partial word.
    fileprivate var words: [UInt64] {
        stride(from: 0, through: readableBytes - 8, by: 8).compactMap {
            getInteger(at: readerIndex + $0, endianness: .little)
        }
    }

    fileprivate var combinedWords: UInt64 { words.reduce(0, ^) }
}
