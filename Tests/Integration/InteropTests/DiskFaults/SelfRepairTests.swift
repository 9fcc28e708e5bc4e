import Foundation
import NIOCore
import SeededRandom
import TestSupport
import Testing

/// Real monitors on corrupt stores.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct SelfRepairTests {
    private static let names = ["a", "b", "c"]
    private static let rounds = Tier.count(4, long: 500)

    /// A cluster whose stores have tables and a write-ahead log.
    private func makeCluster(
        _ names: [String] = names, engine: String, originals: Set<String> = [], root: CephRoot? = nil
    ) async throws -> (OwnCluster, KeyLedger) {
        let fsid = UUID().uuidString.lowercased()
        let cluster = try OwnCluster(
            names, originals: originals, root: root, engine: engine, options: OwnCluster.busyStoreOptions,
            fsid: fsid)
        try cluster.waitForQuorum()
        let ledger = try KeyLedger(of: cluster, fsid: fsid)
        var timeout = Timeout(60)
        while await ledger.write((0..<40).map { "old/\($0)" }, via: names[0]) < 40 {
            try #require(timeout.isOver() == false)
        }
        // A monitor that is killed in its first second may have only the monmap in its store.
        try waitUntil("each monitor has saved the monmap") {
            Set(names).subtracting(originals).allSatisfy { hasMonmapCopy($0, cluster) }
        }
        return (cluster, ledger)
    }

    private func hasMonmapCopy(_ name: String, _ cluster: OwnCluster) -> Bool {
        access("\(cluster.dataDirectory(name))/monmap_copy", F_OK) == 0
    }

    private func files(of name: String, _ cluster: OwnCluster, endingIn suffixes: String...) throws
        -> [String]
    {
        let database = "\(cluster.dataDirectory(name))/store.db"
        return try FileManager.default.contentsOfDirectory(atPath: database).sorted()
            .filter { suffixes.contains(where: $0.hasSuffix) }.map { "\(database)/\($0)" }
    }

    private func corruptTables(of name: String, _ cluster: OwnCluster) throws {
        try flipBits(in: files(of: name, cluster, endingIn: ".ldb", ".sst"))
    }

    private func flipBits(in tables: [String]) throws {
        try #require(!tables.isEmpty)
        // A running monitor may have an intact copy of any one block in its cache, and then never reads the corrupt one.
        for table in tables {
            for offset in stride(from: 100, to: 2 << 20, by: 64 << 10) {
                try FileCorruption(.flippedBit, of: table, at: offset).apply()
            }
        }
    }

    /// A monitor with a bad table joins the quorum first, and replaces its store when it has a permit.
    private func waitForIntactStore(of name: String, _ cluster: OwnCluster) throws {
        try waitUntil("mon.\(name) has an intact store: \(cluster.log(name).suffix(2000))", every: 0.5) {
            try Program.run(Program.built("monstore-tool"), [cluster.dataDirectory(name), "list-crc"]).status
                == 0
        }
        try cluster.waitForQuorum()
    }

    /// - Returns: true if all of `victims` wait for a self-repair; false if all monitors have formed a quorum.
    private func waitForQuorum(of cluster: OwnCluster, orRepairsOf victims: [String]) throws -> Bool {
        var timeout = Timeout(60)
        while (try? cluster.waitForQuorum(limit: 0.3)) == nil {
            let copies = victims.map { "\(cluster.dataDirectory($0))/store.db.incoming" }
            if copies.allSatisfy({ access($0, F_OK) == 0 }) { return true }
            try #require(
                timeout.isOver() == false,
                "neither a quorum nor repairs: \(cluster.exits) \(victims.map { cluster.log($0).suffix(1500) })"
            )
        }
        return false
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `a monitor with any corrupt file gives no wrong answer, and rejoins by itself`(engine: String)
        async throws
    {
        let (cluster, ledger) = try await makeCluster(engine: engine)
        var random = SeededRandom(seed: 1)
        var (repairs, slowest) = (0, 0.0)
        for round in 1...Self.rounds {
            let victim = Self.names[round % 3]
            await ledger.write((0..<3).map { "new/\(round % 4)/\($0)" }, via: victim)
            let isRunning = round % 2 == 0
            if !isRunning { cluster.kill(victim) }
            let corruption = try FileCorruption(in: cluster.dataDirectory(victim), using: &random)
            try corruption.apply()
            let context = "round \(round), \(corruption)"
            if isRunning {
                _ = await ledger.read(via: victim, within: .seconds(5), context)
                cluster.kill(victim)
            }
            try cluster.start(victim)
            let seconds = try? cluster.waitForQuorum(limit: 30)
            slowest = max(slowest, try #require(seconds, "\(context): \(cluster.log(victim).suffix(2000))"))
            try waitForIntactStore(of: victim, cluster)
            try await ledger.verify(via: victim, of: cluster, context)
            for path in try cluster.corruptStores(victim) {
                repairs += 1
                try FileManager.default.removeItem(atPath: path)
            }
        }
        #expect(try cluster.waitForEqualStores() > 40)
        print("\(engine): \(Self.rounds) corruptions, \(repairs) repairs, back within \(slowest) s")
    }

    @Test func `a store that is a link is repaired in its place`() async throws {
        let (cluster, ledger) = try await makeCluster(engine: "rocksdb")
        let (database, target) = (
            "\(cluster.dataDirectory("c"))/store.db", "\(cluster.directory.path)/elsewhere"
        )
        cluster.kill("c")
        try Program.run("sh", ["-c", "mv $0 $1; ln -s $1 $0; echo garbage > $1/CURRENT", database, target])
        try cluster.start("c")
        try waitForIntactStore(of: "c", cluster)
        try await ledger.verify(via: "c", of: cluster, "after the repair")
        #expect(try FileManager.default.destinationOfSymbolicLink(atPath: database) == target)
        #expect(
            try String(contentsOfFile: "\(target)/store.db.corrupt-1/CURRENT", encoding: .utf8) == "garbage\n"
        )
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `two corrupt stores of three give no wrong answer and lose nothing`(engine: String) async throws {
        let (cluster, ledger) = try await makeCluster(engine: engine)
        var random = SeededRandom(seed: 2)
        for round in 1...max(Self.rounds / 10, 1) {
            // Only the victims have the newest keys, and the third monitor is the first to reply.
            cluster.kill("c")
            try cluster.waitForQuorum(of: ["a", "b"])
            await ledger.write((0..<3).map { "new/\(round % 4)/\($0)" }, via: "a")
            var context = "round \(round)"
            for name in ["a", "b"] { cluster.kill(name) }
            for name in ["a", "b"] {
                _ = try cluster.directory.copy(of: cluster.dataDirectory(name), as: "intact.\(name)")
                let corruption = try FileCorruption(in: cluster.dataDirectory(name), using: &random)
                try corruption.apply()
                context += ", \(corruption)"
            }
            for name in Self.names.reversed() { try cluster.start(name) }
            let needsOperator = try waitForQuorum(of: cluster, orRepairsOf: ["a", "b"])
            for name in Self.names { _ = await ledger.read(via: name, within: .milliseconds(500), context) }
            for name in ["a", "b"] {
                // Only a monitor that has not voted since may go back to its copy.
                let intact = "\(cluster.directory.path)/intact.\(name)"
                for path in try cluster.corruptStores(name) {
                    try FileManager.default.removeItem(atPath: path)
                }
                if needsOperator { cluster.kill(name) }
                try FileManager.default.removeItem(
                    atPath: needsOperator ? cluster.dataDirectory(name) : intact)
                if needsOperator {
                    try FileManager.default.moveItem(atPath: intact, toPath: cluster.dataDirectory(name))
                }
            }
            for name in ["a", "b"] where needsOperator { try cluster.start(name) }
            for name in ["a", "b"] { try waitForIntactStore(of: name, cluster) }
            try await ledger.verify(via: "c", of: cluster, context)
        }
    }

    /// Runs a scrub while a client writes, and expects it to reach the last key without a mismatch.
    private func scrub(_ cluster: OwnCluster, _ ledger: KeyLedger) async throws {
        let writer = Task { await ledger.write((0..<5000).map { "busy/\($0 % 5)" }, via: "a") }
        try #require(try cluster.ceph("mon", "scrub").status == 0)
        try cluster.wait(["fsid"]) { _ in
            cluster.log("a").split(separator: "\n").contains {
                $0.contains("scrub ok on 0,1,2") && $0.contains("osdmap")
            }
        }
        writer.cancel()
        _ = await writer.value
        #expect(cluster.log("a").contains("scrub mismatch") == false)
    }

    @Test(arguments: [nil] + CephRoot.all)
    func `a scrub that Ceph's monitor leads finds no mismatch`(root: CephRoot?) async throws {
        let (cluster, ledger) = try await makeCluster(engine: "rocksdb", originals: ["a"], root: root)
        try await scrub(cluster, ledger)
    }

    @Test(arguments: ([nil] + CephRoot.all).suffix(Tier.count(1, long: 3)))
    func `a running monitor replaces its store from Ceph's monitors, and warns until the old one is removed`(
        root: CephRoot?
    ) async throws {
        let (cluster, ledger) = try await makeCluster(
            engine: root == nil ? "leveldb" : "rocksdb", originals: ["b", "c"], root: root)
        try await scrub(cluster, ledger)
        let process = cluster.processID("a")
        // Wait for a running compaction, which could have read the tables already and would then delete them.
        _ = try AdminClient.ask("compact", at: cluster.socket("a"))
        try corruptTables(of: "a", cluster)
        _ = try? AdminClient.ask("compact", at: cluster.socket("a"))
        try cluster.wait(["health", "detail"], limit: 120) { $0.contains("store.db.corrupt-1") }
        try await ledger.verify(via: "a", of: cluster, "after the repair")
        #expect(cluster.processID("a") == process && cluster.exitStatus("a", limit: 0.1) == nil)
        for path in try cluster.corruptStores("a") { try FileManager.default.removeItem(atPath: path) }
        try cluster.wait(["health", "detail"]) {
            $0.contains("HEALTH_") && !$0.contains("MON_STORE_REPAIRED")
        }
    }

    @Test func `without a quorum or with the option off no store is replaced, but --force-sync repairs`()
        async throws
    {
        let (cluster, ledger) = try await makeCluster(engine: "rocksdb")
        try #require(try cluster.ceph("config", "set", "mon", "mon_self_repair", "false").status == 0)
        try cluster.wait(["fsid"]) { _ in access("\(cluster.dataDirectory("c"))/self_repair_off", F_OK) == 0 }
        for name in ["b", "c"] { cluster.stop(name) }
        try corruptTables(of: "c", cluster)

        try cluster.start("c")
        #expect(cluster.exitStatus("c", limit: 60) == 1)
        #expect(try cluster.errorOutput("c").contains("mon_self_repair is off"))
        #expect(try cluster.corruptStores("c").isEmpty)

        let before = try FileState.all(below: "\(cluster.dataDirectory("c"))/store.db")
        try cluster.start("c", "--force-sync", "--yes-i-really-mean-it")
        try waitUntil("mon.c replies") { cluster.status("c") != nil }
        sleep(1)
        #expect(cluster.status("c")?["state"] as? String == "probing")
        #expect(cluster.log("c").contains("monstore-tool \(cluster.dataDirectory("c")) repair"))
        #expect(try FileState.all(below: "\(cluster.dataDirectory("c"))/store.db") == before)

        try cluster.start("b")
        try cluster.waitForQuorum()
        try await ledger.verify(via: "c", of: cluster, "after --force-sync")
        #expect(try cluster.corruptStores("c").count == 1)
    }

    @Test(arguments: zip(["leveldb", "rocksdb"], [FileCorruption.Kind.truncation, .flippedBit]))
    func `a single monitor whose log has lost synced writes exits, and changes nothing`(
        engine: String, kind: FileCorruption.Kind
    ) async throws {
        let (cluster, ledger) = try await makeCluster(["a"], engine: engine)
        cluster.stop("a")
        try cluster.start("a")
        try cluster.waitForQuorum()
        try #require(await ledger.write(["new/1", "new/2"], via: "a") == 2)
        cluster.kill("a")
        try FileCorruption(kind, of: #require(try files(of: "a", cluster, endingIn: ".log").last), at: 10)
            .apply()
        let before = try FileState.all(below: "\(cluster.dataDirectory("a"))/store.db")
        try cluster.start("a")
        #expect(cluster.exitStatus("a", limit: 60) == 1)
        #expect(try cluster.errorOutput("a").contains("monstore-tool \(cluster.dataDirectory("a")) repair"))
        let check = try Program.run(Program.built("monstore-tool"), [cluster.dataDirectory("a"), "check"])
        #expect(check.status != 0)
        if kind == .truncation { #expect(check.text.contains("store_synced")) }
        #expect(try FileState.all(below: "\(cluster.dataDirectory("a"))/store.db") == before)
    }

    @Test func `a monitor that is stopped right after a change has saved what a repair needs`() throws {
        let cluster = try OwnCluster()
        try cluster.waitForQuorum()
        for isOn in [false, true, false] {
            try #require(
                try cluster.ceph("config", "set", "mon", "mon_self_repair", "\(isOn)", "--force").status == 0)
            try cluster.shutDown("a")
            #expect(hasMonmapCopy("a", cluster))
            #expect((access("\(cluster.dataDirectory())/self_repair_off", F_OK) == 0) == !isOn)
            try cluster.start("a")
        }
    }

    @Test func `two monitors whose read errors pass return without a copy`() async throws {
        let (cluster, ledger) = try await makeCluster(engine: "rocksdb")
        for name in ["b", "c"] { cluster.stop(name) }
        let tables = try ["b", "c"].flatMap { try files(of: $0, cluster, endingIn: ".sst") }
        try flipBits(in: tables)
        for name in ["b", "c"] { try cluster.start(name) }
        try #require(try waitForQuorum(of: cluster, orRepairsOf: ["b", "c"]))
        // Flipping the same bits again restores the tables.
        try flipBits(in: tables)
        try cluster.waitForQuorum()
        try await ledger.verify(via: "c", of: cluster, "after the read errors")
        #expect(["b", "c"].contains { cluster.log($0).contains("the store is readable again") })
    }

    @Test(arguments: CephRoot.all.filter { $0.release == "tentacle" })
    func `a repair works after the monitors' key was rotated`(root: CephRoot) async throws {
        let (cluster, ledger) = try await makeCluster(engine: "rocksdb", root: root)
        let rotation = try cluster.ceph("auth", "rotate", "mon.")
        try #require(rotation.status == 0, "\(rotation.errorText)")
        try cluster.wait(["fsid"]) { _ in access("\(cluster.dataDirectory("c"))/mon_key_copy", F_OK) == 0 }
        try waitUntil("mon.c has saved the new key") {
            try String(contentsOfFile: "\(cluster.dataDirectory("c"))/keyring", encoding: .utf8)
                == rotation.text
        }
        cluster.stop("c")
        try corruptTables(of: "c", cluster)
        try cluster.start("c")
        try waitForIntactStore(of: "c", cluster)
        #expect(try cluster.corruptStores("c").count == 1)
        try await ledger.verify(via: "c", of: cluster, "after the rotation")
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `a hole in the log is accepted only after the last synced write`(engine: String) async throws {
        let cluster = try OwnCluster(engine: engine)
        try cluster.waitForQuorum()
        try #require(try cluster.ceph("config-key", "set", "acknowledged", "kept").status == 0)
        cluster.kill("a")
        let path = URL(fileURLWithPath: try #require(try files(of: "a", cluster, endingIn: ".log").last))
        let log = try Data(contentsOf: path)
        func startWithHole(at offset: Int) throws {
            try (log.prefix(offset) + Data(count: 8192 - offset % 4096) + Data(repeating: 7, count: 9000))
                .write(to: path)
            try cluster.start("a")
        }
        try startWithHole(at: log.count / 2)
        #expect(cluster.exitStatus("a", limit: 60) == 1)
        try startWithHole(at: log.count)
        try cluster.waitForQuorum()
        #expect(try cluster.ceph("config-key", "get", "acknowledged").text == "kept")
        #expect(access("\(cluster.dataDirectory())/unsynced_tail", F_OK) == 0)
    }
}
