import CephCommon
import Glibc
import SystemSupport

/// The space in which this process can write once the files of a database are deleted.
///
/// Deleting a file frees nothing while something else refers to its blocks. A file counts only if its file system shows that
/// nothing does.
package struct ReclaimableSpace {
    /// The reason why deleting a file may free nothing.
    private enum Holder: CaseIterable {
        case hardLink, process, sharedBlocks, unknown

        var explanation: String {
            switch self {
            case .hardLink:
                "is in files with a second name, as in a backup by `cp -al` or in store.db.before-…: move that to another disk"
            case .process: "is in files that another process has open: stop that process"
            case .sharedBlocks:
                "is shared with a snapshot or a copy by `cp`, or is compressed by btrfs: move any such copy to another disk"
            case .unknown: "is on a file system that does not show whether a snapshot holds it"
            }
        }
    }

    private let free: UInt64
    private let isWithinReserve: Bool
    private var freed: UInt64 = 0
    private var held: [Holder: UInt64] = [:]

    /// Examines a database of which this process has no file open but its lock.
    package init(database: String) throws {
        let type = FileSystemType(of: database)
        free = try translated { try FileSystemSpace(of: database).available }
        // Freed blocks refill root's reserve first, and ext4 does not report how much of that is missing.
        isWithinReserve = type == .ext4 && free == 0 && !Self.isRootOfHost
        for name in try DatabaseDirectory.names(database).filter(DatabaseDirectory.isData) {
            // A link's target is not deleted.
            guard let file = try? OpenFile(notFollowing: "\(database)/\(name)") else { continue }
            try translated { try add(file, on: type) }
        }
    }

    /// The bytes that are certain to be free.
    package var certain: UInt64 { isWithinReserve ? 0 : free + freed }

    /// The bytes that would be free without the ``obstacles``.
    package var possible: UInt64 { held.values.reduce(free + freed, +) }

    /// Says what holds the rest of the space, and how to release it.
    package var obstacles: [String] {
        let reserve =
            "the remaining space of this ext4 file system is reserved for root: run the command as root"
        return (isWithinReserve ? [reserve] : [])
            + Holder.allCases.compactMap { holder in
                held[holder].map { "\(CephUnits.bytes($0)) of the store \(holder.explanation)" }
            }
    }

    private mutating func add(_ file: borrowing OpenFile, on type: FileSystemType?) throws {
        let status = try file.status()
        let size = status.allocatedBytes
        guard status.isRegularFile else { return }
        if status.linkCount > 1 { return hold(size, by: .hardLink) }
        if file.isOpenElsewhere { return hold(size, by: .process) }
        switch type {
        case .ext4, .tmpfs: freed += size
        case .xfs, .btrfs:
            let unshared = min(size, try file.unsharedBytes())
            freed += unshared
            hold(size - unshared, by: .sharedBlocks)
        default: hold(size, by: .unknown)
        }
    }

    private mutating func hold(_ bytes: UInt64, by holder: Holder) {
        if bytes > 0 { held[holder, default: 0] += bytes }
    }

    /// The root of a rootless container is an ordinary user for the file system.
    private static var isRootOfHost: Bool {
        let map = FileSystem.text(of: "/proc/self/uid_map") ?? "0 0"
        return geteuid() == 0 && map.split(separator: " ").prefix(2).allSatisfy { $0 == "0" }
    }
}
