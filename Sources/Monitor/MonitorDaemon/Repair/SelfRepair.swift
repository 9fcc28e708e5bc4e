import CephCluster
import CephCommon
import CephEncoding
import Monitor
import MonitorStore
import NIOConcurrencyHelpers

/// One attempt to replace a corrupt store. The corrupt store stays unchanged, and locked, until the copy is complete.
final class SelfRepair {
    /// A disk that corrupts one store after the other needs an operator, and the kept stores would fill it.
    private static let mostKeptStores = 3

    /// The corruption or the read error.
    let cause: StoreError
    /// Whether the monitor could run on the corrupt store.
    let canGoBack: Bool
    private let isIntact = NIOLockedValueBox(false)
    /// The empty store that receives the copy.
    let store: GuardedStore
    private let files: RepairFiles
    private let exchange: StoreExchange

    /// - Throws: ``UsageError`` with the cause and the operator's next step, if this monitor cannot repair itself.
    init(of configuration: DaemonConfiguration, cause: StoreError, canGoBack: Bool) throws {
        self.canGoBack = canGoBack
        let files = RepairFiles(directory: configuration.dataDirectory)
        let monmap = try Self.monMap(for: configuration, files) { obstacle in
            UsageError(
                "the store in \(files.directory) \(cause.verdict): \(cause). Self-repair is not possible: \(obstacle). "
                    + "The store was not replaced; \(StoreAdvice(directory: files.directory).repair(after: cause))"
            )
        }
        exchange = try files.beginExchange()
        var options = StoreOptions(configuration.options)
        options.createIfMissing = true
        let empty = try MonitorDirectory(path: files.directory).engine.open(
            exchange.newDatabase, options: options)
        try empty.apply(Monitor.storeToRebuild(monmap), sync: true)
        self.cause = cause
        self.files = files
        store = GuardedStore(empty, witness: nil)
    }

    static func isPossible(_ configuration: DaemonConfiguration, _ files: RepairFiles) -> Bool {
        (try? monMap(for: configuration, files) { UsageError($0) }) != nil
    }

    private static func monMap(
        for configuration: DaemonConfiguration, _ files: RepairFiles, refusal: (String) -> UsageError
    ) throws -> MonMap {
        let options = configuration.options
        let isEnabled =
            options.isSet(.mon_self_repair) ? options.bool(.mon_self_repair) : !files.isTurnedOff
        guard isEnabled || configuration.commandLine.forceSync else {
            throw refusal("mon_self_repair is off")
        }
        let liveBytes = LiveDataSize(database: files.database).measure
        if let obstacle = obstacle(in: files, liveBytes: liveBytes) { throw refusal(obstacle) }
        guard let monmap = files.monMap() else { throw refusal("no monmap can be read") }
        guard monmap.count > monmap.majority else {
            throw refusal("it needs a quorum of other monitors, and the monmap has only \(monmap.count)")
        }
        return monmap
    }

    /// Why the disk cannot take another copy; nil if it can.
    /// - Parameter liveBytes: called only if a copy as large as the store's files would not fit.
    static func obstacle(in files: RepairFiles, liveBytes: () -> UInt64) -> String? {
        guard files.keptStores.count < mostKeptStores else {
            return "the store was replaced \(mostKeptStores) times already; check the disk, then remove "
                + files.keptStores.joined(separator: ", ")
        }
        var stats = DataStats(dataDirectory: files.directory, at: .zero)
        // The copy is made on the disk of `store.db`, which may be a link or a mount point.
        if let space = DiskSpace(of: files.database) {
            stats.bytesTotal = space.total
            stats.bytesAvailable = space.free
        }
        stats.bytesAvailable &+= files.incomingSize
        guard lackOfSpace(stats, in: files.directory) != nil else { return nil }
        stats.storeStats.bytesTotal = min(stats.storeStats.bytesTotal, liveBytes())
        return lackOfSpace(stats, in: files.directory)
    }

    /// A copy needs space for its compactions too, and must leave the 5 % without which a monitor does not start.
    static func lackOfSpace(_ stats: DataStats, in directory: String) -> String? {
        let size = stats.storeStats.bytesTotal
        let needed = size &+ size / 2 &+ max(stats.bytesTotal / 20, 32 << 20)
        guard stats.bytesTotal > 0, stats.bytesAvailable < needed else { return nil }
        return
            "a copy needs \(CephUnits.bytes(needed)) of free space in \(directory), which has \(CephUnits.bytes(stats.bytesAvailable))"
    }

    var hasFoundStoreIntact: Bool { isIntact.withLockedValue { $0 } }

    /// Reads the whole old store again, on any thread, and returns whether it is intact. Read errors may pass, and they may
    /// have hit so many monitors that none can copy a store.
    var verification: @Sendable () -> Bool {
        { [files, isIntact] in
            guard !files.hasDiverged, let directory = try? MonitorDirectory(path: files.directory),
                (try? StoreVerification.run(
                    on: directory, in: files.directory, tableTime: .seconds(Int32.max))) != nil
            else { return false }
            isIntact.withLockedValue { $0 = true }
            return true
        }
    }

    /// Advice for the operator while this monitor waits for a quorum.
    var advice: String { "stop this monitor and \(StoreAdvice(directory: files.directory).repair)" }

    /// Replaces the corrupt store. The copy must be complete and closed.
    /// - Returns: a line for the cluster log.
    func finish(for name: String) throws -> String {
        try exchange.run()
        files.divergedNote.remove()
        return "mon.\(name) replaced its corrupt store with a copy from the quorum, and keeps the old one in "
            + "\(exchange.oldDatabase); the cause was: \(cause)"
    }

    /// Removes an incomplete copy, which must be closed.
    func abandon() { StoreExchange.discard(exchange.newDatabase) }
}
