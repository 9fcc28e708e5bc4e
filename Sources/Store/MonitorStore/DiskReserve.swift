import CephEncoding

#if canImport(Glibc)
    import Glibc
#endif

/// The total and free space of a file system, in bytes.
package struct DiskSpace: Sendable {
    package let total: UInt64
    package let free: UInt64

    package init(total: UInt64, free: UInt64) { (self.total, self.free) = (total, free) }

    /// Reads the space of the file system that holds `folder`. Fails if `statvfs` does, or reports no blocks.
    package init?(of folder: String) {
        var disk = statvfs()
        guard statvfs(folder, &disk) == 0, disk.f_blocks > 0 else { return nil }
        let unit = UInt64(disk.f_frsize)
        self.init(total: UInt64(disk.f_blocks) &* unit, free: UInt64(disk.f_bavail) &* unit)
    }
}

/// Disk space that a monitor reserves with a file in its data directory. A database cannot free space on a
/// full disk, because deletions and compactions both write. Deleting the reserve file leaves enough space for
/// them.
package struct DiskReserve: Sendable {
    package let path: String
    private let folder: String

    /// - Parameter folder: the monitor's data directory.
    package init(folder: String) {
        self.folder = folder
        path = "\(folder)/reserve"
    }

    package var exists: Bool { access(path, F_OK) == 0 }

    /// Reserves `size` bytes.
    /// - Returns: whether the file system allocated them.
    package func make(_ size: UInt64) -> Bool {
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { return false }
        let isMade = posix_fallocate(file, 0, off_t(clamping: size)) == 0
        close(file)
        if !isMade { unlink(path) }
        return isMade
    }

    /// Releases the reserved space.
    /// - Returns: whether there was a reserve.
    @discardableResult
    package func giveUp() -> Bool { unlink(path) == 0 }

    /// Releases the reserved space if fewer than `needed` bytes are free. `needed` is evaluated only if there
    /// is a reserve.
    @discardableResult
    package func giveUp(ifLeft needed: @autoclosure () -> UInt64) -> Bool {
        guard exists, let space = DiskSpace(of: folder), space.free < needed() else { return false }
        return giveUp()
    }
}
