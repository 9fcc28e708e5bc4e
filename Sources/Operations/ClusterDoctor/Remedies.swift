import ByteText
import CephEncoding
import ClusterRecovery
import ConsensusTypes
import SystemSupport
import ToolAdvice

/// The next step for each finding. Offline edits of a monmap or a store are advised only here, and only without a live quorum.
///
/// No step removes or disables anything, unless a live quorum has confirmed the reason. Otherwise the advice is a page of the manual.
struct Remedies: Sendable {
    let rules: FaultRules
    private var host: HostFacts { rules.host }
    private var cluster: ClusterView { rules.cluster }

    private static let splitManual = "docs/operating/split-histories.md"

    /// Whether an authenticated monitor reports a quorum that is a majority of the newest monmap.
    private var hasConfirmedQuorum: Bool {
        rules.monitors.contains {
            $0.report.isAuthenticated && $0.report.status?.isInQuorum == true && cluster.isInQuorum($0)
        }
    }

    func advice(for finding: QuorumFinding) -> String {
        let monitor = finding.monitor.map { rules.monitors[$0] }
        switch (finding.cause, monitor) {
        case (.addressLost, let monitor?): return addressAdvice(monitor)
        case (.storeCorrupt, let monitor?): return corruptionAdvice(monitor)
        case (.diskFull, let monitor?), (.storeMoved, let monitor?):
            return "\(finding.cause.advice). \(compactionAdvice(monitor))"
        case (.otherMonMap, _?) where hasConfirmedQuorum:
            return
                "\(finding.cause.advice); a monitor that has only missed changes should be removed through the quorum, and added again as a new one"
        case (.otherMonMap, _): return "\(finding.cause.advice). Then follow \(Self.splitManual)"
        case (.secondCluster, _):
            return "keep all stores, and follow 'Two clusters with the same fsid' in \(Self.splitManual)"
        case (.retired, let monitor?)
        where !hasConfirmedQuorum || cluster.quorum?.monmap.mons.contains(where: monitor.is) != false:
            return
                "no quorum confirms this, so keep its store, and do not start it yet; see docs/operating/monitors-are-dead.md"
        default: return finding.ownAdvice ?? finding.cause.advice
        }
    }

    private func addressAdvice(_ monitor: ObservedMonitor) -> String {
        let moves = (cluster.monmap?.mons ?? []).map { "--move \($0.name)=ADDRESS" }.joined(separator: " ")
        let change =
            cluster.hasLiveQuorum
            ? "If the address has changed for good, change it through the quorum, with '\(ToolCommand.moveMonitors)', or by "
                + "removing the monitor and adding it again. Edit no store while the quorum lives"
            : "If the hosts were renumbered and 'ceph mon stat' shows a quorum on none of them, stop the monitors, and run "
                + "this on each of their stores, with every monitor's present address: \(ToolCommand.editMonMap.on("DATA_DIRECTORY")) \(moves)"
        return
            "give its host the address back. \(change). If the address is translated (NAT), give the local address "
            + "with --public-bind-addr"
    }

    private func corruptionAdvice(_ monitor: ObservedMonitor) -> String {
        if monitor.report.status?.isInQuorum == true {
            return "it is still in the quorum; follow the monitors' checks in 'ceph health detail'"
        }
        if hasConfirmedQuorum {
            let advice = "replace the store with an empty one, which the monitor fills from the quorum"
            guard isFull(monitor) else {
                return "\(advice). swift-ceph-mon usually does that itself when it starts"
            }
            return "\(advice). The disk is full, so move the old store to another file system"
        }
        let others =
            cluster.monmap?.mons.count == 1
            ? "" : "replace the store once the other monitors have a quorum. If they cannot form one, "
        guard isFull(monitor) else {
            return
                "\(others)keep the monitor stopped and run '\(ToolCommand.repair.on(path(monitor)))', or '\(ToolCommand.planRecovery)'"
        }
        let copy = "OTHER_DISK/\(monitor.title).repaired"
        return
            "\(others)run '\(ToolCommand.repairInto.on(path(monitor), with: copy))' and then '\(ToolCommand.useRepairedCopy.on(path(monitor), with: copy))', "
            + "where OTHER_DISK is a directory on another file system"
    }

