import MonitorStore
import StoreAnalysis
import SystemSupport

/// Puts a repaired copy in the place of its original.
struct RepairedCopy {
    let copy: MonitorDirectory
    let original: MonitorDirectory
    /// Whether the operator accepts the loss of changes that only the original has.
    let acceptsLoss: Bool

    /// The file in a copy with the ``DatabaseDirectory/fingerprint(of:)`` that the original had before the repair read it.
    static func originFile(in copy: MonitorDirectory) -> String {
        "\(copy.path ?? copy.database)/repaired_from"
    }

    /// - Returns: the directory that keeps the old database, and the old versions of the files that have changed.
    func install() throws -> String {
        let engine = try DatabaseDirectory.engine(of: copy.database) ?? copy.engine
        let exchange = try StoreExchange(
            original, by: engine, newSuffix: "converting", keptSuffix: "before-repair")
        try refuseUnfitCopy()
        try exchange.linkTables(of: copy.database)
        try DeferredStop.during {
            try exchange.run()
            guard let source = copy.path, let target = original.path else { return }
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
        let clusters = [original, copy].compactMap { try? Self.cluster(of: $0) }
        guard Set(clusters).count < 2 else { throw refusal("it belongs to another cluster") }
        // The files tell this even of a store that is too corrupt to be read.
        guard
            try FileSystem.text(of: Self.originFile(in: copy))
                != DatabaseDirectory.fingerprint(of: original.database)
        else {
            return
        }
        let change = "the store has changed since this copy was made, or the copy is from another store"
        guard acceptsLoss else {
            throw refusal(
                "\(change); stop the monitor, remove the copy and run 'repair' again, or pass --yes to lose the changes"
            )
        }
        Terminal.note("warning: \(change). Only the old store has those changes")
    }

    /// The fsid in a store, which may be too corrupt to be opened.
    private static func cluster(of directory: MonitorDirectory) throws -> [UInt8]? {
        let key = StoreKey.clusterUUID
        if let value = try? SnapshotStore(path: directory.database).value(of: key) {
            return Array(value.readableBytesView)
        }
        let cursor = try SalvagedStore(path: directory.database).makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid, StoreKey(combined: cursor.rawKey) != key { try cursor.next() }
        return cursor.isValid ? Array(cursor.rawValue) : nil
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
