import ByteText
import COpenSSL
import CephAuth
import NIOCore

/// An AES-128-GCM key that is ready for use, in one direction. Most frames are so small that the key schedule would
/// cost more than the encryption.
///
/// - Note: `@unchecked`: each operation changes the context. It belongs to one ``FrameCipher``, and that to one socket,
///   whose event loop calls it. `@safe`: the OpenSSL context is private, and lives as long as this object.
@safe final class GCMContext: @unchecked Sendable {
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
    private nonisolated(unsafe) static let cipher = unsafe OpenSSL.cipher(named: "AES-128-GCM")
    private let context: OpaquePointer

    /// Sound: OpenSSL reads the 16 bytes that the key was checked to have, and copies them.
    init(key: ArraySlice<UInt8>, isSealing: Bool) throws(WireError) {
        guard let cipher = unsafe Self.cipher, key.count == 16, let context = unsafe EVP_CIPHER_CTX_new()
        else {
            throw WireError("cannot create an OpenSSL cipher context")
        }
        unsafe self.context = unsafe context
        let isSet = unsafe key.withUnsafeBufferPointer {
            unsafe EVP_CipherInit_ex(context, cipher, nil, $0.baseAddress, nil, isSealing ? 1 : 0) == 1
        }
        guard isSet else { throw WireError("OpenSSL has no AES-128-GCM") }
    }

    deinit { unsafe EVP_CIPHER_CTX_free(context) }

    /// Encrypts the last `size` readable bytes of `buffer` in place. The plaintext of the first of them is in `head`.
    /// - Returns: the tag, or nil after a failure.
    func seal(last size: Int, of buffer: inout ByteBuffer, head: ByteBuffer?, _ nonce: Nonce) -> Tag? {
        let headSize = head?.readableBytes ?? 0
        guard headSize <= size, size <= buffer.readableBytes, start(nonce) else { return nil }
        // Sound: the guard keeps both slices within the readable bytes.
        let isDone = unsafe buffer.withUnsafeMutableReadableBytes { all in
            let whole = unsafe UnsafeMutableRawBufferPointer(rebasing: all.suffix(size))
            let rest = unsafe UnsafeMutableRawBufferPointer(rebasing: all.suffix(size - headSize))
            guard unsafe head?.withUnsafeReadableBytes({ unsafe update($0, into: whole) }) ?? true else {
                return false
            }
            return unsafe update(UnsafeRawBufferPointer(rest), into: rest)
        }
        var tag = Tag.zero
        return isDone && finish() && control(EVP_CTRL_AEAD_GET_TAG, &tag) ? tag : nil
    }

    /// Decrypts `sealed`, which ends with its tag. The plaintext is appended only if the tag is right.
    func open(_ sealed: Span<UInt8>, appendingTo plain: inout ByteBuffer, _ nonce: Nonce) -> Bool {
        let size = sealed.count - MemoryLayout<Tag>.size
        guard size >= 0 else { return false }
        var tag = Tag(
            sealed.littleEndian(at: size, as: UInt64.self).littleEndian,
            sealed.littleEndian(at: size + 8, as: UInt64.self).littleEndian)
        let text = sealed.extracting(first: size)
        var isGenuine = false
        // Sound: both pointers have their owners' bounds, and `update` initializes the bytes that are appended.
        unsafe plain.writeWithUnsafeMutableBytes(minimumWritableBytes: size) { room in
            guard start(nonce), unsafe text.withUnsafeBytes({ unsafe update($0, into: room) }) else {
                return 0
            }
            isGenuine = control(EVP_CTRL_AEAD_SET_TAG, &tag) && finish()
            return isGenuine ? size : 0
        }
        // OpenSSL keeps an error queue per thread.
        if !isGenuine { ERR_clear_error() }
        return isGenuine
    }

    /// Sound: a nonce has the 12 bytes that GCM reads.
    private func start(_ nonce: Nonce) -> Bool {
        unsafe withUnsafeBytes(of: nonce) {
            unsafe EVP_CipherInit_ex(context, nil, nil, nil, $0.bindMemory(to: UInt8.self).baseAddress, -1)
                == 1
        }
    }

    /// Sound: GCM writes as many bytes as it reads, and the output is checked to be that large.
    private func update(_ input: UnsafeRawBufferPointer, into output: UnsafeMutableRawBufferPointer) -> Bool {
        guard input.count <= output.count else { return false }
        var start = 0
        while start < input.count {
            let size = min(Self.pieceSize, input.count - start)
            var written: Int32 = 0
            let isDone = unsafe EVP_CipherUpdate(
                context, output.baseAddress?.advanced(by: start).assumingMemoryBound(to: UInt8.self),
                &written,
                input.baseAddress?.advanced(by: start).assumingMemoryBound(to: UInt8.self), Int32(size))
            guard isDone == 1, written == size else { return false }
            start += size
        }
        return true
    }

    /// Gets or sets the tag. Sound: OpenSSL is given the tag's size.
    private func control(_ request: Int32, _ tag: inout Tag) -> Bool {
        unsafe EVP_CIPHER_CTX_ctrl(context, request, Int32(MemoryLayout<Tag>.size), &tag) == 1
    }

    /// After decrypting: whether the tag is right. Sound: OpenSSL writes at most one block, which `rest` holds.
    private func finish() -> Bool {
        var (rest, written) = (SIMD16<UInt8>.zero, Int32(0))
        return unsafe withUnsafeMutableBytes(of: &rest) {
            unsafe EVP_CipherFinal_ex(context, $0.bindMemory(to: UInt8.self).baseAddress, &written) == 1
        }
    }
}
