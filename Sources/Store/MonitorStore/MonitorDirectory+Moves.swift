import ByteText
import SystemSupport

/// The states in which a store is not in its data directory.
extension MonitorDirectory {
    /// The record of a move that was interrupted or is in progress. No program can open the store meanwhile.
    package var unfinishedMove: MoveRecord? { MoveRecord(in: database) }

    /// Refuses a data directory whose `store.db` is a link that leads nowhere. Its store may only be unmounted.
    package static func refuseDanglingLink(in path: String) throws {
        let database = "\(path)/store.db"
        guard !FileSystem.exists(database), let target = FileSystem.linkTarget(of: database) else { return }
        throw StoreError(
            .notAStore,
            "\(database) is a link to \(target), which cannot be read: mount that directory. If it is lost, remove the "
                + "link, and redeploy this monitor")
    }

    /// Makes `kv_backend` name an engine, if this is a data directory.
    func setBackend(_ engine: StoreEngine) throws {
        guard let path, backend != engine.rawValue else { return }
        try writeBackend(engine, to: "\(path)/kv_backend")
    }

    /// Writes an engine's name durably, with the mode of `kv_backend` and the owner of the store.
    func writeBackend(_ engine: StoreEngine, to file: String) throws {
        let mode = path.flatMap { try? FileStatus(of: "\($0)/kv_backend").mode } ?? 0o600
        try StoreAccess(ofDatabase: database).replace(
            file, with: Array("\(engine.rawValue)\n".utf8), mode: mode)
    }
}
