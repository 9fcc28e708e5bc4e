import ByteText
import CephCommon
import MonitorStore
import StoreGrowth
import SystemSupport

/// Compacts a closed store in the first way that fits its disk: as a copy next to the old files, in steps by the engine, or as a
/// copy through another disk.
///
/// A sorted copy writes each live key once, while the engine rewrites it once per level. Only writing shows how large the result
/// is, so each way is tried, and a copy that is no smaller than the store is discarded.
final class StoreCompaction {
    /// A prefix with fewer bytes on disk is not worth a note.
    private static let largePrefix: UInt64 = 16 << 20

    private let directory: MonitorDirectory
    private let scratch: ScratchDisk?
    private let settings = StoreSettings.shared
    /// Set by the first complete pass over the store.
    private var measuredData: LiveData?

    init(_ directory: MonitorDirectory, scratch: ScratchDisk?) {
        self.directory = directory
        self.scratch = scratch
    }

    func run() throws {
        if try finishMove() {
            try fits(removeLeftovers)
            return
        }
        try fits(removeLeftovers)
        // Unlike a move of files, the engine's steps have no moment at which ceph-mon could not open the store.
        if try fits({ try copyInPlace(mayMoveFiles: false) }) == true { return }
        let hasStepped =
            try fits { try directory.compactByEngine(from: nil, to: nil, options: settings.options) } != nil
        // The engines leave some tables as they are, but may have freed enough space for a copy.
        if try fits({ try copyInPlace(mayMoveFiles: !hasStepped) }) == true { return }
        if hasStepped, directory.engine == .rocksdb { return }
        if let scratch { return try copy(through: scratch) }
        guard hasStepped else { throw try SpaceShortage(directory).needsScratch(for: liveData()) }
        guard settings.options.leveldb.bloomSize == 0 else { return }
        Terminal.note(
            "the disk is too full to rewrite every table; with --scratch DIR, compact may free more")
    }

    /// Explains the live data of a store that does not fit its disk. A store that cannot be read gets no advice.
    func noteAdvice() {
        guard let reader = try? SnapshotStore(path: database), let usage = try? StoreUsage(reader) else {
            return
        }
        for reason in GrowthReport(reader, usage, onDisk: nil).reasons {
            Terminal.note("compaction cannot remove this: \(reason.sentence)\n  → \(reason.advice)")
        }
    }

    /// Names the tables that were not examined, and the largest part of a store that is still large.
    func noteResult() {
        let tool = "monstore-tool \(Escape.shellWord(directory.path ?? database))"
        if let kept = measuredData?.keptTables, !kept.isEmpty {
            let size = CephUnits.bytes(kept.reduce(0) { $0 + UInt64($1.size) })
            Terminal.note(
                "tables of \(size) were compact already, and were not read; `\(tool) check` verifies them")
        }
        guard let (prefix, size) = try? largestPrefix(), size >= Self.largePrefix else { return }
        Terminal.note(
            "compaction cannot remove live data, of which '\(URLEscape.escape(prefix))' has the most "
                + "(\(CephUnits.bytes(size))); `\(tool) summary` shows what keeps it")
    }

    /// Reads only the indexes of the tables, and the first key of each prefix.
    private func largestPrefix() throws -> (prefix: String, size: UInt64)? {
        let store = try SnapshotStore(path: database)
        let sizes = try store.prefixes().map { prefix in
            let range = StoreKey.range(of: prefix)
            return (prefix: prefix, size: store.approximateSize(from: range.from, to: range.to))
        }
        return sizes.max { $0.size < $1.size }
    }

    func noteExpansion() {
        (try? liveData())?.noteExpansion(of: database, engine: directory.engine)
    }

    private var database: String { directory.database }

    private func liveData() throws -> LiveData {
        let data = try measuredData ?? LiveData(of: SnapshotStore(path: database))
        measuredData = data
        return data
    }

    /// The size below which a copy replaces the store; nil for any size, because the store is to get another format.
    private var sizeToBeat: UInt64? {
        settings.choosesTableFormat || needsRewrite ? nil : DatabaseDirectory.size(of: database)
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
            wasAway = try StoreMove.finishInterrupted(in: directory) { Terminal.note($0) }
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
                path: database, options: settings.options.leveldb, onlyIfSmaller: sizeToBeat != nil)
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
        var output = Output()
        var copier = StoreCopier(writesDataDirectory: false, keysPerTransaction: 1, reportsProgress: false)
        copier.leavesHeadroom = true
        try copier.run(from: source.makeCursor(), to: path, .leveldb, output: &output)
        return copier.liveData
    }

    private func copyRocksDB(_ source: SnapshotStore, to path: String, keepsTables: Bool) throws -> LiveData {
        let builder = try RocksDBBuilder(path: path, options: settings.options.rocksdb)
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
        let move = try ScratchMove(to: directory, through: scratch, shortage: shortage)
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
