import Glibc
import SystemPackage
import SystemSupport

/// Uninitialised memory that grows on demand and is reused, so that a scan allocates nothing per entry.
/// Running out of memory throws instead of trapping, because the sizes come from files.
final class ByteBuffer {
    private(set) var base: UnsafeMutablePointer<UInt8>
    private(set) var capacity: Int

    init() {
        // One byte, so that there always is an address.
        base = UnsafeMutablePointer<UInt8>.allocate(capacity: 1)
        capacity = 0
    }

    deinit { release() }

    /// Ensures capacity for `count` bytes, preserving the first `used` bytes.
    func reserve(_ count: Int, keeping used: Int, for file: String) throws {
        guard count > capacity else { return }
        let wanted = max(count, min(capacity &* 2, count &+ (64 << 20)), 64)
        guard let memory = malloc(wanted) else {
            throw DatabaseReaderError(
                .unreadable, file: file, reason: "cannot allocate \(wanted) bytes", systemError: .noMemory)
        }
        if used > 0 { memcpy(memory, base, used) }
        release()
        base = memory.assumingMemoryBound(to: UInt8.self)
        capacity = wanted
    }

    private func release() {
        if capacity == 0 { base.deallocate() } else { free(base) }
    }
}
