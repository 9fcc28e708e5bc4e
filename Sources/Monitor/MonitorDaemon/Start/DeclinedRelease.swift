import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import Monitor
import MonitorServices
import SystemSupport

/// The release that was installed when `--mkfs --release` chose an older one. The cluster does not rise to it by itself.
struct DeclinedRelease {
    let configuration: DaemonConfiguration

    private var path: String { "\(configuration.dataDirectory)/declined_release" }

    func record() throws {
        guard let chosen = configuration.commandLine.release,
            let installed = configuration.installed.release, chosen < installed
        else { return }
        try MonitorDataDirectory.makeDirectory(configuration.dataDirectory)
        try MonitorDataDirectory.write("\(installed)\n", to: path)
    }

    /// The release in the file; nil if there is no file.
    var recorded: CephRelease? {
        guard FileSystem.exists(path) else { return nil }
        let name = String(cephBytes: FileSystem.contents(ofRegularFile: path) ?? []).filter {
            !$0.isWhitespace
        }
        // An upgrade cannot be undone, so a corrupt file still declines it.
        return CephRelease(name: name) ?? configuration.installed.release
    }
}

extension Monitor {
    /// Tells the monitor which release its host has, and which one its operator has declined.
    func adoptReleases(of configuration: DaemonConfiguration) {
        declinedRelease = DeclinedRelease(configuration: configuration).recorded
        clientVersion = configuration.installed.clientVersion
        // Asking takes a tenth of a second, and the answer matters only while the cluster can still rise, or if the host's
        // packages are newer than this program.
        guard ReleaseChoice(monitor: self).canRise || clientVersion?.isUncompared == true,
            let daemon = configuration.installed.monitor
        else { return }
        installedVersion = daemon.version
        installedPath = daemon.path
    }
}
