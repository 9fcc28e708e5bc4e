import ByteText
import CephCommon
import MonitorStore
import SystemPackage
import ToolAdvice

/// The errors of a compaction, or of `repair --use`, that lacks space. Each size in them is measured, or is called an upper bound.
package struct SpaceShortage {
    private let database: String
    private let path: String
    private let repairedCopy: String?

    /// - Parameter repairedCopy: the argument of `repair --use`; nil for a compaction.
    package init(_ directory: MonitorDirectory, repairedCopy: String? = nil) {
        database = directory.database
        path = directory.path ?? directory.database
        self.repairedCopy = repairedCopy.map(Escape.shellWord)
    }

    private var shellPath: String { Escape.shellWord(path) }
    private var command: String { repairedCopy == nil ? "compact" : "repair --use" }

    var cannotOverwrite: ToolError {
        failure("this file system cannot even overwrite a file; free a few MiB, and run \(command) again")
    }

    package var needsCopyElsewhere: ToolError {
        let repair = RepairAdvice.newDirectory(for: path, quote: "`")
        return failure("\(facts). Run \(repair) on another disk, and then the command that it prints")
    }

    package func cannotKeepOldStore(in path: String) -> ToolError {
        failure(
            "the old store is to be kept in \(path), which has \(CephUnits.bytes(DiskSpace(of: path)?.free ?? 0)) free. "
                + "Make \(scratchSpace(for: size)) free there, or move the copy to a larger disk, and run \(command) again"
        )
    }

    func needsScratch(for live: LiveData) -> ToolError {
        failure(
            "\(facts). Run `\(ToolCommand.compactThroughScratch.on(path))`, with at most "
                + "\(scratchSpace(for: min(live.bytes, size))) of space on another disk")
    }

    func scratchIsFull(_ path: String) -> ToolError {
        let free = CephUnits.bytes(DiskSpace(of: path)?.free ?? 0)
        return failure(
            "\(path) has only \(free) free; the compacted store needs more, at most \(scratchSpace(for: size))"
        )
    }

    func needsLargerDisk(compacted: UInt64) -> ToolError {
        failure(
            "\(facts). Compacted, it has \(CephUnits.bytes(compacted)), so it needs a larger disk. To move it: \(moveSteps)"
        )
    }

    func cannotReturn(needing needed: UInt64, _ space: ReclaimableSpace) -> ToolError {
        failure(
            "the \(repairedCopy == nil ? "compacted" : "repaired") store needs \(CephUnits.bytes(needed)), but only \(CephUnits.bytes(space.certain)) is certain to "
                + "be free once the old files are deleted. "
                + (space.obstacles.isEmpty ? "Free" : "\(space.obstacles.joined(separator: "; ")). Or free")
                + " other space and run \(command) again, or move the store: \(moveSteps)")
    }

    private var moveSteps: String {
        if let repairedCopy {
            return
                "(1) mount --bind \(repairedCopy) \(shellPath), also in /etc/fstab, or set mon_data = \(repairedCopy); (2) start the monitor"
        }
        return "(1) \(ToolCommand.copy.on(path)); "
            + "(2) mount --bind NEW \(shellPath), also in /etc/fstab, or set mon_data = NEW; (3) start the monitor"
    }

    /// Adds the headroom, and a sixteenth for the tables' own structure and for rounding.
    private func scratchSpace(for data: UInt64) -> String {
        CephUnits.bytes(data + data / 16 + CompactionSpace.headroom + 1 << 20)
    }

    private var size: UInt64 { DatabaseDirectory.size(of: database) }

    private var facts: String {
        "the store has \(CephUnits.bytes(size)), and \(CephUnits.bytes(DiskSpace(of: database)?.free ?? 0)) is free"
    }

    private func failure(_ reason: String) -> ToolError {
        ToolError(
            .inputOutput,
            "cannot \(repairedCopy == nil ? "compact" : "replace") \(database): \(Errno.noSpace); no value was changed: \(reason)"
        )
    }
}
