import ByteText
import ClusterRecovery
import SystemSupport

/// The systemd unit of a monitor on this host.
struct SystemdUnit: Sendable {
    /// The name, without `.service`.
    let name: String

    /// Fails under Rook, which has no units.
    init?(of monitor: LocalMonitor) {
        switch Deployment(dataDirectory: monitor.path) {
        case .systemd, .proxmox: name = "ceph-mon@\(monitor.name)"
        case .cephadm:
            let fsid = FileSystem.parent(of: monitor.path).split(separator: "/").last ?? ""
            name = "ceph-\(fsid)@mon.\(monitor.name)"
        case .microceph: name = "snap.microceph.mon"
        case .rook: return nil
        }
    }

    /// The commands that remove the masks of the unit and of its template. systemd starts no masked unit.
    var unmaskCommands: [String] {
        let template = name.firstIndex(of: "@").map { String(name[...$0]) }
        let files = [name, template].compactMap(\.self).map { "\($0).service" }
        return [("/etc", ""), ("/run", "--runtime ")].flatMap { directory, option in
            // A mask is a link to /dev/null, or an empty file.
            files.filter { (try? FileStatus(of: "\(directory)/systemd/system/\($0)"))?.size == 0 }
                .map { "systemctl unmask \(option)\(Escape.shellWord($0))" }
        }
    }
}
