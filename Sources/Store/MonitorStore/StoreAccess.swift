import CLinux
import Glibc
import SystemPackage
import SystemSupport

/// The owner and modes of a store. The monitor runs as that owner, while its tools usually run as root.
///
/// Tools that write switch their file system user to the owner, so that even a killed command leaves no file
/// that belongs to root.
package struct StoreAccess {
    private let directory: FileStatus
    private let fileOwner: FileOwner
    private let fileMode: UInt32

    package init(ofDatabase path: String) throws {
        directory = try translated { try FileStatus(of: path) }
        fileMode = (try? FileStatus(of: "\(path)/CURRENT").mode) ?? directory.mode & 0o644
        // Root's ownership says nothing about the monitor's user: any tool that root has run leaves such files.
        let names =
            ["CURRENT", "LOCK"] + DatabaseDirectory.readableNames(path).filter(DatabaseDirectory.isData)
        let owners = names.compactMap { try? FileStatus(notFollowing: "\(path)/\($0)").owner }
        let candidates = owners + [directory.owner]
        let withOtherUser = candidates.first { $0.user != 0 }
        let withOtherGroup = candidates.first { $0.group != 0 }
        fileOwner = withOtherUser ?? withOtherGroup ?? directory.owner
    }

    /// Makes this thread, and the threads that it starts, create files with the store's owner and modes. Root keeps its access.
    ///
    /// The engines create files at any time, so a change of owner at the end would not cover a command that is killed.
    package func adoptForNewFiles() {
        umask(~(fileMode | directory.mode & 0o111) & 0o077)
        Self.createFiles(as: fileOwner)
    }

    /// Writes to an open file as the process's own user, and syncs it. Only root may use the blocks that ext4 reserves, into which
    /// freed blocks go first. Files are opened as the store's owner, because NFS may deny root.
    static func fill(_ file: borrowing OpenFile, by write: () throws(SystemError) -> Void) throws(SystemError)
    {
        // An invalid id changes nothing, and returns the current one.
        let adopted = FileOwner(
            user: UInt32(bitPattern: setfsuid(.max)), group: UInt32(bitPattern: setfsgid(.max)))
        createFiles(as: .ofProcess)
        defer { createFiles(as: adopted) }
        try write()
        try file.sync()
    }

    private static func createFiles(as owner: FileOwner) {
        var header = __user_cap_header_struct(version: UInt32(_LINUX_CAPABILITY_VERSION_3), pid: 0)
        var capabilities = [__user_cap_data_struct(), __user_cap_data_struct()]
        guard geteuid() == 0, capget(&header, &capabilities) == 0 else { return }
        setfsgid(owner.group)
        setfsuid(owner.user)
        // The kernel has dropped the capabilities that override file permissions.
        capset(&header, capabilities)
    }

    /// Gives a closed database and its files this owner and these modes.
    package func apply(toDatabase path: String) throws {
        try translated {
            let database = try OpenFile(directory: path)
            for name in try database.names() {
                // Closing the lock file would release a lock that this process holds on it.
                if name == "LOCK", try StoreHolder.find(of: path) != nil { continue }
                guard let file = try? OpenFile(notFollowing: name, in: database.raw),
                    try file.status().isRegularFile
                else { continue }
                try Self.set(fileOwner, fileMode, of: file)
            }
            try Self.set(directory.owner, directory.directoryMode, of: database)
        }
    }

    /// Gives one file of a database this owner and mode, durably.
    func apply(toFile path: String) throws(SystemError) {
        let file = try OpenFile(notFollowing: path)
        try Self.set(fileOwner, fileMode, of: file)
        try file.sync()
    }

    /// Replaces a small file atomically and durably. The new file has this owner and mode before it gets its name.
    package func replace(_ path: String, with bytes: [UInt8], mode: UInt32? = nil) throws(SystemError) {
        // The link that an exchange has made must itself be replaced, because its target is about to be removed.
        let isOwnLink = FileSystem.linkTarget(of: path) == StoreExchange.innerBackend
        let path = try isOwnLink ? path : WriteTarget.replaceable(path)
        let temporary = "\(path).new"
        try? FileSystem.remove(temporary)
        defer { try? FileSystem.remove(temporary) }
        let file = try OpenFile(creating: temporary, mode: 0o600)
        try Self.set(fileOwner, mode ?? fileMode, of: file)
        try Self.fill(file) { () throws(SystemError) in try file.write(bytes) }
        try FileSystem.rename(temporary, to: path)
        try FileSystem.syncDirectory(FileSystem.parent(of: path))
    }

    /// Gives a copy the owner and mode of its original.
    /// - Parameter isOutermost: whether the copy lacks the directories that protect the original. If they keep other users
    ///   out, so does the copy.
    package static func copy(from original: String, to copy: String, isOutermost: Bool = false) throws {
        try translated {
            let status = try FileStatus(of: original)
            let isOpen = !isOutermost || FileSystem.isReadableByOthers(original)
            let mode = status.isDirectory ? status.directoryMode : status.mode
            try set(status.owner, isOpen ? mode : mode & ~0o007, of: OpenFile(reading: copy))
        }
    }

    /// Only root can give files away, and some file systems have no modes. The file then stays private to this user.
    private static func set(_ owner: FileOwner, _ mode: UInt32, of file: borrowing OpenFile)
        throws(SystemError)
    {
        do {
            if try file.status().owner != owner { try file.setOwner(owner) }
            try file.setMode(mode)
        } catch {
            guard [.notPermitted, .notSupported, .invalidArgument].contains(error.code) else { throw error }
        }
    }
}
