import Glibc
import SystemSupport

/// A file to which whole lines are appended, even if other processes append to it too.
final class TextLogFile: Sendable {
    let path: String
    private let file: OpenFile

    /// - Parameter mode: the permissions of a new file.
    /// - Throws: `Errno`
    init(_ path: String, mode: mode_t = 0o644) throws {
        self.path = path
        file = try Self.open(path, mode: mode)
    }

    private static func open(_ path: String, mode: mode_t) throws -> OpenFile {
        if let file = try? OpenFile(appendingTo: path, mode: 0o600, isNew: true) {
            // Log collectors must be able to read the file, although this process creates its other files as
            // private.
            try? file.setMode(mode)
            return file
        }
        do {
            return try OpenFile(appendingTo: path, mode: 0o644, isNew: false)
        } catch {
            throw error.code
        }
    }

    /// Whether the path now names another file or none, as after log rotation.
    var isRenamed: Bool {
        guard let open = try? file.status() else { return false }
        return (try? FileStatus(of: path))?.identity != open.identity
    }

    /// Appends bytes and ignores errors such as a full disk, because a monitor must not stop for its log.
    func write(_ bytes: some Sequence<UInt8>) { try? file.write(bytes) }
}

/// The process's standard error, written in whole lines.
enum StandardError {
    static func write(_ text: String) { Terminal.note(text, terminator: "") }
}
