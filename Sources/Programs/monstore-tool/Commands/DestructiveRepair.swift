import ArgumentParser
import MonitorStore
import StoreCheck
import StoreCompaction
import SystemPackage
import SystemSupport
import ToolAdvice

/// `destructive-repair`
struct DestructiveRepair: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "destructive-repair",
        abstract: "Rewrites a corrupt database with the data that is still readable. Prefer 'repair'.",
        discussion: """
            Keys in corrupt parts of the files are lost or revert to older values, and 'check' reports that \
            from then on. The old database is kept as store.db.before-repair-N. To undo the command, replace the files of store.db with the kept ones. \
            'repair' recovers more, and writes to a copy.
            """)

    @OptionGroup var operand: StoreDirectory
    @OptionGroup var format: FormatOption

    var recordsLosses: Bool { true }

    func run() throws {
        let directory = try store.directory
        let before = try store.sizeOnDisk()
        // The repair functions of LevelDB and RocksDB are not used: they accept records from a corrupt log,
        // or drop a table because of one corrupt block.
        let exchange = try StoreExchange(directory, by: directory.engine, reason: "repair")
        try refuseReadError(in: directory)
        let salvaged = try SalvagedStore(path: directory.database)
        var copier = StoreCopier(engine: directory.engine, options: settings.options)
        try copier.run(
            from: salvaged.makeCursor(), to: exchange.newDatabase)
        try recordLosses(salvaged, of: directory, in: exchange.newDatabase)
        try DeferredStop.during(exchange.run)
        copier.noteExpansion(of: directory.database)
        for part in salvaged.lostParts { Terminal.note("corrupt: \(part)") }
        for key in salvaged.lostKeys { Terminal.note("lost or outdated: \(key)") }
        Terminal.note("old database kept at \(exchange.oldDatabase)")
        let report = SizeReport(
            command: "destructive-repair", before: before, after: try store.sizeOnDisk(), seconds: 0,
            path: directory.database)
        try report.write(format, heading: "destructive-repair completed without reporting an error")
    }

    /// An I/O error says nothing about the data, so it is no reason to drop any without a question.
    private func refuseReadError(in directory: MonitorDirectory) throws {
        do {
            try DatabaseDirectory.requireReadable(directory.database)
        } catch let error as StoreError where error.code == .ioError {
            throw StoreError(
                .inputOutput,
                "\(error); nothing was changed. Check the disk (dmesg); if the error lasts, run '\(ToolCommand.repair.on(store.path))'"
            )
        }
    }

    /// The record precedes the exchange, so that the store never lacks data without it.
    private func recordLosses(_ salvaged: SalvagedStore, of original: MonitorDirectory, in copy: String)
        throws
    {
        do {
            let database = try original.engine.open(copy, options: settings.options)
            try RepairDoubts.record(salvaged.gaps, of: original, in: database)
        } catch {
            StoreExchange.discard(copy)
            throw error
        }
    }
}
