import CephEncoding
import SystemSupport

/// The total and free space of a file system, in bytes.
package struct DiskSpace: Sendable {
    package let total: UInt64
    package let free: UInt64

    package init(total: UInt64, free: UInt64) {
        self.total = total
        self.free = free
    }

    /// Reads the space of the file system that holds `directory`. Fails if `statvfs` does, or reports no blocks.
    package init?(of directory: String) {
        guard let space = try? FileSystemSpace(of: directory), space.total > 0 else { return nil }
        self.init(total: space.total, free: space.available)
    }
}

/// Disk space that a monitor reserves with a file in its data directory. A database cannot free space on a
/// full disk, because deletions and compactions both write. Deleting the reserve file leaves enough space for
/// them.
package struct DiskReserve: Sendable {
    package let path: String
    private let directory: String

    /// - Parameter directory: the monitor's data directory.
    package init(directory: String) {
        self.directory = directory
        path = "\(directory)/reserve"
    }

    package var exists: Bool { FileSystem.exists(path) }

    /// Reserves `size` bytes.
    /// - Returns: whether the file system allocated them.
    package func make(_ size: UInt64) -> Bool {
        guard let file = try? OpenFile(creating: path, mode: 0o600) else { return false }
        if (try? file.allocate(size)) != nil { return true }
        release()
        return false
    }

    /// Releases the reserved space.
    /// - Returns: whether there was a reserve.
    @discardableResult
    package func release() -> Bool { (try? FileSystem.remove(path)) != nil }

    /// Releases the reserved space if fewer than `needed` bytes are free. `needed` is evaluated only if there
    /// is a reserve.
    @discardableResult
    package func release(ifLeft needed: @autoclosure () -> UInt64) -> Bool {
        guard exists, let space = DiskSpace(of: directory), space.free < needed() else { return false }
        return release()
    }
}
