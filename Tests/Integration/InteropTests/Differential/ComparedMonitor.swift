import CephEncoding
import CephMessages
import CephTypes
import Foundation
import MonitorHarness
import NIOCore
import TestSupport

/// One side of a ``MonitorPair``: a monitor, its administrator, and simulated OSDs.
final class ComparedMonitor {
    /// Options with which only requests change the state. Whether ceph-mon primes pg_temp depends on the progress of
    /// a background job.
    private static let options = """
        paxos_propose_interval = 0.001
        paxos_min_wait = 0.0001
        mon_tick_interval = 36000
        mon_osd_report_timeout = 36000
        mon_osd_prime_pg_temp = false
        mon_max_pg_per_osd = 1000
        clog_to_monitors = false
        """
    private static let fsid = PreparedCluster.fsid

    private let cluster: OwnCluster
    private let side: AccessSide
    private let features: CephFeatures
    private var cachedState = ComparedState()
    /// How often each OSD has started. The count is the nonce of its address.
    private var starts: [Int32: UInt32] = [:]

    init(runsCeph: Bool, release: CephRelease, root: CephRoot?) async throws {
        cluster = try OwnCluster(
            originals: runsCeph ? ["a"] : [], root: root, engine: "rocksdb", options: Self.options,
            fsid: Self.fsid.description)
        side = try await AccessSide(cluster)
        features = release >= .tentacle ? .tentacle : release >= .reef ? .reef : .all
    }

    var log: Substring { cluster.log().suffix(2000) }

    /// The failed assertion or the signal in the log of ceph-mon; nil if it has not crashed.
    var crashReason: Substring? {
        cluster.log().firstMatch(of: /FAILED ceph_assert.*|Caught signal.*/)?.output
    }

    func shutDown() async {
        await side.admin.shutDown()
        cluster.kill()
    }

    func restart(runsCeph: Bool) async throws {
        cluster.originals = runsCeph ? ["a"] : []
        try await side.startAgain()
    }

    /// - Returns: nil if the monitor has crashed or hangs.
    func reply(to json: String) async -> MMonCommandAck? {
        await side.admin.command(json, of: Self.fsid, within: .seconds(60))
    }

    func state() async throws -> ComparedState {
        for command in ComparedState.commands {
            try cachedState.update(
                command, with: try await side.ask(#"{"prefix":"\#(command)","format":"json"}"#))
        }
        return cachedState
    }

    /// Sends a message as an OSD, and waits until its effects are committed.
    func send(_ event: OSDEvent, from osd: Int32) async throws {
        if case .boot = event { starts[osd, default: 1] += 1 }
        let key = try await side.ask(
            #"{"prefix":"auth get-or-create","entity":"osd.\#(osd)","caps":["mon","allow profile osd"]}"#)
        let identity = DirectClient.Identity(
            entity: AuthEntityName(.osd, "\(osd)"), keyring: try KeyRing(bytes: key), says: .osd,
            number: Int64(osd), nonce: starts[osd, default: 1])
        guard let address = side.addresses.msgr2,
            let client = await DirectClient.connected(identity, to: address)
        else { throw OwnCluster.Failure(description: "osd.\(osd) cannot connect\n\(log)") }
        let map = try CephDecoder.decode(OSDMap.self, from: try await side.ask(#"{"prefix":"osd getmap"}"#))
        client.send(message(for: event, from: osd, in: map))
        // Most messages get no reply. The reply to a later command shows that the message was handled.
        _ = await client.command(#"{"prefix":"fsid"}"#, of: Self.fsid, within: .seconds(60))
        // This command always commits an epoch. The boot of an OSD that is still up takes two.
        for _ in 0..<2 { try await side.ask(#"{"prefix":"osd set-nearfull-ratio","ratio":0.85}"#) }
        await client.shutDown()
    }

    private func message(for event: OSDEvent, from osd: Int32, in map: OSDMap) -> any CephMessage {
        let (fsid, epoch) = (Self.fsid, map.epoch)
        let paxos = PaxosServiceHeader(version: UInt64(epoch))
        func addresses(of osd: Int32) -> EntityAddressVector {
            map.exists(osd) ? map.clientAddresses[Int(osd)] : EntityAddressVector()
        }
        switch event {
        case .boot: return boot(osd, in: map)
        case .failure(let target, let flags):
            // The reported time exceeds any grace period, so the outcome does not depend on the clock.
            return MOSDFailure(
                paxos: paxos, fsid: fsid, targetOSD: target, targetAddresses: addresses(of: target),
                epoch: epoch, flags: flags, failedFor: 3600)
        case .markMeDown(let isDead):
            return MOSDMarkMeDown(
                paxos: paxos, fsid: fsid, targetOSD: osd, targetAddresses: addresses(of: osd), epoch: epoch,
                requestAck: true, downAndDead: isDead)
        case .markMeDead: return MOSDMarkMeDead(paxos: paxos, fsid: fsid, targetOSD: osd, epoch: epoch)
        case .alive: return MOSDAlive(paxos: paxos, want: epoch)
        case .beacon: return MOSDBeacon(paxos: paxos, minLastEpochClean: epoch, reportInterval: 300)
        case .fullness(let state): return MOSDFull(paxos: paxos, mapEpoch: epoch, state: state.rawValue)
        case .pgTemp(let pg, let osds): return MOSDPGTemp(paxos: paxos, mapEpoch: epoch, pgTemp: [pg: osds])
        }
    }

    private func boot(_ osd: Int32, in map: OSDMap) -> MOSDBoot {
        func addresses(_ offset: Int32) -> EntityAddressVector {
            EntityAddressVector("[v2:127.0.0.1:\(6800 + osd * 10 + offset)/\(starts[osd, default: 1])]")
                ?? EntityAddressVector()
        }
        var boot = MOSDBoot(
            paxos: PaxosServiceHeader(version: UInt64(map.epoch)), heartbeatBackAddresses: addresses(1),
            clusterAddresses: addresses(2), heartbeatFrontAddresses: addresses(3),
            metadata: ["osd_objectstore": "bluestore"], features: features.rawValue)
        boot.superblock.clusterFSID = Self.fsid
        boot.superblock.osdFSID = CephUUID(high: 0, low: UInt64(osd) + 1)
        boot.superblock.whoami = osd
        boot.superblock.currentEpoch = map.epoch
        boot.superblock.oldestMap = 1
        boot.superblock.newestMap = map.epoch
        return boot
    }
}
