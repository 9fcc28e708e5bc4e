import DatabaseReader
import Foundation
import TestSupport
import Testing

@testable import LevelDBWriter
@testable import OriginalLevelDB

/// A table of the wrong shape still reads back, but is larger or slower to search.
@Suite struct TableShapeTests {
    @Test func `keys share their prefixes between restart points`() {
        var builder = BlockBuilder(restartInterval: 2)
        for key in [[7, 1], [7, 2], [7, 3], [7, 4], [7, 5]] as [[UInt8]] {
            key.withUnsafeBytes { builder.add($0, UnsafeRawBufferPointer(start: nil, count: 0)) }
        }
        #expect(builder.blockSize == 39)
        builder.finishBlock()
        let entries: [[UInt8]] = [
            [0, 2, 0, 7, 1], [1, 1, 0, 2], [0, 2, 0, 7, 3], [1, 1, 0, 4], [0, 2, 0, 7, 5],
        ]
        #expect(builder.bytes == entries.flatMap(\.self) + [0, 9, 18, 3].flatMap { [$0, 0, 0, 0] })
        builder.finishBlock()
        #expect(builder.bytes.dropFirst(39) == [0, 0, 0, 0, 1, 0, 0, 0])
    }

    /// An entry has 22 bytes, and a block 8 more.
    @Test(arguments: [(52, 4, [52, 52]), (53, 4, [74, 30]), (52, 0, [])])
    func `a block ends as soon as it has its size`(blockSize: Int, count: UInt8, sizes: [Int]) {
        var table = TableContents(blockSize: blockSize, capacity: 0)
        for number in 0..<count {
            [number].withUnsafeBytes { key in
                [UInt8](repeating: 0, count: 10).withUnsafeBytes { table.add(key, trailer: 1, $0) }
            }
        }
        table.finish()
        #expect(table.blocks.map(\.range.count) == sizes)
    }

    @Test(arguments: [((10 << 20) - 1, 1), (10 << 20, 2), (100 << 20, 3), (1 << 50, 6)])
    func `tables go to the first level that has space for them`(size: Int, level: Int) {
        let table = NewTable(number: 1, size: size, smallest: [], largest: [])
        #expect(Manifest(logNumber: 2, nextFileNumber: 3, lastSequence: 0, tables: [table]).level == level)
    }

    @Test(arguments: [(22, 6), (23, 3), (1000, 1)])
    func `a table ends as soon as it has its size`(tableSize: Int, tables: Int) throws {
        let directory = try TemporaryDirectory()
        var writer = DatabaseWriter(
            DurableDirectory(path: directory.path), firstNumber: 1, blockSize: 4096, compresses: false,
            tableSize: tableSize)
        for number in UInt8(0)..<6 {
            try [number].withUnsafeBytes { key in
                try [UInt8](repeating: 0, count: 10).withUnsafeBytes { try writer.add(key, sequence: 1, $0) }
            }
        }
        try writer.finish(lastSequence: 1)
        #expect(try DatabaseSnapshot(path: directory.path).tableFiles.count == tables)
    }

    @Test(arguments: 1...11) func `a writer that fails before its database is in place leaves no file`(
        step: Int
    ) throws {
        let directory = try TemporaryDirectory()
        let fault = Fault(.error, at: step, in: directory.path)
        var writer = DatabaseWriter(new: fault.directory, blockSize: 4096, compresses: false)
        try [1].withUnsafeBytes { try writer.add($0, sequence: 1, $0) }
        #expect(throws: LevelDBWriterError.self) { try writer.finish(lastSequence: 1) }
        #expect(try storeFiles(directory.path) == [])
    }
}
