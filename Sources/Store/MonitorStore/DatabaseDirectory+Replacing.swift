import ByteText
import CLinux
import Glibc
import LevelDBWriter
import SystemPackage
import SystemSupport

/// The file operations with which one database replaces another.
extension DatabaseDirectory {
    /// Takes the lock that every writer of a database holds.
    static func lock(_ path: String) throws -> DatabaseLock {
        try StoreHolder.refuse(path)
        guard let lock = try translated({ try DatabaseLock.take(path) }) else {
            throw StoreError(.locked, "\(path) is open in another process; stop it first")
        }
        return lock
    }

    /// Whether a name is that of an engine's file, other than `CURRENT` and `LOCK`.
    static func isData(_ name: String) -> Bool {
        let parts = name.split(separator: ".")
        if parts.count == 2, UInt64(parts[0]) != nil {
            return ["sst", "ldb", "log", "blob", "dbtmp"].contains(parts[1])
        }
        return ["IDENTITY", "LOG"].contains(name)
            || ["MANIFEST-", "OPTIONS-", "LOG.old"].contains(where: name.hasPrefix)
    }

    /// Whether another directory can take the place of this one, and nothing but the database moves away with it.
    static func canBeExchanged(_ path: String) -> Bool {
        let parent = FileSystem.parent(of: path)
        guard ![".", ".."].contains(path.split(separator: "/").last ?? "."),
            let own = try? FileStatus(notFollowing: path), own.isDirectory,
            own.identity.device == (try? FileStatus(of: parent).identity.device),
            access(parent.cephCString, W_OK) == 0, let names = try? names(path)
        else { return false }
        // The new directory would lack the access control list, which may be what admits the monitor's user.
        guard getxattr(path.cephCString, "system.posix_acl_access", nil, 0) < 0 else { return false }
        // A bind mount has its parent's device. The kernel compares the two mounts before it refuses to rename a dot.
        guard rename("\(path)/.".cephCString, "\(parent)/.".cephCString) != 0, Errno.last != .improperLink
        else {
            return false
        }
        return names.allSatisfy {
            isData($0)
                || ["CURRENT", "CURRENT.new", "LOCK", "kv_backend", StoreExchange.unusedMark].contains($0)
        }
    }

    /// Atomically swaps two names.
    static func exchange(_ one: String, _ other: String) throws(SystemError) {
        let exchangeNames: UInt32 = 2
        guard renameat2(AT_FDCWD, one.cephCString, AT_FDCWD, other.cephCString, exchangeNames) != 0 else {
            return
        }
        let code = Errno.last
        throw SystemError("exchange \(one) with", other, code)
    }

    /// Gives a file a name in another directory, or copies it if that is impossible.
    static func linkOrCopy(_ name: String, from source: String, to target: String) throws {
        guard (try? FileSystem.hardLink("\(source)/\(name)", as: "\(target)/\(name)")) == nil else { return }
        try copy(name, from: source, to: target)
    }

    /// Copies a regular file and syncs it. Other file types are skipped, because they are not part of a
    /// database.
    static func copy(_ name: String, from source: String, to target: String) throws {
        let input = try OpenFile(reading: "\(source)/\(name)")
        let status = try input.status()
        guard status.isRegularFile else { return }
        // Some scratch file systems let everyone read every file.
        let output = try OpenFile(creating: "\(target)/\(name)", mode: status.mode & 0o600)
        try StoreAccess.fill(output) { () throws(SystemError) in try output.copy(status.size, from: input) }
    }
}
