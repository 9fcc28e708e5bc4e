import DatabaseReader
import Foundation
import SystemSupport
import TestSupport
import Testing

@testable import LevelDBWriter
@testable import OriginalLevelDB

/// A writer's lock, and the tables that it compresses and writes in the background.
@Suite struct WriterCoordinationTests {
    private let scratch: TemporaryDirectory
    private var path: String { scratch.path }

    init() throws { scratch = try TemporaryDirectory() }

    private func table() -> TableContents {
        var table = TableContents(blockSize: 4096, capacity: 0)
        [UInt8](repeating: 1, count: 1000).withUnsafeBytes { table.add($0, trailer: 1, $0) }
        table.finish()
        return table
    }

    @Test func `the lock of a LevelDB that this process has open is neither taken nor released`() throws {
        let database = try OriginalDatabase(path, creating: true)
        defer { extendLifetime(database) }
        #expect(try DatabaseLock.take(path) == nil)
        #expect(try StoreLock.holder(of: path) == getpid())
    }

    @Test func `the lock is a write lock on the entire file, as LevelDB's is`() throws {
        let lock = try #require(try DatabaseLock.take(path))
        defer { extendLifetime(lock) }
        let file = try OpenFile(reading: "\(path)/LOCK")
        // Unlike `F_GETLK`, Linux's `F_OFD_GETLK` also reports the locks of this process.
        let getDescriptionLock: Int32 = 36
        var found = flock()
        found.l_type = Int16(F_WRLCK)
        let result = fcntl(file.raw, getDescriptionLock, &found)
        try file.close()
        #expect(result == 0)
        #expect(found.l_type == Int16(F_WRLCK))
        #expect(found.l_start == 0)
        #expect(found.l_len == 0)
    }

    @Test func `a table of repeated bytes shrinks with compression`() {
        let plain = TableEncoder.encode(table(), compresses: false)
        #expect(TableEncoder.encode(table(), compresses: true).count < plain.count / 4)
    }

    @Test func `at most four tables are in flight, so the fifth reports an earlier failure`() {
        let directory = DurableDirectory(path: path) { _ in throw LevelDBWriterError(reason: "device error") }
        let pipeline = TablePipeline(directory: directory, compresses: true)
        defer { pipeline.abandon() }
        let table = table()
        #expect(throws: LevelDBWriterError.self) {
            for number in UInt64(1)...5 { try pipeline.write(table, number: number) }
        }
    }

    @Test func `an abandoned writer waits for its tables before it removes them`() throws {
        let journal = Journal()
        var writer = DatabaseWriter(
            journal.directory(path), firstNumber: 1, blockSize: 4096, compresses: true, tableSize: 1)
        try [UInt8](repeating: 1, count: 1000).withUnsafeBytes { try writer.add($0, sequence: 1, $0) }
        writer.abandon()
        let firstRemoval = journal.operations.firstIndex { if case .remove = $0 { true } else { false } }
        #expect(firstRemoval == 3, "the table is created, written and synced first")
        #expect(try storeFiles(path) == [])
    }

    @Test func `a hook that throws prevents a removal`() throws {
        try FileSystem.write([], to: "\(path)/000001.ldb", mode: 0o600)
        Fault(.error, at: 1, in: path).directory.remove("000001.ldb")
        #expect(try storeFiles(path) == ["000001.ldb"])
    }
}
