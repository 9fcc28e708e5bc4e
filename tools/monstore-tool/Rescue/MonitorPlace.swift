import FoundationEssentials
import Glibc
import MonitorStore
import StoreAnalysis

/// The data folder in which a recovered monitor will run. Whatever lies there besides the store stays: an orchestrator's
/// files, the keyring.
struct MonitorPlace {
    let path: String
    private let directory: MonitorDirectory?

    init(path: String) {
        self.path = path
        directory = try? MonitorDirectory(path: path)
    }

    /// Stores from before earlier recoveries: they may have what the present one lacks.
    var earlier: [String] { directory.map { StoreExchange.kept(of: $0, reason: "recovery") } ?? [] }

    /// Makes the new store, and puts it in the old one's place.
    /// - Returns: where the old one is now; nil if there was none.
    func write(_ folder: RescuedFolder, _ rescue: Rescue) throws -> String? {
        let wanted = StoreSettings.shared.engineOfNew
        if let directory {
            let engine = wanted ?? directory.engine
            let exchange = try StoreExchange(directory, by: engine, reason: "recovery")
            do {
                try RescuedFolder.fill(exchange.newDatabase, engine, rescue)
            } catch {
                StoreExchange.discard(exchange.newDatabase)
                throw error
            }
            try exchange.run()
            try folder.writeFiles(rescue, to: path, keepingKeyring: true)
            return exchange.oldDatabase
        }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        guard !names.isEmpty else {
            try folder.write(rescue, engine: wanted ?? .rocksdb)
            return nil
        }
        // The store alone is gone.
        let other = RescuedFolder(
            path: "\(path).recovered", monitorKey: folder.monitorKey,
            keepsAdministratorKey: folder.keepsAdministratorKey)
        try? FileManager.default.removeItem(atPath: other.path)
        try other.write(rescue, engine: wanted ?? .rocksdb)
        // With store.db it is a store, so that comes last.
        let made = try FileManager.default.contentsOfDirectory(atPath: other.path).sorted {
            ($0 == "store.db" ? 1 : 0, $0) < ($1 == "store.db" ? 1 : 0, $1)
        }
        for name in made where name != "keyring" || !names.contains(name) {
            guard rename("\(other.path)/\(name)", "\(path)/\(name)") == 0 else {
                throw ToolError.file("\(path)/\(name)")
            }
        }
        try? FileManager.default.removeItem(atPath: other.path)
        try MonitorDirectory.sync(path: path)
        return nil
    }

    /// The old store comes back, if nobody can have seen anything of the new one.
    func putBack() throws {
        guard let directory, let kept = earlier.last else {
            throw ToolError.notFound("no store from before a recovery is kept in \(path)")
        }
        if let holder = try StoreHolder.find(of: directory.database) {
            throw ToolError(status: 75, description: "\(path) is open in \(holder); stop it first")
        }
        let store = try SnapshotStore(path: directory.database)
        guard try store.version("paxos", "first_committed") == store.version("paxos", "last_committed") else {
            throw ToolError(
                status: 1,
                description:
                    "the new monitor has committed changes, and OSDs may have seen them, so the old store must not start "
                    + "again. To start over: monstore-tool recover, which reads both")
        }
        StoreExchange.discard(try StoreExchange.putBack(kept, in: directory))
        print("\(directory.database) is as it was before the recovery")
    }
}
