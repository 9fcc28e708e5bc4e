import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import NIOCore

/// An OSD as the monitors see it: it boots, watches its peers, and reports those whose heartbeats are
/// missing.
final class SimulatedOSD {
    unowned let sites: SimulatedSites
    let number: Int32
    /// The index of the OSD's site: 0 or 1.
    let site: Int
    var isRunning = true
    /// Whether the OSD has yet to recover data that the other site wrote without it.
    var isStale = false
    private var lastHeard: [Int32: Int64] = [:]
    private var reported: Set<Int32> = []
    private var session: (process: Int, connection: ConnectionID)?

    init(_ sites: SimulatedSites, number: Int32, site: Int) {
        self.sites = sites
        self.number = number
        self.site = site
    }

    var uuid: CephUUID { CephUUID(high: 0x11, low: UInt64(number) + 1) }

    private func addresses(_ port: Int) -> EntityAddressVector {
        EntityAddressVector("[v2:10.0.1.\(number + 1):\(port)/7,v1:10.0.1.\(number + 1):\(port + 1)/7]")
            ?? EntityAddressVector()
    }

    /// Exchanges heartbeats and reports to a monitor. Called every two seconds.
    func heartbeat(at now: Int64) {
        guard isRunning else {
            lastHeard = [:]
            reported = []
            session = nil
            return
        }
        for peer in sites.osds where peer.isRunning && sites.isLinked(site, peer.site) {
            lastHeard[peer.number] = now
        }
        guard let process = sites.monitor(ofSite: site) else { return }
        let map = process.monitor.services.osdMaps.committed
        guard map.isUp(number) else { return send(boot(map), process) }
        for peer in sites.osds where peer !== self && map.isUp(peer.number) {
            let silence = now - (lastHeard[peer.number] ?? now)
            if lastHeard[peer.number] == nil { lastHeard[peer.number] = now }
            if silence > 20_000_000_000 {
                reported.insert(peer.number)
                send(report(peer, map, [.failed], silence), process)
            } else if reported.remove(peer.number) != nil {
                send(report(peer, map, [], silence), process)
            }
        }
    }

    private func boot(_ map: OSDMap) -> MOSDBoot {
        var message = MOSDBoot(
            heartbeatBackAddresses: addresses(7200), clusterAddresses: addresses(6804),
            heartbeatFrontAddresses: addresses(7204), metadata: ["hostname": "host\(number)"],
            features: CephFeatures.all.rawValue)
        // With an epoch from before the OSD was last marked up, the boot message would be treated as stale.
        message.paxos.version = UInt64(map.epoch)
        message.superblock.clusterFSID = sites.simulation.fsid
        message.superblock.osdFSID = uuid
        message.superblock.whoami = number
        message.superblock.currentEpoch = map.epoch
        return message
    }

    private func report(
        _ peer: SimulatedOSD, _ map: OSDMap, _ flags: MOSDFailure.Flags, _ silence: Int64
    ) -> MOSDFailure {
        MOSDFailure(
            fsid: sites.simulation.fsid, targetOSD: peer.number, targetAddresses: peer.addresses(6800),
            epoch: map.epoch, flags: flags, failedFor: Int32(clamping: silence / 1_000_000_000))
    }

    private func send(_ message: any CephMessage, _ process: SimulatedProcess) {
        process.run { [self] in
            // A monitor ends sessions when it has been out of the quorum for too long.
            if session?.process != process.serial
                || session.map({ process.monitor.sessions[$0.connection] == nil }) ?? true
            {
                let name = EntityName(.osd, Int64(number))
                session = (
                    process.serial,
                    sites.simulation.network.connect(name, at: addresses(6800), to: process)
                )
            }
            guard let connection = session?.connection else { return }
            process.receive(
                MessageEnvelope(message, tid: 1, source: EntityName(.osd, Int64(number))), on: connection)
        }
    }
}
