import MonitorStore
import SystemSupport
import ToolAdvice

/// The directory of `compact --scratch` or `repair --use`, which for a moment has the only copy of the store.
package struct ScratchDisk {
    let path: String
    /// Asks the operator whether to use a directory that a reboot may erase.
    private let confirm: (_ question: String) -> Bool

    package init(path: String, confirm: @escaping (_ question: String) -> Bool = { _ in false }) {
        self.path = path
        self.confirm = confirm
    }

    /// Creates the directory for one copy.
    func makeHolder() throws -> String {
        try FileSystem.makeTemporaryDirectory(
            prefix: "\(FileSystem.resolved(path) ?? path)/\(MoveRecord.scratchPrefix)")
    }

    /// Says why a reboot may erase this directory; nil if it would not, or would erase the store anyway.
    package func risk(to database: String) throws -> String? {
        try Self.volatility(of: database) == nil ? Self.volatility(of: path) : nil
    }

    func confirmIfVolatile(for database: String) throws {
        guard let reason = try risk(to: database) else { return }
        let question = "\(path) \(reason), so a reboot during the compaction could lose the store. Continue?"
        guard !confirm(question) else { return }
        throw ToolError(
            .refused,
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
