import MonitorStore
import StoreCompaction
import SystemPackage
import SystemSupport
import ToolAdvice

/// The replacement of a database by its readable data, for `destructive-repair`.
///
/// The repair functions of LevelDB and RocksDB are not used: they accept records from a corrupt log, or drop a table because of
/// one corrupt block.
package struct SalvageInPlace {
    /// The old contents, with the list of their losses.
    package let source: SalvagedStore
    package let copier: StoreCopier
    /// The path at which the old database is kept.
    package let oldDatabase: String

    /// - Parameter name: the store as the operator has named it.
    package static func run(on directory: MonitorDirectory, name: String, options: StoreOptions) throws
        -> Self
    {
        let exchange = try StoreExchange(directory, by: directory.engine, reason: "repair")
        try refuseReadError(in: directory, name: name)
        let salvaged = try SalvagedStore(path: directory.database)
        var copier = StoreCopier(engine: directory.engine, options: options)
        try copier.run(from: salvaged.makeCursor(), to: exchange.newDatabase)
        try recordLosses(salvaged, of: directory, in: exchange.newDatabase, options: options)
        try DeferredStop.during(exchange.run)
        return Self(source: salvaged, copier: copier, oldDatabase: exchange.oldDatabase)
    }

    /// An I/O error says nothing about the data, so it is no reason to drop any without a question.
    private static func refuseReadError(in directory: MonitorDirectory, name: String) throws {
        do {
            try DatabaseDirectory.requireReadable(directory.database)
        } catch let error as StoreError where error.code == .ioError {
            throw StoreError(
                .inputOutput,
                "\(error); nothing was changed. Check the disk (dmesg); if the error lasts, run '\(ToolCommand.repair.on(name))'"
            )
        }
    }

    /// The record precedes the exchange, so that the store never lacks data without it.
    private static func recordLosses(
        _ salvaged: SalvagedStore, of original: MonitorDirectory, in copy: String, options: StoreOptions
    )
        throws
    {
        do {
            let database = try original.engine.open(copy, options: options)
            try RepairDoubts.record(salvaged.gaps, of: original, in: database)
        } catch {
            StoreExchange.discard(copy)
            throw error
        }
    }
}
