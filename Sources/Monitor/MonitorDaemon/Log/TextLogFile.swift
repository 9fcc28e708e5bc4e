import Glibc
import SystemPackage
import SystemSupport

/// A file to which whole lines are appended, even if other processes append to it too.
final class TextLogFile: Sendable {
    let path: String
    private let descriptor: FileDescriptor

    /// - Parameter mode: the permissions of a new file.
    /// - Throws: `Errno`
    init(_ path: String, mode: mode_t = 0o644) throws {
        self.path = path
        do {
            descriptor = try FileDescriptor.open(
                FilePath(path), .writeOnly, options: [.append, .create, .exclusiveCreate, .closeOnExec],
                permissions: .ownerReadWrite)
            // Log collectors must be able to read the file, although this process creates its other files as
            // private.
            _ = fchmod(descriptor.rawValue, mode)
        } catch Errno.fileExists {
            descriptor = try FileDescriptor.open(
                FilePath(path), .writeOnly, options: [.append, .create, .closeOnExec],
                permissions: [.ownerReadWrite, .groupRead, .otherRead])
        }
    }

    deinit { try? descriptor.close() }

    /// Whether the path now names another file or none, as after log rotation.
    var isRenamed: Bool {
        guard let open = try? FileStatus(of: descriptor.rawValue, named: path) else { return false }
        return (try? FileStatus(of: path))?.identity != open.identity
    }

    /// Appends bytes and ignores errors such as a full disk, because a monitor must not stop for its log.
    func write(_ bytes: some Sequence<UInt8>) { _ = try? descriptor.writeAll(bytes) }
}

/// The process's standard error, written in whole lines.
enum StandardError {
    static func write(_ text: String) { _ = try? FileDescriptor.standardError.writeAll(text.utf8) }
}
