import Glibc
import SystemPackage

/// A file to which whole lines are appended, even if other processes append to it too.
final class LogFile: Sendable {
    let path: String
    private let descriptor: FileDescriptor

    /// - Throws: `Errno`
    init(_ path: String) throws {
        self.path = path
        do {
            descriptor = try FileDescriptor.open(
                FilePath(path), .writeOnly, options: [.append, .create, .exclusiveCreate, .closeOnExec],
                permissions: .ownerReadWrite)
            // Log collectors must be able to read the file, although this process creates its other files as
            // private.
            _ = fchmod(descriptor.rawValue, 0o644)
        } catch Errno.fileExists {
            descriptor = try FileDescriptor.open(
                FilePath(path), .writeOnly, options: [.append, .create, .closeOnExec],
                permissions: [.ownerReadWrite, .groupRead, .otherRead])
        }
    }

    deinit { try? descriptor.close() }

    /// Whether the path now names another file or none, as after log rotation.
    var isRenamed: Bool {
        var (named, open) = (stat(), stat())
        guard fstat(descriptor.rawValue, &open) == 0 else { return false }
        return stat(path, &named) != 0 || named.st_ino != open.st_ino || named.st_dev != open.st_dev
    }

    /// Appends bytes and ignores errors such as a full disk, because a monitor must not stop for its log.
    func write(_ bytes: some Sequence<UInt8>) { _ = try? descriptor.writeAll(bytes) }
}

/// The process's standard error, written in whole lines.
enum StandardError {
    static func write(_ text: String) { _ = try? FileDescriptor.standardError.writeAll(text.utf8) }
}
