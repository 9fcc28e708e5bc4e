import SystemPackage
import SystemSupport

/// An error in reading a database directory, with its file and offset.
public struct DatabaseReaderError: Error, CustomStringConvertible, Sendable {
    /// The classes of failure a caller may want to distinguish.
    public enum Kind: Sendable {
        /// The path is absent, is not a directory, or holds no `CURRENT` file.
        case notADatabase
        /// A file that the store's own records refer to is missing.
        case missingFile
        /// A system call failed (permissions, I/O errors, too many open files, out of memory).
        case unreadable
        /// The data is invalid, or has changed since the engine wrote it.
        case corruption
        /// A well-formed store that this reader does not handle (another comparator, column families, ...).
        case unsupported
        /// A running writer changed the store during every attempt to take a consistent view of it.
        case changing
    }

    /// The class of failure, on which a caller's reaction depends.
    public let kind: Kind
    /// The file, as "directory/name" ("store.db/000042.ldb"), or the directory alone.
    public let file: String
    /// Byte offset in the file at which the failure was noticed, where there is one.
    public let offset: Int?
    /// The expected contents, or the system's message.
    public let reason: String
    /// The system's `errno`; nil if the failure has another cause.
    package let systemError: Errno?

    init(_ kind: Kind, file: String, offset: Int? = nil, reason: String, systemError: Errno? = nil) {
        self.kind = kind
        self.file = file
        self.offset = offset
        self.reason = reason
        self.systemError = systemError
    }

    /// One line, e.g. "store.db/000042.ldb: at byte 4096: block checksum mismatch (...)".
    public var description: String {
        guard let offset else { return "\(file): \(reason)" }
        return "\(file): at byte \(offset): \(reason)"
    }

    /// Whether the process, or the system, may open no more files.
    var isOutOfDescriptors: Bool {
        systemError == .tooManyOpenFiles || systemError == .tooManyOpenFilesInSystem
    }
}
