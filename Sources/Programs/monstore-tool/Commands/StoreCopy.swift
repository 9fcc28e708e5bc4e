import ArgumentParser
import CephCommon
import CephEncoding
import DatabaseReader
import FoundationEssentials
import Glibc
import MonitorStore
import NIOCore
import StoreCheck
import SystemSupport

/// `store-copy`: copies a data directory like ceph-monstore-tool, or a database like ceph-kvstore-tool.
struct StoreCopy: ParsableCommand, StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "store-copy", abstract: "Copies all keys to a new store.",
        discussion: """
            If PATH is a data directory, the copy is a data directory with the keyring and the other \
            metadata files. If PATH is a store.db, only the database is copied. The monitor may be \
            running: the copy is a consistent snapshot.
            """)

    @OptionGroup var store: StoreArgument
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
        let engine = backend.flatMap(StoreEngine.init) ?? StoreSettings.shared.engineOfNew
        let copy = try Self.copy(
            directory, SnapshotStore(path: directory.database).makeCursor(), isDataDirectory: isDataDirectory,
            to: target,
            engine ?? directory.engine, keysPerTransaction: keysPerTransaction, output: &output)
        try recordLosses(of: directory)
        try copy.summarize(from: store.path, to: target, output: &output)
        try output.finish()
        let before = try store.sizeOnDisk()
        let after = try StoreArgument.size(of: isDataDirectory ? "\(target)/store.db" : target)
        Terminal.note("\(CephUnits.bytes(before)) before, \(CephUnits.bytes(after)) after")
    }

    private func recordLosses(of original: MonitorDirectory) throws {
        let losses = StoreChecker.SmallFiles(original).losses
        guard !losses.isEmpty else { return }
        for loss in losses { Terminal.note("warning: \(loss.sentence); the copy records that loss") }
        let copy = try MonitorDirectory(path: target).open(options: StoreSettings.shared.options)
        try RepairDoubts.record([], of: original, in: copy)
    }

    /// Copies a data directory or only a database, and syncs the copy to disk.
    @discardableResult
    static func copy(
        _ directory: MonitorDirectory, _ cursor: any StoreCursor, isDataDirectory: Bool, to target: String,
        _ engine: StoreEngine, keysPerTransaction: Int = 128, reportsProgress: Bool = true,
        output: inout Output
    ) throws -> StoreCopier {
        var copy = StoreCopier(
            writesDataDirectory: isDataDirectory, keysPerTransaction: keysPerTransaction,
            reportsProgress: reportsProgress)
        // The copy has the cluster's keys, and lacks the directories that protect the original.
        let mask = umask(0o077)
        defer { umask(mask) }
        try Interruption.whileCatching {
            if isDataDirectory, let source = directory.path {
                try copyDataDirectory(source, cursor, to: target, engine, &copy, &output)
            } else {
                try copy.run(from: cursor, to: target, engine, output: &output)
            }
        }
        try copyAccess(of: directory, to: target, isDataDirectory: isDataDirectory)
        try MonitorDirectory.sync(path: target)
        copy.liveData.noteExpansion(of: isDataDirectory ? "\(target)/store.db" : target, engine: engine)
        return copy
    }

    private static func copyAccess(of directory: MonitorDirectory, to target: String, isDataDirectory: Bool)
        throws
    {
        let access = try StoreAccess(ofDatabase: directory.database)
        guard isDataDirectory, let source = directory.path else {
            try access.apply(toDatabase: target)
            return try StoreAccess.copy(from: directory.database, to: target, isOutermost: true)
        }
        try access.apply(toDatabase: "\(target)/store.db")
        for name in MonitorDirectory.smallFiles where FileSystem.exists("\(source)/\(name)") {
            try StoreAccess.copy(from: "\(source)/\(name)", to: "\(target)/\(name)")
        }
        try StoreAccess.copy(from: source, to: target, isOutermost: true)
    }

    /// Copies a data directory. A failed copy is removed, because it could be mistaken for a complete store.
    private static func copyDataDirectory(
        _ source: String, _ cursor: any StoreCursor, to target: String, _ engine: StoreEngine,
        _ copy: inout StoreCopier, _ output: inout Output
    ) throws {
        let existed = FileSystem.exists(target)
        let made = try MonitorDirectory.create(path: target, engine: engine)
        do {
            // The metadata files come first, because the directory counts as a store once it has a database.
            try copySmallFiles(from: source, to: target)
            try copy.run(from: cursor, to: made.database, engine, output: &output)
        } catch {
            made.discard(keepingFolder: existed)
            throw error
        }
    }

    private static func copySmallFiles(from source: String, to target: String) throws {
        let limit = 1 << 20
        // The copy may use a different engine.
        let names = MonitorDirectory.smallFiles.filter { $0 != "kv_backend" }
        for name in names where FileSystem.exists("\(source)/\(name)") {
            let path = "\(source)/\(name)"
            guard let bytes = contentsIfReadable(of: path, limit: limit) else {
                throw SystemError("read", path, .last)
            }
            guard bytes.count < limit else { throw SystemError("read", path, .fileTooLarge) }
            try FileSystem.write(bytes, to: "\(target)/\(name)", mode: 0o600)
        }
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
    static func create(at path: String) throws {
        let settings = StoreSettings.shared
        let directory = try MonitorDirectory.create(path: path, engine: settings.engineOfNew ?? .leveldb)
        var options = settings.options
        options.createIfMissing = true
        _ = try directory.open(options: options)
    }
}

