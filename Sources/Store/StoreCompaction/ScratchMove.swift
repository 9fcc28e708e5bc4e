import MonitorStore
import SystemSupport

/// Replaces a store with a database from another disk, when its own disk has no space for both.
///
/// The old files are deleted before the new ones arrive, so the move begins only if their space is certain to be enough.
package final class ScratchMove {
    private let directory: MonitorDirectory
    private let scratch: ScratchDisk
    private let shortage: SpaceShortage
    private let move: StoreMove
    private let holder: String
    private let note: (String) -> Void

    /// The path at which the caller creates the new database.
    package var newDatabase: String { "\(holder)/store.db" }

    /// Locks the store.
    package init(
        to directory: MonitorDirectory, through scratch: ScratchDisk, shortage: SpaceShortage,
        note: @escaping (String) -> Void
    ) throws {
        self.note = note
        self.directory = directory
        self.scratch = scratch
        self.shortage = shortage
        move = try StoreMove(directory)
        do {
            try move.requireSpaceForRecord()
        } catch let error as StoreError where error.isOutOfSpace {
            throw shortage.cannotOverwrite
        }
        holder = try scratch.makeHolder()
    }

    deinit { if directory.unfinishedMove == nil { try? FileSystem.removeTree(holder) } }

    /// Whether the deletion of a store's files is certain to leave space for a database of this size.
    package static func isPossible(to directory: MonitorDirectory, size: UInt64) throws -> Bool {
        try size + CompactionSpace.headroom <= ReclaimableSpace(database: directory.database).certain
    }

    /// Fails if the new database would not fit even without the obstacles that ``requireCertainSpace()`` names.
    func requireLargeEnoughDisk() throws {
        guard try size + CompactionSpace.headroom > ReclaimableSpace(database: directory.database).possible
        else { return }
        throw shortage.needsLargerDisk(compacted: size)
    }

    package func requireCertainSpace() throws {
        guard try !Self.isPossible(to: directory, size: size) else { return }
        throw try shortage.cannotReturn(
            needing: size + CompactionSpace.headroom, ReclaimableSpace(database: directory.database))
    }

    package func run() throws {
        for path in [newDatabase, holder, scratch.path] { try FileSystem.syncDirectory(path) }
        try requireCertainSpace()
        note(
            "moving the store through \(holder); if this is interrupted, keep that directory and run compact again"
        )
        try DeferredStop.during { try move.run(from: newDatabase) }
    }

    private var size: UInt64 { DatabaseDirectory.size(of: newDatabase) }
}
