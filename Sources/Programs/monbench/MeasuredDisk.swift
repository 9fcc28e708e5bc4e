import MonitorDaemon
import SystemSupport

/// Describes the file system on which a benchmark has written, because a sync's latency depends on it.
enum MeasuredDisk {
    /// For example "xfs", or "ext4 without a journal".
    static func fileSystem(of directory: String) -> String {
        switch FileSystemType(of: directory) {
        case .ext4: "ext4" + journal(ofExt4: directory)
        case let type?: "\(type)"
        case nil: "an unrecognized file system"
        }
    }

    private static func journal(ofExt4 directory: String) -> String {
        guard let device = HostDisks.blockDevice(of: directory),
            let task = FileSystem.text(of: "/sys/fs/ext4/\(device)/journal_task")
        else { return "" }
        return task.hasPrefix("<none>") ? " without a journal" : " with a journal"
    }
}
