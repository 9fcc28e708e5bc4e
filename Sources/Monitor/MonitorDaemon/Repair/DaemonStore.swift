import Consensus
import DatabaseReader
import Monitor
import MonitorStore

/// The store that one run of the daemon works on: the monitor's own, or the copy that is to replace it.
final class DaemonStore {
    /// The outcome of the previous run in this process.
    enum Handover {
        case none
        /// The monitor cannot run on its store, for this reason.
        case corrupt(StoreError)
        /// A part of the store that the monitor has not needed is unreadable, for this reason.
        case partlyUnreadable(StoreError)
        /// The repair of a partly unreadable store made no progress, so the monitor runs on that store.
        case postponed(StoreError)
        /// The store was read completely after all, so the error has passed.
        case intact
        /// The store was replaced; this line goes to the cluster log.
        case repaired(String)
    }

    let database: GuardedStore
    /// Set if this run only copies a peer's store.
    let repair: SelfRepair?
    let handover: Handover
    /// The corruption that the start found in a table, if the monitor runs on its store until it has a permit to replace it.
    private(set) var badTable: StoreError?
    private let files: RepairFiles
    private let name: String

    init(_ configuration: DaemonConfiguration, after handover: Handover, log: FileLog) throws {
        (files, name) = (RepairFiles(directory: configuration.dataDirectory), configuration.id)
        self.handover = handover
        do {
            if case .corrupt(let cause) = handover { throw cause.asUnusable }
            if case .partlyUnreadable(let cause) = handover {
                throw StoreVerification.BadTable(cause: cause)
            }
            let tableTime =
                if case .postponed = handover { Duration.zero } else { StoreVerification.tableTime }
            let opened = try Self.openDespiteBadTable(configuration, files, tableTime: tableTime, log)
            (database, repair, badTable) = (opened.store, nil, opened.badTable)
        } catch let error as StoreVerification.BadTable {
            let repair = try SelfRepair(
                of: configuration, cause: error.cause, canGoBack: !configuration.commandLine.forceSync)
            (database, self.repair) = (repair.store, repair)
        } catch let error as StoreError where error.kind == .corruption {
            let repair = try SelfRepair(of: configuration, cause: error, canGoBack: false)
            (database, self.repair) = (repair.store, repair)
        }
    }

    /// The quorum may need this monitor, and other stores may have bad tables too, so the repair waits for a permit.
    private static func openDespiteBadTable(
        _ configuration: DaemonConfiguration, _ files: RepairFiles, tableTime: Duration, _ log: FileLog
    )
        throws -> (store: GuardedStore, badTable: StoreError?)
    {
        do {
            return (try open(configuration, files, tableTime: tableTime, log), nil)
        } catch let error as StoreVerification.BadTable
            where !configuration.commandLine.forceSync
        {
            // An engine may refuse to open a store with that table, and a rewrite needs every block. The monitor then has no
            // store to go back to.
            guard let store = try? open(configuration, files, tableTime: .zero, log) else {
                throw error.cause.asUnusable
            }
            return (store, error.cause)
        }
    }

    private static func open(
        _ configuration: DaemonConfiguration, _ files: RepairFiles, tableTime: Duration, _ log: FileLog
    ) throws -> GuardedStore {
        try files.finishReplacement()
        let sequence: UInt64?
        switch try StartSteps(configuration: configuration).verifyStore(tableTime: tableTime) {
        case .intact(let last): sequence = last
        case .unsyncedTail(let hole, let directory):
            log.note(try StoreVerification.trim(at: hole, of: directory, in: files.directory))
            sequence = try StoreVerification.run(on: directory, in: files.directory, tableTime: tableTime)
        }
        // Without a record of its synced writes, the store comes from ceph-mon.
        if SyncedWrites(in: files.directory, database: files.database) == nil,
            (try? SnapshotStore(path: files.database))?.snapshot.hasOnlyObsoleteLogs == true
        {
            log.note(
                "the newest write-ahead log is absent; unless the last start failed early, the last commits are lost",
                level: -1)
        }
        let database = try StoreTasks.open(configuration) { log.note($0, level: -1) }
        try files.restoreBackendFile()
        let witness = sequence.flatMap { verified in
            // Opening may have rewritten a RocksDB database, which starts its sequence numbers again.
            let current = (database as? RocksDBStore)?.lastSequence ?? verified
            return SyncWitness(in: files.directory, database: database.path, sequence: current)
        }
        return GuardedStore(database, witness: witness)
    }

    /// Closes the store after the monitor has stopped.
    /// - Parameter change: what the monitor asked for when it stopped.
    /// - Parameter fault: the unreadable part of the store that the monitor knew of.
    /// - Parameter isStopping: whether the process has been asked to exit.
    /// - Returns: the start of the next run; nil if the process is to exit.
    func close(for change: StoreChange?, fault: StoreError?, isStopping: () -> Bool) async throws -> Handover?
    {
        let corruption = database.corruption ?? (repair == nil ? nil : database.compactionFault)
        if change == .diverged { try files.noteDivergence() }
        guard repair != nil || change != nil || corruption != nil else { return nil }
        guard await database.close(isStopping: isStopping) else {
            if isStopping() { return nil }
            throw UsageError(
                "cannot close \(database.path) for self-repair: it is still in use; start the monitor again")
        }
        if change == .partlyUnreadable, corruption == nil {
            return fault.map(Handover.partlyUnreadable) ?? .intact
        }
        guard let repair else { return .corrupt(corruption ?? files.divergence) }
        if change == .rebuilt, corruption == nil { return .repaired(try repair.finish(for: name)) }
        repair.abandon()
        if repair.hasFoundStoreIntact { return .intact }
        if change == .abandoned { return .postponed(repair.cause) }
        guard let corruption else { return nil }
        throw UsageError("self-repair failed: the new copy is corrupt too: \(corruption); replace the disk")
    }
}
