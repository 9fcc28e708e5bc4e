import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

/// Beacons, which managers send every two seconds (src/mon/MgrMonitor.cc: `prepare_beacon`).
extension MgrService {
    package func handles(_ message: any CephMessage) -> Bool { message.is(MMgrBeacon.self) }

    /// Drops beacons of another cluster's managers.
    package func preprocess(_ request: Request) throws -> Bool {
        guard let beacon = request.message.body as? MMgrBeacon else { return true }
        return beacon.fsid != context.monmap.fsid
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let beacon = request.message.body as? MMgrBeacon else { return .replied }
        let before = pending
        if beacon.name == pending.activeName && beacon.gid != pending.activeGID {
            try osdMaps.mustAcceptChanges()
            context.clusterLog(.info, "Active manager daemon \(beacon.name) restarted")
            dropActive()
        }
        if let old = pending.standbys.first(where: { $0.value.name == beacon.name && $0.key != beacon.gid }) {
            context.clusterLog(.debug, "Standby manager daemon \(beacon.name) restarted")
            dropStandby(old.key)
        }
        lastBeacons[beacon.gid] = context.quorum.time
        if pending.activeGID == beacon.gid {
            updateActive(beacon)
        } else if beacon.isAvailable {
            // The sender believes that it is active. A map without an active manager corrects it.
            environment.log(4, .mon, "mgr.\(beacon.name) thinks it is active but it is not")
            var empty = MgrMap()
            // A manager takes epoch 0 to mean that it has no map yet.
            empty.epoch = .max
            context.reply(to: request, MMgrMap(map: empty, release: context.release))
        } else if pending.activeGID == 0, !pending.isDown {
            activate(beacon)
        } else {
            updateStandby(beacon)
        }
        return pending != before || !pendingCommands.isEmpty ? .changed() : .replied
    }

    private func updateActive(_ beacon: MMgrBeacon) {
        pending.services = beacon.services
        pending.activeAddresses = beacon.serverAddresses
        if pending.isAvailable != beacon.isAvailable {
            context.clusterLog(.info, "Manager daemon \(pending.activeName) is now available")
            pendingCommands = beacon.commands
            pending.isAvailable = beacon.isAvailable
        }
        pending.availableModules = beacon.modules
        pending.clients = beacon.clients
    }

    private func activate(_ beacon: MMgrBeacon) {
        if pending.standbys.contains(beacon.gid) { dropStandby(beacon.gid, withMetadata: false) }
        pending.activeGID = beacon.gid
        pending.activeName = beacon.name
        pending.activeChange = environment.now
        pending.activeFeatures = beacon.features
        pending.availableModules = beacon.modules
        keep(beacon.metadata, of: beacon.name)
        context.clusterLog(.info, "Activating manager daemon \(beacon.name)")
    }

    private func updateStandby(_ beacon: MMgrBeacon) {
        if pending.standbys.contains(beacon.gid) {
            pending.standbys[beacon.gid]?.availableModules = beacon.modules
            return
        }
        context.clusterLog(.debug, "Standby manager daemon \(beacon.name) started")
        var standby = MgrStandby()
        standby.gid = beacon.gid
        standby.name = beacon.name
        standby.availableModules = beacon.modules
        standby.features = beacon.features
        pending.standbys[beacon.gid] = standby
        keep(beacon.metadata, of: beacon.name)
    }

    private func keep(_ metadata: CephMap<String, String>, of name: String) {
        pendingMetadata[name] = DaemonMetadata(metadata)
        pendingMetadataRemovals.remove(name)
    }
}
