import CephEncoding

/// Derives causes from observations. A monitor's own files and replies come first, and port probes explain only what those
/// leave open. A monitor is blamed only for what sets it apart from the others.
struct FaultRules: Sendable {
    let host: HostFacts
    let monitors: [ObservedMonitor]
    let cluster: ClusterView
    private let login: ClientLogin

    init(_ monitors: [ObservedMonitor], _ host: HostFacts, login: ClientLogin = .untried) {
        (self.monitors, self.host, self.login) = (monitors, host, login)
        cluster = ClusterView(monitors, host)
    }

    /// The findings, with causes before their consequences.
    var findings: [QuorumFinding] {
        // Any other advice would favor one of the two sides.
        if let split { return [split] }
        let shared = [sharedPathFault, ownKeyFault].compactMap(\.self)
        var found = host.unresolved.map { QuorumFinding(.nameUnresolved, "'\($0)' has no address") } + shared
        for (index, monitor) in monitors.enumerated() {
            for var finding in faults(of: monitor)
            where !shared.contains(where: { $0.cause == finding.cause }) {
                finding.monitor = index
                found.append(finding)
            }
        }
        if shared.isEmpty {
            found += brokenPaths(except: Set(found.compactMap(\.monitor)))
            found += [missingMajority, clientFault].compactMap(\.self)
        }
        return Cause.all.flatMap { cause in found.filter { $0.cause == cause } }
    }

    private func faults(of monitor: ObservedMonitor) -> [QuorumFinding] {
        guard !cluster.isFormer(monitor) else {
            guard monitor.local != nil || monitor.report.status != nil, let map = cluster.monmap else {
                return []
            }
            return [QuorumFinding(.retired, "\(cluster.holder) has monmap \(map.text)")]
        }
        if cluster.isUnreadableCopy(monitor) { return [] }
        if let fault = monitor.local.flatMap({ $0.isRunning ? foreignStore($0) : nil })
            ?? addressFault(of: monitor)
        {
            return [fault]
        }
        let stopped = faults(ofStopped: monitor)
        var facts = stopped.isEmpty ? reportedFaults(of: monitor) : stopped
        facts += faults(ofRunning: monitor).filter { own in !facts.contains { $0.cause == own.cause } }
        guard facts.allSatisfy({ $0.cause == .syncing }), let path = pathFault(of: monitor) else {
            return facts
        }
        return facts + [path]
    }

    /// A monitor that a newer monmap lacks is in use, as after a recovery whose retired monitors were started again.
    private var split: QuorumFinding? {
        if let (name, map) = cluster.restarted, let highest = cluster.monmap {
            return QuorumFinding(
                .otherMonMap,
                "\(cluster.holder) has monmap \(highest.text), but mon.\(name) has a later one, \(map.text)",
                summary: "the monitors have two different monmaps")
        }
        guard let rival = cluster.rival, let newest = cluster.monmap else { return nil }
        let state = rival.isInQuorum ? "is in a quorum" : "runs"
        var evidence =
            "\(cluster.holder) has monmap \(newest.text), but mon.\(rival.name) \(state) with \(rival.monmap.text)"
        if cluster.isMonMapUnused {
            evidence +=
                ". \(cluster.holder) has not run since its monmap was edited; do not start it before you have compared the stores"
        } else if rival.monmap.epoch < newest.epoch {
            let retired = rival.monmap.mons.map(\.name).filter { !newest.contains($0) }
            evidence +=
                ". The newer monmap has retired mon.\(retired.joined(separator: ", mon.")); "
                + "unless it was a mistake, stop and disable what it has retired"
        }
        return QuorumFinding(.otherMonMap, evidence, summary: "the monitors have two different monmaps")
    }

    private var missingMajority: QuorumFinding? {
        let members = monitors.filter(cluster.isMember)
        let count = cluster.monmap?.mons.count ?? members.count
        let running = members.count { $0.isConnected || $0.report.status != nil }
        guard cluster.quorum == nil, count > 1, members.count >= count, running <= count / 2 else {
            return nil
        }
        return QuorumFinding(
            .tooFewMonitors, "\(running) of \(count) can be reached, and a quorum needs \(count / 2 + 1)",
            summary: "the cluster \(Cause.tooFewMonitors.text)")
    }

    /// Why `ceph` fails on this host although the monitors are not at fault.
    private var clientFault: QuorumFinding? {
        if login == .refused {
            return QuorumFinding(.loginFailed, "the monitors refuse \(host.clientKeyText)")
        }
        guard login != .accepted, let quorum = cluster.quorum, !host.client.monitors.isEmpty else {
            return nil
        }
        let listed = host.client.monitors.flatMap(\.addresses)
        guard monitors.contains(where: { cluster.isInQuorum($0) && $0.shares(listed) }) else {
            let (own, members) = (Set(listed.map { "\($0.socket)" }).sorted(), quorum.members.map(\.text))
            return QuorumFinding(
                .monHostOutdated,
                "mon_host has \(own.joined(separator: ", ")), and the quorum is \(members.joined(separator: ", "))"
            )
        }
        // A login waits for an election, which is no fault of the client.
        let isStable = monitors.contains { $0.earlier.status?.isInQuorum == true && $0.isInSameElectionEpoch }
        guard login == .unanswered, isStable else { return nil }
        return QuorumFinding(
            .loginFailed, "the monitors have a quorum, but \(host.client.name) gets no reply")
    }
}
