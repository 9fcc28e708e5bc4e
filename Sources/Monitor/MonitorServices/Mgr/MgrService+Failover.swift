import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes

/// Replaces the active manager when it fails.
extension MgrService {
    var osdMaps: any OSDBlocklist { dependencies.blocklist }

    /// Drops the managers whose beacons are overdue (`mon_mgr_beacon_grace`).
    package func tick() {
        guard isWriteable else { return }
        let now = context.quorum.time
        // A grace that is shorter than the beacons' period would drop healthy managers.
        let grace = max(
            context.options.duration(.mon_mgr_beacon_grace), context.options.duration(.mgr_tick_period) * 2)
        // A manager that has not sent a beacon to this leader gets its grace from now on.
        let managers = pending.standbys.keys + (pending.activeGID == 0 ? [] : [pending.activeGID])
        for gid in managers where lastBeacons[gid] == nil { lastBeacons[gid] = now }
        // An election can undo a pending removal, and the grace must not start again then.
        lastBeacons = lastBeacons.filter {
            managers.contains($0.key) || map.activeGID == $0.key || map.standbys.contains($0.key)
        }
        let silent = managers.filter { context.isOverdue(since: lastBeacons[$0] ?? now, grace: grace) }

        let before = pending
        for gid in silent where pending.standbys.contains(gid) { dropStandby(gid) }
        if silent.contains(pending.activeGID) {
            if osdMaps.acceptsChanges { replaceActive() } else { repeatTick(whenWriteable: osdMaps) }
        } else if pending.activeGID == 0 {
            promoteStandby()
        }
        // The old name of a module that always runs.
        if context.monmap.minMonRelease >= .octopus { pending.modules.remove("orchestrator_cli") }
        let mustWarn = !pending.isAvailable && !hasEverHadManager && downStatus != .ok
        if pending != before || mustWarn && storedHealth.checks["MGR_DOWN"] == nil { proposeWhenDue() }
    }

    private func replaceActive() {
        let name = pending.activeName
        dropActive()
        if promoteStandby() {
            context.clusterLog(
                .info,
                "Manager daemon \(name) is unresponsive, replacing it with standby daemon"
                    + " \(pending.activeName)")
        } else {
            context.clusterLog(
                .info, "Manager daemon \(name) is unresponsive.  No standby daemons available.")
        }
    }

    /// Makes the first standby the active manager.
    /// - Returns: false if there is no standby, or none may be active.
    @discardableResult
    func promoteStandby() -> Bool {
        guard pending.activeGID == 0, !pending.isDown, let (gid, standby) = pending.standbys.first else {
            return false
        }
        pending.activeGID = gid
        pending.activeName = standby.name
        pending.availableModules = standby.availableModules
        pending.activeFeatures = standby.features
        pending.isAvailable = false
        pending.activeAddresses = EntityAddressVector()
        pending.activeChange = environment.now
        context.clusterLog(.info, "Activating manager daemon \(standby.name)")
        dropStandby(gid, withMetadata: false)
        lastBeacons[gid] = nil
        return true
    }

    /// Removes the active manager from the map, and blocklists it and the clients of its modules. The OSD map
    /// must be writeable.
    func dropActive() {
        let interval = context.options.float(.mon_mgr_blocklist_interval)
        let until = context.latestNow.advanced(by: Duration(seconds: interval))
        let epoch = osdMaps.blocklist(pending.activeAddresses, until: until, with: self)
        for client in pending.clients { osdMaps.blocklist(client.addresses, until: until, with: self) }
        pendingMetadataRemovals.insert(pending.activeName)
        pendingMetadata.removeValue(forKey: pending.activeName)
        pending.activeName = ""
        pending.activeGID = 0
        pending.activeChange = environment.now
        pending.activeFeatures = 0
        pending.isAvailable = false
        pending.activeAddresses = EntityAddressVector()
        pending.services.removeAll()
        pending.clients.removeAll()
        pending.lastFailureOSDEpoch = epoch
        // The next manager must not wait for its first digest.
        cancelDigests()
    }

    func dropStandby(_ gid: UInt64, withMetadata: Bool = true) {
        if withMetadata, let name = pending.standbys[gid]?.name {
            pendingMetadataRemovals.insert(name)
            pendingMetadata.removeValue(forKey: name)
        }
        pending.standbys.removeValue(forKey: gid)
    }
}
