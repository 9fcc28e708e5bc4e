import FoundationEssentials
import Glibc
import StoreAnalysis

/// What comes from other hosts in files of `gather`, or over ssh: unpacked in folders of this run.
struct OtherHosts {
    private let scratch: ScratchFolder
    private var names: [(folder: String, host: String)] = []

    init(_ scratch: ScratchFolder) { self.scratch = scratch }

    /// What a person calls a path: `host-b:/var/lib/ceph/mon/ceph-b`.
    func name(of path: String) -> String {
        guard let place = names.first(where: { path.hasPrefix($0.folder + "/") }) else { return path }
        return "\(place.host):\(path.dropFirst(place.folder.count))"
    }

    /// Whether tar reads a file. Others may have packed theirs, too.
    static func isPacked(_ path: String) -> Bool {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return false }
        defer { close(file) }
        var start = [UInt8](repeating: 0, count: 512)
        start.removeLast(512 - max(0, read(file, &start, start.count)))
        let packers: [[UInt8]] = [
            [0x1f, 0x8b], Array("BZh".utf8), [0xfd, 0x37, 0x7a, 0x58, 0x5a], [0x28, 0xb5, 0x2f, 0xfd],
        ]
        return start.dropFirst(257).starts(with: "ustar".utf8) || packers.contains { start.starts(with: $0) }
    }

    /// - Returns: the folder that has the files.
    mutating func unpack(_ file: String, from host: String) throws -> String {
        let folder = try scratch.newPath()
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let status = try ChildProcess.run([
            "tar", "--extract", "--no-same-owner", "--file", file, "--directory", folder,
        ])
        guard status == 0 else {
            throw ToolError(
                status: 65,
                description: status == 127
                    ? "tar is not installed"
                    : "\(host): tar can't read all of it. Copy it again; if it is a compressed backup, unpack it"
            )
        }
        names.append((folder, host))
        return folder
    }

    /// Runs `gather` on hosts, by a copy of this program, which is removed again.
    /// - Returns: a folder for each host.
    mutating func fetch(_ hosts: [String], by ssh: String) throws -> [String] {
        var folders: [String] = []
        var failed: [String] = []
        for host in hosts {
            Terminal.note("asking \(host)")
            let file = try scratch.newPath()
            defer { unlink(file) }
            // The shell splits what was given with --ssh, as people expect it.
            let words = ["/bin/sh", "-c", "exec \(ssh) \"$@\"", "sh", host, Self.remoteCommand]
            let status = try ChildProcess.run(words, input: "/proc/self/exe", outputFile: file)
            if status == 0 {
                folders.append(try unpack(file, from: host))
            } else {
                failed.append(host)
            }
        }
        guard failed.isEmpty else {
            throw ToolError(
                status: 69,
                description:
                    "nothing came from \(failed.joined(separator: ", ")), for the reasons above. Fix that, or leave "
                    + "them out of --hosts")
        }
        return folders
    }

    /// For any login shell. Where this program can't run, that of the host has to: it may have another processor.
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
