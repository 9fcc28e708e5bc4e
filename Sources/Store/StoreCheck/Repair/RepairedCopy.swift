import ByteText
import CephCommon
import MonitorStore
import NIOCore
import StoreCompaction
import SystemSupport
import ToolAdvice

/// Puts a repaired copy in the place of its original.
package struct RepairedCopy {
    private let copy: MonitorDirectory
    private let report: CheckReport
    private let original: MonitorDirectory
    private let acceptsLoss: Bool
    private let dropsUnreadable: Bool
    private let note: (String) -> Void

    /// - Parameters:
    ///   - report: the result of checking the copy.
    ///   - acceptsLoss: whether the operator accepts the loss of changes that only the original has.
    ///   - dropsUnreadable: whether the operator accepts that the sectors of the original that cannot be read are gone for good.
    ///   - note: receives progress messages and warnings.
    package init(
        copy: MonitorDirectory, report: CheckReport, original: MonitorDirectory, acceptsLoss: Bool,
        dropsUnreadable: Bool, note: @escaping (String) -> Void
    ) {
        self.copy = copy
        self.report = report
        self.original = original
        self.acceptsLoss = acceptsLoss
        self.dropsUnreadable = dropsUnreadable
        self.note = note
    }

    /// The file in a copy with the ``DatabaseDirectory/fingerprint(of:)`` that the original had before the repair read it.
    static func originFile(in copy: MonitorDirectory) -> String {
        "\(copy.path ?? copy.database)/repaired_from"
    }

    /// - Returns: the directory that keeps the old database, and the old versions of the files that have changed.
    package func install() throws -> String {
        if try needsMove() { return try moveFromOtherDisk() }
        do {
            return try translated(exchange)
        } catch let error as StoreError where error.isOutOfSpace && original.unfinishedMove == nil {
            throw shortage.needsCopyElsewhere
        }
    }

    private var shortage: SpaceShortage { SpaceShortage(original, repairedCopy: copy.path ?? copy.database) }

    /// Whether the old store must leave its disk, because a monitor would not start with both stores there.
    private func needsMove() throws -> Bool {
        guard original.unfinishedMove == nil, let space = DiskSpace(of: original.database),
            try FileStatus(of: copy.database).identity.device
                != FileStatus(of: original.database).identity.device
        else { return false }
        let size = DatabaseDirectory.size(of: copy.database)
        let needed = size + CompactionSpace.headroom
        // mon_data_avail_crit is 5 %, and is compared with whole percents.
        guard space.free < needed + space.total / 100 * 6 else { return false }
        return try space.free < needed || ScratchMove.isPossible(to: original, size: size)
    }

    private func exchange() throws -> String {
        let engine = try DatabaseDirectory.engine(of: copy.database) ?? copy.engine
        let exchange = try StoreExchange(
            original, by: engine, newSuffix: "converting", keptSuffix: "before-repair")
        try refuseUnfitCopy()
        try exchange.linkTables(of: copy.database)
        try DeferredStop.during {
            try exchange.run()
            try installSmallFiles(keepingOldIn: exchange.oldDatabase)
        }
        return exchange.oldDatabase
    }

    /// Keeps the old store on the disk of the copy.
    private func moveFromOtherDisk() throws -> String {
        let directory = copy.path ?? FileSystem.parent(of: copy.database)
        let scratch = ScratchDisk(path: directory)
        let move = try ScratchMove(to: original, through: scratch, shortage: shortage, note: note)
        try refuseUnfitCopy()
        if let risk = try scratch.risk(to: original.database) {
            throw refusal(
                "the old store would be kept in \(directory), which \(risk); move the copy to a disk that survives a reboot"
            )
        }
        let kept = StoreExchange.freeName("\(directory)/store.db.before-repair")
        do {
            try DatabaseDirectory.duplicate(copy.database, as: move.newDatabase)
            try move.requireCertainSpace()
            try keepOldStore(as: kept)
        } catch let error as StoreError where error.isOutOfSpace {
            throw shortage.cannotKeepOldStore(in: directory)
        }
        try DeferredStop.during {
            try move.run()
            try installSmallFiles(keepingOldIn: kept)
        }
        return kept
    }

    /// A read error may pass, and the move deletes the only file from which that data could then be read.
    private func keepOldStore(as kept: String) throws {
        note("the store's disk is too full for both stores; copying the old one to \(kept)")
        do {
            let skipped = try DatabaseDirectory.duplicate(
                original.database, as: kept, skipsBadSectors: dropsUnreadable)
            if skipped > 0 {
                note("\(CephUnits.bytes(UInt64(skipped))) could not be read, and are zeros there")
            }
        } catch let error as StoreError where error.isUnreadableBlock {
            throw ToolError(
                .inputOutput,
                "cannot keep all of the old store: \(error); nothing was changed. Check the disk (dmesg). If the error passes, "
                    + "remove the copy and start again. If it lasts, free space for both stores, or lose the unreadable data for good with "
                    + "'\(ToolCommand.useCopyDroppingUnreadable.on(original.path ?? original.database, with: copy.path ?? copy.database))'"
            )
        }
    }

    private func refusal(_ reason: String) -> ToolError {
        ToolError(.usage, "cannot use \(copy.path ?? copy.database): \(reason); nothing was changed")
    }

    private func installSmallFiles(keepingOldIn kept: String) throws {
        guard let source = copy.path, let target = original.path else { return }
        for name in MonitorDirectory.smallFiles where name != "kv_backend" {
            try install("\(source)/\(name)", as: "\(target)/\(name)", keepingAs: "\(kept)/\(name)")
        }
    }

    private func refuseUnfitCopy() throws {
        if let holder = try StoreHolder.find(of: copy.database) { throw refusal("it is in use by \(holder)") }
        guard FileSystem.resolved(copy.database) != FileSystem.resolved(original.database) else {
            throw refusal("it is the store itself; give the copy that 'repair' has written")
        }
        guard report.isStartable else { throw refusal("a monitor cannot start on it") }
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
        note("warning: \(change). Only the old store has those changes")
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
