import DatabaseReader
import Foundation
import SystemPackage
import SystemSupport
import TestSupport
import Testing

@testable import LevelDBWriter
@testable import OriginalLevelDB

/// The limits and failures at which a writer must stop without harming the database.
@Suite struct WriterLimitTests {
    private let scratch: TemporaryDirectory
    private var path: String { scratch.path }
    private let entry = Entry(key: Data([1]), value: Data([1]))

    init() throws { scratch = try TemporaryDirectory() }

    private func build(_ directory: DurableDirectory, firstNumber: UInt64 = 10) throws {
        var writer = DatabaseWriter(directory, firstNumber: firstNumber, blockSize: 4096, compresses: false)
        try entry.key.withUnsafeBytes { try writer.add($0, sequence: 1, $0) }
        try writer.finish(lastSequence: 1)
    }

    private func rewrite(sparing: UInt64 = 0) throws -> DatabaseRewrite.Outcome {
        try DatabaseRewrite.run(
            DurableDirectory(path: path), blockSize: 4096, compresses: false, sparing: sparing)
    }

    private func addTable(_ number: UInt64) throws -> String {
        let file = "\(path)/\(TablePipeline.name(of: number))"
        try FileSystem.write([1], to: file, mode: 0o600)
        return file
    }

    @Test func `a rewrite that would leave too little free space changes nothing`() throws {
        try build(DurableDirectory(path: path))
        let before = try contents(of: path)
        #expect(try rewrite(sparing: .max) == .noSpace)
        #expect(try contents(of: path) == before)
    }

    @Test func `a rewrite starts by removing only the files that are newer than the MANIFEST`() throws {
        try build(DurableDirectory(path: path))
        let next = try DatabaseSnapshot(path: path).nextFileNumber
        let files = try [next - 1, next, next + 1].map(addTable)
        #expect(try rewrite(sparing: .max) == .noSpace)
        #expect(files.map(FileSystem.exists) == [true, false, false])
    }

    @Test func `a rewrite refuses a file number of 63 bits`() throws {
        try build(DurableDirectory(path: path))
        _ = try addTable(1 << 62)
        let error = #expect(throws: LevelDBWriterError.self) { try rewrite() }
        #expect(error?.description.contains("file number \(1 << 62) is too large") == true)
        #expect(try DatabaseSnapshot(path: path).entries() == [entry])
    }

    @Test func `a key and a value of more than 2 GiB together are refused`() throws {
        // A read-only mapping of zeros takes no memory.
        let size = 2 << 30
        let start = mmap(nil, size, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0)
        try #require(start != MAP_FAILED)
        defer { munmap(start, size) }
        let value = UnsafeRawBufferPointer(start: start, count: size)
        var writer = DatabaseWriter(new: DurableDirectory(path: path), blockSize: 4096, compresses: false)
        let error = #expect(throws: LevelDBWriterError.self) {
            try entry.key.withUnsafeBytes { try writer.add($0, sequence: 1, value) }
        }
        #expect(error?.description.hasSuffix("\(size) bytes exceeds LevelDB's size limit") == true)
    }

    @Test func `the new database stays if CURRENT was replaced in spite of an error`() throws {
        let path = path
        let directory = DurableDirectory(path: path) { operation in
            guard case .rename(let old, let new) = operation else { return }
            try FileSystem.rename("\(path)/\(old)", to: "\(path)/\(new)")
            throw LevelDBWriterError(reason: "device error")
        }
        #expect(throws: LevelDBWriterError.self) { try build(directory) }
        #expect(try DatabaseSnapshot(path: path).entries() == [entry])
    }

    @Test func `after one table has failed, every further table is refused without blocking`() throws {
        let pipeline = TablePipeline(directory: Fault(.error, at: 1, in: path).directory, compresses: false)
        func write(number: UInt64) throws {
            var table = TableContents(blockSize: 4096, capacity: 0)
            entry.key.withUnsafeBytes { table.add($0, trailer: 1, $0) }
            table.finish()
            try pipeline.write(table, number: number)
        }
        try write(number: 1)
        #expect(throws: LevelDBWriterError.self) { try pipeline.finish() }
        for number in UInt64(2)...10 {
            #expect(throws: LevelDBWriterError.self) { try write(number: number) }
        }
        #expect(try storeFiles(path) == [])
    }

    @Test func `a LOCK file that cannot be created is reported with the cause`() throws {
        try FileSystem.makeSymlink("\(path)/LOCK", to: "\(path)/missing/LOCK")
        let error = #expect(throws: LevelDBWriterError.self) { try DatabaseLock.take(path) }
        #expect(error?.description == SystemError("open", "\(path)/LOCK", .noSuchFileOrDirectory).description)
    }

    @Test func `a lock excludes this process until its release, even if the kernel has dropped it`() throws {
        do {
            let lock = try #require(try DatabaseLock.take(path))
            defer { extendLifetime(lock) }
            // Closing any descriptor of a file drops the process's POSIX locks on it.
            try OpenFile(reading: "\(path)/LOCK").close()
            #expect(try DatabaseLock.take(path) == nil)
        }
        #expect(try DatabaseLock.take(path) != nil)
    }
}
