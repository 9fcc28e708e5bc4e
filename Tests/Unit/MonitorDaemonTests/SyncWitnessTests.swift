import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import MonitorDaemon

@Suite struct SyncWitnessTests {
    private let directory: TemporaryDirectory
    private var database: String { "\(directory.path)/store.db" }

    /// Creates a store with four synced writes, as a daemon leaves it.
    init() throws {
        directory = try TemporaryDirectory()
        var options = StoreOptions()
        options.createIfMissing = true
        let opened = try StoreEngine.leveldb.open(database, options: options)
        let store = GuardedStore(
            opened, witness: SyncWitness(in: directory.path, database: database, sequence: 0))
        for number in 0..<4 {
            var batch = WriteBatch()
            batch.put(StoreKey("test", "\(number)"), ByteBuffer(repeating: 1, count: 100))
            try store.write(batch, sync: true)
        }
    }

    private func file(_ isWanted: (String) -> Bool) throws -> String {
        let name = try FileManager.default.contentsOfDirectory(atPath: database).first(where: isWanted)
        return "\(database)/\(try #require(name))"
    }

    private func verify() throws -> UInt64? {
        try StoreVerification.run(on: MonitorDirectory(path: directory.path), in: directory.path)
    }

    /// Appends the edit "last sequence 4" to the MANIFEST, as a compaction that ends after the writes does.
    private func recordSequenceInManifest() throws {
        let manifest = try #require(FileHandle(forWritingAtPath: try file { $0.hasPrefix("MANIFEST") }))
        try manifest.seekToEnd()
        try manifest.write(contentsOf: [0x43, 0x83, 0x11, 0x32, 2, 0, 1, 4, 4] as [UInt8])
    }

    /// - Parameter size: the log's size afterwards; nil deletes it.
    @Test(arguments: [200, 0, nil])
    func `a truncated or deleted log is noticed even if the MANIFEST knows its last change`(size: Int?)
        throws
    {
        try recordSequenceInManifest()
        #expect(try verify() == 4)
        let log = try file { $0.hasSuffix(".log") }
        #expect((size.map { truncate(log, $0) } ?? unlink(log)) == 0)
        let error = #expect(throws: StoreError.self) { try verify() }
        #expect(error?.description.contains(size == nil ? "log is missing" : "store_synced") == true)
    }

    @Test(arguments: StoreEngine.allCases)
    func `an empty log is no loss after its predecessors were flushed`(engine: StoreEngine) throws {
        try FileManager.default.removeItem(atPath: database)
        var options = StoreOptions()
        options.createIfMissing = true
        let store = GuardedStore(
            try engine.open(database, options: options),
            witness: SyncWitness(in: directory.path, database: database, sequence: 0))
        for number in 1...3 as ClosedRange<UInt64> {
            var batch = WriteBatch()
            batch.put(StoreKey("test", "\(number)"), ByteBuffer(repeating: 1, count: 100))
            try store.write(batch, sync: true)
            try store.compact(from: nil, to: nil)
            #expect(try verify() == number)
            try store.write(WriteBatch(), sync: true)
            #expect(try verify() == number)
        }
    }

    @Test func `the sync record stays valid when the monitor itself opens the store again`() throws {
        var first: (any DatabaseStore)? = try StoreEngine.leveldb.open(database)
        let witness = try #require(SyncWitness(in: directory.path, database: database, sequence: 4))
        var batch = WriteBatch()
        batch.put(StoreKey("test", "more"), ByteBuffer(repeating: 1, count: 100))
        witness.wrote(1, to: try first?.writeNotingLog(batch, sync: true), synced: true)
        first = nil
        let log = try StoreEngine.leveldb.open(database).writeNotingLog(batch, sync: true)
        witness.wrote(1, to: log, synced: true)
        #expect(try verify() == 6)
        #expect(truncate(try file { $0.hasSuffix(".log") }, 0) == 0)
        #expect(throws: StoreError.self) { try verify() }
    }

    @Test func `the sync record expires when another program opens the store`() throws {
        #expect(truncate(try file { $0.hasSuffix(".log") }, 200) == 0)
        _ = try StoreEngine.leveldb.open(database)
        #expect(try verify() == 1)
    }
}
