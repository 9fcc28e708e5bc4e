import NIOCore
import SystemSupport

/// Positioned I/O for archives, backups and traces. Failures are ``StoreError``s.
extension OpenFile {
    /// Reads exactly `count` bytes. The caller must have checked the count against the file's size.
    package func readBuffer(_ count: Int, at offset: Int) throws -> ByteBuffer {
        var buffer = ByteBuffer()
        try buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { space in
            try translated { try read(into: .init(rebasing: space[..<count]), at: offset) }
            return count
        }
        return buffer
    }

    package func writeBuffer(_ buffer: ByteBuffer, at offset: Int) throws {
        try translated { try buffer.withUnsafeReadableBytes { try write($0, at: offset) } }
    }
}
