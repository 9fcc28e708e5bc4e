import FoundationEssentials
import Glibc
import SystemPackage

/// Reads and writes files that the operator has named, with errors that explain a failure.
enum Files {
    /// - Parameter purpose: completes "… cannot be read": `the configuration`.
    /// - Throws: ``UsageError``
    static func contents(of path: String, for purpose: String) throws -> Data {
        do {
            let file = try FileDescriptor.open(FilePath(path), .readOnly, options: .closeOnExec)
            return try file.closeAfter {
                var data = Data()
                var buffer = [UInt8](repeating: 0, count: 64 << 10)
                while case let count = try buffer.withUnsafeMutableBytes({ try file.read(into: $0) }),
                    count > 0
                {
                    data.append(contentsOf: buffer[..<count])
                }
                return data
            }
        } catch let error as Errno {
            throw UsageError("\(path), \(purpose), cannot be read: \(reason(error))")
        }
    }

    /// Atomically writes a world-readable file, regardless of this process's `umask`.
    /// - Throws: ``UsageError``
    static func write(_ bytes: some Sequence<UInt8>, toPublic path: String) throws {
        let new = "\(path).new"
        do {
            let file = try FileDescriptor.open(
                FilePath(new), .writeOnly, options: [.create, .truncate, .closeOnExec],
                permissions: .ownerReadWrite)
            try file.closeAfter {
                _ = try file.writeAll(bytes)
                _ = fchmod(file.rawValue, 0o644)
            }
            guard rename(new, path) == 0 else { throw Errno(rawValue: errno) }
        } catch let error as Errno {
            throw UsageError("\(path) cannot be written: \(reason(error))")
        }
    }

    static func write(_ text: String, toPublic path: String) throws { try write(text.utf8, toPublic: path) }

    /// Changes the owner of a file or directory that this process's user owns. Symlinks and hard-linked files
    /// are left alone.
    static func give(_ path: String, to user: uid_t, _ group: gid_t) {
        let descriptor = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0, status.st_uid == geteuid(), status.st_uid != user else {
            return
        }
        let isFolder = status.st_mode & S_IFMT == S_IFDIR
        guard isFolder || (status.st_mode & S_IFMT == S_IFREG && status.st_nlink == 1) else { return }
        _ = fchown(descriptor, user, group)
    }

    /// Gives the files in a data directory to the directory's owner, because root may have created some of
    /// them.
    static func giveToOwner(ofFolder folder: String) {
        var status = stat()
        guard geteuid() == 0, stat(folder, &status) == 0, status.st_uid != 0 else { return }
        give(storeIn: folder, to: status.st_uid, status.st_gid)
    }

    static func give(storeIn folder: String, to user: uid_t, _ group: gid_t) {
        for part in [folder, "\(folder)/store.db"] {
            for name in (try? FileManager.default.contentsOfDirectory(atPath: part)) ?? [] {
                give("\(part)/\(name)", to: user, group)
            }
        }
    }

    /// Describes an error, with advice if there is any.
    static func reason(_ error: Errno) -> String {
        switch error {
        case .permissionDenied, .notPermitted:
            "\(error); this process runs as \(Accounts.ofProcess): give the file to that user, or use --setuser"
        default: "\(error)"
        }
    }
}
