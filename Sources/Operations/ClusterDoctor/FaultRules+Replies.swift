import CephCommon
import CephEncoding
import ConsensusTypes

/// The rules for what monitors say about themselves.
extension FaultRules {
    /// A fault of the address, because of which a reply may come from another monitor.
    func addressFault(of monitor: ObservedMonitor) -> QuorumFinding? {
        guard let name = monitor.name, let address = monitor.addresses.first?.socket else { return nil }
        let others = cluster.monmap?.mons.flatMap(\.addresses) ?? []
        if address.isLoopback, !cluster.isInQuorum(monitor), !others.allSatisfy(\.socket.isLoopback) {
            return QuorumFinding(.wrongAddress, "the monmap has \(address), which other hosts cannot reach")
        }
        guard let status = monitor.report.status, status.name != name, status.monmap.fsid == cluster.fsid
        else { return nil }
        return QuorumFinding(.wrongAddress, "its address, \(address), leads to mon.\(status.name)")
    }

    func reportedFaults(of monitor: ObservedMonitor) -> [QuorumFinding] {
        var faults = cluster.isInQuorum(monitor) ? [] : [mismatch(of: monitor)].compactMap(\.self)
        if let skew = skew(of: monitor) {
            let direction = skew > 0 ? "ahead of" : "behind"
            faults.append(
                QuorumFinding(
                    .clockSkew, "it is \(abs(skew * 100).rounded() / 100) s \(direction) most other clocks"))
        }
        if let fault = monitor.report.fault, fault != .syncing {
            return faults + [QuorumFinding(Cause(fault), "the monitor reports this itself")]
        }
        if let status = monitor.report.status, status.state == "synchronizing" {
            return faults + [QuorumFinding(.syncing, syncText(of: monitor))]
        }
        // An election takes about ten syncs, and times out after five seconds.
        if let time = monitor.report.syncTime(since: monitor.earlier), time >= 0.5 {
            faults.append(QuorumFinding(.diskSlow, "a sync takes \((time * 100).rounded() / 100) s"))
        }
        return faults
    }

    private func mismatch(of monitor: ObservedMonitor) -> QuorumFinding? {
        let has = monitor.report.isAuthenticated ? "it has" : "an unauthenticated reply claims"
        if let own = monitor.report.status.flatMap({ CephUUID($0.monmap.fsid) }), let fsid = cluster.fsid,
            "\(own)" != fsid
        {
            return QuorumFinding(.otherCluster, "\(has) fsid \(own), not \(fsid)")
        }
        if monitor.acceptsKey == false, hasClusterKey {
            return QuorumFinding(.wrongKey, "it refuses the key that other monitors accept")
        }
        guard let status = monitor.report.status, let wanted = cluster.monmap else { return nil }
        if let release = monitor.report.release, let least = wanted.minMonRelease.map(CephRelease.init),
            release < least
        {
            return QuorumFinding(.oldRelease, "it runs \(release), and min_mon_release is \(least)")
        }
        let map = status.monmap
        // A monitor that has just started still has its old monmap.
        guard monitor.earlier.status?.monmap.epoch == map.epoch,
            Set(map.mons) != Set(wanted.mons) || map.epoch == 0
        else { return nil }
        guard map.epoch == 0 else {
            return QuorumFinding(.otherMonMap, "\(has) \(map.text), but \(cluster.holder) has \(wanted.text)")
        }
        let awaited = map.mons.filter(\.addresses.isEmpty).map(\.name)
        guard wanted.epoch == 0, !map.contains(status.name), !awaited.isEmpty else { return nil }
        return QuorumFinding(
            .notInitialMember,
            "it runs as mon.\(status.name), and the first quorum waits for mon.\(awaited.joined(separator: ", mon."))"
        )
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
