import CephEncoding
import MonitorStore
import SystemPackage
import SystemSupport
import ToolAdvice

/// The next steps that the daemon prints for a store on which it cannot run.
struct StoreAdvice {
    /// The data directory.
    let directory: String

    var repair: String {
        "run '\(ToolCommand.check.on(directory))', then '\(ToolCommand.repair.on(directory))'"
    }

    /// A repair drops what it cannot read, so after an I/O error it comes second.
    func repair(after cause: StoreError) -> String {
        guard cause.code == .ioError else { return repair }
        return "check the disk (dmesg), and start the monitor again; if the error lasts, \(repair)"
    }

    /// - Parameter fault: a part of the store that cannot be read, which makes a compaction fail.
    func fullDisk(with fault: StoreError?) -> String {
        let compaction = "run '\(ToolCommand.compact.on(directory))'"
        let repair =
            "run \(RepairAdvice.newDirectory(for: directory)) on another disk, and then the command that it prints"
        guard let fault else { return "\(freeSpace), or stop the monitor and \(compaction)" }
        if fault.provesCorruption {
            return
                "The store cannot be compacted, because it is corrupt: \(fault). With the monitor stopped, \(repair)"
        }
        return
            "A part of the store could not be read: \(fault). With the monitor stopped, \(compaction); if the error lasts, \(repair)"
    }

    private var freeSpace: String {
        let kept = ((try? FileSystem.names(in: directory)) ?? []).filter { $0.hasPrefix("store.db.") }
            .sorted()
        guard !kept.isEmpty else { return "Free some space" }
        return
            "Free some space, for example by moving \(kept.map(Escape.line).joined(separator: " and ")) to another disk"
    }
}
