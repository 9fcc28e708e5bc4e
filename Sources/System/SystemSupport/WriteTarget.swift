import Glibc
import SystemPackage

/// What a path leads to, for a program that is about to write it.
///
/// This type holds the rule for every written path: follow a symlink, write to a device or a pipe or refuse it, and
/// replace only a regular file. Opening a path obeys the rule by itself, but a rename onto the path does not.
package enum WriteTarget: Equatable, Sendable {
    /// A regular file or an unused name, whose last component is no symlink. A rename may replace it.
    case file(String)
    /// A character device, a pipe, or a descriptor that a process has open. It can only be opened and written.
    case stream

    /// The number of symlinks after which Linux reports a loop.
    private static let maxLinks = 40

    /// Fails for a directory and for a block device. Also fails for a symlink of an unprivileged other user, who could
    /// otherwise make root replace any file.
    package init(_ path: String) throws(SystemError) {
        if let status = try? FileStatus(of: path), !status.isRegularFile {
            guard !status.isDirectory else { throw SystemError("write", path, .isDirectory) }
            guard !status.isBlockDevice else {
                throw SystemError("overwrite the block device", path, .notPermitted)
            }
            self = .stream
            return
        }
        let (links, end) = try Self.links(from: path)
        // The links in /proc name open descriptors. Their holder would not see a file that replaces the target.
        if links.contains(where: { FileSystemType(of: FileSystem.parent(of: $0)) == .proc }) {
            self = .stream
            return
        }
        for link in links where try ![0, geteuid()].contains(FileStatus(notFollowing: link).owner.user) {
            throw SystemError("write through another user's symlink", link, .permissionDenied)
        }
        self = .file(end)
    }

    /// The name that a rename must replace in order to write a path. Fails if the path leads to a stream.
    package static func replaceable(_ path: String) throws(SystemError) -> String {
        guard case .file(let file) = try WriteTarget(path) else {
            throw SystemError("replace the device or pipe", path, .notPermitted)
        }
        return file
    }

    /// The chain of symlinks that begins at a path, and the name at which it ends, which need not exist.
    package static func links(from path: String) throws(SystemError) -> (links: [String], end: String) {
        var links: [String] = []
        var end = path
        while let target = FileSystem.linkTarget(of: end) {
            guard links.count < maxLinks else {
                throw SystemError("follow", path, .tooManySymbolicLinkLevels)
            }
            links.append(end)
            let isBeside = !target.hasPrefix("/") && end.contains("/")
            end = isBeside ? "\(FileSystem.parent(of: end))/\(target)" : target
        }
        return (links, end)
    }
}
