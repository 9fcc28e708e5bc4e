import Foundation
import MonitorStore
import SeededRandom
import TestSupport
import Testing

/// One, two or all three monitors lose power while clients write.
@Suite(
    .tier(.ceph),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: LoopDisk.isPossible, "loop devices need root"), .serialized)
struct PowerLossTests {
    private static let names = ["a", "b", "c"]
    private static let rounds = Tier.count(3, long: 250)
    private static let fileSystems = [LoopDisk.Kind.ext4, .xfs].filter(LoopDisk.supports)

    @Test(arguments: ["leveldb", "rocksdb"], fileSystems)
    func `a power loss costs no acknowledged write, and no global id is issued twice`(
        engine: String, fileSystem: LoopDisk.Kind
    ) async throws {
        let fsid = UUID().uuidString.lowercased()
        let cluster = try OwnCluster(
            Self.names, engine: engine, options: OwnCluster.busyStoreOptions, fsid: fsid)
        let ledger = try KeyLedger(of: cluster, fsid: fsid)
        for name in Self.names { cluster.stop(name) }
        var disks: [String: LoopDisk] = [:]
        for name in Self.names {
            disks[name] = try LoopDisk(replacing: cluster.dataDirectory(name), with: fileSystem)
        }
        defer { for name in Self.names { cluster.kill(name) } }
        for name in Self.names { try cluster.start(name) }
        var random = SeededRandom(seed: 1)
        var writes = 0
        for round in 1...Self.rounds {
            try cluster.waitForQuorum()
            let victims = Array(Self.names.shuffled(using: &random).prefix(min((round - 1) % 4 + 1, 3)))
            writes += try await underLoad(ledger, round: round, for: Int.random(in: 20...250, using: &random))
            {
                try cutPower(of: victims, cluster, disks)
                // The others go on, so that the victim has to sync.
                if victims.count == 1 { usleep(400_000) }
                // The survivor would hold its client's last write until the timeout.
                for name in Self.names where victims.count == 2 { cluster.kill(name) }
            }
            if victims.count == 3 { try expectOneCompleteStore(of: cluster, ledger, round: round) }
            for name in Self.names where cluster.processID(name) == nil { try cluster.start(name) }
            if round % 3 == 0 {
                // During recovery or a sync.
                usleep(UInt32.random(in: 50_000...600_000, using: &random))
                try cutPower(of: victims, cluster, disks)
                for name in victims { try cluster.start(name) }
            }
            try await ledger.verify(
                via: victims[0], of: cluster, "round \(round), after \(victims) lost power")
            #expect(try Self.names.flatMap(cluster.corruptStores) == [], "round \(round)")
        }
        print(
            "\(engine) on \(fileSystem): \(Self.rounds) rounds, \(writes) acknowledged writes, \(ledger.clientCount) global ids"
        )
    }

    /// Nothing of swift-ceph-mon touches the store between the power loss and the start of `ceph-mon`.
    @Test(arguments: ["leveldb", "rocksdb"], fileSystems)
    func `ceph-mon finds every acknowledged write after a power loss`(
        engine: String, fileSystem: LoopDisk.Kind
    )
        async throws
    {
        // Only the host's Ceph 16.2 has LevelDB.
        let roots: [CephRoot?] = [nil] + (engine == "rocksdb" && Tier.current == .all ? CephRoot.all : [])
        for root in roots {
            let fsid = UUID().uuidString.lowercased()
            let cluster = try OwnCluster(
                root: root, engine: engine, options: OwnCluster.busyStoreOptions, fsid: fsid)
            let ledger = try KeyLedger(of: cluster, fsid: fsid)
            cluster.stop("a")
            let disk = try LoopDisk(replacing: cluster.dataDirectory(), with: fileSystem)
            defer { cluster.kill("a") }
            var random = SeededRandom(seed: 2)
            for round in 1...Tier.count(1, long: 7) {
                cluster.originals = []
                try cluster.start("a")
                let time = Int.random(in: 20...250, using: &random)
                _ = try await underLoad(ledger, of: ["a"], round: round, for: time) {
                    try cutPower(of: ["a"], cluster, ["a": disk])
                }
                cluster.originals = ["a"]
                try cluster.start("a")
                try await ledger.verify(via: "a", of: cluster, "\(root?.release ?? "host"), round \(round)")
                cluster.stop("a")
            }
        }
    }

    /// Runs `event` while a client writes through each monitor, some milliseconds after the first acknowledgement.
    /// - Returns: the number of acknowledged writes.
    private func underLoad(
        _ ledger: KeyLedger, of names: [String] = names, round: Int, for milliseconds: Int,
        _ event: () throws -> Void
    ) async throws -> Int {
        // A write that was not acknowledged must be settled before its key is used again.
        let prefix = "power/\(round % 3)"
        try await eventually("round \(round): the quorum accepts a write", every: 0.05) {
            await ledger.write(["\(prefix)/first"], via: "a") > 0
        }
        let writers = names.map { name in
            Task { await ledger.write((0..<5000).map { "\(prefix)/\(name)\($0 % 8)" }, via: name) }
        }
        try await Task.sleep(for: .milliseconds(milliseconds))
        try event()
        var count = 1
        for writer in writers { writer.cancel() }
        for writer in writers { count += await writer.value }
        return count
    }

    private func cutPower(of victims: [String], _ cluster: OwnCluster, _ disks: [String: LoopDisk]) throws {
        for process in victims.compactMap(cluster.processID) { kill(process, SIGSTOP) }
        for name in victims { try disks[name]?.cutPower() }
        for name in victims { cluster.kill(name) }
        for name in victims { try disks[name]?.restorePower() }
    }

    /// The leader's store must be complete for Ceph's monitor and tools, which do not finish a round of Paxos.
    private func expectOneCompleteStore(of cluster: OwnCluster, _ ledger: KeyLedger, round: Int) throws {
        let missing = try Self.names.map { name in
            let store = try SnapshotStore(path: "\(cluster.dataDirectory(name))/store.db")
            return try ledger.acknowledged.filter {
                try store.value(of: StoreKey("mon_config_key", $0)) != $1
            }.count
        }
        #expect(missing.contains(0), "round \(round): each store lacks acknowledged writes: \(missing)")
    }
}
