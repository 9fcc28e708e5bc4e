import MonitorStore
import SystemSupport

/// The directory of `compact --scratch` or `repair --use`, which for a moment has the only copy of the store.
struct ScratchDisk {
    let path: String
    /// Whether the operator accepts a directory that a reboot may erase.
    var acceptsVolatile = false

    /// Creates the directory for one copy.
    func makeHolder() throws -> String {
        try FileSystem.makeTemporaryDirectory(
            prefix: "\(FileSystem.resolved(path) ?? path)/\(MoveRecord.scratchPrefix)")
    }

    /// Says why a reboot may erase this directory; nil if it would not, or would erase the store anyway.
    func risk(to database: String) throws -> String? {
        try Self.volatility(of: database) == nil ? Self.volatility(of: path) : nil
    }

    func confirmIfVolatile(for database: String) throws {
        guard !acceptsVolatile, let reason = try risk(to: database) else { return }
        let question = "\(path) \(reason), so a reboot during the compaction could lose the store. Continue?"
        guard Confirmation.ask(question) != .given else { return }
        throw ToolError(
            status: 1,
            description:
                "nothing changed: \(path) \(reason); choose a directory that survives a reboot, or pass --yes"
        )
    }

    /// Says why a directory may not survive a reboot; nil if no reason is known.
    private static func volatility(of path: String) throws -> String? {
        switch FileSystemType(of: path) {
        case .tmpfs, .ramfs: return "is in memory"
        case .overlay: return "is in a container's temporary file system"
        default: break
        }
        // The cleanup of /tmp spares the file systems that are mounted below it.
        guard let resolved = FileSystem.resolved(path), let temporary = FileSystem.resolved("/tmp"),
            "\(resolved)/".hasPrefix("\(temporary)/"),
            try FileStatus(of: resolved).identity.device == FileStatus(of: temporary).identity.device
        else { return nil }
        return "is in /tmp, which many hosts empty at boot"
    }
}
