import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

/// Monitors that ask to be added, or that report a new name or addresses (`MonmapMonitor::prepare_join`).
extension MonMapService {
    package func handles(_ message: any CephMessage) -> Bool { message.is(MMonJoin.self) }

    /// Returns true if the map already matches the request, or the sender is not allowed to make it.
    package func preprocess(_ request: Request) throws -> Bool {
        guard let join = request.message.body as? MMonJoin else { return true }
        guard join.fsid == context.monmap.fsid, !join.addresses.addresses.isEmpty else { return true }
        let known = context.monmap.monitors[join.name]
        if let known, known.publicAddresses == join.addresses {
            return !join.forceLocation || known.crushLocation == join.crushLocation
        }
        guard context.monmap.stretchModeEnabled, join.crushLocation.isEmpty,
            knownLocation(of: join, in: context.monmap).isEmpty
        else { return false }
        context.clusterLog(
            .info,
            "\(join.name) attempted to join from \(join.name) \(join.addresses); but lacks a crush_location for"
                + " stretch mode")
        return true
    }

    /// The location that the map has for a monitor, under its name or at its addresses.
    private func knownLocation(of join: MMonJoin, in map: MonMap) -> CephMap<String, String> {
        let names = join.addresses.addresses.compactMap(map.name(of:)) + [join.name]
        return names.lazy.compactMap { map.monitors[$0]?.crushLocation }.first { !$0.isEmpty } ?? [:]
    }

    /// Adds the monitor to the map under its name and addresses. No other monitor keeps those addresses.
    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let join = request.message.body as? MMonJoin else { return .replied }
        environment.log(0, .mon, "adding/updating mon.\(join.name) at \(join.addresses)")
        let location = knownLocation(of: join, in: pending)
        for address in join.addresses.addresses {
            guard let other = pending.name(of: address), other != join.name else { continue }
            // A placeholder is the same monitor, which keeps its rank.
            if MonMap.isPlaceholder(other), pending.rename(other, to: join.name) { continue }
            pending.remove(other)
        }
        if pending.contains(join.name) {
            pending.setAddresses(join.addresses, of: join.name)
        } else {
            pending.add(MonInfo(name: join.name, publicAddresses: join.addresses))
            if context.has(.newMonitorGrace) { pending.update(join.name) { $0.added = environment.now } }
        }
        let isNewLocation = !join.crushLocation.isEmpty && (join.forceLocation || location.isEmpty)
        pending.update(join.name) { $0.crushLocation = isNewLocation ? join.crushLocation : location }
        pending.lastChanged = environment.now
        return .changed()
    }
}
