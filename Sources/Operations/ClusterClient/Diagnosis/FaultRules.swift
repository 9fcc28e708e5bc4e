import CephEncoding

/// Derives causes from observations. A monitor's own files and replies come first, and port probes explain only what those
/// leave open. A monitor is blamed only for what sets it apart from the others.
struct FaultRules: Sendable {
    let host: HostFacts
    let monitors: [ObservedMonitor]
    let cluster: ClusterView
    let login: ClientLogin

    init(_ monitors: [ObservedMonitor], _ host: HostFacts, login: ClientLogin) {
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
        if let renumbered = renumbering(among: found) { return renumbered }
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

    /// The findings if this host has lost a monitor's address and no quorum is seen. The probes then say nothing about the other
    /// monitors: their addresses or the routes to them have probably changed too.
    private func renumbering(among found: [QuorumFinding]) -> [QuorumFinding]? {
        let local = found.filter { $0.monitor.map { monitors[$0].local != nil } ?? false }
        guard cluster.quorum == nil, local.contains(where: { $0.cause == .addressLost }) else { return nil }
        let moves = (cluster.monmap?.mons ?? []).map { "--move \($0.name)=ADDRESS" }.joined(separator: " ")
        return local.map { finding in
            guard finding.cause == .addressLost else { return finding }
            var finding = finding
            finding.ownAdvice =
                "give this host its address back. If the hosts were renumbered, stop the monitors, and run this on each of "
                + "their stores, with every monitor's present address: monstore-tool DATA_DIRECTORY monmap \(moves). "
                + "If the address is translated (NAT), give the local address with --public-bind-addr"
            return finding
        }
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

    /// A login waits for an election, which is no fault of the client.
    private var isStable: Bool {
        monitors.contains { $0.earlier.status?.isInQuorum == true && $0.isInSameElectionEpoch }
    }

    /// The kinds of clients that have no address to use. Others work, so this is no fault.
    var protocolNotes: [String] {
        let inMonMap = cluster.monmap?.mons.flatMap(\.addresses) ?? []
        let listed = host.client.monitors.flatMap(\.addresses)
        let clients: [(EntityAddress.Kind, String)] = [
            (.legacy, "msgr v1 address, which kernel clients need before Linux 5.11, or without ms_mode"),
            (.msgr2, "msgr v2 address, which kernel clients need with ms_mode=crc or secure"),
        ]
        return clients.compactMap { kind, text in
            [("the monmap", inMonMap), ("mon_host", listed)]
                .first { _, addresses in !addresses.isEmpty && !addresses.contains { $0.kind == kind } }
                .map { "\($0.0) has no \(text)" }
        }
    }

    /// Why `ceph` fails on this host although the monitors are not at fault.
    private var clientFault: QuorumFinding? {
        if case .misconfigured(let reason) = login { return QuorumFinding(.loginFailed, reason) }
        if login == .refused {
            return QuorumFinding(.loginFailed, "the monitors refuse \(host.clientKeyText)")
        }
        if case .stranded(let addresses) = login, isStable {
            return QuorumFinding(
                .loginFailed,
                "\(host.client.name) logs in through mon_host, and then turns to the monmap's addresses, which do not "
                    + "reply: \(addresses.map(\.description).joined(separator: ", "))",
                advice: "let this host connect to those addresses and ports")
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
        guard login == .unanswered, isStable else { return nil }
        return QuorumFinding(
            .loginFailed, "the monitors have a quorum, but \(host.client.name) gets no reply")
    }
}
