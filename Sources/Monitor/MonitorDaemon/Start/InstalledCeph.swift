import ByteText
import CephEncoding
import Glibc
import Monitor
import MonitorServices
import SystemSupport

/// The Ceph programs on this host, or in this image.
struct InstalledCeph {
    let release: CephRelease
    /// The version that the installed daemons report; nil if only the release is known.
    let version: ProgramVersion?
    private let directory: String

    /// Reads the version from the `ceph` command, a script that names it in its first lines. Running `ceph-mon` would be
    /// slow, and that name may belong to this program. Fails if there is no such script.
    /// - Parameters:
    ///   - program: the name under which this process was started. Its directory is searched before `PATH`.
    init?(program: String = Invocation.arguments.first ?? "", environment: [String: String]) {
        let own = program.contains("/") ? [FileSystem.parent(of: program)] : []
        let directories = own + (environment["PATH"] ?? "/usr/bin").split(separator: ":").map(String.init)
        guard let found = directories.lazy.compactMap({ InstalledCeph(script: "\($0)/ceph") }).first else {
            return nil
        }
        self = found
    }

    private init?(script path: String) {
        guard let data = FileSystem.contents(ofRegularFile: path) else { return nil }
        var values: [String: String] = [:]
        for line in String(decoding: data.prefix(8192), as: UTF8.self).split(separator: "\n")
        where line.hasPrefix("CEPH_") {
            let words = line.split { " =\"'".contains($0) }.map(String.init)
            if words.count == 2 { values[words[0]] = words[1] }
        }
        guard let release = values["CEPH_RELEASE"].flatMap({ UInt8($0) }).map(CephRelease.init(rawValue:))
        else { return nil }
        self.release = release
        directory = FileSystem.parent(of: path)
        version = values["CEPH_GIT_NICE_VER"].map {
            ProgramVersion(
                number: $0, commit: values["CEPH_GIT_VER"] ?? "", release: release,
                type: values["CEPH_RELEASE_TYPE"] ?? "stable")
        }
    }

    private init(_ version: ProgramVersion, in directory: String) {
        release = version.release
        self.version = version
        self.directory = directory
    }

    /// Asks the `ceph-mon` next to the script, whose package may have been held back. If that program gives no version, the
    /// release is unknown. The script's version stands if there is no `ceph-mon`, or swift-ceph-mon has taken its name.
    func ofMonitor() -> InstalledCeph {
        let path = "\(directory)/ceph-mon"
        guard let program = try? FileStatus(of: path),
            program.identity != (try? FileStatus(of: "/proc/self/exe").identity)
        else { return self }
        let line =
            Self.output(of: [path, "--version"]).byteLines.first { $0.hasPrefix("ceph version ") } ?? ""
        return line.contains("swift-ceph-mon")
            ? self : InstalledCeph(ProgramVersion(pretty: String(line)), in: directory)
    }

    /// The start of a program's output. The program is killed if it has printed nothing after ten seconds.
    private static func output(of words: [String]) -> String {
        var ends: [Int32] = [0, 0]
        guard pipe(&ends) == 0 else { return "" }
        defer { close(ends[0]) }
        var child = Spawn(words)
        child.environment = ["PATH": "/usr/bin:/bin"]
        child.redirections = [
            .read(0, from: "/dev/null"), .duplicate(1, of: ends[1]), .write(2, to: "/dev/null"),
        ]
        let process = try? child.start()
        close(ends[1])
        guard let process else { return "" }
        var waiting = pollfd(fd: ends[0], events: Int16(POLLIN), revents: 0)
        var bytes = [UInt8](repeating: 0, count: 1024)
        let count = poll(&waiting, 1, 10_000) > 0 ? read(ends[0], &bytes, bytes.count) : 0
        kill(process, SIGKILL)
        _ = try? Spawn.wait(for: process)
        return String(decoding: bytes[..<max(count, 0)], as: UTF8.self)
    }

    /// The version that this program shows where it knows no cluster: the installed version, if it supports that.
    static func shownVersion(with installed: InstalledCeph?) -> ProgramVersion {
        guard let installed, installed.release >= .pacific else { return .typical(of: .pacific) }
        guard installed.release <= .newest else { return .typical(of: .newest) }
        return installed.version ?? .typical(of: installed.release)
    }
}
