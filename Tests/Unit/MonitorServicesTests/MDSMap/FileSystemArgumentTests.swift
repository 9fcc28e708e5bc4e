import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The arguments of file system commands, on a pending map with the file system `a` and the pools `p0` to `p6`.
@Suite struct FileSystemArgumentTests {
    private let others: OtherServices
    private let lone: LoneService<MDSMapService>
    private var pending: FSMap { lone.service.pending }
    private var map: MDSMap { pending.filesystem(named: "a")?.mdsMap ?? MDSMap() }

    init() throws {
        let others = OtherServices()
        for number: Int64 in 0...6 {
            var pool = PGPool()
            pool.flags.insert(.bulk)
            others.committed.pools[number] = pool
            others.committed.poolNames[number] = "p\(number)"
        }
        self.others = others
        lone = try LoneService(as: .leader) { MDSMapService(context: $0, osdMaps: others) }
        try lone.service.createPending()
        try lone.run("fs new", ["fs_name": "a", "metadata": "p1", "data": "p2"])
    }

    @discardableResult private func ask(_ prefix: String, _ values: [String: CommandValue]) throws
        -> CommandReply
    {
        try ServiceBench.reply { try lone.run(prefix, values) }
    }

    @discardableResult private func set(_ variable: String, _ value: String, of name: String = "a") throws
        -> CommandReply
    {
        try ask("fs set", ["fs_name": .string(name), "var": .string(variable), "val": .string(value)])
    }

    /// Creates the file system `b`.
    @discardableResult private func new(_ more: [String: CommandValue] = [:]) throws -> CommandReply {
        let usual: [String: CommandValue] = ["fs_name": "b", "metadata": "p3", "data": "p4"]
        return try ask("fs new", usual.merging(more) { $1 })
    }

    private func rename(_ name: CommandValue, to newName: CommandValue) throws -> CommandReply {
        try ask("fs rename", ["fs_name": name, "new_fs_name": newName, "yes_i_really_mean_it": true])
    }

    private func swap(_ more: [String: CommandValue] = [:]) throws -> CommandReply {
        let usual: [String: CommandValue] = [
            "fs1_name": "a", "fs1_id": 1, "fs2_name": "b", "fs2_id": 2, "swap_fscids": "no",
            "yes_i_really_mean_it": true,
        ]
        return try ask("fs swap", usual.merging(more) { $1 })
    }

    private func invalid(_ status: String) -> CommandReply { CommandReply(code: -22, status: status) }

    // MARK: Creation

    @Test func `pool 0 cannot be the default data pool`() throws {
        let status =
            "pool 'p0' has id 0, which CephFS does not allow. Use another pool or recreate it to get a non-zero pool id."
        #expect(try new(["data": "p0"]) == invalid(status))
        #expect(try ask("fs rm_data_pool", ["fs_name": "a", "pool": "p0"]) == CommandReply())
    }

