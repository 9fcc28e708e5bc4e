import CephTypes

// Handles the loss and recovery of a site (`OSDMonitor::trigger_degraded_stretch_mode` and following).
//
// Ceph reacts to single events: an election, or an OSD going down or up. Here the leader reconciles the actual state
// with the desired state after elections, after each map change and periodically, so the order in which monitors and
// OSDs fail or return does not matter.

extension OSDMapService {
    public func onActive() {
        if monitor.isLeader { monitor.clusterLog(.debug, "osdmap \(map.onelineSummary)") }
        monitor.endSessionsFromOtherSites()
        convertRecoveryPriorities()
        followSites()
    }

    /// Enters degraded stretch mode while one site is down, and leaves it once both sites have all data.
    func followSites() {
        guard monitor.isLeader, isWriteable, !pending.changeStretchMode, let sites = monitor.stretchSites
        else { return }
        let hasNews = hasNewDigest()
        if let (lost, remaining) = lostSite(sites) {
            degradeStretchMode(lost: lost, remaining: remaining)
        } else if sites.silent.isEmpty {
            if isBackAgain {
                environment.log(0, .mon, "both sites are there again, recovering stretch mode")
                beginStretchRecovery()
            } else if hasNews, isStretchRecoveryDone {
                environment.log(0, .mon, "all data is on both sites again, stretch mode is healthy")
                endStretchRecovery()
            }
        }
    }

    /// The site that has lost its monitors and all its OSDs, and the other one; nil if no action is needed.
    private func lostSite(_ sites: StretchSites) -> (
        lost: (bucket: Int32, monitors: [String]), remaining: Int32
    )? {
        guard map.degradedStretchMode == 0 || map.recoveringStretchMode != 0 else { return nil }
        guard sites.silent.count == 1, sites.present.count == 1,
            let (name, monitors) = sites.silent.elements.first,
            let other = sites.present.first, let lost = map.crush.item(named: name),
            let remaining = map.crush.item(named: other), map.isSubtreeDown(lost)
        else { return nil }
        // During a recovery some data may be only where it was written while the other site was away.
        guard !map.pools.contains(where: { $0.value.peeringCrushMandatoryMember == lost }) else { return nil }
        return ((lost, monitors), remaining)
    }

    /// Whether enough OSDs are up to start recovering to both sites.
    private var isBackAgain: Bool {
        guard map.degradedStretchMode != 0, map.recoveringStretchMode == 0, map.osdCount > 0 else {
            return false
        }
        return Double(map.upOSDCount) / Double(map.osdCount) > settings.stretchRecoveryRatio
    }

    // MARK: The end of a recovery

    /// Notes since when this monitor has known of a recovery.
    func noteStretchRecovery() {
        let isRecovering = map.stretchModeEnabled && map.recoveringStretchMode != 0
        recoveringSince = isRecovering ? recoveringSince ?? environment.monotonicTime : nil
    }

    /// Whether the manager has reported since the last check. An earlier report may predate the recovery.
    private func hasNewDigest() -> Bool {
        let version = monitor.service(MgrStatService.self).lastCommitted
        defer { seenDigest = version }
        return seenDigest.map { version > $0 } ?? false
    }

    /// Whether the manager says that nothing is missing on either site, and has had the time to notice.
    private var isStretchRecoveryDone: Bool {
        guard let recoveringSince,
            environment.monotonicTime - recoveringSince > settings.stretchRecoveryWait
        else { return false }
        let digest = monitor.service(MgrStatService.self).digest
        return digest.pgSum.stats.sum.numObjectsDegraded == 0 && digest.numPGActive == digest.numPG
            && digest.numPGUnknown == 0
    }
}
