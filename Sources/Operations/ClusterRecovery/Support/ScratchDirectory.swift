import Glibc
import MonitorStore
import SystemSupport

/// A private temporary directory for copies that contain the cluster's keys. It is created on first use, and
/// removed when this object is released or the process is killed.
package final class ScratchDirectory {
    private let base: String
    /// A recovery must work on a nearly full disk. It needs all monitors stopped, and removes its copies before it starts one.
    private var sparesMonitors = false
    private var path: String?
    private var count = 0
    /// A shell that removes the directory at the end of its input, and the pipe that only this process can write to.
    private var janitor: (process: Int32, pipe: Int32)?

    /// - Parameter base: the path, without the random suffix.
    package init(_ base: String) { self.base = base }

    /// Places the directory on the disk of a data directory, which need not exist yet. No search finds its hidden name.
    package convenience init(beside path: String) {
        let parents = sequence(first: FileSystem.parent(of: FileSystem.absolute(path))) {
            $0 == "/" ? nil : FileSystem.parent(of: $0)
        }
        self.init("\(parents.first(where: FileSystem.isDirectory) ?? "/")/.monstore-tool")
    }

    /// Returns a scratch directory in `TMPDIR`, or in `/tmp`.
    package static func temporary() -> ScratchDirectory {
        let scratch = ScratchDirectory((Invocation.environment["TMPDIR"] ?? "/tmp") + "/monstore-tool")
        scratch.sparesMonitors = true
        return scratch
    }

    deinit {
        if let path { try? FileSystem.removeTree(path) }
        guard let janitor else { return }
        close(janitor.pipe)
        _ = try? Spawn.wait(for: janitor.process)
    }

    /// Returns an unused path in the directory.
    package func newPath() throws -> String {
        count += 1
        return "\(try made())/\(count)"
    }

    /// Returns an unused path for a copy of a database, unless the space is needed for a monitor that may be running.
    package func newPath(forCopyOf database: String) throws -> String {
        guard sparesMonitors else { return try newPath() }
        let sizes = (try? FileSystem.names(in: database))?.compactMap {
            try? FileStatus(of: "\(database)/\($0)").size
        }
        try SpareSpace(in: FileSystem.parent(of: base)).require(
            sizes?.reduce(0, +) ?? 0, advice: "set TMPDIR to a directory on another disk")
        return try newPath()
    }

    private func made() throws -> String {
        if let path { return path }
        let new = try translated { try FileSystem.makeTemporaryDirectory(prefix: base) }
        path = new
        startJanitor(for: new)
        return new
    }

    /// The shell has its own session, so Ctrl-C does not reach it. Without a shell, only a killed process leaves files.
    private func startJanitor(for path: String) {
        var ends: [Int32] = [0, 0]
        guard socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0 else {
            return
        }
        var shell = Spawn([
            "/bin/sh", "-c", #"trap '' HUP INT TERM; read -r line; exec rm -rf -- "$0""#, path,
        ])
        shell.redirections = [.duplicate(0, of: ends[0]), .close(1), .close(2)]
        shell.startsSession = true
        janitor = (try? shell.start()).map { ($0, ends[1]) }
        close(ends[0])
        if janitor == nil { close(ends[1]) }
    }
}
