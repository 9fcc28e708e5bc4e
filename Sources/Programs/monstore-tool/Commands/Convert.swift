import ArgumentParser
import CephCommon
import CephEncoding
import ClusterRecovery
import FoundationEssentials
import MonitorStore
import StoreCompaction
import SystemSupport
import ToolAdvice

/// `convert`
struct Convert: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "convert",
        abstract: "Converts a store between LevelDB and RocksDB. Ceph 17 and later require RocksDB.",
        discussion: """
            Stop the monitor first. Every key and value is verified before the new store replaces the old \
            one, which is kept as store.db.before-conversion-N. With --into, the monitor may be running: \
            the copy is a consistent snapshot.

            An interrupted conversion leaves a complete store. Run the command again.
            """)

    @OptionGroup var operand: StoreDirectory
    @Option(help: ArgumentHelp("rocksdb or leveldb", valueName: "engine")) var to: String
    @Option(
        help: ArgumentHelp("write a new data directory and leave the store unchanged", valueName: "dir"))
    var into: String?
    @Flag(help: "with --into: continue even if local OSDs have newer osdmaps and would delete pools")
    var yes = false

    func validate() throws {
        guard StoreEngine(rawValue: to) != nil else {
            throw ValidationError("invalid --to '\(to)': expected rocksdb or leveldb")
        }
    }

    func run() throws {
        let directory = try store.directory
        let engine = StoreEngine(rawValue: to) ?? .rocksdb
        guard directory.engine != engine || into != nil else {
            throw ToolError(.usage, "\(store.path) is already a \(engine.name) store")
        }
        var output = Output()
        if let into {
            try convert(directory, into: into, engine, &output)
        } else {
            try convertInPlace(directory, engine, &output)
        }
        try NextSteps(engine: engine, minMonRelease: directory.minMonRelease).write(to: &output)
        try output.finish()
    }

    private func convert(
        _ directory: MonitorDirectory, into target: String, _ engine: StoreEngine, _ output: inout Output
    ) throws {
        let isDataDirectory = store.isDataDirectory(directory)
        try StoreAge.refuseOld(directory.database, unless: yes)
        // The copy and the verification share one snapshot, because the monitor may be running.
        let reader = try SnapshotStore(path: directory.database)
        var copier = StoreCopier(engine: engine, options: settings.options)
        try copier.copy(directory, reader.makeCursor(), isDataDirectory: isDataDirectory, to: target)
        let database = isDataDirectory ? "\(target)/store.db" : target
        copier.noteExpansion(of: database)
        try StoreComparison.run(reader, SnapshotStore(path: database))
        try output.line("\(copier.extent) converted and verified: \(target) is a \(engine.name) store")
        try output.line(
            "warning: if the cluster keeps running, do not start this copy as its only monitor "
                + "later: OSDs would delete pools created after the copy. Use `\(ToolCommand.recover)`, "
                + "which imports the OSDs' newer maps")
    }

    private func convertInPlace(
        _ directory: MonitorDirectory, _ engine: StoreEngine, _ output: inout Output
    ) throws {
        let exchange = try StoreExchange(directory, by: engine)
        let reader = try SnapshotStore(path: directory.database)
        var copier = StoreCopier(engine: engine, options: settings.options)
        try Interruption.whileCatching {
            try copier.run(from: reader.makeCursor(), to: exchange.newDatabase)
        }
        try StoreComparison.run(reader, SnapshotStore(path: exchange.newDatabase))
        try DeferredStop.during(exchange.run)
        copier.noteExpansion(of: directory.database)
        try output.line(
            "\(copier.extent) converted and verified: \(store.path) is now a \(engine.name) store")
        let size = try StoreArgument.size(of: exchange.oldDatabase)
        try output.line(
            "old store kept at \(exchange.oldDatabase) (\(CephUnits.bytes(size))); remove it "
                + "after a monitor has run on the new one")
    }
}

/// The releases that start on a converted store, and the order in which to upgrade a cluster.
struct NextSteps {
    let engine: StoreEngine
    /// The contents of `min_mon_release`: a release name, or a number before Ceph 15.
    let minMonRelease: String?

    /// The releases whose ceph-mon can open the store: its own and the next two (`can_upgrade_from`).
    var releases: [CephRelease] {
        let known = engine == .leveldb ? 4...16 : 12...20
        guard let oldest else { return [] }
        return (oldest...oldest + 2).filter { known.contains(Int($0)) }.map(CephRelease.init)
    }

    private var oldest: UInt8? {
        minMonRelease.flatMap { CephRelease(name: $0)?.rawValue ?? UInt8($0) }.flatMap {
            (1...100).contains($0) ? $0 : nil
        }
    }

    func write(to output: inout Output) throws {
        let names = releases.map { "\($0.name) (\($0.rawValue))" }
        if let minMonRelease, oldest != nil, names.isEmpty {
            return try output.line(
                "next: no ceph-mon can open this store: it requires \(minMonRelease), and "
                    + "pacific (16) was the last release with LevelDB")
        }
        if names.isEmpty {
            try output.line(
                "next: start a monitor on the store (its release is unknown: min_mon_release is "
                    + "missing or invalid)")
        } else {
            try output.line("next: ceph-mon of \(names.joined(separator: ", ")) can open this store")
        }
        if engine == .rocksdb, let newest = releases.last, newest < .quincy {
            try output.line("upgrade all monitors to \(newest.name) before you upgrade to 17 or later")
        }
        try output.line(
            "upgrade one monitor at a time and wait for quorum after each; then upgrade "
                + "managers, OSDs and MDSs")
    }
}
