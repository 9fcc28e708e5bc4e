import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import ClusterPlan

final class VerdictTests {
    private var cluster: ModelCluster
    private static let twoRacks = (0..<4).map { "osd crush move h\($0) rack=r\($0 / 2) root=default" }

    init() throws { cluster = try ModelCluster(release: .tentacle) }

    @Test(arguments: [CephRelease.pacific, .reef, .tentacle])
    func `every write command declares its checks, and at most a tenth is not judged`(release: CephRelease) {
        let described = CommandTable.all[release].filter {
            $0.requiredPermissions.contains("w") && !$0.flags.contains(.obsolete)
        }
        let handled = CommandRegistry.ofMonitor[release].commands.filter(\.changesMaps).map(\.prefix)
        let prefixes = Set(described.map { CommandSignature($0.signature).prefix } + handled)
        #expect(prefixes.filter { Coverage(declaredFor: $0) == nil } == [])
        let counted = prefixes.filter { !$0.hasPrefix("config") && !$0.hasPrefix("mgr module") }
        #expect(
            release < .reef || counted.count { Coverage(declaredFor: $0) == .notJudged } * 10 <= counted.count
        )
    }

    @Test(arguments: ["config set osd osd_max_backfills 0", "osd pool set copies fingerprint_algorithm sha1"])
    func `a command that is not judged is named, and fails every gate`(command: String) throws {
        let report = try cluster.plan(arguments: command)
        #expect(report.notJudged == [command] && report.exitStatus == 2)
        #expect(
            !report.rendered(as: .text).contains("No risks")
                && !report.rendered(as: .html).contains("None found"))
        #expect(try cluster.plan(arguments: "\(command) --gate data-loss").exitStatus == 2)
    }

    @Test(arguments: [
        ("osd set noout", 0), ("osd set pause", 2), ("osd set noout --fail host h0", 0),
        ("osd set nodown --fail host h0", 2),
        ("osd set noout --fail host h0 --fail host h1", 2), ("osd crush rm h0", 3),
    ])
    func `the outage gate separates routine work from blocked I/O`(arguments: String, status: Int32) throws {
        let report = try cluster.plan(arguments: "\(arguments) --gate outage")
        #expect(report.exitStatus == status && report.headline.hasPrefix("I/O continues") == (status == 0))
    }

    @Test func `the quorum counts only the monitors that run`() throws {
        cluster.quorum = ["a", "b"]
        #expect(try cluster.plan("mon add d 10.0.0.4").codes == ["MON_NEEDED"])
        #expect(try cluster.plan("mon rm b").codes.first == "MON_QUORUM_LOST")
        #expect(try cluster.plan("mon rm c").codes == ["MON_REMOVED"])
        cluster.quorum = nil
        #expect(try cluster.plan("mon add d 10.0.0.4").notJudged.count == 1)
    }

    @Test func `a forbidden cipher locks out its keys`() throws {
        let key = EntityAuth(key: CryptoKey(aes: (1, 2), created: .zero), capTexts: [("mon", "allow r")])
        cluster.keys = KeyRing([AuthEntityName(.client, "old"): key])
        #expect(
            try cluster.plan("mon set auth_allowed_ciphers aes256k").items(of: "KEYS_LOCKED_OUT") == [
                "client.old"
            ])
    }

    @Test(arguments: [
        ("fs rm_data_pool files extra", "FS_DATA_POOL_REMOVED"),
        ("fs set files max_file_size 65536", "FS_LIMIT_LOWERED"),
        ("osd pool rename rbd images", "POOL_RENAMED"),
        ("osd pool application rm data cephfs data", "POOL_TAG_REMOVED"),
        ("osd pool mksnap rbd monday", "POOL_SNAPSHOT_MODE"),
        ("osd tier add-cache copies cache 1000", "POOL_TIER_CHANGED"),
        ("osd crush move h2 rack=R1", "OSD_OUTSIDE_RULES"),
        ("osd pool set rbd bulk true", "AUTOSCALER_MAY_ACT"),
        (
            "osd crush rule create-replicated one h0 osd; osd pool set spare crush_rule one",
            "AUTOSCALER_STOPPED"
        ),
    ])
    func `a change to something that others refer to is a risk`(command: String, code: String) throws {
        cluster.setup = [try planFixture("setup.txt")]
        let report = try cluster.plan(command)
        #expect(report.codes.contains(code), "\(report.rendered(as: .text))")
    }

    @Test func `a stretch pool stops the PGs that are in one site`() throws {
        cluster.setup = Self.twoRacks + ["osd pool set copies size 2"]
        let map = try MonitorSandbox(on: cluster.source().store).osdMap
        let inOneSite = (0..<16).map { PGID(pool: 1, seed: $0) }.filter {
            Set(map.placement(of: $0).up.map { $0 / 4 }).count == 1
        }
        let report = try cluster.plan("osd pool stretch set copies 2 2 rack hosts 2 1")
        #expect(!inOneSite.isEmpty && report.items(of: "PG_INACTIVE") == inOneSite.map(\.description))
    }

    @Test func `a rule without the upper level of the old one shares that domain`() throws {
        let root = try #require(cluster.map.crush.item(named: "default"))
        let steps: [CrushRule.Step] = [
            .init(.take, root), .init(.chooseFirstN, 0, 3), .init(.chooseLeafFirstN, 1, 1), .init(.emit),
        ]
        _ = try cluster.map.crush.addRule(
            named: "sites", type: CrushRule.replicated, minSize: 1, maxSize: 10, steps: steps)
        cluster.setup =
            Self.twoRacks + ["osd pool set copies size 2", "osd pool set copies crush_rule sites"]
        #expect(try cluster.plan("osd pool set copies crush_rule hosts").codes == ["PG_SHARED_DOMAIN"])
    }

    @Test(arguments: [([0, 1, 4], true), ([0, 1, 2], false), ([0, 3], false), ([0, 1], true)])
    func `an LRC pool recovers only from some sets of shards`(lost: [Int32], recovers: Bool) throws {
        cluster.map.erasureCodeProfiles["shards"] = ["plugin": "lrc", "k": "4", "m": "2", "l": "3"]
        cluster.map.pools[2]?.size = 8
        let rules = PeeringRules(try #require(cluster.map.pools[2]), in: cluster.map)
        #expect(rules.canRecover(from: (0..<8).map { lost.contains($0) ? CrushMapper.none : $0 }) == recovers)
    }

    @Test func `clearing a flag moves the data that it held back`() throws {
        let up = cluster.upSets(ofPool: 1)[0]
        cluster.map.flags.formUnion([.noOut, .noRebalance])
        cluster.map.pgTemp[PGID(pool: 1, seed: 0)] = [up[0], up[1], up[2] ^ 1]
        #expect(try cluster.plan("osd unset norebalance").movement?.pgs == 1)
        cluster.map.osdStates[1].remove(.up)
        #expect(try cluster.plan("osd unset noout").movement?.pgs ?? 0 > 1)
    }

    @Test func `a change of PGs is an outage while a stretch site has OSDs but no monitor`() throws {
        var cluster = try ModelCluster()
        (cluster.monMap.stretchModeEnabled, cluster.monMap.tiebreakerMonitor) = (true, "c")
        (cluster.map.stretchModeEnabled, cluster.map.stretchModeBucket) = (true, 11)
        var local = MonInfo(
            name: "d", publicAddresses: try #require(EntityAddressVector("[v2:10.0.0.4:3300/0]")))
        local.crushLocation = ["root": "default"]
        _ = cluster.monMap.add(local)
        cluster.quorum = ["b", "c", "d"]
        #expect(try !cluster.plan("osd pool set copies pg_num 32").codes.contains("SITE_WITHOUT_MONITOR"))
        cluster.quorum = ["a", "b", "c"]
        #expect(try cluster.plan("osd pool set copies pg_num 32").codes.contains("SITE_WITHOUT_MONITOR"))
        #expect(try cluster.plan("mon set-weight b 5").codes == [])
    }
}
