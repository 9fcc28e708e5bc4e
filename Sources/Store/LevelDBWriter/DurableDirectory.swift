import SystemPackage
import SystemSupport

/// A failed system call while writing files, or an entry that LevelDB cannot store.
public struct LevelDBWriterError: Error, CustomStringConvertible, Sendable {
    public let description: String
    /// The system's `errno`; nil if the failure has another cause.
    package let code: Errno?

    init(_ error: SystemError) { (description, code) = (error.description, error.code) }

    init(reason: String) { (description, code) = (reason, nil) }

    var isOutOfSpace: Bool { code == .noSpace || code == .diskQuotaExceeded }
}

/// Runs `body`, and converts a `SystemError` to ``LevelDBWriterError``.
func writing<Value>(_ body: () throws -> Value) throws -> Value {
    do {
        return try body()
    } catch let error as SystemError {
        throw LevelDBWriterError(error)
    }
}

/// Writes files in a directory so that they survive a power failure.
package struct DurableDirectory: Sendable {
    package typealias Hook = @Sendable (FileOperation) throws -> Void

    package let path: String
    /// Called before every operation, and can prevent it by throwing. Tests use the hook to interrupt the
    /// writer at every step, and to derive from the order of operations what a power failure would leave.
    private let hook: Hook?

    package init(path: String, hook: Hook? = nil) {
        self.path = path
        self.hook = hook
    }

    /// Creates a file whose contents are durable on return. Its name is durable only after `syncNames`. Never
    /// overwrites an existing file.
    func write(_ bytes: [UInt8], to name: String) throws {
        try hook?(.create(name))
        try writing {
            let file = try OpenFile(creating: "\(path)/\(name)", mode: 0o644)
            try hook?(.write(name, bytes))
            try file.write(bytes)
            try hook?(.sync(name))
            try file.syncData()
            try file.close()
        }
    }

    /// Atomically replaces `new` with `old`. The rename is durable only after `syncNames`.
    func rename(_ old: String, to new: String) throws {
        try hook?(.rename(old, to: new))
        try writing { try FileSystem.rename("\(path)/\(old)", to: "\(path)/\(new)") }
    }

    /// Makes the directory's entries durable.
    func syncNames() throws {
        try hook?(.syncNames)
        try writing { try FileSystem.sync(path) }
    }

    /// Removes a file. A failure is ignored, because nothing depends on it.
    package func remove(_ name: String) {
        if let hook, (try? hook(.remove(name))) == nil { return }
        try? FileSystem.remove("\(path)/\(name)")
    }

    /// Returns the free space, in bytes, of the file system that contains the directory.
    func freeSpace() throws -> UInt64 {
        try writing { try FileSystemSpace(of: path).available }
    }
}
