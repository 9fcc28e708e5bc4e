import LevelDBWriter
import TestSupport
import Testing

@testable import MonitorStore
@testable import OriginalLevelDB

/// The lock of a LevelDB store, which the tool shares with the library.
@Suite struct StoreLockTests {
    private let directory: TemporaryDirectory
    private let path: String

    init() throws {
        directory = try TemporaryDirectory()
        path = "\(directory.path)/store.db"
    }

    @Test func `The lock keeps others out, in this process and in others`() throws {
        do { _ = try OriginalDatabase(path, creating: true) }
        do {
            let lock = try DatabaseLock.take(path)
            #expect(lock != nil)
            #expect(try DatabaseLock.take(path) == nil)
            #expect(throws: StoreError.self) { try LevelDBStore(path: path) }
            #expect(throws: StoreError.self) {
                try LevelDBStore.rewrite(path: path, options: LevelDBOptions(), onlyIfSmaller: false)
            }
            #expect(try Tool.run([path, "compact"]).status == 75)
            #expect(try Tool.run([path, "set", "a", "b", "ver", "1", "--no-undo"]).status == 75)
        }
        let database = try LevelDBStore(path: path)
        #expect(throws: StoreError.self) {
            try LevelDBStore.rewrite(path: path, options: LevelDBOptions(), onlyIfSmaller: false)
        }
        // Checking the lock must not have released it.
        #expect(try Tool.run([path, "compact"]).status == 75)
        extendLifetime(database)
    }
}
