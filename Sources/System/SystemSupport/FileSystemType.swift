import ByteText
import CLinux

/// The file systems whose behaviour some tool depends on, by their magic numbers (statfs(2)).
package enum FileSystemType: UInt32 {
    /// Also ext2 and ext3.
    case ext4 = 0xef53
    case xfs = 0x5846_5342
    case btrfs = 0x9123_683e
    case tmpfs = 0x0102_1994
    case ramfs = 0x8584_58f6
    case proc = 0x9fa0
    case overlay = 0x794c_7630

    /// Returns nil for any other file system, and if the path cannot be looked up.
    package init?(of path: String) {
        var status = statfs()
        guard statfs(path.cephCString, &status) == 0 else { return nil }
        self.init(rawValue: UInt32(truncatingIfNeeded: status.f_type))
    }
}