/// Copies keys, and reports the progress like Ceph's tools.
struct StoreCopier {
    let writesDataDirectory: Bool
    let keysPerTransaction: Int
    let reportsProgress: Bool
    /// Whether the copy stops before it fills its disk.
    var leavesHeadroom = false
    private(set) var liveData = LiveData()
    private var keys: UInt64 = 0
    private var bytes: UInt64 = 0
    private var transactions: UInt64 = 0
    private let began = ContinuousClock.now

    init(writesDataDirectory: Bool, keysPerTransaction: Int, reportsProgress: Bool) {
        self.writesDataDirectory = writesDataDirectory
        self.keysPerTransaction = keysPerTransaction
        self.reportsProgress = reportsProgress
    }

    /// The number and size of the copied keys.
    var extent: String { "\(keys) keys (\(CephUnits.bytes(bytes)))" }

    private var seconds: Double { (ContinuousClock.now - began) / .seconds(1) }

    mutating func run(
        from cursor: any StoreCursor, to database: String, _ engine: StoreEngine, output: inout Output
    ) throws {
        let builder = try engine.build(database, options: StoreSettings.shared.options)
        var nextCheck: UInt64 = 0
        try cursor.seekToFirst()
        repeat {
            try Interruption.check()
            if leavesHeadroom, bytes >= nextCheck {
                try Self.requireHeadroom(for: database)
                nextCheck = bytes + 1 << 20
            }
            var count = 0
            while cursor.isValid && count < keysPerTransaction {
                let (key, value) = (cursor.rawKey, cursor.rawValue)
                try builder.put(key, value)
                liveData.add(key, value)
                bytes += UInt64(value.count)
                count += 1
                try cursor.next()
            }
            if !cursor.isValid { try builder.finish() }
            keys += UInt64(count)
            transactions += 1
            try report(to: &output)
        } while cursor.isValid
    }

    /// Fails if the disk of a new database is nearly full.
    static func requireHeadroom(for database: String) throws {
        let available = try FileSystemSpace(of: FileSystem.parent(of: database)).available
        guard available >= CompactionSpace.headroom else { throw SystemError("write", database, .noSpace) }
    }

    private func report(to output: inout Output) throws {
        guard reportsProgress else { return }
        let size = CephUnits.bytes(bytes)
        if writesDataDirectory {
            try output.line("copied \(keys) keys so far (\(size))")
        } else {
            try output.line(
                "ts = \(CephNumber.general(seconds, precision: 3))s, copied \(keys) keys so far (\(size))")
        }
    }

    func summarize(from source: String, to target: String, output: inout Output) throws {
        let size = CephUnits.bytes(bytes)
        if writesDataDirectory {
            // Ceph reports one transaction for every key here.
            try output.line("summary: copied \(keys) keys, using \(keys) transactions, totalling \(size)")
            try output.line("from '\(source)' to '\(target)'")
        } else {
            try output.line("summary:\n  copied \(keys) keys\n  used \(transactions) transactions")
            try output.line(
                "  total size \(size)\n  from '\(source)' to '\(target)'\n  duration \(Int(seconds)) seconds")
        }
    }
}
