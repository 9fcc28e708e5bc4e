import CephPlacement
import Foundation
import TestSupport

/// A cluster of Ceph's own daemons with data, on which plans are made and then executed.
final class PlanCluster {
    /// The output of `monctl plan -f json`.
    struct Prediction: Decodable {
        struct Step: Decodable {
            let verdict: String
            let code: Int32?
            let message: String
        }
        struct Risk: Decodable {
            let code: String
            let items: [String]
        }
        struct Movement: Decodable {
            struct Remap: Decodable {
                let pgid: String
                let upAfter: [Int]
            }
            let sizesFrom: String
            let bytes: Int
            let remappedPgs: [Remap]
        }
        let steps: [Step]
        let risks: [Risk]
        let movement: Movement?
    }

    /// A PG as its primary reports it.
    struct PG: Decodable {
        let pgid: String
        let state: String
        let up: [Int]
        let acting: [Int]

        var states: Set<String> { Set(state.split(separator: "+").map(String.init)) }
    }

    let cluster: DataCluster
    private var clients: ObjectClients { cluster.clients }

    /// BlueStore counts only writes of whole allocation units as big. With this unit, those are the test's objects and
    /// their shards, and never OSD maps.
    private static let allocationUnit = 65536
    private static let options = """
        bluestore_min_alloc_size = \(allocationUnit)
        mgr_debug_aggressive_pg_num_changes = true
        paxos_propose_interval = 0.1
        mon_tick_interval = 1
        mon_osd_down_out_interval = 3
        mon_osd_adjust_down_out_interval = false
        mon_osd_min_in_ratio = 0.5
        osd_delete_sleep_hdd = 0
        osd_delete_sleep_ssd = 0
        osd_delete_sleep_hybrid = 0
        osd_recovery_sleep_hdd = 0
        osd_crush_update_on_start = false
        osd_class_update_on_start = false
        """

    init(_ root: CephRoot) throws {
        cluster = try DataCluster(
            ["a"], originals: ["a"], root: root, hosts: [2, 2, 1, 1], options: Self.options)
        try makeTree()
        try cluster.createCopies("copies")
        try cluster.createCopies("even", size: 2, minSize: 1)
        try cluster.createShards("shards", k: 2, m: 1, flags: [])
        try cluster.createShards(
            "wide", k: 2, m: 2, domain: "osd",
            flags: cluster.isTentacle ? ["allow_ec_overwrites", "allow_ec_optimizations"] : [])
        try cluster.waitForClean()
        try writeObjects()
        let key = try clients.run(
            "auth get-or-create",
            ["entity": "client.planner", "caps": ["mon", "allow r"], "format": "plain"])
        try key.output.write(toFile: keyring, atomically: true, encoding: .utf8)
    }

    private var keyring: String { "\(cluster.directory.path)/planner.keyring" }

    private func makeTree() throws {
        for (host, osds) in cluster.hosts.enumerated() {
            for osd in osds {
                try clients.run(
                    "osd crush add", ["id": osd, "weight": 1.25, "args": ["root=default", "host=h\(host)"]])
                try clients.run(
                    "osd crush set-device-class", ["class": osd % 2 == 0 ? "hdd" : "ssd", "ids": ["\(osd)"]])
            }
        }
        for rack in ["r0", "r1"] {
            try clients.run("osd crush add-bucket", ["name": rack, "type": "rack", "args": ["root=default"]])
        }
        try clients.run(
            "osd crush rule create-replicated", ["name": "copies-osd", "root": "default", "type": "osd"])
        for name in ["hdd", "ssd"] {
            try clients.run(
                "osd crush rule create-replicated",
                ["name": name, "root": "default", "type": "host", "class": name])
        }
        try clients.run(
            "osd set-require-min-compat-client", ["version": "reef", "yes_i_really_mean_it": true])
        for flag in ["noscrub", "nodeep-scrub"] { try clients.run("osd set", ["key": flag]) }
    }

    /// The PGs of most pools differ in size. The pool `even` is for splits and merges, where a plan assumes that objects
    /// are spread evenly within a PG, as they are in a large pool.
    private func writeObjects() throws {
        var hashing = PGPool()
        hashing.objectHash = PGPool.ObjectHash.rjenkins.rawValue
        let even = Dictionary(grouping: (0..<200).map { "o\($0)" }) { hashing.hashKey($0) & 15 }.values
            .flatMap { $0.prefix(2) }
        // Equal data shards would give a parity of zeros, which optimized pools do not write during recovery.
        let stripe = String(repeating: "a", count: 4096) + String(repeating: "z", count: 4096)
        let others = (0..<30).map { "o\($0)" }
        for (pool, names) in [("even", even), ("copies", others), ("shards", others), ("wide", others)] {
            for (index, name) in names.enumerated() {
                let units = pool == "even" ? 2 : 2 + index % 3 * 2
                guard
                    try clients.put(
                        String(repeating: stripe, count: units * Self.allocationUnit / 8192), as: name,
                        in: pool)
                else { throw DataCluster.Failure(description: "cannot write \(name) to \(pool)") }
            }
        }
    }

