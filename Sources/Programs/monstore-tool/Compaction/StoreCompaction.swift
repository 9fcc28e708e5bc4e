import ByteText
import CephCommon
import CephEncoding
import MonitorStore
import SystemPackage
import SystemSupport

/// Compacts a closed store in the first way that fits its disk: as a copy next to the old files, in steps by the engine, or as a
/// copy through another disk.
///
/// A sorted copy writes each live key once, while the engine rewrites it once per level.
struct StoreCompaction {
    private static let reason = "compaction"

    private let directory: MonitorDirectory
    private let scratch: String?
    private let yes: Bool

    /// - Parameter scratch: a directory on another disk.
    /// - Parameter yes: whether the operator accepts a scratch directory that a reboot erases.
    init(_ directory: MonitorDirectory, scratch: String?, yes: Bool) {
        self.directory = directory
        self.scratch = scratch
        self.yes = yes
    }

    func run() throws {
        if directory.unfinishedMove != nil || directory.linkedScratchCopy != nil {
            try finishMove()
            try fits(removeLeftovers)
            return
        }
        try fits(removeLeftovers)
        if try fits(copyInPlace) == true { return }
        if try fits(compactInSteps) != nil { return }
        guard let scratch else { throw try shortage(live: liveBytes()) }
        try copy(through: scratch)
    }

    private var database: String { directory.database }

    private func finishMove() throws {
        let source = directory.unfinishedMove?.source ?? directory.linkedScratchCopy
        let move = try StoreMove(directory)
        if let source { Terminal.note("finishing the interrupted move from \(source)") }
        try DeferredStop.during(move.resume)
        guard let source, FileSystem.exists(source) else { return }
        Terminal.note("kept \(source): remove it once no copy of this data directory needs it")
    }

    /// Removes the databases that killed commands have left.
    private func removeLeftovers() throws {
        // An exchange locks the store, and removes unfinished new databases.
        let exchange = try StoreExchange(directory, by: directory.engine, reason: Self.reason)
        defer { extendLifetime(exchange) }
        StoreExchange.kept(of: directory, reason: Self.reason).forEach(StoreExchange.discard)
        // Earlier versions used this name for a link, or for a database that they had replaced.
        try? FileSystem.removeTree("\(database).moving")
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

    /// - Returns: false, with nothing changed, if the engine has to compact this store itself.
    private func copyInPlace() throws -> Bool {
        guard directory.engine == .rocksdb else {
            return try LevelDBStore.compactClosed(
                path: database, options: StoreSettings.shared.options.leveldb)
        }
        let exchange = try StoreExchange(directory, by: directory.engine, reason: Self.reason)
        // The engine works in place without a moment at which ceph-mon could not open the store.
        guard exchange.isAtomic else { return false }
        try copyLiveData(to: exchange.newDatabase)
        try DeferredStop.during {
            try exchange.run()
            StoreExchange.discard(exchange.oldDatabase)
        }
        return true
    }

    private func compactInSteps() throws {
        // Opening turns the logs into tables.
        let space = CompactionSpace(database: database)
        guard space.available > 0 else { throw SystemError("open", database, .noSpace) }
        try directory.open(options: StoreSettings.shared.options).compactWithinFreeSpace(from: nil, to: nil)
    }

    private func copyLiveData(to path: String) throws {
        var output = Output()
        var copier = StoreCopier(writesDataDirectory: false, keysPerTransaction: 16, reportsProgress: false)
        copier.headroom = CompactionSpace.headroom
        try Interruption.whileCatching {
            try copier.run(
                from: SnapshotStore(path: database).makeCursor(), to: path, directory.engine, output: &output)
        }
    }

    // MARK: Another disk

    private func copy(through scratch: String) throws {
        try confirmIfVolatile(scratch)
        let move = try StoreMove(directory)
        guard try fits(move.requireSpaceForRecord) != nil else {
            throw failure(
                "this file system cannot even overwrite a file; free a few MiB, and run compact again")
        }
        let holder = try FileSystem.makeTemporaryDirectory(
            prefix: "\(FileSystem.resolved(scratch) ?? scratch)/\(MoveRecord.scratchPrefix)")
        defer { if directory.unfinishedMove == nil { try? FileSystem.removeTree(holder) } }
        let copy = "\(holder)/store.db"
        try makeCopy(at: copy, fitting: move.spaceWithoutDatabase)
        for path in [copy, holder, scratch] { try FileSystem.syncDirectory(path) }
        Terminal.endProgress()
        Terminal.note(
            "moving the store through \(holder); if this is interrupted, keep that directory and run compact again"
        )
        try DeferredStop.during { try move.run(from: copy) }
    }

    private func makeCopy(at copy: String, fitting space: UInt64) throws {
        guard try fits({ try copyLiveData(to: copy) }) != nil else {
            throw failure(
                "\(FileSystem.parent(of: copy)) has too little space for \(CephUnits.bytes(try liveBytes())) of live data"
            )
        }
        let size = DatabaseDirectory.size(of: copy)
        guard size + CompactionSpace.headroom <= space else { throw try shortage(live: size) }
        // The old files are deleted before the copy has returned.
        try StoreComparison.run(SnapshotStore(path: database), SnapshotStore(path: copy))
    }

    /// For a moment the scratch directory has the only copy of the store.
    private func confirmIfVolatile(_ scratch: String) throws {
        guard !yes, try Self.isInMemory(scratch), try !Self.isInMemory(database),
            Confirmation.ask(
                "\(scratch) is in memory, so a reboot during the compaction would lose the store. Continue?")
                != .given
        else { return }
        throw ToolError(
            status: 1,
            description:
                "nothing changed: a reboot would erase \(scratch); choose a directory on a disk, or pass --yes"
        )
    }

    private static func isInMemory(_ path: String) throws -> Bool {
        let device = try FileStatus(of: path).identity.device
        return
            (FileSystem.contents(ofRegularFile: "/proc/self/mounts").map { String(cephBytes: $0).byteLines }
            ?? []).contains { line in
                let fields = line.split(separator: " ").map(String.init)
                return fields.count > 2 && ["tmpfs", "ramfs"].contains(fields[2])
                    && (try? FileStatus(of: fields[1]).identity.device) == device
            }
    }

    // MARK: Advice

    private func liveBytes() throws -> UInt64 {
        var bytes: UInt64 = 0
        try SnapshotStore(path: database).forEach { prefix, key, value in
            bytes += UInt64(prefix.count + key.count + value.count)
            return true
        }
        return min(bytes, DatabaseDirectory.size(of: database))
    }

    private func shortage(live: UInt64) throws -> ToolError {
        let (size, free) = (DatabaseDirectory.size(of: database), DiskSpace(of: database)?.free ?? 0)
        let facts =
            "the store has \(CephUnits.bytes(size)), of which \(CephUnits.bytes(live)) is live, and \(CephUnits.bytes(free)) is free"
        let path = Escape.shellWord(directory.path ?? database)
        guard scratch != nil || live + CompactionSpace.headroom > size + free else {
            return failure(
                "\(facts). Run `monstore-tool \(path) compact --scratch DIR`, with that much space on another disk"
            )
        }
        return failure(
            "\(facts), so it needs a larger disk. To move it: (1) monstore-tool \(path) store-copy NEW; "
                + "(2) mount --bind NEW \(path), also in /etc/fstab, or set mon_data = NEW; (3) start the monitor"
        )
    }

    private func failure(_ reason: String) -> ToolError {
        ToolError(
            status: 74,
            description: "cannot compact \(database): \(Errno.noSpace); no value was changed: \(reason)")
    }
}
