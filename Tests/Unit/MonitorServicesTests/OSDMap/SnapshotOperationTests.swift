import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct SnapshotOperationTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    init() throws {
        cluster = try OSDCluster(osds: 2, release: .tentacle)
        try cluster.createPool("p")
    }

    private func result(
        _ operation: MPoolOp.Op, name: String = "", snap: UInt64 = 0, fsid: CephUUID? = nil
    ) throws -> Int32 {
        let message = MPoolOp(
            fsid: fsid ?? monitor.monmap.fsid, pool: 1, op: operation.rawValue, snapID: snap, name: name)
        let reply = try cluster.tell(message, from: cluster.client()).lazy.compactMap { $0 as? MPoolOpReply }
            .first
        return Int32(bitPattern: try #require(reply).replyCode)
    }

    private func isQueued(_ snap: UInt64) -> Bool { cluster.map.removedSnapsQueue[1]?.contains(snap) == true }

    @Test func `a removed pool snapshot is queued for trimming`() throws {
        #expect(try result(.createSnap, name: "s") == 0)
        #expect(try result(.deleteUnmanagedSnap, snap: 1) == -22)
        #expect(!isQueued(1))
        #expect(try result(.deleteSnap, name: "s") == 0)
        #expect(try monitor.pool("p").snaps.isEmpty)
        #expect(isQueued(1))
        #expect(try monitor.pool("p").snapEpoch == cluster.map.epoch)
    }

    @Test func `a self-managed snapshot can be removed only if it was created`() throws {
        #expect(try result(.deleteUnmanagedSnap, snap: 1) == -95)
        #expect(try result(.createUnmanagedSnap) == 0)
        let snap = try monitor.pool("p").snapSeq
        #expect(try result(.deleteUnmanagedSnap, snap: snap + 1) == -2)
        #expect(try result(.deleteUnmanagedSnap, snap: snap) == 0)
        #expect(isQueued(snap))
    }

    @Test func `a pool with self-managed snapshots has no pool snapshots`() throws {
        #expect(try result(.createUnmanagedSnap) == 0)
        #expect(try result(.deleteSnap, name: "s") == -22)
        for command in ["osd pool mksnap", "osd pool rmsnap"] {
            #expect(
                try monitor.refusal(command, ["pool": "p", "snap": "s"])
                    == "pool p is in unmanaged snaps mode")
        }
    }

    @Test func `a pool of a file system has no pool snapshots and is no tier`() throws {
        for name in ["m", "base"] { try cluster.createPool(name) }
        try monitor.run("fs new", ["fs_name": "a", "metadata": "m", "data": "p"])
        #expect(try result(.createSnap, name: "s") == -95)
        #expect(try monitor.ask("osd pool mksnap", ["pool": "p", "snap": "s"]).code == -95)
        #expect(try monitor.ask("osd tier add", ["pool": "base", "tierpool": "p"]).code == -16)
    }

    @Test func `an operation for another cluster is refused`() throws {
        #expect(try result(.createSnap, name: "s", fsid: .zero) == -22)
        #expect(try monitor.pool("p").snaps.isEmpty)
    }

    @Test func `an MDS's removal is acknowledged each time and queued once`() throws {
        let mds = Session(connection: ConnectionID(99), name: EntityName(.mds, 0), features: .all)
        mds.isAuthenticated = true
        mds.caps = try MonCap("allow r")
        monitor.sessionOpened(mds)
        func remove(_ snaps: [UInt64]) throws -> Bool {
            try cluster.tell(MRemoveSnaps(snaps: [1: snaps, 9: [1]]), from: mds).contains {
                $0 is MRemoveSnaps
            }
        }
        #expect(try !remove([4]))
        #expect(!isQueued(4))
        mds.caps = .allowAll
        #expect(try remove([4]))
        #expect(isQueued(4))
        #expect(try monitor.pool("p").snapSeq == 4)
        #expect(try monitor.pool("p").removedSnaps.isEmpty)
        let epoch = cluster.map.epoch
        #expect(try remove([4]))
        #expect(cluster.map.epoch == epoch)
        #expect(try remove([2, 4]))
        #expect(isQueued(2))
        #expect(cluster.map.newRemovedSnaps[1]?.contains(4) == false)
    }
}
