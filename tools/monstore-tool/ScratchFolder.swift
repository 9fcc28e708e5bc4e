import FoundationEssentials
import Glibc

/// A private temporary directory for copies that contain the cluster's keys. It is created on first use, and
/// removed when this object is released.
final class ScratchFolder {
    private let base: String
    private var path: String?
    private var count = 0

    /// - Parameter base: the path, without the random suffix.
    init(_ base: String) { self.base = base }

    /// Returns a scratch directory in `TMPDIR`, or in `/tmp`.
    static func temporary() -> ScratchFolder {
        ScratchFolder((ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp") + "/monstore-tool")
    }

    deinit { if let path { try? FileManager.default.removeItem(atPath: path) } }

    /// Returns an unused path in the directory.
    func newPath() throws -> String {
        count += 1
        return "\(try made())/\(count)"
    }

    private func made() throws -> String {
        if let path { return path }
        var template = Array("\(base).XXXXXX".utf8CString)
        guard let made = mkdtemp(&template) else { throw ToolError.file(base) }
        let new = String(cString: made)
        path = new
        return new
    }
}
