import CephEncoding
import CephMessages
import CephPlacement
import SeededRandom

@testable import Monitor

/// An OSD that boots, creates PGs and sends beacons as `ceph-osd` does. It can also send messages that are based on an old map.
final class ModelledOSD {
    let id: Int32
    private let link: MonitorLink
    private var subscribedGeneration: Int?

    init(_ id: Int32, in quorum: SteppedQuorum) {
        self.id = id
        link = MonitorLink(EntityName(.osd, Int64(id)), nonce: 100 + Int(id), in: quorum)
    }

    static func uuid(_ id: Int32) -> CephUUID { CephUUID(high: 0x11, low: UInt64(id) + 1) }

    private var map: OSDMap { link.monitor.osdMap }
    private var header: PaxosServiceHeader { PaxosServiceHeader(version: UInt64(map.epoch)) }

    /// Does one second's work.
    /// - Parameter existing: the PGs that any OSD has created.
    func work(existing: inout Set<PGID>) {
        createPGs(&existing)
        guard map.isUp(id) else { return boot() }
        if subscribedGeneration != link.generation {
            link.send(MMonSubscribe(what: ["osd_pg_creates": MMonSubscribe.Item()]))
            subscribedGeneration = link.generation
        }
        let mapper = PGMapper(map)
        let own = existing.filter { mapper.placement(of: $0).actingPrimary == id }.sorted()
        for pg in own where isCreating(pg) { link.send(MOSDPGCreated(pgid: pg)) }
        link.send(MOSDBeacon(paxos: header, pgs: own, minLastEpochClean: map.epoch))
    }

    private func isCreating(_ pg: PGID) -> Bool { map.pools[pg.pool]?.flags.contains(.creating) == true }

    /// `ceph-osd` drops the request for a PG whose pool lacks the flag `creating`.
    private func createPGs(_ existing: inout Set<PGID>) {
        for case let request as MOSDPGCreate2 in link.receive().map(\.body) {
            existing.formUnion(request.pgs.keys.map(\.pgid).filter(isCreating))
        }
    }

    private func boot() {
        var message = MOSDBoot(
            paxos: header, heartbeatBackAddresses: link.addresses, clusterAddresses: link.addresses,
            heartbeatFrontAddresses: link.addresses, features: CephFeatures.tentacle.rawValue)
        message.superblock.clusterFSID = map.fsid
        message.superblock.osdFSID = Self.uuid(id)
        message.superblock.whoami = id
        message.superblock.currentEpoch = map.epoch
        link.send(message)
        subscribedGeneration = nil
    }

    /// Sends a message that made sense in an earlier map. It may name OSDs, pools and processes that are gone.
    func sendLateMessage(from old: OSDMap, using random: inout SeededRandom) {
        let paxos = PaxosServiceHeader(version: UInt64(min(old.epoch, map.epoch)))
        let other = Int32.random(in: 0..<old.maxOSD, using: &random)
        let pg = PGID(pool: Int64.random(in: 1...Int64(old.poolMax), using: &random), seed: 0)
        switch Int.random(in: 0..<9, using: &random) {
        case 0: link.send(MOSDAlive(paxos: paxos, want: old.epoch))
        case 1:
            link.send(
                MOSDFull(paxos: paxos, state: Bool.random(using: &random) ? 0 : OSDState.nearFull.rawValue))
        case 2: link.send(MOSDMarkMeDead(paxos: paxos, fsid: old.fsid, targetOSD: id, epoch: old.epoch))
        case 3:
            link.send(
                MOSDMarkMeDown(
                    paxos: paxos, fsid: old.fsid, targetOSD: id, targetAddresses: link.addresses,
                    epoch: old.epoch, downAndDead: true))
        case 4:
            link.send(
                MOSDFailure(
                    fsid: old.fsid, targetOSD: other, targetAddresses: old.clientAddresses[Int(other)],
                    epoch: old.epoch, flags: [.failed, .immediate], failedFor: 0))
        default:
            link.send(MOSDPGTemp(paxos: paxos, mapEpoch: old.epoch, pgTemp: [pg: [id, other]], forced: true))
        }
    }
}
