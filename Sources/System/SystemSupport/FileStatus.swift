import ByteText
import Glibc

/// The user and group that own a file.
package struct FileOwner: Hashable, Sendable {
    package let user: UInt32
    package let group: UInt32

    package init(user: UInt32, group: UInt32) { (self.user, self.group) = (user, group) }

    /// The effective user and group of this process.
    package static var ofProcess: FileOwner { FileOwner(user: geteuid(), group: getegid()) }
}

/// The metadata of a file (`stat`).
package struct FileStatus: Sendable {
    /// Identifies a file, under any of its names, for as long as it exists.
    package struct Identity: Hashable, Sendable {
        package let device: UInt64
        package let inode: UInt64
    }

    private let status: stat

    /// Reads the status of a path, following symlinks.
    /// - Parameter directory: the descriptor of the directory against which a relative path is resolved.
    package init(of path: String, in directory: Int32 = AT_FDCWD) throws(SystemError) {
        var status = stat()
        try check("stat", path) { fstatat(directory, path.cephCString, &status, 0) }
        self.status = status
    }

    /// Reads the status of a path, or of the symlink if the path names one.
    package init(notFollowing path: String) throws(SystemError) {
        var status = stat()
        try check("stat", path) { lstat(path.cephCString, &status) }
        self.status = status
    }

    /// Reads the status of an open file.
    /// - Parameter path: the file's name in error messages.
    package init(of descriptor: Int32, named path: String) throws(SystemError) {
        var status = stat()
        try check("stat", path) { fstat(descriptor, &status) }
        self.status = status
    }

    package var identity: Identity { Identity(device: UInt64(status.st_dev), inode: UInt64(status.st_ino)) }
    package var isDirectory: Bool { status.st_mode & S_IFMT == S_IFDIR }
    package var isRegularFile: Bool { status.st_mode & S_IFMT == S_IFREG }
    package var isBlockDevice: Bool { status.st_mode & S_IFMT == S_IFBLK }
    var isPipeOrSocket: Bool { [S_IFIFO, S_IFSOCK].contains(status.st_mode & S_IFMT) }
    /// The size in bytes.
    package var size: Int { max(0, Int(status.st_size)) }
    /// The read, write and execute permissions.
    package var mode: UInt32 { status.st_mode & 0o777 }
    /// The permissions with the set-group-ID and sticky bits, which matter for a directory.
    package var directoryMode: UInt32 { status.st_mode & 0o3777 }
    /// The space that the file takes on its disk.
    package var allocatedBytes: UInt64 { UInt64(clamping: status.st_blocks) &* 512 }
    package var owner: FileOwner { FileOwner(user: status.st_uid, group: status.st_gid) }
    /// The number of hard links; 0 for an open file that was deleted.
    package var linkCount: Int { Int(clamping: status.st_nlink) }
    /// The time of the last change to the contents.
    package var modified: WallTime { WallTime(status.st_mtim) }
}

/// The size and usage of a file system, in bytes (`statvfs`).
package struct FileSystemSpace: Sendable {
    package let total: UInt64
    package let used: UInt64
    /// The free space, without the blocks that are reserved for root.
    package let available: UInt64

    /// Measures the file system that contains `path`.
    package init(of path: String) throws(SystemError) {
        var status = statvfs()
        try check("read the free space of", path) { statvfs(path.cephCString, &status) }
        let unit = UInt64(status.f_frsize)
        total = UInt64(status.f_blocks) &* unit
        used = (UInt64(status.f_blocks) &- UInt64(status.f_bfree)) &* unit
        available = UInt64(status.f_bavail) &* unit
    }
}
