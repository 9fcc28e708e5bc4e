import NIOCore
import SystemSupport
import Testing

@testable import MonitorStore

/// Small databases and unusual files for the tests of builders, moves and exchanges.
enum StoreSamples {
    /// Builds a database with one key, which has this value.
    static func build(_ value: String, at path: String, engine: StoreEngine = .leveldb) throws {
        let builder = try engine.build(path)
        try builder.put("p\0key", Array(value.utf8))
        try builder.finish()
    }

    /// Creates a data directory whose LevelDB database has the value "old".
    static func oldStore(at path: String) throws -> MonitorDirectory {
        let directory = try MonitorDirectory.create(path: path)
        try build("old", at: directory.database)
        return directory
    }

    /// Reads the value that `build` has stored, without changing the database.
    static func value(in database: String) throws -> String? {
        try SnapshotStore(path: database).value(of: StoreKey("p", "key")).map(String.init(buffer:))
    }

    /// Creates a sparse file that is as large as its file system, and so exceeds the free space.
    static func makeOversizedFile(_ path: String) throws {
        try FileSystem.write([], to: path, mode: 0o600)
        try FileSystem.truncate(path, to: Int(try #require(DiskSpace(of: path)).total))
    }

    /// Returns an unused path in an existing directory below `base`. Linux accepts a name of at most
    /// `spare` more bytes, including the slash, at its end.
    static func longPath(below base: String, spare: Int) throws -> String {
        let length = 4095 - spare
        var parent = base
        while length - parent.utf8.count > 250 {
            parent += "/" + String(repeating: "d", count: 200)
            try FileSystem.makeDirectory(parent, mode: 0o700)
        }
        return parent + "/" + String(repeating: "e", count: length - parent.utf8.count - 1)
    }
}
