import Foundation

/// An ext4 file system on a loop device, whose power can be cut.
package final class LoopDisk {
    package static let isPossible =
        geteuid() == 0 && access("/dev/loop-control", W_OK) == 0 && Program.installed("mkfs.ext4") != nil

    private let image: String
    private let directory: String

    /// Moves the contents of a directory to a new file system, which is mounted in its place.
    package init(replacing directory: String) throws {
        (self.directory, image) = (directory, "\(directory).image")
        try Self.run("truncate", "--size=512M", image)
        try Self.run("mkfs.ext4", "-q", "-d", directory, image)
        try Self.run("mount", "-o", "loop", image, directory)
    }

    deinit { try? Self.run("umount", "--lazy", directory) }

    /// Stops all writing at once, without a flush of data or journal. Everything that was not synced is lost.
    package func cutPower() throws {
        let shutdown: UInt = 0x8004_587D  // EXT4_IOC_SHUTDOWN
        var withoutFlush: UInt32 = 2
        let descriptor = open(directory, O_RDONLY | O_CLOEXEC)
        defer { close(descriptor) }
        guard ioctl(descriptor, shutdown, &withoutFlush) == 0 else {
            throw OwnCluster.Failure(description: "cannot shut down \(directory): errno \(errno)")
        }
    }

    /// Blocks every write until ``thaw()``.
    package func freeze() throws { try Self.run("fsfreeze", "--freeze", directory) }

    package func thaw() throws { try Self.run("fsfreeze", "--unfreeze", directory) }

    /// Mounts the file system again. No process may have a file open on it.
    package func restorePower() throws {
        try Self.run("umount", directory)
        // A mount namespace that another test has created meanwhile keeps the dead file system alive, and
        // `mount` would attach that one again. A new image file gets a new device.
        try Self.run("cp", "--sparse=always", image, "\(image).new")
        try Self.run("mv", "\(image).new", image)
        try Self.run("mount", "-o", "loop", image, directory)
    }

    private static func run(_ program: String, _ arguments: String...) throws {
        let result = try Program.run(Program.installed(program) ?? program, arguments)
        guard result.status == 0 else {
            throw OwnCluster.Failure(description: "\(program): \(result.errorText)")
        }
    }
}
