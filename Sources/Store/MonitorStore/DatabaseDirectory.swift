import DatabaseReader
import SystemPackage
import SystemSupport

/// The files in a database directory.
package enum DatabaseDirectory {
    /// Lists the file names.
    static func names(_ path: String) throws -> [String] {
        try translated { try FileSystem.names(in: path) }
    }

    /// Lists the file names; empty if there is no such directory. An unreadable directory may hold a store, and is an error.
    static func namesIfPresent(_ path: String) throws -> [String] {
        do {
            return try FileSystem.names(in: path)
        } catch {
            guard error.code == .noSuchFileOrDirectory || error.code == .notDirectory else {
                throw StoreError(error)
            }
            return []
        }
    }

    /// Lists the file names for an estimate or a cleanup; empty if the directory cannot be read.
    static func readableNames(_ path: String) -> [String] { (try? names(path)) ?? [] }

    /// The total size of the engine's files whose names end in `suffix`.
    package static func size(of path: String, suffix: String = "") -> UInt64 {
        let engineNames = readableNames(path).filter { isData($0) || $0 == "CURRENT" }
        let matching = engineNames.filter { $0.hasSuffix(suffix) }
        let statuses = matching.compactMap { try? FileStatus(of: "\(path)/\($0)") }
        let files = statuses.filter(\.isRegularFile)
        return files.reduce(0) { $0 + UInt64($1.size) }
    }

    /// The names, sizes and modification times of the engine's files. Every write changes it, and so does opening for writing.
    package static func fingerprint(of path: String) throws -> String {
        let dataNames = try namesIfPresent(path).filter { isData($0) && !$0.hasPrefix("LOG") }
        let lines: [String] = dataNames.sorted().map { name in
            let status = try? FileStatus(of: "\(path)/\(name)")
            let size = status?.size ?? -1
            let seconds = status?.modified.seconds ?? 0
            let nanoseconds = status?.modified.nanoseconds ?? 0
            return "\(name) \(size) \(seconds).\(nanoseconds)\n"
        }
        return lines.joined()
    }

    /// Whether the directory lacks `CURRENT` and has no keys in any file, as an interrupted `--mkfs` leaves it.
    package static func isUnfinished(_ path: String) -> Bool {
        guard let names = try? namesOfFiles(in: path), !names.contains("CURRENT") else { return false }
        // A file whose size cannot be read may have keys.
        return names.filter { [".log", ".ldb", ".sst"].contains(where: $0.hasSuffix) }
            .allSatisfy { (try? FileStatus(of: "\(path)/\($0)").size) == 0 }
    }

    /// The engine that last wrote the database; nil if the directory holds none. RocksDB always leaves an
    /// IDENTITY file.
    package static func engine(of path: String) throws -> StoreEngine? {
        let names = try namesIfPresent(path)
        guard names.contains("CURRENT") else { return nil }
        return names.contains { $0 == "IDENTITY" || $0.hasPrefix("OPTIONS-") } ? .rocksdb : .leveldb
    }

    /// Refuses a database of the other engine. RocksDB would open some LevelDB databases, and abort on
    /// others.
    static func refuseOther(than engine: StoreEngine, _ path: String) throws {
        guard let found = try self.engine(of: path), found != engine else { return }
        throw StoreError(
            .unsupported,
            "\(path) holds a \(found.name) database, not a \(engine.name) database: the kv_backend "
                + "file next to it must contain \(found.rawValue)")
    }

    /// Removes a directory with its files and subdirectories, such as `lost`.
    package static func remove(_ path: String) {
        // A link would lead to another directory's files.
        guard FileSystem.linkTarget(of: path) == nil else { return }
        for name in readableNames(path) {
            do {
                try FileSystem.remove("\(path)/\(name)")
            } catch {
                if error.code == .isDirectory { remove("\(path)/\(name)") }
            }
        }
        try? FileSystem.removeDirectory(path)
    }

    /// Fails before a long copy whose final rename would fail.
    static func refuseMountPoint(_ path: String) throws {
        guard let own = try? FileStatus(of: path), let parent = try? FileStatus(of: "\(path)/.."),
            own.identity.device != parent.identity.device
        else { return }
        throw StoreError(
            .unsupported,
            "cannot replace \(path): it is a mount point; keep the database in a directory below it")
    }
}
