import MonitorStore
import SystemSupport

/// A private temporary directory for copies that contain the cluster's keys. It is created on first use, and
/// removed when this object is released.
package final class ScratchDirectory {
    private let base: String
    private var path: String?
    private var count = 0

    /// - Parameter base: the path, without the random suffix.
    package init(_ base: String) { self.base = base }

    /// Returns a scratch directory in `TMPDIR`, or in `/tmp`.
    package static func temporary() -> ScratchDirectory {
        ScratchDirectory((Invocation.environment["TMPDIR"] ?? "/tmp") + "/monstore-tool")
    }

    deinit { if let path { try? FileSystem.removeTree(path) } }

    /// Returns an unused path in the directory.
    package func newPath() throws -> String {
        count += 1
        return "\(try made())/\(count)"
    }

    private func made() throws -> String {
        if let path { return path }
        let new = try translated { try FileSystem.makeTemporaryDirectory(prefix: base) }
        path = new
        return new
    }
}
