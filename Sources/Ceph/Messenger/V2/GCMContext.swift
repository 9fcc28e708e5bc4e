import COpenSSL
import CephAuth

/// An AES-128-GCM key that is ready for use, in one direction. Most frames are so small that the key schedule would
/// cost more than the encryption.
///
/// - Note: `@unchecked`: each operation changes the context. It belongs to one ``FrameCipher``, and that to one socket,
///   whose event loop calls it.
final class GCMContext: @unchecked Sendable {
    struct Nonce {
        private let bytes: (UInt32, UInt32, UInt32)

        init(fixed: UInt32, counter: UInt64) {
            // Three 32-bit fields are laid out without padding.
            let low = UInt32(truncatingIfNeeded: counter)
            let high = UInt32(truncatingIfNeeded: counter >> 32)
            bytes = (fixed.littleEndian, low.littleEndian, high.littleEndian)
        }
    }

    typealias Tag = SIMD2<UInt64>

    /// OpenSSL takes the sizes of its pieces as Int32.
    private static let pieceSize = 1 << 30
    private nonisolated(unsafe) static let cipher = OpenSSL.cipher(named: "AES-128-GCM")
    private let context: OpaquePointer

    init(key: ArraySlice<UInt8>, isSealing: Bool) throws(WireError) {
        guard let cipher = Self.cipher, key.count == 16, let context = EVP_CIPHER_CTX_new() else {
            throw WireError("cannot create an OpenSSL cipher context")
        }
        self.context = context
        let isSet = key.withUnsafeBufferPointer {
            EVP_CipherInit_ex(context, cipher, nil, $0.baseAddress, nil, isSealing ? 1 : 0) == 1
        }
        guard isSet else { throw WireError("OpenSSL has no AES-128-GCM") }
    }

    deinit { EVP_CIPHER_CTX_free(context) }

    /// Encrypts `head` into the start of `bytes`, and the rest of `bytes` in place.
    func seal(
        _ bytes: UnsafeMutableRawBufferPointer, head: UnsafeRawBufferPointer, _ nonce: Nonce, tag: inout Tag
    ) -> Bool {
        let rest = UnsafeMutableRawBufferPointer(rebasing: bytes[head.count...])
        guard start(nonce), update(head, into: bytes.baseAddress),
            update(UnsafeRawBufferPointer(rest), into: rest.baseAddress), finish()
        else { return false }
        return EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_GET_TAG, Int32(MemoryLayout<Tag>.size), &tag) == 1
    }

    /// Decrypts `sealed`, which ends with its tag, into `plain`, which must be large enough. If the result is false,
    /// the contents of `plain` must be discarded.
    func open(
        _ sealed: UnsafeRawBufferPointer, into plain: UnsafeMutableRawBufferPointer, _ nonce: Nonce
    ) -> Bool {
        let size = sealed.count - MemoryLayout<Tag>.size
        guard size >= 0, plain.count >= size else { return false }
        var tag = sealed.loadUnaligned(fromByteOffset: size, as: Tag.self)
        let isGenuine =
            start(nonce) && update(UnsafeRawBufferPointer(rebasing: sealed[..<size]), into: plain.baseAddress)
            && EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_TAG, Int32(MemoryLayout<Tag>.size), &tag) == 1
            && finish()
        // OpenSSL keeps an error queue per thread.
        if !isGenuine { ERR_clear_error() }
        return isGenuine
    }

    private func start(_ nonce: Nonce) -> Bool {
        withUnsafeBytes(of: nonce) {
            EVP_CipherInit_ex(context, nil, nil, nil, $0.bindMemory(to: UInt8.self).baseAddress, -1) == 1
        }
    }

    private func update(_ input: UnsafeRawBufferPointer, into output: UnsafeMutableRawPointer?) -> Bool {
        var start = 0
        while start < input.count {
            let size = min(Self.pieceSize, input.count - start)
            var written: Int32 = 0
            let isDone = EVP_CipherUpdate(
                context, output?.advanced(by: start).assumingMemoryBound(to: UInt8.self), &written,
                input.baseAddress?.advanced(by: start).assumingMemoryBound(to: UInt8.self), Int32(size))
            guard isDone == 1, written == size else { return false }
            start += size
        }
        return true
    }

    /// After decrypting: whether the tag is right.
    private func finish() -> Bool {
        var (rest, written) = (SIMD16<UInt8>.zero, Int32(0))
        return withUnsafeMutableBytes(of: &rest) {
            EVP_CipherFinal_ex(context, $0.bindMemory(to: UInt8.self).baseAddress, &written) == 1
        }
    }
}
