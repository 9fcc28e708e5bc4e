import CephEncoding
import Monitor
import MonitorServices
import SystemSupport

/// The Ceph programs on this host, or in this image.
struct InstalledCeph {
    let release: CephRelease
    /// The version that the installed daemons report; nil if only the release is known.
    let version: ProgramVersion?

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
        version = values["CEPH_GIT_NICE_VER"].map {
            ProgramVersion(
                number: $0, commit: values["CEPH_GIT_VER"] ?? "", release: release,
                type: values["CEPH_RELEASE_TYPE"] ?? "stable")
        }
    }

    /// The version that this program shows where it knows no cluster: the installed version, if it supports that.
    static func shownVersion(with installed: InstalledCeph?) -> ProgramVersion {
        guard let installed, installed.release >= .pacific else { return .typical(of: .pacific) }
        guard installed.release <= .newest else { return .typical(of: .newest) }
        return installed.version ?? .typical(of: installed.release)
    }
}
