import CephCommon
import CephEncoding
import Consensus

/// A fault with its evidence.
struct QuorumFinding: Sendable {
    let fault: QuorumFault
    /// The index of the monitor at fault; nil if the evidence points to none.
    let monitor: Int?
    let evidence: String
}

/// Derives faults from observations. A monitor is blamed only for what sets it apart from the others.
struct FaultRules: Sendable {
    private typealias Fault = (fault: QuorumFault, evidence: String)

    private let host: HostFacts
    let monitors: [ObservedMonitor]
    /// The status that best stands for the cluster: that of the largest quorum, or else one with the commonest monmap.
    let reference: MonitorStatus?

    init(_ monitors: [ObservedMonitor], _ host: HostFacts) {
        (self.monitors, self.host) = (monitors, host)
        // Unauthenticated replies count only without an authenticated majority.
        let trusted = monitors.filter(\.report.isAuthenticated).compactMap(\.report.status)
        let all = trusted.count > monitors.count / 2 ? trusted : monitors.compactMap(\.report.status)

        func weight(_ status: MonitorStatus) -> (Int, Int, Int) {
            (
                status.members.count,
                all.count { $0.monmap.fsid == status.monmap.fsid && $0.monmap.mons == status.monmap.mons },
                status.monmap.epoch
            )
        }
        reference = all.filter { status in
            status.members.count > 1 || host.fsid.map { "\($0)" == status.monmap.fsid } ?? true
        }.max { weight($0) < weight($1) }
    }

    var fsid: String? { (reference.flatMap { CephUUID($0.monmap.fsid) } ?? host.fsid)?.description }
    var hasQuorum: Bool { reference?.isInQuorum ?? false }

    func isInQuorum(_ monitor: ObservedMonitor) -> Bool {
        reference?.members.contains {
            monitor.shares($0.addresses)
                || $0.name == monitor.report.status?.name
                    && monitor.report.status?.monmap.mons == reference?.monmap.mons
        } ?? false
    }

    /// Whether only an outdated `mon_host` or data directory names the monitor.
    func isFormer(_ monitor: ObservedMonitor) -> Bool {
        hasQuorum && monitor.report.status == nil
            && reference?.monmap.mons.contains { monitor.shares($0.addresses) } == false
    }

    /// The findings, with causes before their consequences.
    var findings: [QuorumFinding] {
        var found = host.unresolved.map {
            QuorumFinding(fault: .nameUnresolved, monitor: nil, evidence: "'\($0)' has no address")
        }
        let shared = [sharedPathFault, ownKeyFault].compactMap(\.self)
        found += shared
        for (index, monitor) in monitors.enumerated() where !isFormer(monitor) {
            var faults = localFaults(of: monitor) + reportedFaults(of: monitor)
            if faults.allSatisfy({ $0.fault == .syncing }),
                let fault = pathFault(of: monitor) ?? (shared.isEmpty ? silentPeers(of: monitor) : nil)
            {
                faults.append(fault)
            }
            found += faults.filter { own in !shared.contains { $0.fault == own.fault } }.map {
                QuorumFinding(fault: $0.fault, monitor: index, evidence: $0.evidence)
            }
        }
        let (count, running) = (
            reference?.monmap.mons.count ?? monitors.count,
            monitors.count { $0.isConnected || $0.report.status != nil }
        )
        if !hasQuorum, count > 1, monitors.count >= count, running <= count / 2, shared.isEmpty {
            found.append(
                QuorumFinding(
                    fault: .tooFewMonitors, monitor: nil,
                    evidence: "\(running) of \(count) can be reached, and a quorum needs \(count / 2 + 1)"))
        }
        return QuorumFault.allCases.flatMap { fault in found.filter { $0.fault == fault } }
    }

    // MARK: This host

    private var ownIndex: Int? { monitors.firstIndex { $0.local != nil && !isInQuorum($0) } }
    private var remotes: [ObservedMonitor] { monitors.filter { $0.local == nil && !isFormer($0) } }

