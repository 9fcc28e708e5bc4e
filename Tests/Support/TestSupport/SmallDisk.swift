import Foundation

/// A tmpfs of a few megabytes, which is unmounted when this object is released.
package final class SmallDisk: Sendable {
    package static let canBeMade = (try? SmallDisk(megabytes: 1)) != nil

    struct NotPermitted: Error {}

    package let directory: TemporaryDirectory
    package var path: String { directory.path }

    package init(megabytes: Int) throws {
        directory = try TemporaryDirectory()
        let options = ["-t", "tmpfs", "-o", "size=\(megabytes)m", "none", directory.path]
        guard try Program.run("mount", options).status == 0 else { throw NotPermitted() }
    }

    deinit {
        // Delete the files first, because files that this process has open keep the tmpfs in memory.
        for name in (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [] {
            try? FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        _ = try? Program.run("umount", ["-l", path])
    }

    /// Fills the disk until at most `free` bytes remain.
    package func fill(leaving free: Int) throws {
        var status = statvfs()
        statvfs(path, &status)
        let count = Int(status.f_bavail) * Int(status.f_frsize) - free
        if count > 0 { try Data(count: count).write(to: URL(fileURLWithPath: "\(path)/filler")) }
    }
}
