import SystemSupport
import ToolAdvice

/// Fetches other hosts' bundles over ssh, and unpacks bundles into a scratch directory.
struct RemoteHosts {
    private let scratch: ScratchDirectory
    private let report: (String) -> Void
    private var names: [(directory: String, host: String)] = []

    init(_ scratch: ScratchDirectory, report: @escaping (String) -> Void) {
        (self.scratch, self.report) = (scratch, report)
    }

    /// Returns the origin of an unpacked path, such as `host-b:/var/lib/ceph/mon/ceph-b`.
    func displayName(of path: String) -> String {
        guard let origin = names.first(where: { path.hasPrefix($0.directory + "/") }) else { return path }
        return "\(origin.host):\(path.dropFirst(origin.directory.count))"
    }

    /// Whether a file is a tar file or is compressed, as when an operator has packed a directory by hand.
    static func isTarFile(_ path: String) -> Bool {
        guard let start = try? OpenFile(reading: path).read(upTo: 512) else { return false }
        let compressionMagics: [[UInt8]] = [
            [0x1f, 0x8b], Array("BZh".utf8), [0xfd, 0x37, 0x7a, 0x58, 0x5a], [0x28, 0xb5, 0x2f, 0xfd],
        ]
        return start.dropFirst(257).starts(with: "ustar".utf8)
            || compressionMagics.contains { start.starts(with: $0) }
    }

    /// - Returns: the directory with the unpacked files.
    mutating func unpack(_ file: String, from host: String) throws -> String {
        let directory = try scratch.newPath()
        try FileSystem.makeDirectories(directory)
        let status = try ChildProcess.run([
            "tar", "--extract", "--no-same-owner", "--file", file, "--directory", directory,
        ])
        guard status == 0 else {
            throw ToolError(
                .corrupt,
                status == 127
                    ? "cannot unpack \(host): tar is not installed"
                    : "cannot unpack \(host): tar failed; copy the file again, or decompress it if it is a compressed backup"
            )
        }
        names.append((directory, host))
        return directory
    }

    /// Runs `monstore-tool gather` on each host, using a temporary copy of the running program.
    /// - Returns: one directory per host.
    mutating func fetch(_ hosts: [String], by ssh: String) throws -> [String] {
        var directories: [String] = []
        var failed: [String] = []
        for host in hosts {
            report("searching \(host) over ssh")
            let file = try scratch.newPath()
            defer { try? FileSystem.remove(file) }
            // The shell splits the ssh command, which may contain options and quotes.
            let words = ["/bin/sh", "-c", "exec \(ssh) \"$@\"", "sh", host, Self.remoteCommand]
            let status = try ChildProcess.run(words, input: "/proc/self/exe", outputFile: file)
            if status == 0 {
                directories.append(try unpack(file, from: host))
            } else {
                failed.append(host)
            }
        }
        guard failed.isEmpty else {
            throw ToolError(
                .unavailable,
                "cannot collect from \(failed.joined(separator: ", ")): see the errors above; fix them, or remove "
                    + "the failed hosts from --hosts")
        }
        return directories
    }

    /// Works in any login shell. Falls back to the host's own `monstore-tool` if the copy cannot run, as on another CPU
    /// architecture.
    private static let remoteCommand =
        "sh -c '"
        + [
            #"d=$(mktemp -d /var/tmp/monstore-tool.XXXXXX) || exit 74"#,
            #"as=; [ "$(id -u)" = 0 ] || as="sudo -n""#,
            #"trap "$as rm -rf $d" EXIT"#, "trap \"exit 74\" HUP INT TERM",
            #"cat > $d/monstore-tool && chmod 700 $d/monstore-tool || exit 74"#,
            #"p=$d/monstore-tool; $p --version > /dev/null 2>&1 || p=monstore-tool"#,
            #"$as env TMPDIR=$d $p gather -"#,
        ].joined(separator: "; ") + "'"
}
