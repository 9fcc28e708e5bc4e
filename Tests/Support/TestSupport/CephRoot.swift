import Foundation

/// A Debian root with another release of Ceph (`tools/dev/ceph-root`), named by `CEPH_REEF_ROOT` or
/// `CEPH_TENTACLE_ROOT`. Using it requires root privileges.
public struct CephRoot: Sendable {
    public let path: String
    /// The release name: `reef` or `tentacle`.
    public let release: String

    public static let reef = CephRoot(release: "reef")
    public static let tentacle = CephRoot(release: "tentacle")
    /// The roots that the environment names.
    public static let all = [reef, tentacle].compactMap { $0 }

    public init(path: String, release: String) { (self.path, self.release) = (path, release) }

    private init?(release: String) {
        let path = ProcessInfo.processInfo.environment["CEPH_\(release.uppercased())_ROOT"]
        guard let path, !path.isEmpty, geteuid() == 0 else { return nil }
        self.init(path: path, release: release)
    }

    /// Wraps a command to run in the root, with the temporary directories mounted at the same paths. The
    /// mounts disappear when the command exits.
    public func command(_ words: [String]) -> [String] {
        let temporary = ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp"
        let script = """
            root=$0 shared=$1; shift
            for directory in /proc /dev "$shared"; do
                mkdir -p "$root$directory" && mount --bind "$directory" "$root$directory" || exit 1
            done
            exec chroot "$root" "$@"
            """
        // Use the full path, because monitors are started without a shell.
        let program = Program.installed("unshare") ?? "unshare"
        return [program, "--mount", "--propagation", "private", "sh", "-c", script, path, temporary] + words
    }

    public func run(_ words: [String], limit: Double = 60) throws -> ProgramResult {
        let words = command(words)
        return try Program.run(words[0], Array(words.dropFirst()), limit: limit)
    }
}
