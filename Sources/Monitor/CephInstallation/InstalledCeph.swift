import ByteText
import CephCommon
import CephEncoding
import NIOConcurrencyHelpers
import SystemSupport

/// The Ceph programs on this host, or in this image.
package final class InstalledCeph: Sendable {
    /// A daemon that has been asked for its version.
    package struct Daemon: Sendable {
        package let path: String
        /// The release is unknown if the daemon has not named one.
        package let version: ProgramVersion
    }

    /// The version of the `ceph` command. It names versions, but proves nothing about the daemons.
    package let clientVersion: ProgramVersion?
    private let monitorPaths: [String]
    private let otherDaemonPaths: [String]
    private let environment: [String: String]
    private let answers = NIOLockedValueBox<[Daemon]?>(nil)
    private static let otherDaemons = ["ceph-mgr", "ceph-osd", "ceph-mds"]

    /// Runs no program yet.
    /// - Parameter program: the name under which this process was started. Its directory is searched in addition to `PATH`.
    package init(program: String = Invocation.arguments.first ?? "", environment: [String: String]) {
        let own = program.contains("/") ? [FileSystem.parent(of: FileSystem.absolute(program))] : []
        let searched = (environment["PATH"] ?? "/usr/bin").split(separator: ":").map(String.init)
            .filter { $0.hasPrefix("/") }
        monitorPaths = Self.files(named: ["ceph-mon"], in: own + searched)
        otherDaemonPaths = Self.files(named: Self.otherDaemons, in: own + searched)
        clientVersion =
            Self.files(named: ["ceph"], in: own + searched).lazy.compactMap(Self.version(inScript:)).first
        self.environment = environment
    }

    /// The oldest `ceph-mon` that this host could go back to; nil if there is none. Where swift-ceph-mon has taken that name, the
    /// daemons next to it stand in. The first call runs each of these programs.
    package var monitor: Daemon? {
        let daemons = answers.withLockedValue { answers in
            let found = answers ?? monitorPaths.flatMap(witnesses)
            answers = found
            return found
        }
        return daemons.first { $0.version.release == .unknown }
            ?? daemons.min { $0.version.isOlder(than: $1.version) }
    }

    /// The version of the daemons that a new cluster must admit; nil on a host without daemons.
    package var daemonVersion: ProgramVersion? {
        let daemons = monitor.map { [$0] } ?? otherDaemonPaths.map(ask)
        return daemons.map(\.version).filter { $0.release != .unknown }.min { $0.isOlder(than: $1) }
    }

    /// The release of the daemons, or else of the client; nil on a host without Ceph.
    package var release: CephRelease? {
        [monitor?.version, clientVersion].compactMap(\.?.release).first { $0 != .unknown }
    }

    /// The version that this program shows where it knows no cluster: the client's, if it supports that.
    package var shownVersion: ProgramVersion {
        guard let version = clientVersion, version.release >= .pacific else { return .typical(of: .pacific) }
        return version.release <= .newest ? version : .typical(of: .newest)
    }

    /// The existing files, each once, although `/bin` may be a link to `/usr/bin`.
    private static func files(named names: [String], in directories: [String]) -> [String] {
        var seen: [FileStatus] = []
        return directories.flatMap { directory in names.map { "\(directory)/\($0)" } }.filter { path in
            guard let status = try? FileStatus(of: path) else { return false }
            defer { seen.append(status) }
            return !seen.contains { $0.identity == status.identity }
        }
    }

    /// The `ceph` command is a script that names its version in its first lines.
    private static func version(inScript path: String) -> ProgramVersion? {
        guard let data = FileSystem.contents(ofRegularFile: path) else { return nil }
        var values: [String: String] = [:]
        for line in String(decoding: data.prefix(8192), as: UTF8.self).split(separator: "\n")
        where line.hasPrefix("CEPH_") {
            let words = line.split { " =\"'".contains($0) }.map(String.init)
            if words.count == 2 { values[words[0]] = words[1] }
        }
        guard let release = values["CEPH_RELEASE"].flatMap({ UInt8($0) }).map(CephRelease.init(rawValue:))
        else { return nil }
        return ProgramVersion(
            number: values["CEPH_GIT_NICE_VER"] ?? "\(release.rawValue)",
            commit: values["CEPH_GIT_VER"] ?? "",
            release: release, type: values["CEPH_RELEASE_TYPE"] ?? "stable")
    }

    private func witnesses(ofMonitor path: String) -> [Daemon] {
        if (try? FileStatus(of: path).identity) != (try? FileStatus(of: "/proc/self/exe").identity) {
            let monitor = ask(path)
            guard monitor.version.pretty.contains("swift-ceph-mon") else { return [monitor] }
        }
        return Self.files(named: Self.otherDaemons, in: [FileSystem.parent(of: path)]).map(ask)
    }

    private func ask(_ path: String) -> Daemon {
        let output = Spawn.output(of: [path, "--version"], environment: environment, within: .seconds(10))
        let line = output?.byteLines.first { $0.hasPrefix("ceph version ") }
        return Daemon(path: path, version: ProgramVersion(pretty: line ?? ""))
    }
}
