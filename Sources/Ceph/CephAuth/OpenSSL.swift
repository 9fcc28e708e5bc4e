import COpenSSL

/// Shared helpers for OpenSSL's libcrypto.
package enum OpenSSL {
    /// A configuration file can ask OpenSSL for modules, which a static program can't load. Cleanup at exit would free
    /// state that other threads still use. Sound: the call gets no settings pointer.
    package static let isReady =
        OPENSSL_init_crypto(
            UInt64(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_NO_ATEXIT), nil) == 1

    /// Looks up a cipher. Keep the result, because the lookup takes longer than encrypting a short message.
    /// Sound: the name is a C string, and the cipher is never freed.
    package static func cipher(named name: String) -> OpaquePointer? {
        unsafe isReady ? EVP_CIPHER_fetch(nil, name, nil) : nil
    }

    /// Compares in constant time for inputs of equal length. Sound: both arrays have the compared length.
    package static func areEqual(_ left: some Collection<UInt8>, _ right: some Collection<UInt8>) -> Bool {
        let (left, right) = (Array(left), Array(right))
        return unsafe left.count == right.count && CRYPTO_memcmp(left, right, left.count) == 0
    }

    /// HMAC (RFC 2104) with one of the SHA-2 hashes. Sound: the inputs are passed with their counts, and the output has
    /// the size of the largest hash.
    static func hmac(_ hash: Hash, of bytes: [UInt8], key: [UInt8]) throws(OpenSSLError) -> [UInt8] {
        guard isReady, let keySize = Int32(exactly: key.count) else { throw OpenSSLError("HMAC") }
        var code = [UInt8](repeating: 0, count: Int(EVP_MAX_MD_SIZE))
        var size: UInt32 = 0
        guard unsafe HMAC(hash.function, key, keySize, bytes, bytes.count, &code, &size) != nil,
            size == hash.size
        else {
            throw OpenSSLError("HMAC")
        }
        return Array(code.prefix(Int(size)))
    }

    /// Returns the reason of the oldest error in this thread's queue, and clears the queue. Sound: the reasons are static
    /// C strings.
    package static func takeErrorReason() -> String? {
        let code = ERR_get_error()
        ERR_clear_error()
        return unsafe code == 0 ? nil : ERR_reason_error_string(code).map { unsafe String(cString: $0) }
    }

    enum Hash {
        case sha256
        case sha384

        fileprivate var function: OpaquePointer? {
            switch self {
            case .sha256: unsafe EVP_sha256()
            case .sha384: unsafe EVP_sha384()
            }
        }

        fileprivate var size: Int { self == .sha256 ? 32 : 48 }
    }
}

/// A failed OpenSSL operation. Callers validate sizes, so the cause is lack of memory or a missing algorithm.
package struct OpenSSLError: Error, CustomStringConvertible {
    package let description: String

    /// Includes the oldest error in this thread's OpenSSL error queue, and clears the queue.
    package init(_ operation: String) {
        let reason = OpenSSL.takeErrorReason()
        description = "\(operation) failed in OpenSSL" + (reason.map { ": \($0)" } ?? "")
    }
}

/// AES in CBC mode, without padding. The key's length selects AES-128 or AES-256.
struct AESCBC {
    static let blockSize = 16

    let key: [UInt8]
    let initialVector: [UInt8]

    private nonisolated(unsafe) static let aes128 = unsafe OpenSSL.cipher(named: "AES-128-CBC")
    private nonisolated(unsafe) static let aes256 = unsafe OpenSSL.cipher(named: "AES-256-CBC")

    func encrypt(_ plain: [UInt8]) throws(OpenSSLError) -> [UInt8] { try run(plain, isEncrypting: true) }

    func decrypt(_ sealed: [UInt8]) throws(OpenSSLError) -> [UInt8] { try run(sealed, isEncrypting: false) }

    /// Sound: the sizes of the key and the vector are checked. Without padding, the output has the size of the input.
    private func run(_ input: [UInt8], isEncrypting: Bool) throws(OpenSSLError) -> [UInt8] {
        var operation: String { "\(isEncrypting ? "encrypting" : "decrypting") \(input.count) bytes" }
        guard initialVector.count == Self.blockSize, key.count == 16 || key.count == 32,
            input.count.isMultiple(of: Self.blockSize), let size = Int32(exactly: input.count),
            let cipher = unsafe key.count == 16 ? Self.aes128 : Self.aes256,
            let context = unsafe EVP_CIPHER_CTX_new()
        else { throw OpenSSLError(operation) }
        defer { unsafe EVP_CIPHER_CTX_free(context) }
        guard unsafe EVP_CipherInit_ex(context, cipher, nil, key, initialVector, isEncrypting ? 1 : 0) == 1,
            unsafe EVP_CIPHER_CTX_set_padding(context, 0) == 1
        else { throw OpenSSLError(operation) }
        var written: Int32 = 0
        var isDone = false
        let output = unsafe [UInt8](unsafeUninitializedCapacity: input.count) { room, count in
            isDone =
                unsafe EVP_CipherUpdate(context, room.baseAddress, &written, input, size) == 1
                && written == size
            count = isDone ? input.count : 0
        }
        guard isDone else { throw OpenSSLError(operation) }
        return output
    }
}
