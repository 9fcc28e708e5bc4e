import Foundation
import TestSupport
import Testing

/// A monitor that the quorum needs has a corrupt block that no request reads.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct BadBlockTests {
    /// Stores a value that no compression hides, and returns it.
    private func setKey(_ name: String, in cluster: OwnCluster) throws -> Data {
        let value = Data((0..<20_000).map { _ in UInt8.random(in: 0...255) })
        let input = "\(cluster.directory.path)/value"
        try value.write(to: URL(filePath: input))
        let reply = try? cluster.ceph("config-key", "set", name, "-i", input)
        try #require(reply?.status == 0, "\(cluster.exits) \(cluster.log("b").suffix(3000))")
        return value
    }

    /// Flips a bit in the last copy of a value in mon.b's tables, which is the one in the Paxos log.
    private func corrupt(_ value: Data, in cluster: OwnCluster) throws {
        _ = try AdminClient.ask("compact", at: cluster.socket("b"))
        let (table, offset) = try FileCorruption.lastCopy(of: value, in: cluster.dataDirectory("b"))
        try FileCorruption(.flippedBit, of: table, at: offset).apply()
    }

    @Test func `a monitor that cannot repair itself still starts on the block`() async throws {
        let fsid = UUID().uuidString.lowercased()
        let cluster = try OwnCluster(["a", "b"], options: "paxos_min = 100", fsid: fsid)
        try cluster.waitForQuorum()
        let ledger = try KeyLedger(of: cluster, fsid: fsid)
        try #require(await ledger.write((0..<30).map { "before/\($0)" }, via: "a") == 30)
        let value = try setKey("old", in: cluster)
        for _ in 0..<8 { _ = try setKey("old", in: cluster) }
        try corrupt(value, in: cluster)
        cluster.stop("b")
        try cluster.start("b")
        try cluster.waitForQuorum()
        #expect(cluster.log("b").contains("the store is corrupt"))
        _ = try setKey("later", in: cluster)
        try await ledger.verify(via: "b", of: cluster, "after the start")
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `a compaction that meets the block stops no commit, and the repair waits for the third monitor`(
        engine: String
    ) async throws {
        let fsid = UUID().uuidString.lowercased()
        let cluster = try OwnCluster(
            ["a", "b", "c"], engine: engine, options: OwnCluster.busyStoreOptions + "\npaxos_min = 100",
            fsid: fsid)
        try cluster.waitForQuorum()
        cluster.stop("c")
        try cluster.waitForQuorum(of: ["a", "b"])
        // A block has up to 64 KiB. Paxos values on both sides keep the keys that the monitor reads out of it.
        let ledger = try KeyLedger(of: cluster, fsid: fsid)
        try #require(await ledger.write((0..<30).map { "before/\($0)" }, via: "a") == 30)
        let value = try setKey("old", in: cluster)
        for _ in 0..<3 { _ = try setKey("old", in: cluster) }
        try corrupt(value, in: cluster)

        var timeout = Timeout(60)
        repeat {
            await ledger.write((0..<40).map { "new/\($0)" }, via: "a")
            _ = try? AdminClient.ask("compact", at: cluster.socket("b"))
            let hasLeft = cluster.log("b").contains("Self-repair copies a new one")
            try #require(!hasLeft, "mon.b has left the quorum that needs it")
            try #require(timeout.isOver() == false, "\(cluster.log("b").suffix(2000))")
        } while !cluster.log("b").contains("cannot compact its store")
        for _ in 0..<8 { _ = try setKey("later", in: cluster) }
        try await ledger.verify(via: "b", of: cluster, "after the compaction")
        #expect(try cluster.corruptStores("b").isEmpty)

        try cluster.start("c")
        try waitUntil(
            "mon.b has replaced its store: \(cluster.log("b").suffix(2000))", seconds: 120, every: 0.5
        ) {
            try cluster.corruptStores("b").count == 1
        }
        try cluster.waitForQuorum()
        try await ledger.verify(via: "b", of: cluster, "after the repair")
    }
}
