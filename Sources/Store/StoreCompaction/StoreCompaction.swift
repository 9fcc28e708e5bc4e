import ByteText
import CephCommon
import DatabaseReader
import MonitorStore
import SystemSupport

/// Compacts a closed store in the first way that fits its disk: as a copy next to the old files, in steps by the engine, or as a
/// copy through another disk.
///
/// A sorted copy writes each live key once, while the engine rewrites it once per level. Only writing shows how large the result
/// is, so each way is tried, and a copy that is no smaller than the store is discarded.
package final class StoreCompaction {
    package let directory: MonitorDirectory
    private let scratch: ScratchDisk?
    private let options: StoreOptions
    private let choosesTableFormat: Bool
    private let note: (String) -> Void
    /// Set by the first complete pass over the store.
    private var measuredData: LiveData?

    /// - Parameters:
    ///   - choosesTableFormat: whether the operator has asked for these options, so that a larger result is kept too.
    ///   - note: receives progress messages and warnings.
    package init(
        _ directory: MonitorDirectory, scratch: ScratchDisk?, options: StoreOptions, choosesTableFormat: Bool,
        note: @escaping (String) -> Void
    ) {
        self.directory = directory
        self.scratch = scratch
        self.options = options
        self.choosesTableFormat = choosesTableFormat
        self.note = note
    }

    /// The sizes of the tables that were compact already, and were not read.
    package var keptTableSizes: [UInt64] { measuredData?.keptTables.map { UInt64($0.size) } ?? [] }

    package func run() throws {
        if try finishMove() {
            try fits(removeLeftovers)
            return
        }
        try fits(removeLeftovers)
        // Unlike a move of files, the engine's steps have no moment at which ceph-mon could not open the store.
        if try fits({ try copyInPlace(mayMoveFiles: false) }) == true { return }
        let hasStepped =
            try fits { try directory.compactByEngine(from: nil, to: nil, options: options) } != nil
        // The engines leave some tables as they are, but may have freed enough space for a copy.
        if try fits({ try copyInPlace(mayMoveFiles: !hasStepped) }) == true { return }
        if hasStepped, directory.engine == .rocksdb { return }
        if let scratch { return try copy(through: scratch) }
        guard hasStepped else { throw try SpaceShortage(directory).needsScratch(for: liveData()) }
        guard options.leveldb.bloomSize == 0 else { return }
        note(
            "the disk is too full to rewrite every table; with --scratch DIR, compact may free more")
    }

    private var database: String { directory.database }

    package func liveData() throws -> LiveData {
        let data = try measuredData ?? LiveData(of: SnapshotStore(path: database))
        measuredData = data
        return data
    }

    /// The size below which a copy replaces the store; nil for any size, because the store is to get another format.
    private var sizeToBeat: UInt64? {
        choosesTableFormat || needsRewrite ? nil : DatabaseDirectory.size(of: database)
    }

    private var needsRewrite: Bool {
        guard directory.engine == .rocksdb else { return false }
        // The copy reports a store that cannot be read.
        guard let store = try? SnapshotStore(path: database) else { return false }
        if store.snapshot.hasCompressedLog || store.snapshot.compressionThatCephLacks != nil { return true }
        return (try? RocksDBRewrite(of: store, at: database)) != nil
    }

    /// - Returns: false if the store was not away.
    private func finishMove() throws -> Bool {
        var wasAway = false
        try DeferredStop.during {
            wasAway = try StoreMove.finishInterrupted(in: directory) { note($0) }
        }
        return wasAway
    }

    /// Removes the databases that killed commands have left.
    private func removeLeftovers() throws {
        // An exchange locks the store, and removes unfinished new databases.
        let exchange = try StoreExchange(compacting: directory)
        defer { extendLifetime(exchange) }
        exchange.discardEarlierCompactions()
        try? FileSystem.removeTree(directory.linkReplacement)
        try (try? SnapshotStore(path: database))?.keepUnsyncedTail(of: database)
    }

    /// - Returns: nil if the disk is too full.
    @discardableResult
    private func fits<Result>(_ attempt: () throws -> Result) throws -> Result? {
        do {
            return try translated(attempt)
        } catch let error as StoreError where error.isOutOfSpace {
            return nil
        }
    }

    /// - Parameter mayMoveFiles: whether to replace the files one by one if the directory cannot be exchanged.
    /// - Returns: false, with nothing changed, if this store cannot be copied in place.
    private func copyInPlace(mayMoveFiles: Bool) throws -> Bool {
        guard directory.engine == .rocksdb else {
            let live = try LevelDBStore.rewrite(
                path: database, options: options.leveldb, onlyIfSmaller: sizeToBeat != nil)
            measuredData = live ?? measuredData
            return live != nil
        }
        let exchange = try StoreExchange(compacting: directory)
        guard exchange.isAtomic || mayMoveFiles else { return false }
        let keepsTables = exchange.isAtomic && sizeToBeat != nil
        let size = try copyLiveData(to: exchange.newDatabase, keepsTables: keepsTables)
        guard size < sizeToBeat ?? .max else {
            StoreExchange.discard(exchange.newDatabase)
            return true
        }
        try exchange.runAndDiscardOld()
        return true
    }

    /// - Parameter keepsTables: whether the copy may share the compact tables of a RocksDB store.
    /// - Returns: the size of the copy.
    private func copyLiveData(to path: String, keepsTables: Bool = false) throws -> UInt64 {
        try Interruption.whileCatching {
            let source = try SnapshotStore(path: database)
            switch directory.engine {
            case .leveldb: measuredData = try copyLevelDB(source, to: path)
            case .rocksdb: measuredData = try copyRocksDB(source, to: path, keepsTables: keepsTables)
            }
        }
        return DatabaseDirectory.size(of: path)
    }

    private func copyLevelDB(_ source: SnapshotStore, to path: String) throws -> LiveData {
        var copier = StoreCopier(engine: .leveldb, options: options, keysPerTransaction: 1)
        copier.leavesHeadroom = true
        try copier.run(from: source.makeCursor(), to: path)
        return copier.liveData
    }

    private func copyRocksDB(_ source: SnapshotStore, to path: String, keepsTables: Bool) throws -> LiveData {
        let builder = try RocksDBBuilder(path: path, options: options.rocksdb)
        let live = try builder.copy(source.snapshot, linkingFrom: keepsTables ? database : nil) {
            try Interruption.check()
            try StoreCopier.requireHeadroom(for: path)
        }
        try builder.finish()
        return live
    }

    // MARK: Another disk

    private func copy(through scratch: ScratchDisk) throws {
        try scratch.confirmIfVolatile(for: database)
        let shortage = SpaceShortage(directory)
        let move = try ScratchMove(to: directory, through: scratch, shortage: shortage, note: note)
        guard let size = try fits({ try copyLiveData(to: move.newDatabase) }) else {
            throw shortage.scratchIsFull(scratch.path)
        }
        // The old files are deleted before the copy has returned.
        try StoreComparison.run(SnapshotStore(path: database), SnapshotStore(path: move.newDatabase))
        try move.requireLargeEnoughDisk()
        guard size < sizeToBeat ?? .max else { return }
        try move.run()
    }
}