    /// A fault on the paths to all other monitors is probably at this end.
    private var sharedPathFault: QuorumFinding? {
        let faults = remotes.compactMap(pathFault).filter {
            $0.fault != .notRunning && $0.fault != .unresponsive
        }
        let working = remotes.filter {
            pathFault(of: $0) == nil && !$0.addresses.contains { PortProbe($0).isLocal }
        }
        guard working.isEmpty, faults.count > 1, let first = faults.first,
            faults.allSatisfy({ $0.fault == first.fault })
        else { return nil }
        return QuorumFinding(
            fault: first.fault, monitor: nil,
            evidence:
                "\(first.evidence). The paths to \(faults.count) monitors fail alike, so either this host or all of them are at fault"
        )
    }

    /// Whether the `mon.` key on this host is the one that the cluster uses.
    var hasClusterKey: Bool {
        let judges = hasQuorum ? monitors.filter(isInQuorum) : monitors
        return judges.count { $0.acceptsKey == true } > judges.count { $0.acceptsKey == false }
    }

    private var ownKeyFault: QuorumFinding? {
        let refusing = remotes.filter { $0.acceptsKey == false }
        guard !hasClusterKey, !refusing.isEmpty, let ownIndex else { return nil }
        // Of two monitors without a quorum, either may have the wrong key.
        return QuorumFinding(
            fault: .wrongKey, monitor: hasQuorum || refusing.count > 1 ? ownIndex : nil,
            evidence:
                "the key of \(monitors[ownIndex].title) is refused by \(refusing.map(\.title).joined(separator: " and "))"
        )
    }

    private func localFaults(of monitor: ObservedMonitor) -> [Fault] {
        // A directory may be left over from a monitor that runs elsewhere now.
        guard let local = monitor.local, local.isRunning || !monitor.isConnected else { return [] }
        var faults = local.faults.filter {
            $0.fault != .addressLost || !isInQuorum(monitor) && !monitor.isConnected
        }
        guard !local.isRunning else { return faults }
        if let own = local.monMap?.fsid, let fsid, "\(own)" != fsid {
            faults.append((.otherCluster, "its store has fsid \(own), not \(fsid)"))
        }
        return faults
    }

    // MARK: The network

    private func pathFault(of monitor: ObservedMonitor) -> Fault? {
        func port(_ matches: (PortProbe.Result) -> Bool) -> String? {
            zip(monitor.addresses, monitor.ports).first { matches($1) }.map { "\($0.0.socket)" }
        }
        if let port = port({ $0 == .losesLargePackets }) {
            return (
                .largePackets, "\(port) accepts a connection, but never acknowledges a packet of the full MTU"
            )
        }
        guard let blocked = port({ !$0.isConnected }) else {
            guard monitor.report.status == nil else { return nil }
            if monitor.report.wasConnected {
                return (.unresponsive, "it accepts the key, but does not reply within 3 s")
            }
            return monitor.ports.contains(.open)
                ? nil : port { $0 == .silent }.map { (.unresponsive, "\($0) sends no banner") }
        }
        if let open = port(\.isConnected) {
            // mon_host may imply a port that the monmap does not have.
            let isExpected =
                reference?.monmap.mons.flatMap(\.addresses).contains { "\($0.socket)" == blocked } ?? false
            return isExpected ? (.oneProtocol, "\(open) is open, but \(blocked) is not") : nil
        }
        // Behind NAT, a host may be unable to reach its own public address.
        if monitor.local?.isRunning == true, isInQuorum(monitor) { return nil }
        if monitor.ports.allSatisfy({ $0 == .closed }), monitor.report.status == nil {
            return (
                .notRunning,
                "no monitor is listening at \(blocked)"
                    + (monitor.local == nil ? ", unless a firewall sends TCP resets" : "")
            )
        }
        let isHostUp = !monitor.ports.allSatisfy { $0 == .unreachable }
        if isHostUp, isInQuorum(monitor) {
            return (
                .oneDirection, "it is in the quorum, but \(blocked) accepts no new connection from this host"
            )
        }
        if monitor.ports.contains(.filtered) {
            return (.portFiltered, "the host answers pings, but \(blocked) does not answer")
        }
        return isHostUp
            ? (.portRejected, "connections to \(blocked) are rejected")
            : (.hostUnreachable, "neither \(blocked) nor a ping gets an answer")
    }

