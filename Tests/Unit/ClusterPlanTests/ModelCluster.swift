import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import TestSupport

@testable import ClusterPlan

/// A cluster of three monitors and four hosts with two OSDs each, as a client would read it.
///
/// The pool `copies` has three replicas and `shards` is a 2+1 erasure code. Both have 16 PGs of ``pgBytes``, and
/// spread over hosts.
struct ModelCluster {
    static let pgBytes: Int64 = 1 << 30

    var monMap = MonMap()
    var map = OSDMap()
    var keys = KeyRing()
    var configKeys: [String: String] = [:]
    var quorum: Set<String>? = ["a", "b", "c"]
    var nodes = ["mon": ["m0": ["a"], "m1": ["b"], "m2": ["c"]]]
    var fsMap: FSMap?
    var clients: [ClientGroup] = []
    var options: [(name: String, value: String)] = []
    /// The capacity of each OSD.
    var capacity: UInt64 = 100 << 30
    /// The space that each OSD uses besides its PGs.
    var overhead: UInt64 = 0
    /// Changes the manager's report of a PG.
    var adjust: (PGID, inout PGStat) -> Void = { _, _ in }
    var basis = ClusterUsage.Basis.pgStatistics

    init(release: CephRelease = .reef) throws {
        (monMap.epoch, monMap.minMonRelease, monMap.fsid) = (1, release, CephUUID(high: 1, low: 2))
        monMap.persistentFeatures = .supported(by: release)
        for (index, name) in ["a", "b", "c"].enumerated() {
            let addresses = EntityAddressVector("[v2:10.0.0.\(index + 1):3300/0]") ?? EntityAddressVector()
            _ = monMap.add(MonInfo(name: name, publicAddresses: addresses))
        }
        (map.epoch, map.fsid, map.requireOSDRelease, map.requireMinCompatClient) = (
            10, monMap.fsid, release, .luminous
        )
        map.flags = [.sortBitwise, .recoveryDeletes, .purgedSnapDirs, .pgLogHardLimit]
        (map.nearFullRatio, map.backfillFullRatio, map.fullRatio) = (0.85, 0.9, 0.95)
        map.crush = try CrushMap(text: Self.crushText)
        map.setMaxOSD(8)
        for osd in 0..<8 {
            (map.osdStates[osd], map.osdWeights[osd]) = ([.exists, .up], OSDWeight.in)
            map.osdXInfos[osd].features = CephFeatures.all(of: release).rawValue
        }
        map.erasureCodeProfiles["shards"] = [
            "k": "2", "m": "1", "plugin": "jerasure", "technique": "reed_sol_van",
        ]
        addPool("copies", .replicated, rule: 0)
        addPool("shards", .erasure, rule: 1)
    }

    static let crushText =
        """
        tunable choose_local_tries 0
        tunable choose_local_fallback_tries 0
        tunable choose_total_tries 50
        tunable chooseleaf_descend_once 1
        tunable chooseleaf_vary_r 1
        tunable chooseleaf_stable 1
        tunable straw_calc_version 1
        tunable allowed_bucket_algs 54
        \((0..<8).map { "device \($0) osd.\($0)" }.joined(separator: "\n"))
        type 0 osd
        type 1 host
        type 3 rack
        type 11 root
        \((0..<4).map { "host h\($0) { alg straw2 hash 0 item osd.\($0 * 2) weight 1 item osd.\($0 * 2 + 1) weight 1 }" }.joined(separator: "\n"))
        root default { alg straw2 hash 0 item h0 item h1 item h2 item h3 }
        rule hosts { id 0 type replicated step take default step chooseleaf firstn 0 type host step emit }
        rule shards { id 1 type erasure step set_chooseleaf_tries 5 step set_choose_tries 100
          step take default step chooseleaf indep 0 type host step emit }
        rule osds { id 2 type replicated step take default step choose firstn 0 type osd step emit }

        """

