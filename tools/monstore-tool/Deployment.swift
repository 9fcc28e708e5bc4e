import ArgumentParser
import CephEncoding
import CephTypes
import Glibc
import StoreAnalysis

/// The system that starts the monitors: it decides what a person types next.
enum Deployment: String, ExpressibleByArgument, CaseIterable {
    case systemd, cephadm, rook, proxmox, microceph

    /// By the place of a monitor's or an OSD's data folder; a copy elsewhere counts as plain systemd's.
    init(dataFolder path: String) {
        let path =
            realpath(path, nil).map { pointer in
                defer { free(pointer) }
                return String(cString: pointer)
            } ?? path
        let parts = path.split(separator: "/")
        if path.hasPrefix("/var/snap/microceph/") {
            self = .microceph
        } else if path.hasPrefix("/var/lib/rook/") {
            self = .rook
        } else if path.hasPrefix("/var/lib/ceph/"), parts.count > 4,
            ["mon.", "osd."].contains(where: parts[4].hasPrefix)
        {
            self = .cephadm
        } else if path.hasPrefix("/var/lib/ceph/mon/"), access("/etc/pve", F_OK) == 0 {
            self = .proxmox
        } else {
            self = .systemd
        }
    }

    /// A member's name from the name of its data folder: `ceph-a`, `mon.a`, `mon-a`.
    static func member(ofFolder path: String) -> String {
        let parts = path.split(separator: "/").filter { $0 != "store.db" && $0 != "data" && $0 != "." }
        let folder = parts.last.map(String.init) ?? path
        let prefix = ["ceph-", "mon.", "mon-"].first { folder.hasPrefix($0) } ?? ""
        return String(folder.dropFirst(prefix.count))
    }

    /// The same where the cluster has a member of this name.
    static func member(ofFolder path: String, in map: MonMap) -> String? {
        let name = member(ofFolder: path)
        return map.contains(name) ? name : nil
    }

    /// Starts a monitor on this host; nil where that takes a cluster's tools.
    func start(of name: String, in map: MonMap) -> String? {
        switch self {
        case .systemd, .proxmox: "systemctl reset-failed ceph-mon@\(name); systemctl start ceph-mon@\(name)"
        case .cephadm:
            "systemctl reset-failed ceph-\(map.fsid)@mon.\(name); systemctl start ceph-\(map.fsid)@mon.\(name)"
        case .microceph: "snap start microceph.mon"
        case .rook: nil
        }
    }

    /// Comes before a stop of OSDs with encrypted disks. cephadm closes these, and only monitors have their keys.
    var keepsDisksOpen: String {
        guard self == .cephadm else { return "" }
        return "for f in /var/lib/ceph/*/osd.*/unit.poststop; do mv $f $f.kept; done; "
    }

    /// Stops all OSDs of a host.
    var stopOfOSDs: String {
        switch self {
        case .systemd, .proxmox: "systemctl stop ceph-osd.target"
        case .cephadm: "systemctl stop 'ceph-*@osd.*'"
        case .microceph: "snap stop microceph.osd"
        case .rook:
            "kubectl -n rook-ceph scale deployment rook-ceph-operator --replicas=0; "
                + "kubectl -n rook-ceph scale deployment -l app=rook-ceph-osd --replicas=0"
        }
    }

    /// Starts all OSDs of a host.
    func startOfOSDs(in map: MonMap) -> String {
        switch self {
        case .systemd, .proxmox: "systemctl start ceph-osd.target"
        case .cephadm: "systemctl start ceph-\(map.fsid).target"
        case .microceph: "snap start microceph.osd"
        case .rook: "kubectl -n rook-ceph scale deployment -l app=rook-ceph-osd --replicas=1"
        }
    }

    /// Keeps monitors from starting at a reboot: on their old stores they would be a second cluster.
    func retire(_ names: [String], of map: MonMap) -> String {
        func all(_ prefix: String) -> String { names.map { prefix + $0 }.joined(separator: " ") }
        return switch self {
        case .systemd, .proxmox: "systemctl disable --now \(all("ceph-mon@"))"
        case .cephadm: "systemctl disable --now \(all("ceph-\(map.fsid)@mon."))"
        case .microceph: "snap stop --disable microceph.mon"
        case .rook: "kubectl -n rook-ceph delete deployment \(all("rook-ceph-mon-"))"
        }
    }

