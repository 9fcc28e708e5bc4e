import COpenSSL
import CephAuth
import MonitorStore
import NIOCore

/// Encryption in the CMS format (RFC 5652), which `openssl cms -decrypt -inform DER` can also decrypt.
///
/// Only OpenSSL parses the encrypted data. The calls are sound because it gets each array or buffer together with its
/// count, and each of its objects is freed by the function that created it, after the last use.
enum SealedBytes {
    /// The means of encryption.
    enum Lock {
        /// A key of 32 bytes.
        case key([UInt8])
        case passphrase([UInt8])
        /// Certificates in PEM format. The private key of any one of them can decrypt.
        case recipients([[UInt8]])
    }

    /// The means of decryption.
    enum Secret {
        case key([UInt8])
        case passphrase([UInt8])
        /// A private key in PEM format.
        case privateKey([UInt8])
    }

    private static let flags = UInt32(CMS_BINARY)
    /// The number of PBKDF2 iterations, as OWASP recommends.
    private static let rounds: Int32 = 600_000
    /// The CMS identifier of the key that encrypts an archive's frames.
    private static let keyName = Array("archive".utf8)

    static func seal(_ content: ByteBuffer, _ lock: Lock) throws -> ByteBuffer {
        try unsafe withBuffer(content) { input in
            guard let message = unsafe CMS_encrypt(nil, nil, EVP_aes_256_gcm(), flags | UInt32(CMS_PARTIAL))
            else {
                throw failure("encrypting")
            }
            defer { unsafe CMS_ContentInfo_free(message) }
            try unsafe add(lock, to: message)
            guard unsafe CMS_final(message, input, nil, flags) == 1 else { throw failure("encrypting") }
            return try unsafe written { unsafe i2d_CMS_bio($0, message) == 1 }
        }
    }

    private static func add(_ lock: Lock, to message: OpaquePointer) throws {
        switch lock {
        case .key(let key):
            guard
                unsafe CMS_add0_recipient_key(
                    message, NID_undef, try owned(key), key.count, try owned(keyName), keyName.count, nil,
                    nil, nil)
                    != nil
            else { throw failure("using the key") }
        case .passphrase(let text):
            guard
                unsafe CMS_add0_recipient_password(
                    message, rounds, NID_undef, NID_undef, try owned(text), text.count, EVP_aes_256_cbc())
                    != nil
            else { throw failure("using the passphrase") }
        case .recipients(let certificates):
            for text in certificates {
                try unsafe withBuffer(ByteBuffer(bytes: text)) { input in
                    guard let certificate = unsafe PEM_read_bio_X509(input, nil, nil, nil) else {
                        throw failure("reading a recipient's certificate")
                    }
                    defer { unsafe X509_free(certificate) }
                    guard unsafe CMS_add1_recipient_cert(message, certificate, flags) != nil else {
                        throw failure("using a recipient's certificate")
                    }
                }
            }
        }
    }

    static func open(_ sealed: ByteBuffer, _ secret: Secret) throws -> ByteBuffer {
        try unsafe withBuffer(sealed) { input in
            guard let message = unsafe d2i_CMS_bio(input, nil) else {
                throw failure("parsing the encrypted data")
            }
            defer { unsafe CMS_ContentInfo_free(message) }
            switch secret {
            case .key(var key):
                var name = keyName
                guard unsafe CMS_decrypt_set1_key(message, &key, key.count, &name, name.count) == 1 else {
                    throw failure("decrypting with the archive's key")
                }
                return try unsafe written { unsafe CMS_decrypt(message, nil, nil, nil, $0, flags) == 1 }
            case .passphrase(var text):
                guard unsafe CMS_decrypt_set1_password(message, &text, text.count) == 1 else {
                    throw failure("decrypting with this passphrase")
                }
                return try unsafe written { unsafe CMS_decrypt(message, nil, nil, nil, $0, flags) == 1 }
            case .privateKey(let text):
                return try unsafe withBuffer(ByteBuffer(bytes: text)) { pem in
                    // The callback refuses a password-protected key. Without it, OpenSSL would prompt on the
                    // terminal.
                    guard let key = unsafe PEM_read_bio_PrivateKey(pem, nil, { _, _, _, _ in -1 }, nil) else {
                        throw failure("reading the private key")
                    }
                    defer { unsafe EVP_PKEY_free(key) }
                    return try unsafe written { unsafe CMS_decrypt(message, key, nil, nil, $0, flags) == 1 }
                }
            }
        }
    }

    static func newKey() throws -> [UInt8] {
        var key = [UInt8](repeating: 0, count: 32)
        guard unsafe RAND_bytes(&key, 32) == 1 else { throw failure("generating a key") }
        return key
    }

    // MARK: OpenSSL's buffers

    /// A copy that OpenSSL frees.
    private static func owned(_ bytes: [UInt8]) throws -> UnsafeMutablePointer<UInt8> {
        guard let copy = unsafe CRYPTO_malloc(max(1, bytes.count), "", 0) else {
            throw failure("allocating memory")
        }
        let pointer = unsafe copy.bindMemory(to: UInt8.self, capacity: max(1, bytes.count))
        unsafe pointer.update(from: bytes, count: bytes.count)
        return unsafe pointer
    }

    private static func withBuffer<R>(_ bytes: ByteBuffer, _ body: (OpaquePointer) throws -> R) throws -> R {
        try unsafe bytes.withUnsafeReadableBytes { view in
            guard let count = Int32(exactly: view.count),
                OpenSSL.isReady, let buffer = unsafe BIO_new_mem_buf(view.baseAddress, count)
            else { throw failure("allocating memory") }
            defer { unsafe BIO_free(buffer) }
            return try unsafe body(buffer)
        }
    }

    /// The bytes that `body` writes to an OpenSSL buffer.
    private static func written(_ body: (OpaquePointer) -> Bool) throws -> ByteBuffer {
        guard let buffer = unsafe BIO_new(BIO_s_mem()) else { throw failure("allocating memory") }
        defer { unsafe BIO_free(buffer) }
        guard unsafe body(buffer) else { throw failure("encryption or decryption") }
        var start: UnsafeMutablePointer<CChar>?
        let count = unsafe withUnsafeMutablePointer(to: &start) {
            unsafe BIO_ctrl(buffer, BIO_CTRL_INFO, 0, $0)
        }
        return unsafe ByteBuffer(bytes: UnsafeRawBufferPointer(start: start, count: max(0, count)))
    }

    private static func failure(_ operation: String) -> StoreError {
        let reason = OpenSSL.takeErrorReason()
        return StoreError(.unsupported, "\(operation) failed" + (reason.map { ": \($0)" } ?? ""))
    }
}