    // MARK: Plans

    /// Runs `monctl plan` with a key that can only read.
    func plan(_ arguments: [String]) throws -> ProgramResult {
        let identity = ["-c", cluster.monitors.configuration, "-n", "client.planner", "-k", keyring]
        return try Program.run(Program.built("monctl"), identity + ["plan"] + arguments)
    }

    func prediction(_ arguments: [String]) throws -> Prediction {
        let result = try plan(arguments + ["-f", "json"])
        guard [0, 2, 3].contains(result.status) else {
            throw DataCluster.Failure(description: result.errorText)
        }
        return try Self.decode(Prediction.self, result.text)
    }

    /// The lines of the audit log about the planner's key.
    func auditedCommands() throws -> [Substring] {
        try String(contentsOfFile: "\(cluster.directory.path)/mon.a.cluster.log", encoding: .utf8)
            .split(separator: "\n").filter { $0.contains("entity='client.planner'") }
    }

    // MARK: Observing

    /// The bytes of objects and shards that each running OSD has written since it started.
    func bytesWritten() throws -> [Int: Int] {
        try runningOSDs.reduce(into: [:]) { bytes, osd in
            let counters = try AdminClient.object(
                "perf dump", at: "\(cluster.directory.path)/osd.\(osd).asok")
            bytes[osd] = (counters["bluestore"] as? [String: Any])?["write_big_bytes"] as? Int
        }
    }

    private var runningOSDs: [Int] { cluster.osds.filter { cluster.isRunning("osd.\($0)") } }

    /// Waits until PG counts are at their targets, no data moves, and the manager has fresh statistics.
    /// - Returns: the PGs, whose up sets the monitor has confirmed.
    @discardableResult
    func settle() throws -> [String: PG] {
        try cluster.wait(for: "end of peering and recovery", limit: 300) {
            let map = try clients.run("osd dump").object
            guard Self.hasReachedTargets(map), let pgs = try reportedPGs()?.compactMap(confirmed),
                pgs.allSatisfy(Self.isAtRest), try hasNoStrays(pgs), pgs.count == Self.pgCount(map),
                try clients.run("osd stat").object["epoch"] as? Int == map["epoch"] as? Int
            else { return nil }
            return Dictionary(uniqueKeysWithValues: pgs.map { ($0.pgid, $0) })
        }
    }

    private static func pools(_ map: [String: Any]) -> [[String: Any]] {
        map["pools"] as? [[String: Any]] ?? []
    }

    private static func pgCount(_ map: [String: Any]) -> Int {
        pools(map).reduce(0) { $0 + ($1["pg_num"] as? Int ?? 0) }
    }

    private static func hasReachedTargets(_ map: [String: Any]) -> Bool {
        pools(map).allSatisfy { pool in
            ["pg_num", "pg_placement_num"].allSatisfy { pool[$0] as? Int == pool["\($0)_target"] as? Int }
        }
    }

    /// A PG that has no recovery ahead has every member of its up set in its acting set.
    private static func isAtRest(_ pg: PG) -> Bool {
        pg.states.isSubset(of: ["active", "clean", "remapped", "undersized", "degraded", "peered"])
            && !pg.states.isDisjoint(with: ["clean", "undersized", "peered"])
            && pg.up.allSatisfy { $0 == Int(CrushMapper.none) || pg.acting.contains($0) }
    }

    private func reportedPGs() throws -> [PG]? {
        struct Dump: Decodable { let pgStats: [PG] }
        guard try cluster.flushStatistics() else { return nil }
        return try Self.decode(Dump.self, clients.run("pg dump", ["dumpcontents": ["pgs_brief"]]).output)
            .pgStats
    }

    /// - Returns: nil if the report is older than the monitor's map.
    private func confirmed(_ pg: PG) throws -> PG? {
        let map = try clients.command("pg map", ["pgid": pg.pgid]).object
        guard let up = map["up"] as? [Int], let acting = map["acting"] as? [Int] else { return nil }
        // A PG without OSDs has no primary that could report.
        if acting.isEmpty { return PG(pgid: pg.pgid, state: "peered", up: up, acting: []) }
        return up == pg.up && acting == pg.acting ? pg : nil
    }

    /// An old copy that an OSD still has would make a later move back cheaper. Only clean PGs delete theirs.
    private func hasNoStrays(_ pgs: [PG]) throws -> Bool {
        guard pgs.allSatisfy({ $0.states.contains("clean") }) else { return true }
        return try runningOSDs.allSatisfy { osd in
            let status = try AdminClient.object("status", at: "\(cluster.directory.path)/osd.\(osd).asok")
            return status["num_pgs"] as? Int == pgs.flatMap(\.acting).count { $0 == osd }
        }
    }

    private static func decode<T: Decodable>(_: T.Type, _ json: String) throws -> T {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return try decoder.decode(T.self, from: Data(json.utf8))
    }
}