    /// What comes before and after the start of a rescued monitor.
    func rescueSteps(_ rescue: Rescue, startOf name: String) -> [String] {
        var steps = steps(startOf: name, rescue.monMap, isMoved: rescue.hasNewAddress)
        let former = rescue.formerMonitors
        if !former.isEmpty {
            let hosts =
                self == .rook ? "" : "on the hosts of \(former.map { "mon.\($0)" }.joined(separator: ", ")): "
            // Rook's operator would make them again.
            steps.insert(hosts + retire(former, of: rescue.monMap), at: self == .rook ? 1 : 0)
        }
        if self == .cephadm {
            // The last step consists of `ceph orch` commands, which hang until a manager runs.
            steps.insert(
                "on every host, to start managers and OSDs: \(startOfOSDs(in: rescue.monMap))",
                at: steps.count - 1)
        } else {
            steps.append(
                "\(self == .rook ? "" : "on every host with OSDs: ")\(startOfOSDs(in: rescue.monMap))")
        }
        return steps
    }

    /// The commands that start a monitor on its changed store, and what its cluster needs to know.
    /// - Parameters:
    ///   - name: the monitor's name.
    ///   - map: the new members.
    ///   - isMoved: whether any member has a new address.
    func steps(startOf name: String, _ map: MonMap, isMoved: Bool) -> [String] {
        let hosts = map.ranks.compactMap { map.monitors[$0]?.publicAddresses.withoutNonces }
        let monHost = "mon_host = \(hosts.joined(separator: ","))"
        let clients =
            isMoved
            ? "with this line, restart the OSDs, managers and MDSs: running ones look for the old addresses"
            : nil
        switch self {
        case .systemd:
            return [
                "in /etc/ceph/ceph.conf of every host: \(monHost)",
                "systemctl reset-failed ceph-mon@\(name); systemctl start ceph-mon@\(name)", "ceph -s",
                clients,
            ].compactMap { $0 }
        case .proxmox:
            return [
                "in /etc/pve/ceph.conf (if it is read-only, Proxmox has no quorum either: pvecm expected 1): \(monHost)",
                "there, remove the sections [mon.…] of monitors that are gone"
                    + (isMoved ? ", and change public_addr in the others" : ""),
                "systemctl reset-failed ceph-mon@\(name); systemctl start ceph-mon@\(name)", "ceph -s",
                clients,
                "new monitors, on their hosts: pveceph mon create",
            ].compactMap { $0 }
        case .cephadm:
            let unit = "ceph-\(map.fsid)@mon.\(name)"
            return [
                "in /etc/ceph/ceph.conf and /var/lib/ceph/\(map.fsid)/*/config of every host: \(monHost)",
                "systemctl reset-failed \(unit); systemctl start \(unit)",
                "cephadm shell --fsid \(map.fsid) -- ceph -s", clients,
                "as soon as a manager is active: ceph orch apply mon --unmanaged; for each monitor that is gone: "
                    + "ceph orch daemon rm mon.NAME --force; for new ones: ceph orch apply mon HOST,HOST,HOST",
            ].compactMap { $0 }
        case .microceph:
            return [
                "in /var/snap/microceph/current/conf/ceph.conf of every host: \(monHost)",
                "snap start microceph.mon", "microceph.ceph -s", clients,
            ].compactMap { $0 }
        case .rook:
            return rookSteps(name, map)
        }
    }

    private func rookSteps(_ name: String, _ map: MonMap) -> [String] {
        let legacy = map.ranks.compactMap { member in
            map.monitors[member].map { "\(member)=\($0.publicAddresses.legacyOrFront.socket)" }
        }
        let hosts = map.ranks.compactMap { map.monitors[$0]?.publicAddresses.withoutNonces }
        let secret =
            #"{"stringData": {"mon_host": "\#(hosts.joined(separator: ","))", "#
            + #""mon_initial_members": "\#(map.ranks.joined(separator: ","))"}}"#
        return [
            "kubectl -n rook-ceph scale deployment rook-ceph-operator --replicas=0   # before anything else",
            "kubectl -n rook-ceph patch configmap rook-ceph-mon-endpoints --type merge -p "
                + #"'{"data": {"data": "\#(legacy.joined(separator: ","))"}}'"#,
            "kubectl -n rook-ceph patch secret rook-ceph-config -p '\(secret)'",
            "kubectl -n rook-ceph scale deployment rook-ceph-mon-\(name) --replicas=1; "
                + "kubectl -n rook-ceph rollout restart deployment rook-ceph-mon-\(name)",
            "kubectl -n rook-ceph exec deploy/rook-ceph-tools -- ceph -s",
            "kubectl -n rook-ceph scale deployment rook-ceph-operator --replicas=1   # it makes the missing monitors",
        ]
    }
}

extension EntityAddressVector {
    /// As `mon_host` has them: `[v2:10.0.0.7:3300,v1:10.0.0.7:6789]`.
    var withoutNonces: String { "[" + addresses.map(\.withoutNonce).joined(separator: ",") + "]" }
}

extension EntityAddress {
    private var prefix: String { kind == .msgr2 ? "v2:" : kind == .legacy ? "v1:" : "" }
    fileprivate var withoutNonce: String { "\(prefix)\(socket)" }
}
