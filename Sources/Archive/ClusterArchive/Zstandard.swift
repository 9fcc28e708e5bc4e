import CZstandard
import MonitorStore
import NIOCore

/// Whole frames of Zstandard.
enum Zstandard {
    /// Nothing here is larger. What claims to be is damaged.
    static let largest = 1 << 30
    /// No honest frame expands more.
    private static let largestExpansion = 1 << 15

    /// - Parameter level: 1 for what is soon written again, 3 for what stays.
    static func compress(_ content: ByteBuffer, level: Int32) throws -> ByteBuffer {
        guard let context = ZSTD_createCCtx() else { throw failure("no memory") }
        defer { ZSTD_freeCCtx(context) }
        ZSTD_CCtx_setParameter(context, ZSTD_c_compressionLevel, level)
        // Whole maps repeat each other over megabytes. 2^27 is the most that `zstd -d` takes without being asked.
        if content.readableBytes > 1 << 20 {
            ZSTD_CCtx_setParameter(context, ZSTD_c_enableLongDistanceMatching, 1)
            ZSTD_CCtx_setParameter(context, ZSTD_c_windowLog, 27)
        }
        var output = ByteBuffer()
        var status = 0
        output.writeWithUnsafeMutableBytes(
            minimumWritableBytes: ZSTD_compressBound(content.readableBytes)
        ) { room in
            status = content.withUnsafeReadableBytes {
                ZSTD_compress2(context, room.baseAddress, room.count, $0.baseAddress, $0.count)
            }
            return ZSTD_isError(status) == 0 ? status : 0
        }
        guard ZSTD_isError(status) == 0 else { throw failure(String(cString: ZSTD_getErrorName(status))) }
        return output
    }

    /// - Parameter size: how large the content is said to be. Nothing is set aside for more than the frame can have.
    static func expand(_ frame: ByteBuffer, size: Int) throws -> ByteBuffer {
        let (most, isHuge) = frame.readableBytes.multipliedReportingOverflow(by: largestExpansion)
        guard size <= largest, isHuge || size <= most else {
            throw failure("\(frame.readableBytes) bytes that claim to be \(size)")
        }
        var output = ByteBuffer()
        var status = 0
        output.writeWithUnsafeMutableBytes(minimumWritableBytes: size) { room in
            status = frame.withUnsafeReadableBytes {
                ZSTD_decompress(room.baseAddress, size, $0.baseAddress, $0.count)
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
