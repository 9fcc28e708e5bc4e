import CLinux
import Glibc
import SystemPackage

/// What else keeps a file's blocks allocated when the file is deleted.
extension OpenFile {
    /// Whether any other descriptor or mapping refers to this file, even in another container. Only root and the file's owner can
    /// find that out; others get false.
    package var isOpenElsewhere: Bool {
        let (setSignal, setLease): (Int32, Int32) = (10, 1024)
        // Another process that opens the file during the lease would cause a SIGIO. SIGURG is ignored by default.
        guard fcntl(raw, setSignal, SIGURG) == 0 else { return false }
        // The kernel grants a write lease only on a file that nobody else has open.
        guard fcntl(raw, setLease, F_WRLCK) == 0 else { return Errno.last == .resourceTemporarilyUnavailable }
        _ = fcntl(raw, setLease, F_UNLCK)
        return false
    }

    /// The bytes in blocks that only this file uses. That excludes blocks shared with a reflinked copy or a snapshot, and
    /// compressed blocks, whose size on the disk is not reported.
    package func unsharedBytes() throws(SystemError) -> UInt64 {
        let excluded = UInt32(FIEMAP_EXTENT_SHARED | FIEMAP_EXTENT_ENCODED | FIEMAP_EXTENT_NOT_ALIGNED)
        var total: UInt64 = 0
        var offset: UInt64 = 0
        while true {
            let found = try extents(from: offset)
            guard let last = found.last else { return total }
            total += found.filter { $0.fe_flags & excluded == 0 }.reduce(0) { $0 + $1.fe_length }
            offset = last.fe_logical + last.fe_length
            if last.fe_flags & UInt32(FIEMAP_EXTENT_LAST) != 0 { return total }
        }
    }

    /// The next few extents (`FS_IOC_FIEMAP`). The kernel's buffer is a header, followed by the extents.
    private func extents(from offset: UInt64) throws(SystemError) -> [fiemap_extent] {
        let request: UInt = 0xc020_660b
        let capacity = 256
        let (headerSize, extentSize) = (MemoryLayout<fiemap>.size, MemoryLayout<fiemap_extent>.stride)
        let buffer = UnsafeMutableRawPointer.allocate(
            byteCount: headerSize + capacity * extentSize, alignment: 8)
        defer { buffer.deallocate() }
        var header = fiemap()
        header.fm_start = offset
        header.fm_length = .max - offset
        header.fm_flags = UInt32(FIEMAP_FLAG_SYNC)
        header.fm_extent_count = UInt32(capacity)
        buffer.storeBytes(of: header, as: fiemap.self)
        try retrying("list the extents of", path) { ioctl(raw, request, buffer) }
        return (0..<Int(buffer.load(as: fiemap.self).fm_mapped_extents)).map {
            buffer.load(fromByteOffset: headerSize + $0 * extentSize, as: fiemap_extent.self)
        }
    }
}
