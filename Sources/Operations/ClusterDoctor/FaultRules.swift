import CephEncoding

/// Derives causes from observations. A monitor's own files and replies come first, and port probes explain only what those
/// leave open. A monitor is blamed only for what sets it apart from the others.
struct FaultRules: Sendable {
    let host: HostFacts
    let monitors: [ObservedMonitor]
    let cluster: ClusterView
    let login: ClientLogin
    /// Nil if no quorum has reported its health.
    let health: QuorumReport?

    init(_ monitors: [ObservedMonitor], _ host: HostFacts, login: ClientLogin, health: QuorumReport? = nil) {
        self.monitors = monitors
        self.host = host
        self.login = login
        self.health = health
        cluster = ClusterView(monitors, host)
    }

    /// Every abnormal observation, with causes before their consequences.
    var findings: [QuorumFinding] {
        var found = causes + healthErrors
        found += [clientFault(besides: found)].compactMap(\.self)
        found += symptoms(besides: found)
        return Cause.all.flatMap { cause in found.filter { $0.cause == cause } }
    }

    /// The faults of the monitors and the network.
    private var causes: [QuorumFinding] {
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
        if isCutOff { return found.filter { $0.monitor.map { monitors[$0].local != nil } ?? false } }
        guard shared.isEmpty else { return found }
        return found + brokenPaths(except: Set(found.compactMap(\.monitor)))
            + [missingMajority].compactMap(\.self)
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

    /// Whether this host has lost a monitor's address and no quorum is seen. The probes then say nothing about the other
    /// monitors: their addresses or the routes to them have probably changed too.
    var isCutOff: Bool {
        cluster.quorum == nil
            && monitors.contains { $0.local != nil && faults(of: $0).contains { $0.cause == .addressLost } }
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
            evidence += ". The newer monmap has retired mon.\(retired.joined(separator: ", mon."))"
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
            .tooFewMonitors, "\(running) of \(count) can be reached, and a quorum needs \(count / 2 + 1)")
    }
}
