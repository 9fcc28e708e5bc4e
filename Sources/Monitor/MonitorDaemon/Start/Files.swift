import FoundationEssentials
import Glibc
import SystemSupport

/// Reads and writes files that the operator has named, with errors that explain a failure.
enum Files {
    /// - Parameter purpose: the file's role in the error message, such as `the configuration`.
    /// - Throws: ``UsageError``
    static func contents(of path: String, for purpose: String) throws -> Data {
        do {
            return Data(try FileSystem.contents(of: path))
        } catch {
            throw UsageError("cannot read \(purpose) from \(path): \(reason(error.code))")
        }
    }

    /// Overwrites a file, or atomically creates a world-readable one, regardless of this process's `umask`.
    /// - Throws: ``UsageError``
    static func write(_ bytes: some Sequence<UInt8>, toPublic path: String) throws {
        let new = "\(path).new"
        do {
            // A rename would replace a device or a symlink, and needs write access to the directory.
            if FileSystem.exists(path) { return try OpenFile(overwriting: path, mode: 0o644).write(bytes) }
            let file = try OpenFile(overwriting: new, mode: 0o600)
            try file.write(bytes)
            try? file.setMode(0o644)
            try file.close()
            try FileSystem.rename(new, to: path)
        } catch {
            throw UsageError("cannot write \(path): \(reason(error.code))")
        }
    }

    static func write(_ text: String, toPublic path: String) throws { try write(text.utf8, toPublic: path) }

    /// Changes the owner of a file or directory that this process's user owns. Symlinks and hard-linked files
    /// are left alone.
    static func give(_ path: String, to user: uid_t, _ group: gid_t) {
        let descriptor = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        guard let status = try? FileStatus(of: descriptor, named: path), status.owner.user == geteuid(),
            status.owner.user != user, status.isDirectory || (status.isRegularFile && status.linkCount == 1)
        else { return }
        _ = fchown(descriptor, user, group)
    }

    /// Gives the files in a data directory to the directory's owner, because root may have created some of
    /// them.
    static func giveToOwner(ofDirectory directory: String) {
        guard geteuid() == 0, let owner = try? FileStatus(of: directory).owner, owner.user != 0 else {
            return
        }
        give(storeIn: directory, to: owner.user, owner.group)
    }

    static func give(storeIn directory: String, to user: uid_t, _ group: gid_t) {
        for part in [directory, "\(directory)/store.db"] {
            for name in (try? FileSystem.names(in: part)) ?? [] {
                give("\(part)/\(name)", to: user, group)
            }
        }
    }

    /// Describes an error, with advice if there is any.
    static func reason(_ error: Errno) -> String {
        switch error {
        case .permissionDenied, .notPermitted:
            "\(error); this process runs as \(Accounts.ofProcess): chown the file to that user, or use --setuser"
        default: "\(error)"
        }
    }
}
