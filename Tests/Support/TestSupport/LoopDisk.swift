import Foundation

/// A file system on a loop device, whose power can be cut.
package final class LoopDisk {
    package enum Kind: String, CaseIterable, Sendable { case ext4, xfs, btrfs }

    package static let isPossible =
        geteuid() == 0 && access("/dev/loop-control", W_OK) == 0 && Program.installed("mkfs.ext4") != nil

    private let image: String
    private let directory: String
    private let kind: Kind

    /// Whether the kernel has this file system, and its tools are installed.
    package static func supports(_ kind: Kind) -> Bool {
        guard isPossible, let scratch = try? TemporaryDirectory() else { return false }
        return withExtendedLifetime(scratch) { (try? LoopDisk(kind, at: "\(scratch.path)/disk")) != nil }
    }

    /// Mounts a new file system in place of a directory, with a copy of its contents.
    package convenience init(replacing directory: String, with kind: Kind = .ext4) throws {
        let original = "\(directory).original"
        try Self.run("mv", directory, original)
        try self.init(kind, at: directory, size: "512M")
        try Self.run("cp", "--archive", "\(original)/.", directory)
        try Self.run("rm", "--recursive", original)
        try Self.run("sync", "--file-system", directory)
    }

    /// Mounts an empty file system. The default size is the smallest that XFS allows.
    package init(_ kind: Kind, at directory: String, size: String = "320M") throws {
        (self.directory, image, self.kind) = (directory, "\(directory).image", kind)
        try Self.run("mkdir", "-p", directory)
        try Self.run("truncate", "--size=\(size)", image)
        try Self.run("mkfs.\(kind)", "-q", image)
        try mount()
    }

    private func mount() throws {
        // Copies of an XFS image have the same UUID. No periodic commit may change a btrfs image while it is copied.
        let options: [Kind: String] = [.ext4: "loop", .xfs: "loop,nouuid", .btrfs: "loop,commit=300"]
        try Self.run("mount", "-o", options[kind, default: "loop"], image, directory)
    }

    /// Saves what a power loss would leave on the disk now, for ``revert(to:)``.
    package func saveImage(as name: String) throws {
        try Self.run("cp", "--sparse=always", image, "\(image).\(name)")
    }

    /// Mounts a saved image. No process may have a file open on the disk.
    package func revert(to name: String) throws {
        try Self.run("umount", directory)
        // A mount namespace that another test has created meanwhile keeps the old file system alive, and
        // `mount` would attach that one again. A new image file gets a new device.
        try Self.run("cp", "--sparse=always", "--remove-destination", "\(image).\(name)", image)
        try mount()
    }

    deinit { try? Self.run("umount", "--lazy", directory) }

    /// Stops all writing at once, without a flush of data or journal. Everything that was not synced is lost.
    package func cutPower() throws {
        let shutdown: UInt = 0x8004_587D  // EXT4_IOC_SHUTDOWN, which is also XFS_IOC_GOINGDOWN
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
        try saveImage(as: "cut")
        try revert(to: "cut")
    }

    private static func run(_ program: String, _ arguments: String...) throws {
        let result = try Program.run(Program.installed(program) ?? program, arguments)
        guard result.status == 0 else {
            throw OwnCluster.Failure(description: "\(program): \(result.errorText)")
        }
    }
}
