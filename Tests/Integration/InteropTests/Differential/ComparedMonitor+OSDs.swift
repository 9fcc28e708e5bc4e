import CephCluster
import CephEncoding
import CephMessages
import CephPlacement

extension ComparedMonitor {
    func osdMap() async throws -> OSDMap {
        try CephDecoder.decode(OSDMap.self, from: try await ask(#"{"prefix":"osd getmap"}"#))
    }

    /// Sends messages as an OSD, and waits until their effects are committed.
    func send(_ event: OSDEvent, from osd: Int32) async throws {
        var event = event
        let map = try await osdMap()
        var epoch = map.epoch
        if case .late(let delayed, let lag) = event {
            event = delayed
            epoch = lag.map { epoch - $0 } ?? 1
        }
        if case .boot = event { osdStarts[osd, default: 1] += 1 }
        try await send(
            messages(for: event, from: osd, knowing: epoch, in: map), as: AuthEntityName(.osd, "\(osd)"),
            caps: "allow profile osd", nonce: osdStarts[osd, default: 1])
    }

    private func messages(for event: OSDEvent, from osd: Int32, knowing epoch: UInt32, in map: OSDMap)
        -> [any CephMessage]
    {
        let fsid = Self.fsid
        let paxos = PaxosServiceHeader(version: UInt64(epoch))
        func addresses(of osd: Int32) -> EntityAddressVector {
            map.exists(osd) ? map.clientAddresses[Int(osd)] : EntityAddressVector()
        }
        switch event {
        case .late: return []
        case .boot: return [boot(osd, knowing: epoch)]
        case .failure(let target, let flags):
            // The reported time exceeds any grace period, so the outcome does not depend on the clock.
            let report = MOSDFailure(
                paxos: paxos, fsid: fsid, targetOSD: target, targetAddresses: addresses(of: target),
                epoch: epoch, flags: flags, failedFor: 3600)
            return [report]
        case .markMeDown(let isDead):
            let request = MOSDMarkMeDown(
                paxos: paxos, fsid: fsid, targetOSD: osd, targetAddresses: addresses(of: osd), epoch: epoch,
                requestAck: true, downAndDead: isDead)
            return [request]
        case .markMeDead: return [MOSDMarkMeDead(paxos: paxos, fsid: fsid, targetOSD: osd, epoch: epoch)]
        case .alive: return [MOSDAlive(paxos: paxos, want: epoch)]
        case .beacon: return [MOSDBeacon(paxos: paxos, minLastEpochClean: epoch, reportInterval: 300)]
        case .fullness(let state): return [MOSDFull(paxos: paxos, mapEpoch: epoch, state: state.rawValue)]
        case .pgTemp(let pg, let osds): return [MOSDPGTemp(paxos: paxos, mapEpoch: epoch, pgTemp: [pg: osds])]
        case .created(let pool):
            return pgs(of: pool, in: map).map { MOSDPGCreated(paxos: paxos, pgid: $0) }
        case .readyToMerge(let pool, let isReady):
            return pgs(of: pool, in: map).suffix(1).map {
                MOSDPGReadyToMerge(
                    paxos: paxos, pgid: $0, sourceVersion: EVersion(epoch: 3, version: 20),
                    targetVersion: EVersion(epoch: 4, version: 30), lastEpochStarted: 5, lastEpochClean: 6,
                    isReady: isReady)
            }
        }
    }

    private func pgs(of pool: String, in map: OSDMap) -> [PGID] {
        guard let number = map.pool(named: pool), let count = map.pools[number]?.pgNum else { return [] }
        return (0..<count).map { PGID(pool: number, seed: $0) }
    }

    private func boot(_ osd: Int32, knowing epoch: UInt32) -> MOSDBoot {
        func addresses(_ offset: Int32) -> EntityAddressVector {
            EntityAddressVector("[v2:127.0.0.1:\(6800 + osd * 10 + offset)/\(osdStarts[osd, default: 1])]")
                ?? EntityAddressVector()
        }
        var boot = MOSDBoot(
            paxos: PaxosServiceHeader(version: UInt64(epoch)), heartbeatBackAddresses: addresses(1),
            clusterAddresses: addresses(2), heartbeatFrontAddresses: addresses(3),
            metadata: ["osd_objectstore": "bluestore"], features: features.rawValue)
        boot.superblock.clusterFSID = Self.fsid
        boot.superblock.osdFSID = CephUUID(high: 0, low: UInt64(osd) + 1)
        boot.superblock.whoami = osd
        boot.superblock.currentEpoch = epoch
        boot.superblock.oldestMap = 1
        boot.superblock.newestMap = epoch
        return boot
    }
}