    private mutating func addPool(_ name: String, _ kind: PGPool.Kind, rule: UInt8) {
        var pool = PGPool()
        (pool.type, pool.crushRule, pool.size, pool.minSize, pool.flags) = (
            kind.rawValue, rule, 3, 2, [.hashPSPool]
        )
        (pool.pgNum, pool.pgpNum, pool.pgNumTarget, pool.pgpNumTarget, pool.pgNumPending) = (
            16, 16, 16, 16, 16
        )
        (pool.objectHash, pool.autoscaleMode) = (PGPool.ObjectHash.rjenkins.rawValue, 0)
        pool.erasureCodeProfile = kind == .erasure ? name : ""
        map.poolMax += 1
        map.pools[Int64(map.poolMax)] = pool
        map.poolNames[Int64(map.poolMax)] = name
    }

    /// The up sets of a pool's PGs, by seed.
    func upSets(ofPool pool: Int64) -> [[Int32]] {
        (0..<16).map { map.placement(of: PGID(pool: pool, seed: $0)).up }
    }

    private func statistics() throws -> PGMap {
        var (statistics, used) = (PGMap(), [UInt64](repeating: overhead, count: 8))
        for (id, pool) in map.pools {
            for pg in (0..<pool.pgNum).map({ PGID(pool: id, seed: $0) }) {
                var stat = PGStat()
                (stat.state, stat.acting) = ([.active, .clean], map.placement(of: pg).acting)
                (stat.stats.sum.numBytes, stat.stats.sum.numObjects) = (Self.pgBytes, 256)
                adjust(pg, &stat)
                statistics.pgStats[pg] = stat
                for osd in stat.acting where osd < 8 {
                    used[Int(osd)] += UInt64(stat.stats.sum.numBytes) / (pool.isErasure ? 2 : 1)
                }
            }
        }
        for (osd, bytes) in used.enumerated() {
            var stat = OSDStat()
            (stat.statfs.total, stat.statfs.available) = (capacity, capacity - bytes)
            statistics.osdStats[Int32(osd)] = stat
        }
        // Decoding computes the sums.
        return try PGMap.decode(from: statistics.encoded())
    }

    /// Commands that run before the plan.
    var setup: [String] = []

    func source() throws -> PlanSource {
        var state = try ExportedState(
            monMap: monMap, osdMap: map.encodedWithCRC(features: map.encodingFeatures).bytes)
        let statistics = try statistics()
        (state.keys, state.configKeys, state.fsMap) = (keys, configKeys, fsMap)
        if basis != .unknown { state.digest = statistics.digest }
        var store = try state.makeStore()
        if !setup.isEmpty {
            let sandbox = try MonitorSandbox(on: store)
            for command in try PlanScript.commands(in: Array(setup.joined(separator: "\n").utf8)) {
                try sandbox.require(command.words)
            }
            store = sandbox.store
        }
        var source = PlanSource(store: store)
        (source.clients, source.options, source.quorum) = (clients, options, quorum)
        source.nodes = nodes
        if basis == .pgStatistics { source.statistics = statistics }
        return source
    }

    /// Plans the lines of a script.
    func plan(_ lines: String...) throws -> PlanReport {
        let commands = try PlanScript.commands(in: Array(lines.joined(separator: "\n").utf8))
        return try Planner.plan(PlanRequest(commands: commands), on: source())
    }

    func plan(arguments: String) throws -> PlanReport {
        try Planner.plan(
            PlanRequest(arguments: arguments.split(separator: " ").map(String.init)), on: source())
    }
}

extension MonitorSandbox {
    convenience init(on store: any KeyValueReader) throws {
        try self.init(store: store, now: UTime(seconds: 1_700_000_000), options: [], clients: [])
    }

    func require(_ words: [String], input: ByteBuffer = ByteBuffer()) throws {
        let reply = try run(commands.match(words), input: input)
        guard reply.code >= 0 else { throw PlanError("\(words.joined(separator: " ")): \(reply.status)") }
    }
}

func planFixture(_ name: String) throws -> String {
    try String(contentsOfFile: "\(Fixtures.directory)/plan/\(name)", encoding: .utf8)
}

extension PlanReport {
    var codes: [String] { risks.map(\.code) }
    var verdicts: [PlanStep.Verdict] { steps.map(\.verdict) }

    /// The items of a risk; empty if the report does not have it.
    func items(of code: String) -> [String] { risks.filter { $0.code == code }.flatMap(\.items) }

    func movement(of pool: String) -> Movement.Pool? { movement?.pools.first { $0.name == pool } }
}
