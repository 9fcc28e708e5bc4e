import ArgumentParser
import CephCommon
import CephEncoding
import DatabaseReader
import FoundationEssentials
import Glibc
import MonitorStore
import NIOCore
import StoreCheck
import StoreCompaction
import SystemSupport

/// `store-copy`: copies a data directory like ceph-monstore-tool, or a database like ceph-kvstore-tool.
struct StoreCopy: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "store-copy", abstract: "Copies all keys to a new store.",
        discussion: """
            If PATH is a data directory, the copy is a data directory with the keyring and the other \
            metadata files. If PATH is a store.db, only the database is copied. The monitor may be \
            running: the copy is a consistent snapshot.
            """)

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "a new path or an empty directory") var target: String
    @Argument(help: "keys per transaction") var keysPerTransaction: Int = 128
    @Argument(help: "leveldb or rocksdb (default: same as the source)") var backend: String?

    var recordsLosses: Bool { true }

    func validate() throws {
        if keysPerTransaction < 1 { throw ValidationError("invalid num_keys_per_tx: \(keysPerTransaction)") }
        if let backend, StoreEngine(rawValue: backend) == nil {
            throw ValidationError("invalid backend '\(backend)': expected leveldb or rocksdb")
        }
    }

    func run() throws {
        let directory = try store.directory
        let isDataDirectory = store.isDataDirectory(directory)
        var output = Output()
        let engine = backend.flatMap(StoreEngine.init) ?? settings.engineOfNew
        var copier = StoreCopier(
            engine: engine ?? directory.engine, options: settings.options,
            keysPerTransaction: keysPerTransaction)
        let cursor = try SnapshotStore(path: directory.database).makeCursor()
        try copier.copy(directory, cursor, isDataDirectory: isDataDirectory, to: target) {
            try output.line(line(for: $0, isDataDirectory: isDataDirectory))
        }
        copier.noteExpansion(of: isDataDirectory ? "\(target)/store.db" : target)
        try recordLosses(of: directory)
        try output.line(summary(of: copier.progress, isDataDirectory: isDataDirectory))
        try output.finish()
        let before = try store.sizeOnDisk()
        let after = try StoreArgument.size(of: isDataDirectory ? "\(target)/store.db" : target)
        Terminal.note("\(CephUnits.bytes(before)) before, \(CephUnits.bytes(after)) after")
    }

    private func recordLosses(of original: MonitorDirectory) throws {
        let losses = StoreChecker.SmallFiles(original).losses
        guard !losses.isEmpty else { return }
        for loss in losses { Terminal.note("warning: \(loss.sentence); the copy records that loss") }
        let copy = try MonitorDirectory(path: target).open(options: settings.options)
        try RepairDoubts.record([], of: original, in: copy)
    }

    /// Prints the progress like Ceph's tools.
    private func line(for progress: StoreCopier.Progress, isDataDirectory: Bool) -> String {
        let line = "copied \(progress.keys) keys so far (\(CephUnits.bytes(progress.bytes)))"
        return isDataDirectory ? line : "ts = \(CephNumber.general(progress.seconds, precision: 3))s, \(line)"
    }

    private func summary(of progress: StoreCopier.Progress, isDataDirectory: Bool) -> String {
        let keys = progress.keys
        let size = CephUnits.bytes(progress.bytes)
        let paths = "from '\(store.path)' to '\(target)'"
        // Ceph reports one transaction for every key of a data directory.
        if isDataDirectory {
            return "summary: copied \(keys) keys, using \(keys) transactions, totalling \(size)\n\(paths)"
        }
        return """
            summary:
              copied \(keys) keys
              used \(progress.transactions) transactions
              total size \(size)
              \(paths)
              duration \(Int(progress.seconds)) seconds
            """
    }
}

extension StoreArgument {
    /// Whether the user gave the data directory rather than the database in it.
    func isDataDirectory(_ directory: MonitorDirectory) -> Bool {
        directory.path.map { path.isSamePath(as: $0) } ?? false
    }
}

extension String {
    fileprivate func isSamePath(as other: String) -> Bool {
        FileSystem.resolved(self) == FileSystem.resolved(other)
    }
}

extension StoreArgument {
    /// Creates a data directory with an empty store.
    func create() throws {
        let directory = try MonitorDirectory.create(path: path, engine: settings.engineOfNew ?? .leveldb)
        var options = settings.options
        options.createIfMissing = true
        _ = try directory.open(options: options)
    }
}
