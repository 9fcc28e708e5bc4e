import MonitorStore
import StoreAnalysis
import SystemSupport

/// Puts a repaired copy in the place of its original.
struct RepairedCopy {
    let copy: MonitorDirectory
    let original: MonitorDirectory
    /// Whether the operator accepts the loss of commits that only the original has.
    let acceptsLoss: Bool

    /// - Returns: the directory that keeps the old database, and the old versions of the files that have changed.
    func install() throws -> String {
        try refuseUnfitCopy()
        let engine = DatabaseDirectory.engine(of: copy.database) ?? copy.engine
        let exchange = try StoreExchange(
            original, by: engine, newSuffix: "converting", keptSuffix: "before-repair")
        try exchange.linkTables(of: copy.database)
        let stop = DeferredStop(yieldsToSecondSignal: false)
        defer { stop.end() }
        try exchange.run()
        if let source = copy.path, let target = original.path {
            for name in MonitorDirectory.smallFiles where name != "kv_backend" {
                try install(
                    "\(source)/\(name)", as: "\(target)/\(name)", keepingAs: "\(exchange.oldDatabase)/\(name)"
                )
            }
        }
        return exchange.oldDatabase
    }

    private func refuseUnfitCopy() throws {
        func refusal(_ reason: String) -> ToolError {
            ToolError(
                status: 64,
                description: "cannot use \(copy.path ?? copy.database): \(reason); nothing was changed")
        }
        if let holder = try StoreHolder.find(of: copy.database) { throw refusal("it is in use by \(holder)") }
        guard FileSystem.resolved(copy.database) != FileSystem.resolved(original.database) else {
            throw refusal("it is the store itself; give the copy that 'repair' has written")
        }
        guard try CheckReport(of: copy).isStartable else { throw refusal("a monitor cannot start on it") }
        let old = try? SnapshotStore(path: original.database)
        let new = try SnapshotStore(path: copy.database)
        let clusters = [old, new].compactMap { try? $0?.value(of: StoreKey("monitor", "cluster_uuid")) }
        guard Set(clusters).count < 2 else { throw refusal("it belongs to another cluster") }
        let copied = try new.version("paxos", "last_committed") ?? 0
        guard let newest = old.flatMap(Self.lastCommitted) else {
            return Terminal.note(
                "the store is too corrupt to show whether it has newer commits than the copy")
        }
        guard newest <= copied || acceptsLoss else {
            throw refusal(
                "the store has newer commits than this copy (version \(newest), against \(copied)); remove the copy and run "
                    + "'repair' again, or pass --yes to lose them")
        }
    }

    /// The counter may be the value that needed the repair, so it counts only if the log has that version.
    private static func lastCommitted(in store: SnapshotStore) -> UInt64? {
        guard let last = try? store.version("paxos", "last_committed"),
            (try? store.value(of: StoreKey("paxos", "\(last)"))) != nil
        else { return nil }
        return last
    }

    private func install(_ new: String, as path: String, keepingAs kept: String) throws {
        let contents = FileSystem.contents(ofRegularFile: new)
        let old = FileSystem.contents(ofRegularFile: path)
        guard contents != old else { return }
        if let old { try FileSystem.replace(kept, with: old) }
        guard let contents else { return try FileSystem.remove(path) }
        try StoreAccess(ofDatabase: original.database).replace(
            path, with: contents, mode: FileStatus(of: new).mode)
    }
}
