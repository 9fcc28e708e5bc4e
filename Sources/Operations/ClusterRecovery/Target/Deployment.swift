import ByteText
import CephCluster
import CephEncoding
import CephPlacement
import SystemSupport

/// The system that manages a cluster's daemons. It determines the commands that the operator must run.
package enum Deployment: String, CaseIterable, Sendable {
    case systemd, cephadm, rook, proxmox, microceph

    /// Detects the deployment from the path of a monitor's or OSD's data directory. Unknown paths count as systemd.
    package init(dataDirectory path: String) {
        let path = FileSystem.resolved(path) ?? path
        let parts = path.split(separator: "/")
        if path.hasPrefix("/var/snap/microceph/") {
            self = .microceph
        } else if path.hasPrefix("/var/lib/rook/") {
            self = .rook
        } else if path.hasPrefix("/var/lib/ceph/"), parts.count > 4,
            ["mon.", "osd."].contains(where: parts[4].hasPrefix)
        {
            self = .cephadm
        } else if path.hasPrefix("/var/lib/ceph/mon/"), FileSystem.exists("/etc/pve") {
            self = .proxmox
        } else {
            self = .systemd
        }
    }

    /// Returns a monitor's name from its data directory: `a` for `ceph-a`, `mon.a` or `mon-a`.
    package static func member(ofDirectory path: String) -> String {
        let parts = path.split(separator: "/").filter { $0 != "store.db" && $0 != "data" && $0 != "." }
        let directory = parts.last.map(String.init) ?? path
        let prefix = ["ceph-", "mon.", "mon-"].first { directory.hasPrefix($0) } ?? ""
        return String(directory.dropFirst(prefix.count))
    }

    /// Returns a monitor's name from its data directory, or nil if the monmap has no such monitor.
    package static func member(ofDirectory path: String, in map: MonMap) -> String? {
        let name = member(ofDirectory: path)
        return map.contains(name) ? name : nil
    }

    /// Returns the command that starts a monitor on this host, or nil if that requires Kubernetes.
    func startCommand(of name: String, in map: MonMap) -> String? {
        self == .rook ? nil : command(to: "start", name, fsid: "\(map.fsid)")
    }

    /// Returns the command that gives a new data directory to the monitor's user, if no directory above it shows that user.
    package func chownCommand(for path: String) -> String? {
        guard path.hasPrefix("/var/lib/ceph/"), NewDataDirectory.owner(for: path) == nil else { return nil }
        return "chown -R \(self == .cephadm ? "167:167" : "ceph:ceph") \(Escape.shellWord(path))/"
    }

    /// The command to run before encrypted OSDs are stopped. cephadm would close their disks, whose keys only the monitors
    /// have.
    var keepDisksOpenCommand: String {
        guard self == .cephadm else { return "" }
        return "for f in /var/lib/ceph/*/osd.*/unit.poststop; do mv $f $f.kept; done; "
    }

    /// The command that stops all OSDs on a host.
    var stopOSDsCommand: String {
        switch self {
        case .systemd, .proxmox: "systemctl stop ceph-osd.target 'ceph-osd@*'"
        case .cephadm: "systemctl stop 'ceph-*@osd.*'"
        case .microceph: "snap stop microceph.osd"
        case .rook:
            "kubectl -n rook-ceph scale deployment rook-ceph-operator --replicas=0; "
                + "kubectl rook-ceph maintenance start rook-ceph-osd-ID"
        }
    }

    /// Returns the command that starts all OSDs on a host.
    func startOSDsCommand(in map: MonMap) -> String {
        switch self {
        case .systemd, .proxmox: "systemctl start ceph-osd.target"
        case .cephadm: "systemctl start ceph-\(map.fsid).target"
        case .microceph: "snap start microceph.osd"
        case .rook: "kubectl -n rook-ceph scale deployment -l app=rook-ceph-osd --replicas=1"
        }
    }

    /// Returns the command that disables monitors. After a reboot, they could form a second quorum on their old stores.
    func disableCommand(_ names: [String], of map: MonMap) -> String {
        func all(_ prefix: String) -> String { names.map { prefix + $0 }.joined(separator: " ") }
        return switch self {
        case .systemd, .proxmox: "systemctl disable --now \(all("ceph-mon@"))"
        case .cephadm: "systemctl disable --now \(all("ceph-\(map.fsid)@mon."))"
        // MicroCeph enables the service again whenever its own daemon starts.
        case .microceph:
            "snap stop --disable microceph.mon; mv /var/snap/microceph/common/data/mon /var/snap/microceph/common/data/mon.old"
        case .rook: "kubectl -n rook-ceph delete deployment \(all("rook-ceph-mon-")) --ignore-not-found"
        }
    }

    /// Returns the operator's steps for bringing a cluster up on a recovered store.
    package func rescueSteps(_ rescue: Rescue, startOf name: String) -> [String] {
        var steps = steps(
            startOf: name, rescue.monMap, isMoved: rescue.hasNewAddress, retiring: rescue.formerMonitors)
        if rescue.mayHaveUnknownMonitors { addStepForUnknownMonitors(to: &steps, rescue.monMap) }
        if self == .cephadm {
            // The last step consists of `ceph orch` commands, which hang until a manager runs.
            let start = "on every host, to start managers and OSDs: \(startOSDsCommand(in: rescue.monMap))"
            let setup = rescue.hasConfiguration ? [] : Self.cephadmSetupSteps(name, rescue.monMap)
            steps.insert(
                contentsOf: [restartDaemonsStep(rescue.monMap), start] + setup, at: steps.count - 1)
        } else {
            if self == .rook {
                steps.append(
                    "for each OSD in maintenance: kubectl rook-ceph maintenance stop rook-ceph-osd-ID")
            }
            steps.append(
                "\(self == .rook ? "" : "on every host with OSDs: ")\(startOSDsCommand(in: rescue.monMap))")
            steps.append(restartDaemonsStep(rescue.monMap))
        }
        return maskSteps(for: rescue) + steps + [restartClientsStep]
    }

    /// Capabilities keep an OSD out only if cephx is enabled, which it always is with Rook and MicroCeph.
    private func maskSteps(for rescue: Rescue) -> [String] {
        guard !rescue.keptOutOSDs.isEmpty, self != .rook, self != .microceph else { return [] }
        let prefix = self == .cephadm ? "ceph-\(rescue.osdMap.fsid)@osd." : "ceph-osd@"
        let units = rescue.keptOutOSDs.map { "\(prefix)\($0)" }.joined(separator: " ")
        return ["on every host with an OSD that is kept out: systemctl mask --now \(units)"]
    }

    private func addStepForUnknownMonitors(to steps: inout [String], _ map: MonMap) {
        let members = map.ranks.joined(separator: ", ")
        guard self == .rook else {
            let exception = map.ranks.count > 1 ? ", except the hosts of \(members)" : ""
            let disable = disableCommand(["NAME"], of: map)
            return steps.insert("on every other host that had a monitor\(exception): \(disable)", at: 0)
        }
        // `recover` runs Rook's first steps as a script, so this one precedes only the last, which starts the operator.
        let list = "kubectl -n rook-ceph get deployment -l app=rook-ceph-mon"
        steps.insert(
            "delete the deployment of every monitor but \(members) that this lists: \(list)",
            at: steps.count - 1)
    }

    /// Running daemons and clients hold tickets whose keys a recovered store may not have, and then hang without an error.
    private func restartDaemonsStep(_ map: MonMap) -> String {
        let units: [String]
        switch self {
        case .systemd, .proxmox:
            units = ["ceph-mgr", "ceph-mds", "ceph-radosgw", "ceph-rbd-mirror", "cephfs-mirror"].map {
                "'\($0)@*'"
            }
        case .cephadm:
            units = ["mgr", "mds", "rgw", "nfs", "iscsi", "nvmeof", "smb", "rbd-mirror", "cephfs-mirror"]
                .map { "'ceph-\(map.fsid)@\($0).*'" }
        case .microceph:
            return
                "on every host, restart managers, MDSs and gateways: snap restart microceph.mgr microceph.mds microceph.rgw"
        case .rook:
            let names = ["mgr", "mds", "rgw", "nfs", "rbd-mirror", "fs-mirror"].map { "rook-ceph-\($0)" }
            return
                "restart managers, MDSs and gateways: kubectl -n rook-ceph delete pod -l 'app in (\(names.joined(separator: ",")))'"
        }
        return
            "on every host, restart managers, MDSs and gateways: systemctl try-restart \(units.joined(separator: " "))"
    }

    private var restartClientsStep: String {
        let how =
            switch self {
            case .proxmox:
                "stop and start each VM and container that has a disk on Ceph (a reboot inside it is not enough), and "
                    + "unmount each CephFS under /mnt/pve with 'umount -fl'"
            case .rook:
                "drain and reboot each node that has a Ceph volume mounted, and delete the pods of the CSI provisioners"
            case .systemd, .cephadm, .microceph:
                "stop and start each VM and program that uses Ceph, such as NFS and SMB servers; map each RBD device "
                    + "again; remount each CephFS"
            }
        return "restart every client that ran before the recovery, because its tickets may be invalid: \(how)"
    }

    /// Returns the steps that replace cephadm's settings, SSH key, hosts and service specifications, which were config-keys.
    ///
    /// cephadm removes MDS, RGW and other daemons that have no specification, so it is paused until the last step.
    private static func cephadmSetupSteps(_ name: String, _ map: MonMap) -> [String] {
        [
            "to keep the daemons' image: ceph config set global container_image "
                + "$(cat /var/lib/ceph/\(map.fsid)/mon.\(name)/unit.image)",
            "with the monitors' subnet: ceph config set mon public_network SUBNET",
            "ceph mgr module enable cephadm",
            "once the manager has restarted: ceph orch set backend cephadm && ceph orch pause && ceph cephadm generate-key",
            "add the output of this command to /root/.ssh/authorized_keys on every host: ceph cephadm get-pub-key",
            "for each host: ceph orch host add HOST ADDRESS",
            "apply the specification of every service with 'ceph orch apply', or cephadm removes its daemons; "
                + "then: ceph orch resume",
        ]
    }

    /// Returns the operator's steps for starting a monitor with a changed monmap and updating the cluster's configuration.
    /// - Parameters:
    ///   - name: the monitor's name.
    ///   - map: the new members.
    ///   - isMoved: whether any member has a new address.
    ///   - retired: the former members, which must not start again.
    package func steps(startOf name: String, _ map: MonMap, isMoved: Bool, retiring retired: [String])
        -> [String]
    {
        var steps = startSteps(name, map, isMoved: isMoved)
        guard !retired.isEmpty else { return steps }
        let hosts =
            self == .rook ? "" : "on the hosts of \(retired.map { "mon.\($0)" }.joined(separator: ", ")): "
        // Rook's operator would recreate the deployments, so it is stopped first.
        steps.insert(hosts + disableCommand(retired, of: map), at: self == .rook ? 1 : 0)
        return steps
    }

    private func startSteps(_ name: String, _ map: MonMap, isMoved: Bool) -> [String] {
        let hosts = map.ranks.compactMap { map.monitors[$0]?.publicAddresses.withoutNonces }
        let monHost = "mon_host = \(hosts.joined(separator: ","))"
        let clients =
            isMoved
            ? "restart all OSDs, managers and MDSs after changing mon_host and any public_network: running daemons still use the old addresses"
            : nil
        switch self {
        case .systemd:
            return [
                "set in /etc/ceph/ceph.conf on every host: \(monHost)",
                "systemctl reset-failed ceph-mon@\(name); systemctl start ceph-mon@\(name)", "ceph -s",
                clients,
            ].compactMap { $0 }
        case .proxmox:
            return [
                "set in /etc/pve/ceph.conf (if it is read-only, Proxmox has lost quorum too; run 'pvecm expected 1'): \(monHost)",
                "in that file, remove the [mon.…] sections of the lost monitors"
                    + (isMoved ? ", and change public_addr in the others" : ""),
                "systemctl reset-failed ceph-mon@\(name); systemctl start ceph-mon@\(name)", "ceph -s",
                clients,
                "to add monitors, run on each new monitor's host: pveceph mon create",
            ].compactMap { $0 }
        case .cephadm:
            let unit = "ceph-\(map.fsid)@mon.\(name)"
            return [
                "set in /etc/ceph/ceph.conf and /var/lib/ceph/\(map.fsid)/*/config on every host: \(monHost)",
                "systemctl reset-failed \(unit); systemctl start \(unit)",
                "cephadm shell --fsid \(map.fsid) -- ceph -s", clients,
                "once a manager is active: ceph orch apply mon --unmanaged; for each lost monitor: "
                    + "ceph orch daemon rm mon.NAME --force; to add monitors: ceph orch apply mon HOST,HOST,HOST",
            ].compactMap { $0 }
        case .microceph:
            // MicroCeph writes ceph.conf from its database.
            let updates = map.monitors.map { name, info in
                let host = "\(info.publicAddresses.front.socket)".split(
                    separator: ":", omittingEmptySubsequences: false
                ).dropLast().joined(separator: ":")
                return
                    #"microceph cluster sql "update config set value = '\#(host.filter { !"[]".contains($0) })' where key = 'mon.host.\#(name)'""#
            }
            return
                (isMoved
                ? updates + ["on every host, to write ceph.conf again: snap restart microceph.daemon"] : [])
                + ["snap start microceph.mon", "microceph.ceph -s", clients].compactMap { $0 }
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
            "kubectl -n rook-ceph scale deployment rook-ceph-operator --replicas=1   # the operator recreates the missing monitors",
        ]
    }
}

extension EntityAddressVector {
    /// The addresses in the syntax of `mon_host`: `[v2:10.0.0.7:3300,v1:10.0.0.7:6789]`.
    var withoutNonces: String { "[" + addresses.map(\.withoutNonce).joined(separator: ",") + "]" }
}

extension EntityAddress {
    private var prefix: String { kind == .msgr2 ? "v2:" : kind == .legacy ? "v1:" : "" }
    fileprivate var withoutNonce: String { "\(prefix)\(socket)" }
}
