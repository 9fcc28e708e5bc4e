import CephEncoding
import CephTypes
import NIOCore

// Encryption and signing with cephx keys (src/auth/Crypto.cc, src/auth/cephx/CephxProtocol.h).

/// The purpose of an encrypted message (`CEPHX_KEY_USAGE_*`). With `aes256k` each usage has keys of its own, so that no
/// message is taken for one of another kind; with `aes` there is one key for all.
public enum KeyUsage: UInt32, Sendable {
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
    /// `CEPH_AES_IV`: the same for every message, so the first block of what is encrypted must differ.
    private static let initialVector = Array("cephsageyudagreg".utf8)

    /// The cipher that a key uses.
    private enum Cipher {
        /// Nothing: bytes stay as they are.
        case none
        case aes(AESCBC)
        case aes256k
    }

    /// - Throws: ``AuthError`` for a key that is empty, too short, or of an unknown kind.
    private func cipher() throws(AuthError) -> Cipher {
        guard !secret.isEmpty else { throw AuthError(AuthError.invalid, "the key is empty") }
        guard let size = kind.secretSize else {
            throw AuthError(AuthError.notSupported, "a key of unknown kind \(kind.rawValue)")
        }
        guard secret.count >= size else {
            throw AuthError(
                AuthError.invalid, "a key of \(secret.count) bytes, expected \(size) for \(kind)")
        }
        switch kind {
        case .none: return .none
        case .aes: return .aes(AESCBC(key: Array(secret.prefix(size)), initialVector: Self.initialVector))
        default: return .aes256k
        }
    }

    /// Encrypts with the key's cipher.
    /// - Throws: ``AuthError`` for a key that is empty, too short, or of an unknown kind.
    public func encrypt(
        _ plain: ByteBuffer, for usage: KeyUsage, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        guard case .aes256k = try cipher() else { return try encryptAES(plain) }
        let confounder = random.bytes(AES256K.blockSize)
        do {
            let cipher = try AES256K(secret: secret, usage: usage.rawValue)
            return ByteBuffer(bytes: try cipher.encrypt(plain.byteArray, confounder: confounder))
        } catch {
            throw AuthError(AuthError.inputOutput, "\(error)")
        }
    }

    /// Encrypts with AES-128-CBC and PKCS #7 padding, or gives the bytes back where the kind is none: the same bytes
    /// for the same text, which is what proofs and signatures are made of.
    func encryptAES(_ plain: ByteBuffer) throws(AuthError) -> ByteBuffer {
        let cipher: AESCBC
        switch try self.cipher() {
        case .none: return plain
        case .aes(let aes): cipher = aes
        case .aes256k: throw AuthError(AuthError.notSupported, "aes256k does not encrypt the same way twice")
        }
        let padding = AESCBC.blockSize - plain.readableBytes % AESCBC.blockSize
        let padded = plain.byteArray + [UInt8](repeating: UInt8(padding), count: padding)
        do {
            return ByteBuffer(bytes: try cipher.encrypt(padded))
        } catch {
            throw AuthError(AuthError.inputOutput, error.description)
        }
    }

    /// Decrypts the output of ``encrypt(_:for:using:)``. As in Ceph, wrong padding of `aes` is not an error of its own,
    /// so that the kind of failure gives nothing away: the magic after it decides.
    /// - Throws: ``AuthError`` for a bad key, and for bytes that this key has not made.
    public func decrypt(_ sealed: ByteBuffer, for usage: KeyUsage) throws(AuthError) -> ByteBuffer {
        let count = sealed.readableBytes
        do {
            switch try cipher() {
            case .none: return sealed
            case .aes(let cipher): return try Self.decryptAES(sealed, cipher)
            case .aes256k:
                let cipher = try AES256K(secret: secret, usage: usage.rawValue)
                guard let plain = try cipher.decrypt(sealed.byteArray) else {
                    throw AuthError(
                        AuthError.notPermitted, "\(count) bytes that were not encrypted with this key")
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
    public func hmacSHA256(_ bytes: ByteBuffer) throws(AuthError) -> [UInt8] {
        do {
            return try OpenSSL.hmac(.sha256, of: bytes.byteArray, key: secret)
        } catch {
            throw AuthError(AuthError.inputOutput, error.description)
        }
    }
}

extension CryptoKey {
    /// `AUTH_ENC_MAGIC`: shows that the right key decrypted.
    private static let magic: UInt64 = 0xff00_9cad_8826_aa55

    /// The plaintext that wraps a value: version u8, magic u64 and the value.
    static func envelope(_ value: some CephEncodable) -> ByteBuffer {
        var encoder = CephEncoder()
        encoder.integer(UInt8(1))
        encoder.integer(magic)
        encoder.encode(value)
        return encoder.buffer
    }

    /// `encode_encrypt_enc_bl`: a value in its envelope, encrypted.
    public func seal(
        _ value: some CephEncodable, for usage: KeyUsage, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        try encrypt(Self.envelope(value), for: usage, using: &random)
    }

    /// `decode_decrypt_enc_bl`: the reverse of ``seal(_:for:using:)``. Bytes after the value are ignored.
    public func open<T: CephDecodable>(
        _ type: T.Type = T.self, from sealed: ByteBuffer, for usage: KeyUsage
    ) throws(AuthError) -> T {
        var decoder = CephDecoder(try decrypt(sealed, for: usage))
        do {
            try decoder.skip(1)
            guard try decoder.integer(UInt64.self) == Self.magic else {
                throw AuthError(AuthError.notPermitted, "bad magic: encrypted with another key")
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
    /// `encode_encrypt`: the sealed value as a bufferlist.
    mutating func encode(
        _ value: some CephEncodable, sealedWith key: CryptoKey, for usage: KeyUsage,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) {
        encode(try key.seal(value, for: usage, using: &random))
    }
}

extension CephDecoder {
    /// `decode_decrypt`: opens the bufferlist at the decoder's position.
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
    /// The client's proof that it has this key: both challenges, sealed or hashed, the words of the result combined
    /// (`cephx_calc_client_server_challenge`).
    public func proof(serverChallenge: UInt64, clientChallenge: UInt64) throws(AuthError) -> UInt64 {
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

    /// Signs numbers of a message.
    /// - Parameter words: how many words of the result count.
    func signature(of bytes: ByteBuffer, words: Int) throws(AuthError) -> UInt64 {
        if case .aes256k = try cipher() {
            return ByteBuffer(bytes: try hmacSHA256(bytes)).words.prefix(words).reduce(0, ^)
        }
        return try encryptAES(bytes).words.prefix(words).reduce(0, ^)
    }
}

extension ByteBuffer {
    /// The whole little-endian words of 8 bytes.
    fileprivate var words: [UInt64] {
        stride(from: 0, through: readableBytes - 8, by: 8).compactMap {
            getInteger(at: readerIndex + $0, endianness: .little)
        }
    }

    fileprivate var combinedWords: UInt64 { words.reduce(0, ^) }
}
