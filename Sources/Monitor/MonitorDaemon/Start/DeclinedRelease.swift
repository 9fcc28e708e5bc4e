import CephCluster
import CephEncoding
import Monitor
import MonitorServices
import SystemSupport

/// The release that was installed when `--mkfs --release` chose an older one. The cluster does not rise to it by itself.
struct DeclinedRelease {
    let configuration: DaemonConfiguration

    private var path: String { "\(configuration.dataDirectory)/declined_release" }

    func record() throws {
        guard let chosen = configuration.commandLine.release,
            let installed = configuration.installed?.release, chosen < installed
        else { return }
        try MonitorDataDirectory.makeDirectory(configuration.dataDirectory)
        try MonitorDataDirectory.write("\(installed)\n", to: path)
    }

    /// The installed version, unless the operator has declined its release.
    func versionToFollow(from monmap: MonMap) -> ProgramVersion? {
        guard let installed = configuration.installed else { return nil }
        guard monmap.level < installed.release, FileSystem.exists(path) else { return installed.version }
        // An upgrade cannot be undone, so a corrupt file still declines it.
        let name = String(cephBytes: FileSystem.contents(ofRegularFile: path) ?? []).filter {
            !$0.isWhitespace
        }
        return CephRelease(name: name) ?? installed.release == installed.release ? nil : installed.version
    }
}