    @Test func `an overlay may use the pools of another file system`() throws {
        #expect(
            try new(["metadata": "p1", "data": "p2", "allow_dangerous_metadata_overlay": true])
                == CommandReply(status: "new fs with metadata pool 1 and data pool 2"))
    }

    @Test func `a forced id may be zero`() throws {
        #expect(try new(["fscid": 0, "force": true]).code == 0)
        #expect(pending.filesystem(named: "b")?.fscid == 0)
    }

    @Test func `the settings of a new file system come in pairs`() throws {
        for words in [["set"], ["set", "max_mds"]] {
            #expect(
                try new(["set": .strings(words)])
                    == invalid("incomplete list of key-val pairs provided \(words.count - 1)"))
        }
        #expect(try new(["set": .strings(["set", "max_mds", "2", "session_timeout", "45"])]).code == 0)
        #expect(pending.filesystem(named: "b")?.mdsMap.maxMDS == 2)
        #expect(pending.filesystem(named: "b")?.mdsMap.sessionTimeout == 45)
    }

    @Test func `a metadata pool must be empty`() throws {
        let cluster = try OSDCluster(osds: 0)
        for name: CommandValue in ["m", "d"] {
            try cluster.monitor.run("osd pool create", ["pool": name, "pg_num": 1])
        }
        try cluster.report(pool: 1) { $0.numObjects = 1 }
        #expect(
            try cluster.monitor.ask("fs new", ["fs_name": "a", "metadata": "m", "data": "d"])
                == invalid("pool 'm' already contains some objects. Use an empty pool instead."))
    }

    @Test(arguments: [(0, 0, true), (-1, 0, false), (0, -1, false)] as [(Int64, Int64, Bool)])
    func `an erasure-coded pool without overwrites needs a tier for reads and writes`(
        _ readTier: Int64, _ writeTier: Int64, _ isAccepted: Bool
    ) throws {
        others.committed.pools[0]?.cacheMode = PGPool.CacheMode.writeback.rawValue
        others.committed.pools[5]?.type = PGPool.Kind.erasure.rawValue
        others.committed.pools[5]?.tiers = [0]
        others.committed.pools[5]?.readTier = readTier
        others.committed.pools[5]?.writeTier = writeTier
        let refusal = invalid("pool 'p5' (id '5') is an erasure-coded pool, with no overwrite support")
        #expect(
            try ask("fs add_data_pool", ["fs_name": "a", "pool": "p5"])
                == (isAccepted ? CommandReply(status: "added data pool 5 to fsmap") : refusal))
        #expect(map.dataPools == (isAccepted ? [2, 5] : [2]))
    }

    @Test func `a pool with snapshots is refused for them, whatever else uses it`() throws {
        others.committed.pools[5]?.snaps[1] = PoolSnapInfo()
        others.committed.pools[5]?.applicationMetadata["rbd"] = [:]
        #expect(
            try ask("fs add_data_pool", ["fs_name": "a", "pool": "p5"])
                == CommandReply(
                    code: -95, status: "pool(5) already has mon-managed snaps; can't attach pool to fs"))
    }

    // MARK: Names

    @Test func `a rename needs a known file system, a new name, and no mirroring`() throws {
        #expect(try rename("x", to: "y") == CommandReply(code: -2, status: "File system 'x' does not exist"))
        #expect(try rename("a", to: "") == invalid("missing required parameter new_fs_name"))
        try ask("fs mirror enable", ["fs_name": "a"])
        let reply = try rename("a", to: "b")
        #expect(reply.code == -1)
        #expect(reply.status.hasPrefix("Mirroring is enabled on file system 'a'."))
    }

    @Test func `before 18.2.8 a file system that accepts clients can be renamed`() throws {
        lone.member.monmap.minMonRelease = .quincy
        #expect(try rename("a", to: "b").code == 0)
        #expect(pending.filesystems.values.map(\.mdsMap.fsName) == ["b"])
    }

    @Test func `a swap names the file system that is missing, has another id or is mirrored`() throws {
        #expect(
            try swap()
                == CommandReply(code: -2, status: "File system 'b' doesn't exist on this Ceph cluster."))
        #expect(
            try swap(["fs1_name": "x"])
                == CommandReply(
                    code: -2,
                    status: "Neither file system 'x' nor file system 'b' exists on this Ceph cluster."))
        try new()
        #expect(try swap(["fs1_id": 7]) == invalid("FSCID provided for 'a' is incorrect."))
        try ask("fs mirror enable", ["fs_name": "b"])
        let status =
            "Mirroring is enabled on file system 'b'. Disable mirroring on the file system after ensuring it's OK to"
            + " do so, and then re-try swapping."
        #expect(try swap() == CommandReply(code: -1, status: status))
    }

    @Test func `a swap of names alone leaves the ids with their pools`() throws {
        try new()
        for name in ["a", "b"] { try set("refuse_client_session", "true", of: name) }
        #expect(try swap().code == 0)
        #expect(pending.filesystems.values.map(\.mdsMap.fsName) == ["b", "a"])
        #expect(pending.filesystems.values.map(\.mdsMap.metadataPool) == [1, 3])
    }

    // MARK: Settings

    @Test func `settings accept the ends of their ranges`() throws {
        let ends = [
            ("session_timeout", "30"), ("max_file_size", "65536"), ("standby_count_wanted", "0"),
            ("max_mds", "256"),
        ]
        for (variable, value) in ends { #expect(try set(variable, value) == CommandReply()) }
        #expect(map.sessionTimeout == 30)
        #expect(map.maxFileSize == 65536)
        #expect(map.standbyCountWanted == 0)
        #expect(map.maxMDS == 256)
    }

    @Test func `automatic balancing is turned on and off`() throws {
        for isOn in [true, false] {
            #expect(try set("balance_automate", "\(isOn)") == CommandReply())
            #expect(map.flags.contains(.balanceAutomatically) == isOn)
        }
    }

    @Test func `a rank mask has one to 64 hexadecimal digits`() throws {
        let widest = "0x" + String(repeating: "f", count: 64)
        #expect(
            try set("bal_rank_mask", widest)
                == CommandReply(status: "setting the metadata balancer rank mask to \(widest)"))
        let refusals = [
            ("", "bal_rank_mask may not be empty"), ("0x", "at least one rank must be set"),
            (widest + "f", "a value exceeds max_mds 256"), ("0xg", "invalid hex value "),
        ]
        for (mask, status) in refusals { #expect(try set("bal_rank_mask", mask) == invalid(status)) }
        #expect(map.balancerRankMask == widest)
    }

    @Test func `snapshots from before mimic forbid more ranks`() throws {
        lone.service.pending.modifyFilesystem(1) {
            $0.mdsMap.allow(.allowSnaps)
            $0.mdsMap.allow(.allowMultiMDSSnaps, false)
        }
        #expect(
            try set("max_mds", "2")
                == invalid(
                    "multi-active MDS is not allowed while there are snapshots possibly created by pre-mimic MDS"
                ))
    }

    @Test(arguments: [(CephRelease.quincy, "a marked up, max_mds = 1"), (.reef, "a is already online")])
    func `since reef a file system that is online says so`(_ release: CephRelease, _ status: String) throws {
        lone.member.monmap.minMonRelease = release
        #expect(try set("down", "false") == CommandReply(status: status))
    }

    @Test func `a default feature is removed`() throws {
        try #require(pending.defaultCompat.incompat.contains(UInt64(1)))
        #expect(
            try ask("mds compat rm_incompat", ["feature": 1])
                == CommandReply(status: "removing incompat feature 1"))
        #expect(!pending.defaultCompat.incompat.contains(UInt64(1)))
    }

    @Test func `ok-to-stop needs an id`() throws {
        #expect(try ask("mds ok-to-stop", [:]) == invalid("must specify mds id"))
    }

    @Test func `subscribers get no map before the first commit`() {
        let session = ServiceBench.session()
        let subscription = Subscription(next: 0, isOneTime: true)
        session.subscribe(to: "fsmap", subscription)
        lone.service.checkSubscriptions(of: session)
        #expect(session.subscriptions["fsmap"] == subscription)
    }
}
