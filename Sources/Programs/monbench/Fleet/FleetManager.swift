import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Messenger
import NIOCore

/// A manager that follows the maps, and sends its beacon and a digest of the PG statistics every two seconds.
@MainActor final class FleetManager {
    private unowned let fleet: Fleet
    private let session: FleetSession

    init(in fleet: Fleet) async throws {
        let key = try await fleet.admin.command(
            "auth get-or-create", #""entity":"mgr.fleet","caps":["mon","allow profile mgr"]"#)
        try await fleet.admin.waitForPeons()
        var configuration = fleet.network.target
        (configuration.name, configuration.keyring) = (
            AuthEntityName(.mgr, "fleet"), try KeyRing(bytes: key.output)
        )
        configuration.subscriptions = [
            "mgrmap": .init(), "mgrdigest": .init(), "osdmap": .init(), "log-info": .init(),
        ]
        (self.fleet, session) = (fleet, FleetSession(configuration, on: fleet.network))
        try await session.connect()
    }

    func report() {
        // The manager never becomes available, because it accepts no connections.
        session.send(MMgrBeacon(gid: session.globalID, name: "fleet", fsid: fleet.map.fsid))
        let features = CephFeatures.all(of: fleet.map.requireOSDRelease)
        session.send(
            MMonMgrReport(gid: session.globalID, data: CephEncoder.encode(digest, features: features)))
        after(seconds: 2) { [self] in report() }
    }

    private var digest: PGMapDigest {
        var digest = PGMapDigest()
        let count = Int64(fleet.pgs.placement.count)
        (digest.numPG, digest.numPGActive, digest.numOSD) = (count, count, Int64(fleet.osds.count))
        for (number, pool) in fleet.map.pools {
            (digest.numPGByPool[number], digest.poolSum[Int32(clamping: number)]) = (
                Int64(pool.pgNum), PoolStat()
            )
        }
        for osd in fleet.osds {
            var counts = PGMapDigest.PGCount()
            counts.acting = Int32(clamping: fleet.pgs.held(by: osd.id).count)
            digest.numPGByOSD[osd.id] = counts
            digest.osdLastSeq.append(UInt64(fleet.upThru(of: osd.id)) << 32 | .random(in: 0...1000))
        }
        return digest
    }
}