    /// A compaction fails on a corrupt block, so it is advised only for a store in which `check` finds no error.
    private func compactionAdvice(_ monitor: ObservedMonitor) -> String {
        if monitor.local?.condition?.corruption != nil || monitor.report.fault == .storeCorrupt
            || rules.health?.checks.contains(where: { $0.code == "MON_STORE_CORRUPT" }) == true
        {
            return "First follow the steps for the corrupt store"
        }
        let compact = "'\(ToolCommand.compact.on(path(monitor)))'"
        guard monitor.local?.condition == nil else { return "Run \(compact) while the monitor is stopped" }
        let check = "run '\(ToolCommand.check.on(path(monitor)))', and if that finds no error, \(compact)"
        guard monitor.local?.isRunning != true else { return "With the monitor stopped, \(check)" }
        return "First \(check). If it finds one, \(corruptionAdvice(monitor))"
    }

    private func isFull(_ monitor: ObservedMonitor) -> Bool {
        monitor.local?.faults.contains { $0.cause == .diskFull } ?? false
    }

    private func path(_ monitor: ObservedMonitor) -> String { monitor.local?.path ?? "DATA_DIRECTORY" }

    // MARK: Commands

    /// The command that starts a monitor once the operator has removed its obstacle. After failed starts, systemd refuses a plain start.
    func laterStart(for finding: QuorumFinding) -> String? {
        guard [.cannotStart, .diskFull, .storeMoved, .addressLost, .storeCorrupt].contains(finding.cause),
            fix(for: finding) == nil,
            let monitor = finding.monitor.map({ rules.monitors[$0] }), cluster.isMember(monitor),
            let local = monitor.local, !local.isRunning, !isErasedByStart(monitor)
        else { return nil }
        return host.deployment.map { unmasking(monitor, $0.command(to: "start", local.name, fsid: fsid)) }
    }

    /// The command that fixes a fault, if one does without knowledge that this host lacks.
    func fix(for finding: QuorumFinding) -> (host: String, command: String)? {
        guard let monitor = finding.monitor.map({ rules.monitors[$0] }), let name = monitor.name,
            let address = monitor.addresses.first, let deployment = host.deployment, !isErasedByStart(monitor)
        else { return nil }
        let path = host.dataDirectory(of: name)
        func service(_ verb: String) -> String { deployment.command(to: verb, name, fsid: fsid) }
        let command: String? =
            switch finding.cause {
            case .notRunning where monitor.local != nil || !monitor.isAtThisHost: service("start")
            case .unresponsive where monitor.isConnected && !cluster.isInQuorum(monitor): service("restart")
            case .clockSkew: "chronyc makestep && { \(service("restart")); }"
            case .wrongOwner:
                NewDataDirectory.owner(for: path).map {
                    "chown -R \($0.user):\($0.group) \(Escape.shellWord(path))/; \(service("start"))"
                }
            case .wrongKey where isSpare(monitor), .storeCorrupt where isSpare(monitor):
                deployment.replaceCommand(name, path: path, isDiskFull: isFull(monitor))
            default: nil
            }
        return command.map { (address.socket.hostDescription, unmasking(monitor, $0)) }
    }

    private func isErasedByStart(_ monitor: ObservedMonitor) -> Bool {
        !cluster.hasLiveQuorum && monitor.local?.faults.contains { $0.cause == .syncPending } == true
    }

    private var fsid: String { cluster.fsid ?? "FSID" }

    /// Every printed command ends in a start, which systemd refuses for a masked unit.
    private func unmasking(_ monitor: ObservedMonitor, _ command: String) -> String {
        ((monitor.local?.unmaskCommands ?? []) + [command]).joined(separator: "; ")
    }

    /// Whether a store is proven to be dispensable: it is on this host, its monmap is this cluster's and no newer, and an
    /// authenticated quorum of other monitors runs without it.
    private func isSpare(_ monitor: ObservedMonitor) -> Bool {
        guard let own = monitor.local?.monMap, let quorum = cluster.quorum, own.fsid == quorum.monmap.fsid,
            own.epoch < quorum.monmap.epoch || own.mons == quorum.monmap.mons
        else { return false }
        return !cluster.isInQuorum(monitor) && monitor.report.status?.isInQuorum != true
            && quorum.members.count > 1
            && rules.monitors.contains { cluster.isInQuorum($0) && $0.report.isAuthenticated }
    }
}
