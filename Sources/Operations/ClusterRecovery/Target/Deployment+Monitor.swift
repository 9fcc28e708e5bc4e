import ByteText
import CephEncoding
import SystemSupport

/// Finding, restarting and replacing single monitors.
extension Deployment {
    /// The monitor data directories on this host.
    /// - Parameter configured: `mon_data`, with `*` for the name.
    package static func dataDirectories(configured: String, fsid: CephUUID?) -> [(name: String, path: String)]
    {
        let patterns = [
            configured, "/var/lib/ceph/\(fsid?.description ?? "????????-????-????-????-????????????")/mon.*",
            "/var/lib/rook/mon-*/data", "/var/snap/microceph/common/data/mon/ceph-*",
        ]
        return patterns.lazy.map { pattern -> [(name: String, path: String)] in
            let ends = pattern.split(separator: "*", omittingEmptySubsequences: false).map(\.count)
            return HostSearch.glob([pattern]).filter(FileSystem.isDirectory).map {
                (
                    ends.count == 2
                        ? String($0.dropFirst(ends[0]).dropLast(ends[1])) : member(ofDirectory: $0), $0
                )
            }
        }.first { !$0.isEmpty } ?? []
    }

    /// The configuration files that Rook, MicroCeph and cephadm keep outside `/etc/ceph`.
    package static func configurationFiles(root: String) -> [String] {
        let patterns = [
            "/var/lib/rook/*/*.config", "/var/snap/microceph/current/conf/ceph.conf",
            "/var/lib/ceph/*/config/ceph.conf", "/var/lib/ceph/*/mon.*/config",
        ]
        return patterns.flatMap { HostSearch.glob([root + $0]) }
    }

    /// - Parameter verb: `start` or `restart`.
    package func command(to verb: String, _ name: String, fsid: String) -> String {
        let unit = Escape.shellWord(self == .cephadm ? "ceph-\(fsid)@mon.\(name)" : "ceph-mon@\(name)")
        let pod = Escape.shellWord("rook-ceph-mon-\(name)")
        return switch self {
        case .systemd, .proxmox, .cephadm: "systemctl reset-failed \(unit); systemctl \(verb) \(unit)"
        case .microceph: "snap \(verb) microceph.mon"
        case .rook:
            "kubectl -n rook-ceph scale deployment \(pod) --replicas=1; kubectl -n rook-ceph rollout restart deployment \(pod)"
        }
    }

    /// Returns the command that gives a monitor an empty store. The other monitors must have a quorum.
    /// - Parameter isDiskFull: whether the old store must leave its file system, to make space for the new one.
    package func replaceCommand(_ name: String, path: String, isDiskFull: Bool) -> String? {
        let (id, data) = (Escape.shellWord(name), Escape.shellWord(path))
        let parent = FileSystem.parent(of: path)
        let devices = Set([parent, path].compactMap { try? FileStatus(of: $0).identity.device })
        let keeper =
            isDiskFull && devices.count < 2
            ? #""${OTHER_DISK:?set it to a directory on another file system}""# : Escape.shellWord(parent)
        return switch self {
        case .systemd:
            [
                "old=$(mktemp -d \(keeper)/replaced.XXXX)",
                "systemctl stop ceph-mon@\(id)", #"ceph mon getmap -o "$old/map""#,
                #"ceph auth get mon. -o "$old/key""#,
                #"mv \#(data)/* "$old""#,
                #"ceph-mon -i \#(id) --mkfs --monmap "$old/map" --keyring "$old/key""#,
                "chown -R --reference=\(data)/ \(data)/",
                "{ \(command(to: "start", name, fsid: "")); }",
            ].joined(separator: " && ")
        case .cephadm:
            "ceph orch daemon rm mon.\(id) --force   # cephadm deploys it again, unless the monitors are unmanaged"
        case .proxmox: "pveceph mon destroy \(id) && pveceph mon create"
        case .rook:
            "kubectl -n rook-ceph scale deployment rook-ceph-mon-\(id) --replicas=0   # the operator then replaces it"
        case .microceph: nil
        }
    }
}
