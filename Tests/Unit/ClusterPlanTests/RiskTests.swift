import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import StoreHistory
import Testing

@testable import ClusterPlan

final class RiskTests {
    private var cluster: ModelCluster

    init() throws { cluster = try ModelCluster() }

    /// The PGs of a pool that have this many copies on the OSDs below 4, which are the hosts h0 and h1.
    private func pgs(ofPool pool: Int64, onFirstHosts count: Int) -> [String] {
        cluster.upSets(ofPool: pool).enumerated().filter { $0.element.count { $0 < 4 } == count }
            .map { PGID(pool: pool, seed: UInt32($0.offset)).description }
    }

    @Test func `the failure of one host degrades its PGs until its OSDs are out and recovered`() throws {
        let report = try cluster.plan(arguments: "--fail host h0")
        #expect(report.steps.map(\.message) == ["2 OSDs down, 2 marked out after 600 s"])
        #expect(report.codes == ["PG_DEGRADED"])
        #expect(
            report.items(of: "PG_DEGRADED").count
                == [1, 2].flatMap(cluster.upSets).count { $0.contains { $0 < 2 } })
        #expect(try #require(report.movement).size.bytes > 0)
    }

    @Test func `with noout a failed host leaves its PGs undersized, and nothing moves`() throws {
        let report = try cluster.plan(arguments: "osd set noout --fail host h0")
        #expect(report.steps.last?.message == "2 OSDs down, 2 not marked out (noout is set)")
        #expect(report.codes == ["PG_UNDERSIZED", "OSD_DOWN", "OSD_HOST_DOWN", "OSDMAP_FLAGS"])
        #expect(report.movement?.size.bytes == 0)
    }

    @Test func `two failed hosts stop replicated PGs, and leave too few shards of erasure-coded ones`() throws
    {
        let report = try cluster.plan(arguments: "--fail host h0 --fail host h1")
        #expect(report.items(of: "PG_INACTIVE") == pgs(ofPool: 1, onFirstHosts: 2))
        #expect(report.items(of: "PG_DOWN") == pgs(ofPool: 2, onFirstHosts: 2))
        #expect(report.codes.first == "PG_DOWN")
    }

    @Test func `OSDs that are out but running keep their PGs active`() throws {
        let report = try cluster.plan("osd out 0 1 2 3")
        #expect(report.codes == ["PG_UNDERSIZED"])
        #expect(report.items(of: "PG_UNDERSIZED").count == 32)
    }

    @Test func `a copy that is still recovering does not count as a survivor`() throws {
        let up = cluster.upSets(ofPool: 1)[0]
        #expect(try cluster.plan(arguments: "--fail osd.\(up[0])").items(of: "PG_INACTIVE") == [])
        cluster.adjust = { pg, stat in
            guard pg == PGID(pool: 1, seed: 0) else { return }
            (stat.state, stat.availNoMissing) = ([.active, .degraded], up.prefix(2).map { PGShard(osd: $0) })
        }
        #expect(try cluster.plan(arguments: "--fail osd \(up[0])").items(of: "PG_INACTIVE") == ["1.0"])
    }

    @Test func `raising min_size above the existing copies blocks I/O`() throws {
        let report = try cluster.plan("osd pool set copies size 4", "osd pool set copies min_size 4")
        #expect(report.items(of: "PG_INACTIVE").count == 16)
    }

    @Test func `a rule that ignores hosts puts two copies on one host`() throws {
        let report = try cluster.plan("osd pool set copies crush_rule osds")
        let shared = try #require(report.movement).remaps.filter { Set($0.after.map { $0 / 2 }).count < 3 }
        #expect(!shared.isEmpty && report.items(of: "PG_SHARED_DOMAIN") == shared.map(\.pg.description))
    }

    @Test func `a new pool that CRUSH cannot place is undersized or inactive`() throws {
        #expect(
            try cluster.plan("osd pool create wide 4 4 replicated hosts --size 5").codes == ["PG_UNDERSIZED"])
        let empty = try cluster.plan(
            "osd crush add-bucket spare root", "osd crush rule create-replicated spare spare host",
            "osd pool create lost 4 4 replicated spare")
        #expect(empty.items(of: "PG_INACTIVE") == ["3.0", "3.1", "3.2", "3.3"])
    }

    @Test func `OSDs that end above a ratio are listed once, under the highest`() throws {
        cluster.capacity = 14 << 30
        let report = try cluster.plan("osd out 0 1")
        let osds = try #require(report.movement).osds
        for (code, range) in [
            "OSD_FULL": 0.95...2, "OSD_BACKFILLFULL": 0.9...0.95, "OSD_NEARFULL": 0.85...0.9,
        ] {
            let expected = osds.filter { range.contains($0.fill?.after ?? 0) && $0.netGain > 0 }
            #expect(Set(report.items(of: code)) == Set(expected.map { "osd.\($0.id)" }))
        }
        #expect(!report.items(of: "OSD_FULL").isEmpty)
    }

    @Test func `a lowered ratio is a risk, but an OSD that was nearfull before is not`() throws {
        #expect(try cluster.plan("osd set-nearfull-ratio 0.01").items(of: "OSD_NEARFULL").count == 8)
        cluster.map.nearFullRatio = 0.01
        #expect(try cluster.plan("osd pool set copies scrub_priority 3").result == .noRisk)
    }

    @Test(arguments: ["full", "backfillfull"])
    func `a ratio below the nearfull ratio has no effect on OSDs`(name: String) throws {
        #expect(try cluster.plan("osd set-\(name)-ratio 0.01").codes == ["OSD_OUT_OF_ORDER_FULL"])
    }

    @Test func `OSDs become full with the last of the three ratios that is lowered`() throws {
        (cluster.map.fullRatio, cluster.map.backfillFullRatio) = (0.01, 0.01)
        #expect(try cluster.plan("osd set-nearfull-ratio 0.01").items(of: "OSD_FULL").count == 8)
    }

    @Test func `a ratio of 0 is judged as the option that replaces it in the next epoch`() throws {
        (cluster.map.nearFullRatio, cluster.map.backfillFullRatio) = (0.01, 0.01)
        #expect(try cluster.plan("osd set-full-ratio 0").items(of: "OSD_FULL").isEmpty)
        (cluster.map.nearFullRatio, cluster.map.fullRatio) = (0, 0.01)
        #expect(try cluster.plan("osd set-nearfull-ratio 0.01").items(of: "OSD_FULL").count == 8)
    }

    @Test func `OSDs that end above mon_max_pg_per_osd are listed`() throws {
        cluster.configKeys["config/global/mon_max_pg_per_osd"] = "16"
        let report = try cluster.plan("osd out 0 1")
        let expected = try #require(report.movement).osds.filter { $0.sums.pgsAfter > 16 }
        #expect(
            !expected.isEmpty
                && Set(report.items(of: "OSD_TOO_MANY_PGS")) == Set(expected.map { "osd.\($0.id)" }))
    }

    @Test func `old clients block a new minimum release, and a feature that they lack locks them out`() throws
    {
        let luminous = CephFeatures(rawValue: 0x2f01_8fb8_7aa4_aafe)
        cluster.clients = [ClientGroup(type: .client, features: luminous, count: 3)]
        let refused = try cluster.plan("osd set-require-min-compat-client reef")
        #expect(refused.result == .refused && refused.steps[0].message.contains("3 connected client(s)"))
        let forced = "osd set-require-min-compat-client reef --yes-i-really-mean-it"
        let report = try cluster.plan(forced, "osd pg-upmap-primary 1.0 \(cluster.upSets(ofPool: 1)[0][1])")
        #expect(
            report.risks.map(\.message) == [
                "3 connected clients at luminous locked out: the new map requires reef"
            ])
        #expect(report.changes.contains { $0.difference.path.hasPrefix("pg_upmap_primaries") })
    }

    @Test func `deleted pools, snapshots and keys are risks, and no secret is shown`() throws {
        let key = CryptoKey(aes: (1, 2), created: .zero)
        cluster.keys = KeyRing([
            AuthEntityName(.client, "old"): EntityAuth(key: key, capTexts: [("mon", "allow r")])
        ])
        cluster.configKeys = ["disk": "hunter2", "config/global/rgw_keystone_admin_password": "hunter2"]
        cluster.map.pools[1]?.snaps[1] = PoolSnapInfo(snapID: 1, name: "monday")
        cluster.map.pools[1]?.snapSeq = 1
        cluster.map.pools[1]?.flags.insert(.poolSnaps)
        let report = try cluster.plan(
            "config set mon mon_allow_pool_delete true",
            "osd pool rm shards shards --yes-i-really-really-mean-it",
            "osd pool rmsnap copies monday", "auth get-or-create client.old", "auth rm client.old",
            "config-key rm disk",
            "config rm global rgw_keystone_admin_password")
        #expect(
            report.risks.map(\.message) == [
                "pool shards deleted with 4096 objects, 16 GiB", "1 pool snapshot deleted: copies@monday",
                "1 cephx key deleted: client.old", "1 config-key deleted: disk",
            ])
        for format in [PlanFormat.text, .html, .structured(.json)] {
            #expect(!["hunter2", "\(key)"].contains(where: report.rendered(as: format).contains))
        }
    }

    @Test(arguments: [
        ("osd pool set copies size 2", ["POOL_SIZE_REDUCED", "POOL_MIN_SIZE_UNSAFE"]),
        ("osd pool set copies min_size 1", ["POOL_MIN_SIZE_UNSAFE"]),
        ("osd pool set copies min_size 3", []),
        ("osd pool set copies eio true", ["POOL_EIO"]),
        ("osd pool set-quota copies max_bytes 16G", ["POOL_QUOTA_REACHED"]),
        ("osd pool set-quota copies max_bytes 17G", []),
        ("osd pool set-quota shards max_objects 1", ["POOL_QUOTA_REACHED"]),
        (
            "osd erasure-code-profile set shards k=3 m=1 --force --yes-i-really-mean-it",
            ["POOL_PROFILE_CHANGED"]
        ),
        ("osd force-create-pg 1.0 --yes-i-really-mean-it", ["PG_RECREATED"]),
        ("osd blocklist add 10.0.0.9", ["ADDRESS_BLOCKLISTED"]),
        ("osd blocklist range add 10.0.0.0/8", ["ADDRESS_BLOCKLISTED"]),
        ("config set global mon_max_pg_per_osd 5", ["OSD_TOO_MANY_PGS"]),
        ("config set global mon_max_pg_per_osd 100", []),
        ("mon add d 10.0.0.4", []),
        ("mon rm c", ["MON_REMOVED"]),
        ("mon rm c; mon rm b; mon add d 10.0.0.4", ["MON_NEEDED", "MON_REMOVED"]),
        ("mon set-addrs c [v2:10.0.0.9:3300]", ["MON_MOVED"]),
        ("mon set-addrs c [v2:10.0.0.3:3300,v1:10.0.0.3:6789]", []),
    ])
    func `a command that moves no data can still be a risk`(command: String, codes: [String]) throws {
        let report = try cluster.plan(command)
        #expect(report.result != .refused && report.codes == codes, "\(report.rendered(as: .text))")
    }

    @Test func `a down OSD can be removed safely only once it is out and all PGs are clean`() throws {
        cluster.map.osdStates[1].remove(.up)
        #expect(try cluster.plan("osd destroy 1 --force").items(of: "OSD_REMOVED") == ["osd.1"])
        cluster.map.osdWeights[1] = 0
        #expect(try cluster.plan("osd destroy 1 --force").result == .noRisk)
        cluster.adjust = { pg, stat in if pg.seed == 3 { stat.state = [.active, .degraded] } }
        #expect(try cluster.plan("osd rm 1").items(of: "OSD_REMOVED") == ["osd.1"])
    }

    @Test func `a new flag is a risk, even if other flags are cleared or already set`() throws {
        cluster.map.flags.formUnion([.noScrub, .noDeepScrub])
        cluster.map.osdStates[1].formUnion([.noOut, .noIn])
        #expect(try cluster.plan("osd unset nodeep-scrub", "osd unset-group noin osd.1").result == .noRisk)
        #expect(try cluster.plan("osd unset nodeep-scrub", "osd set noup").codes == ["OSDMAP_FLAGS"])
        #expect(try cluster.plan("osd set-group noup osd.1").codes == ["OSD_FLAGS"])
    }

    @Test func `replaced capabilities and values are risks, and new values are not shown`() throws {
        let key = EntityAuth(key: CryptoKey(aes: (1, 2), created: .zero), capTexts: [("mon", "allow r")])
        cluster.keys = KeyRing([AuthEntityName(.client, "old"): key])
        cluster.configKeys = ["disk": "old"]
        #expect(try cluster.plan("auth caps client.old mon 'allow r' osd 'allow r'").result == .noRisk)
        let report = try cluster.plan(
            "auth caps client.old osd 'allow r'", "config-key set disk hunter2",
            "config-key put --val=hunter2 new",
            "config set global rgw_keystone_admin_password hunter2")
        #expect(report.codes == ["CAPS_REPLACED", "CONFIG_KEY_REPLACED"])
        for format in [PlanFormat.text, .html, .structured(.json)] {
            #expect(!report.rendered(as: format).contains("hunter2"))
        }
    }

    @Test func `an estimated fill includes the space that no pool accounts for`() throws {
        (cluster.basis, cluster.overhead) = (.poolTotals, 50 << 30)
        #expect(try cluster.plan("osd set-nearfull-ratio 0.5").items(of: "OSD_NEARFULL").count == 8)
    }

    @Test func `a health check that clears is listed, and is no risk`() throws {
        cluster.map.flags.insert(.noOut)
        let report = try cluster.plan("osd unset noout")
        #expect(report.clearedChecks == ["OSDMAP_FLAGS"] && report.result == .noRisk)
        #expect(try cluster.plan("osd set noscrub").codes == ["OSDMAP_FLAGS"])
    }
}
