import CephTypes
import LevelDBWriter
import Monitor
import MonitorStore

/// One attempt to replace a corrupt store. The corrupt store stays unchanged, and locked, until the copy is complete.
final class SelfRepair {
    /// A disk that corrupts one store after the other needs an operator, and the kept stores would fill it.
    private static let mostKeptStores = 3

    /// A description of the corruption.
    let cause: String
    /// The empty store that receives the copy.
    let store: GuardedStore
    private let files: RepairFiles
    private let lock: DatabaseLock

    /// - Throws: ``UsageError`` with the cause and the operator's next step, if this monitor cannot repair itself.
    init(of configuration: DaemonConfiguration, cause: String) throws {
        let files = RepairFiles(directory: configuration.dataDirectory)
        let monmap = try Self.monMap(for: configuration, files) { obstacle in
            UsageError(
                "the store in \(files.directory) is corrupt: \(cause). Self-repair is not possible: \(obstacle). "
                    + "Nothing was changed; \(Self.advice(files))")
        }
        guard let lock = try DatabaseLock.take(files.database) else {
            throw StoreError(
                .locked, "cannot repair \(files.database): another process has it open; stop it first")
        }
        DatabaseDirectory.remove(files.incoming)
        var options = StoreOptions(configuration.options)
        options.createIfMissing = true
        let empty = try MonitorDirectory(path: files.directory).engine.open(files.incoming, options: options)
        try empty.apply(Monitor.storeToRebuild(monmap), sync: true)
        (self.cause, self.files, self.lock, store) = (cause, files, lock, GuardedStore(empty, witness: nil))
    }

    private static func monMap(
        for configuration: DaemonConfiguration, _ files: RepairFiles, refusal: (String) -> UsageError
    ) throws -> MonMap {
        let options = configuration.options
        let isEnabled =
            options.isSet("mon_self_repair") ? options.bool("mon_self_repair") : !files.isTurnedOff
        guard isEnabled || configuration.commandLine.forceSync else {
            throw refusal("mon_self_repair is off")
        }
        guard files.keptStores.count < mostKeptStores else {
            throw refusal(
                "the store was replaced \(mostKeptStores) times already; check the disk, then remove "
                    + files.keptStores.joined(separator: ", "))
        }
        guard let monmap = files.monMap() else { throw refusal("no monmap can be read") }
        guard monmap.count > monmap.majority else {
            throw refusal("it needs a quorum of other monitors, and the monmap has only \(monmap.count)")
        }
        return monmap
    }

    private static func advice(_ files: RepairFiles) -> String {
        "run 'monstore-tool \(files.directory) check', then 'monstore-tool \(files.directory) repair'"
    }

    /// Advice for the operator while this monitor waits for a quorum.
    var advice: String { "stop this monitor and \(Self.advice(files))" }

    /// Replaces the corrupt store. The copy must be complete and closed.
    /// - Returns: a line for the cluster log.
    func finish(for name: String) throws -> String {
        "mon.\(name) replaced its corrupt store with a copy from the quorum, and keeps the old one in "
            + "\(try files.replaceStore()); the cause was: \(cause)"
    }

    /// Removes an incomplete copy, which must be closed.
    func abandon() { DatabaseDirectory.remove(files.incoming) }
}
