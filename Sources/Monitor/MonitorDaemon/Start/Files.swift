import ByteText
import FoundationEssentials
import Glibc
import SystemPackage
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
        do {
            // A rename needs write access to the directory.
            if FileSystem.exists(path) { return try OpenFile(overwriting: path, mode: 0o644).write(bytes) }
            let target = try WriteTarget.replaceable(path)
            let new = "\(target).new"
            let file = try OpenFile(overwriting: new, mode: 0o600)
            try file.write(bytes)
            try? file.setMode(0o644)
            try file.close()
            try FileSystem.rename(new, to: target)
        } catch {
            throw UsageError("cannot write \(path): \(reason(error.code))")
        }
    }

    static func write(_ text: String, toPublic path: String) throws {
        try write(text.cephBytes, toPublic: path)
    }

    /// Changes the owner of a file or directory that this process's user owns. Symlinks and hard-linked files
    /// are left alone.
    /// - Parameter directory: the descriptor of the directory against which a relative path is resolved.
    static func give(_ path: String, in directory: Int32 = AT_FDCWD, to owner: FileOwner) {
        guard let file = try? OpenFile(notFollowing: path, in: directory), let status = try? file.status(),
            status.owner.user != owner.user, mayGive(status)
        else { return }
        try? file.setOwner(owner)
    }

    static func mayGive(_ status: FileStatus) -> Bool {
        status.owner.user == geteuid()
            && (status.isDirectory || status.isRegularFile && status.linkCount == 1)
    }

    /// Gives the files in a data directory and in its `store.db` to the directory's owner, because root may
    /// have created some of them.
    ///
    /// That owner can rename everything in the directory, also during this call. Each name is therefore looked
    /// up in an open directory, and no symlink is followed.
    /// - Parameter expected: the owner to give the files to; nothing changes if the directory has another user.
    static func giveToOwner(ofDirectory path: String, expecting expected: FileOwner? = nil) {
        guard geteuid() == 0, let directory = try? OpenFile(directory: path),
            let found = try? directory.status().owner, found.user != 0, found.user == (expected ?? found).user
        else { return }
        giveContents(of: directory, to: expected ?? found)
        guard let database = try? OpenFile(notFollowing: "store.db", in: directory.raw) else { return }
        giveContents(of: database, to: expected ?? found)
    }

    private static func giveContents(of directory: borrowing OpenFile, to owner: FileOwner) {
        for name in (try? directory.names()) ?? [] { give(name, in: directory.raw, to: owner) }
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
