import Foundation

/// A Debian root with another release of Ceph (`tools/dev/ceph-root`), named by `CEPH_REEF_ROOT` or
/// `CEPH_TENTACLE_ROOT`. Using it requires root privileges.
package struct CephRoot: Sendable {
    package let path: String
    /// The release name: `quincy`, `reef`, `squid`, `tentacle` or `umbrella`.
    package let release: String

    package static let reef = CephRoot(release: "reef")
    package static let tentacle = CephRoot(release: "tentacle")
    /// `CEPH_SQUID_ROOT`: a root of 20.2 whose `ceph-mon`, `ceph-authtool` and `monmaptool` are those of 19.2, which Debian lacks.
    package static let squid = CephRoot(release: "squid")
    /// `CEPH_QUINCY_ROOT`: a root of 16.2 with those programs of 17.2.
    package static let quincy = CephRoot(release: "quincy")
    /// `CEPH_UMBRELLA_ROOT`: a root of 20.2 with those programs of 21.2.
    package static let umbrella = CephRoot(release: "umbrella")
    /// The roots that the environment names, and in which all programs are of one release.
    package static let all = [reef, tentacle].compactMap { $0 }

    package init(path: String, release: String) { (self.path, self.release) = (path, release) }

    private init?(release: String) {
        let path = ProcessInfo.processInfo.environment["CEPH_\(release.uppercased())_ROOT"]
        guard let path, !path.isEmpty, geteuid() == 0 else { return nil }
        self.init(path: path, release: release)
    }

    /// Wraps a command to run in the root, with the temporary directories mounted at the same paths. The
    /// mounts disappear when the command exits.
    package func command(_ words: [String]) -> [String] {
        let temporary = ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp"
        let script = """
            root=$0 shared=$1; shift
            for directory in /proc /dev "$shared"; do
                mkdir -p "$root$directory" && mount --rbind "$directory" "$root$directory" || exit 1
            done
            exec chroot "$root" "$@"
            """
        // Use the full path, because monitors are started without a shell.
        let program = Program.installed("unshare") ?? "unshare"
        return [program, "--mount", "--propagation", "private", "sh", "-c", script, path, temporary] + words
    }

    /// The start of a command that takes this root's `ceph-mon` for the installed one, and so follows its point release.
    func launcher(in directory: TemporaryDirectory) throws -> [String] {
        let version = try run(["ceph-mon", "--version"]).text.trimmingCharacters(in: .newlines)
        let script = Data("#!/bin/sh\necho '\(version)'\n".utf8)
        _ = FileManager.default.createFile(
            atPath: "\(directory.path)/ceph-mon", contents: script, attributes: [.posixPermissions: 0o755])
        return [Program.installed("env") ?? "env", "PATH=\(directory.path)"]
    }

    package func run(_ words: [String], limit: Double = 60) throws -> ProgramResult {
        let words = command(words)
        return try Program.run(words[0], Array(words.dropFirst()), limit: limit)
    }
}
