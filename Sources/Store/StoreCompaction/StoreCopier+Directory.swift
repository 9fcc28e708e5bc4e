import DatabaseReader
import Glibc
import MonitorStore
import SystemPackage
import SystemSupport

extension StoreCopier {
    /// Copies a data directory or only its database, and syncs the copy to disk.
    package mutating func copy(
        _ directory: MonitorDirectory, _ cursor: any StoreCursor, isDataDirectory: Bool, to target: String,
        report: (Progress) throws -> Void = { _ in }
    ) throws {
        // The copy has the cluster's keys, and lacks the directories that protect the original.
        let mask = umask(0o077)
        defer { umask(mask) }
        try Interruption.whileCatching {
            if isDataDirectory, let source = directory.path {
                try copyDataDirectory(source, cursor, to: target, report: report)
            } else {
                try run(from: cursor, to: target, report: report)
            }
        }
        try Self.copyAccess(of: directory, to: target, isDataDirectory: isDataDirectory)
        try MonitorDirectory.sync(path: target)
    }

    private static func copyAccess(of directory: MonitorDirectory, to target: String, isDataDirectory: Bool)
        throws
    {
        let access = try StoreAccess(ofDatabase: directory.database)
        guard isDataDirectory, let source = directory.path else {
            try access.apply(toDatabase: target)
            return try StoreAccess.copy(from: directory.database, to: target, isOutermost: true)
        }
        try access.apply(toDatabase: "\(target)/store.db")
        for name in MonitorDirectory.smallFiles where FileSystem.exists("\(source)/\(name)") {
            try StoreAccess.copy(from: "\(source)/\(name)", to: "\(target)/\(name)")
        }
        try StoreAccess.copy(from: source, to: target, isOutermost: true)
    }

    /// Copies a data directory. A failed copy is removed, because it could be mistaken for a complete store.
    private mutating func copyDataDirectory(
        _ source: String, _ cursor: any StoreCursor, to target: String, report: (Progress) throws -> Void
    ) throws {
        let existed = FileSystem.exists(target)
        let made = try MonitorDirectory.create(path: target, engine: engine)
        do {
            // The metadata files come first, because the directory counts as a store once it has a database.
            try Self.copySmallFiles(from: source, to: target)
            try run(from: cursor, to: made.database, report: report)
        } catch {
            made.discard(keepingFolder: existed)
            throw error
        }
    }

    private static func copySmallFiles(from source: String, to target: String) throws {
        let limit = 1 << 20
        // The copy may use a different engine.
        let names = MonitorDirectory.smallFiles.filter { $0 != "kv_backend" }
        for name in names where FileSystem.exists("\(source)/\(name)") {
            let path = "\(source)/\(name)"
            guard let bytes = contentsIfReadable(of: path, limit: limit) else {
                throw SystemError("read", path, .last)
            }
            guard bytes.count < limit else { throw SystemError("read", path, .fileTooLarge) }
            try FileSystem.write(bytes, to: "\(target)/\(name)", mode: 0o600)
        }
    }
}
