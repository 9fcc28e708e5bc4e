import CephEncoding

/// The rules for the monitors on this host.
extension FaultRules {
    /// Whether the `mon.` key on this host is the one that the cluster uses.
    var hasClusterKey: Bool {
        let judges = cluster.quorum == nil ? monitors : monitors.filter(cluster.isInQuorum)
        return judges.count { $0.acceptsKey == true } > judges.count { $0.acceptsKey == false }
    }

    var ownKeyFault: QuorumFinding? {
        let refusing = remotes.filter { $0.acceptsKey == false }
        let own = monitors.firstIndex { $0.local != nil && !cluster.isInQuorum($0) && !cluster.isFormer($0) }
        guard !hasClusterKey, !refusing.isEmpty, let own else { return nil }
        let evidence =
            "the key of \(monitors[own].title) is refused by \(refusing.map(\.title).joined(separator: " and "))"
        guard cluster.quorum == nil, refusing.count == 1 else {
            return QuorumFinding(.wrongKey, evidence, monitor: own)
        }
        // Of two monitors without a quorum, either may have the wrong key.
        return QuorumFinding(.wrongKey, evidence, summary: "one of two monitors \(Cause.wrongKey.text)")
    }

    /// Why a monitor on this host is stopped; empty if there is none, or if its state is unknown.
    func faults(ofStopped monitor: ObservedMonitor) -> [QuorumFinding] {
        // A directory may be left over from a monitor that runs elsewhere now.
        guard let local = monitor.local, !local.isRunning,
            monitor.report.status.map({ $0.monmap.fsid != cluster.fsid }) ?? true
        else { return [] }
        if let fault = foreignStore(local) ?? misnamedStore(local) { return [fault] }
        let faults = local.faults.filter { fault in
            switch fault.cause {
            case .addressLost: !monitor.isConnected
            // With a quorum to copy from, a start is what a pending sync needs.
            case .syncPending: !cluster.hasLiveQuorum
            default: true
            }
        }
        // The start check meets the same faults, but gives them no code of their own.
        var found = [faults, local.obstacles].first { !$0.isEmpty } ?? [stop(of: local)].compactMap(\.self)
        if let first = found.first {
            found[0].details += (local.condition?.warnings ?? []).filter { $0 != first.evidence }
        }
        return found
    }

    func faults(ofRunning monitor: ObservedMonitor) -> [QuorumFinding] {
        guard let local = monitor.local, local.isRunning else { return [] }
        let isInQuorum = cluster.isInQuorum(monitor)
        let listening = listeningFault(of: monitor, local)
        // A monitor that listens at another address does not need the one in its monmap.
        let needsAddress = !isReached(monitor) && listening == nil
        var faults = local.faults.filter { $0.cause != .addressLost || needsAddress }
        faults += local.obstacles.filter { $0.cause == .wrongKey && !isInQuorum }
        if local.isStuckInSync, monitor.report.status == nil || !isInQuorum {
            faults.append(QuorumFinding(.diskSlow, "one of its threads keeps waiting for a sync of the disk"))
        }
        return faults + [listening].compactMap(\.self)
    }

    /// Whether this host or a peer reaches the monitor. A single monitor has a quorum even if nobody does.
    private func isReached(_ monitor: ObservedMonitor) -> Bool {
        monitor.isConnected || cluster.isInQuorum(monitor) && cluster.quorum?.members.count != 1
    }

    /// A store of another cluster explains its monitor's addresses and keys too.
    func foreignStore(_ local: LocalMonitor) -> QuorumFinding? {
        guard let own = local.monMap?.fsid, let fsid = cluster.fsid, own != fsid else { return nil }
        return QuorumFinding(
            .otherCluster,
            "its store has fsid \(own), not \(fsid); \(local.path) may be left from an earlier cluster")
    }

    private func misnamedStore(_ local: LocalMonitor) -> QuorumFinding? {
        guard let map = local.monMap, !map.contains(local.name),
            let other = monitors.first(where: { $0.local == nil && !$0.isConnected && $0.isAtThisHost })?
                .name,
            map.contains(other)
        else { return nil }
        return QuorumFinding(
            .cannotStart,
            "the monmap has no mon.\(local.name), and calls the monitor at this host's address mon.\(other); "
                + "the name of the data directory and the service must match the monmap")
    }

    /// Explains a stopped monitor whose files show no obstacle.
    private func stop(of local: LocalMonitor) -> QuorumFinding? {
        let fact = "no process has its store open"
        if let run = local.lastRuns.first(where: { $0.ending == .failedStart }) {
            return QuorumFinding(
                .cannotStart, "\(run.source) says: \(run.lines.joined(separator: "; "))",
                summary: "mon.\(local.name) failed at its last start")
        }
        if let run = local.lastRuns.first(where: { $0.ending == .crash }) {
            return QuorumFinding(.notRunning, "\(fact), and \(run.source) ends with a crash: \(run.lines[0])")
        }
        let mask = local.unmaskCommands.isEmpty ? "" : ", and its systemd unit is masked"
        return local.isKnownToBeStopped ? QuorumFinding(.notRunning, fact + mask) : nil
    }

    private func listeningFault(of monitor: ObservedMonitor, _ local: LocalMonitor) -> QuorumFinding? {
        guard let sockets = local.sockets, let holder = local.holder else { return nil }
        guard !sockets.isEmpty else {
            guard monitor.report.status == nil else { return nil }
            return QuorumFinding(
                .unresponsive,
                "\(holder) has its store open, but does not listen: it is starting or compacting, or is no monitor"
            )
        }
        let wanted = monitor.addresses.map(\.socket)
        guard !monitor.listensAtOwnAddress else { return nil }
        // Any other address may be the inside of a translation.
        let others = cluster.monmap?.mons.flatMap(\.addresses) ?? []
        let isHidden = sockets.allSatisfy(\.isLoopback) && !others.allSatisfy(\.socket.isLoopback)
        guard isHidden || !wanted.isEmpty && !isReached(monitor) else {
            return nil
        }
        let expected =
            wanted.first.map { "is expected at \($0), which does not lead there" }
            ?? "no other host can connect there"
        return QuorumFinding(
            .wrongAddress,
            "it listens at \(sockets.map(\.description).joined(separator: ", ")), but \(expected)")
    }
}
