import COpenSSLCMS
import MonitorStore
import NIOCore

/// Encryption in the form of RFC 5652 (CMS), by OpenSSL: `openssl cms -decrypt -inform DER` opens it too.
enum SealedBytes {
    /// Who can open something.
    enum Lock {
        /// 32 bytes.
        case key([UInt8])
        case passphrase([UInt8])
        /// Certificates in PEM form: each holder of a private key alone.
        case recipients([[UInt8]])
    }

    /// What opens it.
    enum Secret {
        case key([UInt8])
        case passphrase([UInt8])
        /// In PEM form.
        case privateKey([UInt8])
    }

    private static let flags = UInt32(CMS_BINARY)
    /// How often a passphrase is hashed: as OWASP advises for PBKDF2.
    private static let rounds: Int32 = 600_000
    /// Names the one key that an archive's frames are sealed with.
    private static let keyName = Array("archive".utf8)

    static func seal(_ content: ByteBuffer, _ lock: Lock) throws -> ByteBuffer {
        try withBuffer(content) { input in
            guard let message = CMS_encrypt(nil, nil, EVP_aes_256_gcm(), flags | UInt32(CMS_PARTIAL)) else {
                throw failure("encrypting")
            }
            defer { CMS_ContentInfo_free(message) }
            try add(lock, to: message)
            guard CMS_final(message, input, nil, flags) == 1 else { throw failure("encrypting") }
            return try written { i2d_CMS_bio($0, message) == 1 }
        }
    }

    private static func add(_ lock: Lock, to message: OpaquePointer) throws {
        switch lock {
        case .key(let key):
            guard
                CMS_add0_recipient_key(
                    message, NID_undef, try owned(key), key.count, try owned(keyName), keyName.count, nil,
                    nil, nil)
                    != nil
            else { throw failure("using the key") }
        case .passphrase(let text):
            guard
                CMS_add0_recipient_password(
                    message, rounds, NID_undef, NID_undef, try owned(text), text.count, EVP_aes_256_cbc())
                    != nil
            else { throw failure("using the passphrase") }
        case .recipients(let certificates):
            for text in certificates {
                try withBuffer(ByteBuffer(bytes: text)) { input in
                    guard let certificate = PEM_read_bio_X509(input, nil, nil, nil) else {
                        throw failure("reading a recipient's certificate")
                    }
                    defer { X509_free(certificate) }
                    guard CMS_add1_recipient_cert(message, certificate, flags) != nil else {
                        throw failure("using a recipient's certificate")
                    }
                }
            }
        }
    }

    static func open(_ sealed: ByteBuffer, _ secret: Secret) throws -> ByteBuffer {
        try withBuffer(sealed) { input in
            guard let message = d2i_CMS_bio(input, nil) else { throw failure("reading what was encrypted") }
            defer { CMS_ContentInfo_free(message) }
            switch secret {
            case .key(var key):
                var name = keyName
                guard CMS_decrypt_set1_key(message, &key, key.count, &name, name.count) == 1 else {
                    throw failure("opening with the archive's key")
                }
                return try written { CMS_decrypt(message, nil, nil, nil, $0, flags) == 1 }
            case .passphrase(var text):
                guard CMS_decrypt_set1_password(message, &text, text.count) == 1 else {
                    throw failure("opening with this passphrase")
                }
                return try written { CMS_decrypt(message, nil, nil, nil, $0, flags) == 1 }
            case .privateKey(let text):
                return try withBuffer(ByteBuffer(bytes: text)) { pem in
                    // A key with a passphrase of its own is refused, rather than asked for on some terminal.
                    guard let key = PEM_read_bio_PrivateKey(pem, nil, { _, _, _, _ in -1 }, nil) else {
                        throw failure("reading the private key")
                    }
                    defer { EVP_PKEY_free(key) }
                    return try written { CMS_decrypt(message, key, nil, nil, $0, flags) == 1 }
                }
            }
        }
    }

    static func newKey() throws -> [UInt8] {
        var key = [UInt8](repeating: 0, count: 32)
        guard RAND_bytes(&key, 32) == 1 else { throw failure("making a key") }
        return key
    }

    // MARK: OpenSSL's buffers

    /// A copy that OpenSSL frees.
    private static func owned(_ bytes: [UInt8]) throws -> UnsafeMutablePointer<UInt8> {
        guard let copy = CRYPTO_malloc(max(1, bytes.count), "", 0) else { throw failure("memory") }
        let pointer = copy.bindMemory(to: UInt8.self, capacity: max(1, bytes.count))
        pointer.update(from: bytes, count: bytes.count)
        return pointer
    }

    private static func withBuffer<R>(_ bytes: ByteBuffer, _ body: (OpaquePointer) throws -> R) throws -> R {
        try bytes.withUnsafeReadableBytes { view in
            guard let count = Int32(exactly: view.count),
                let buffer = BIO_new_mem_buf(view.baseAddress, count)
            else { throw failure("memory") }
            defer { BIO_free(buffer) }
            return try body(buffer)
        }
    }

    /// What `body` writes.
    private static func written(_ body: (OpaquePointer) -> Bool) throws -> ByteBuffer {
        guard let buffer = BIO_new(BIO_s_mem()) else { throw failure("memory") }
        defer { BIO_free(buffer) }
        guard body(buffer) else { throw failure("encryption or decryption") }
        var start: UnsafeMutablePointer<CChar>?
        let count = withUnsafeMutablePointer(to: &start) { BIO_ctrl(buffer, BIO_CTRL_INFO, 0, $0) }
        return ByteBuffer(bytes: UnsafeRawBufferPointer(start: start, count: max(0, count)))
    }

    private static func failure(_ operation: String) -> StoreError {
        let code = ERR_get_error()
        ERR_clear_error()
        let reason = code == 0 ? nil : ERR_reason_error_string(code).map { String(cString: $0) }
        return StoreError(.unsupported, "\(operation) failed" + (reason.map { ": \($0)" } ?? ""))
    }
}