    private func silentPeers(of monitor: ObservedMonitor) -> Fault? {
        guard hasQuorum, hasClusterKey, monitor.acceptsKey == true,
            [monitor.earlier, monitor.report].allSatisfy({ $0.status?.state == "probing" }),
            monitors.contains(where: { $0.earlier.status?.isInQuorum == true })
        else { return nil }
        return (
            .oneDirection,
            "this host reaches it, but its own probes of the quorum get no answer; run 'monctl doctor' on its host"
        )
    }

    // MARK: Replies

    private func reportedFaults(of monitor: ObservedMonitor) -> [Fault] {
        var faults = isInQuorum(monitor) ? [] : mismatches(of: monitor)
        if let skew = skew(of: monitor) {
            faults.append(
                (
                    .clockSkew,
                    "it is \(abs(skew * 100).rounded() / 100) s \(skew > 0 ? "ahead of" : "behind") most other clocks"
                ))
        }
        if let fault = monitor.report.fault, fault != .syncing {
            return faults + [(fault, "the monitor reports this itself")]
        }
        if let status = monitor.report.status, status.state == "synchronizing" {
            return faults + [(.syncing, syncText(of: monitor))]
        }
        // An election takes about ten syncs, and times out after five seconds.
        if let time = monitor.report.syncTime(since: monitor.earlier), time >= 0.5 {
            faults.append((.diskSlow, "a sync takes \((time * 100).rounded() / 100) s"))
        }
        return faults
    }

    private func mismatches(of monitor: ObservedMonitor) -> [Fault] {
        let (map, has) = (
            monitor.report.status?.monmap,
            monitor.report.isAuthenticated ? "it has" : "an unauthenticated reply claims"
        )
        if let own = map.flatMap({ CephUUID($0.fsid) }), let fsid, "\(own)" != fsid {
            return [(.otherCluster, "\(has) fsid \(own), not \(fsid)")]
        }
        if monitor.acceptsKey == false, hasClusterKey {
            return [(.wrongKey, "it refuses the key that other monitors accept")]
        }
        guard let map, let wanted = reference?.monmap else { return [] }
        if let release = monitor.report.release, let least = wanted.minMonRelease.map(CephRelease.init),
            release < least
        {
            return [(.oldRelease, "it runs \(release), and min_mon_release is \(least)")]
        }
        // A monitor that has just started still has its old monmap.
        guard map.epoch > 0, Set(map.mons) != Set(wanted.mons),
            monitor.earlier.status?.monmap.epoch == map.epoch
        else { return [] }
        return [(.otherMonMap, "\(has) \(map.text); others report \(wanted.text)")]
    }

    /// The offset from the clocks of a majority. This host's clock breaks a tie.
    private func skew(of monitor: ObservedMonitor) -> Double? {
        guard let own = monitor.report.clockOffset else { return nil }
        var clocks = monitors.compactMap(\.report.clockOffset)
        if clocks.count.isMultiple(of: 2) { clocks.append(0...0) }
        let median = clocks.sorted { $0.lowerBound + $0.upperBound < $1.lowerBound + $1.upperBound }[
            clocks.count / 2]
        let (ahead, behind) = (own.lowerBound - median.upperBound, median.lowerBound - own.upperBound)
        return ahead > host.allowedDrift ? ahead : behind > host.allowedDrift ? -behind : nil
    }

    private func syncText(of monitor: ObservedMonitor) -> String {
        guard monitor.report.isAuthenticated else { return "an unauthenticated reply claims this" }
        let source = "it copies from \(monitor.report.status?.sync?.syncProvider ?? "another monitor")"
        guard let old = monitor.earlier.received, let new = monitor.report.received,
            let rate = UInt64(exactly: ((new.bytes - old.bytes) / (new.at - old.at)).rounded())
        else { return source }
        return "\(source), and receives \(CephUnits.bytes(rate))/s"
    }
}
