import CCompression
import MonitorStore
import NIOCore

/// Compresses and decompresses single Zstandard frames.
///
/// The calls into the library are sound because each pointer comes from a buffer, is passed with a count within that
/// buffer, and is not kept.
enum Zstandard {
    /// The largest uncompressed size. A frame that claims more is corrupt.
    static let largest = 1 << 30
    /// The highest compression ratio that Zstandard can reach.
    private static let largestExpansion = 1 << 15

    /// - Parameter level: 1 for data that is soon rewritten, higher for data that is kept.
    static func compress(_ content: ByteBuffer, level: Int32) throws -> ByteBuffer {
        guard let context = unsafe ZSTD_createCCtx() else { throw failure("out of memory") }
        defer { unsafe ZSTD_freeCCtx(context) }
        unsafe ZSTD_CCtx_setParameter(context, ZSTD_c_compressionLevel, level)
        // Full maps repeat at distances of megabytes. 2^27 is the largest window that `zstd -d` accepts by
        // default.
        if content.readableBytes > 1 << 20 {
            unsafe ZSTD_CCtx_setParameter(context, ZSTD_c_enableLongDistanceMatching, 1)
            unsafe ZSTD_CCtx_setParameter(context, ZSTD_c_windowLog, 27)
        }
        var output = ByteBuffer()
        var status = 0
        unsafe output.writeWithUnsafeMutableBytes(
            minimumWritableBytes: ZSTD_compressBound(content.readableBytes)
        ) { space in
            status = unsafe content.withUnsafeReadableBytes {
                unsafe ZSTD_compress2(context, space.baseAddress, space.count, $0.baseAddress, $0.count)
            }
            return ZSTD_isError(status) == 0 ? status : 0
        }
        guard ZSTD_isError(status) == 0 else {
            throw unsafe failure(String(cString: ZSTD_getErrorName(status)))
        }
        return output
    }

    /// - Parameters:
    ///   - size: the expected uncompressed size. An impossible size is rejected before any allocation.
    ///   - spare: a buffer whose memory may hold the result.
    static func expand(_ frame: ByteBuffer, size: Int, reusing spare: consuming ByteBuffer = ByteBuffer())
        throws
        -> ByteBuffer
    {
        let (limit, isHuge) = frame.readableBytes.multipliedReportingOverflow(by: largestExpansion)
        guard size >= 0, size <= largest, isHuge || size <= limit else {
            throw failure("a frame of \(frame.readableBytes) bytes cannot expand to \(size) bytes")
        }
        var output = consume spare
        output.clear()
        var status = 0
        unsafe output.writeWithUnsafeMutableBytes(minimumWritableBytes: size) { space in
            status = unsafe frame.withUnsafeReadableBytes {
                unsafe ZSTD_decompress(space.baseAddress, size, $0.baseAddress, $0.count)
            }
            return ZSTD_isError(status) == 0 ? min(status, size) : 0
        }
        guard ZSTD_isError(status) == 0, status == size else { throw failure("malformed frame") }
        return output
    }

    private static func failure(_ reason: String) -> StoreError {
        StoreError(.corruption, "Zstandard: \(reason)")
    }
}
