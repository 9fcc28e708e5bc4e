import CephCluster
import CephEncoding
import CephPlacement
import MonitorStore
import Testing

@testable import ClusterPlan

/// Commands whose reply depends on an input that only the real monitor has.
final class MissingInputTests {
    private static let removal = "osd pool rm copies copies --yes-i-really-really-mean-it"
    private var cluster: ModelCluster

    init() throws { cluster = try ModelCluster() }

    private func store(options: [(name: String, value: String)] = []) throws -> PlanSource {
        .offline(try cluster.source().store, options: options)
    }

    private func osdMapFile() throws -> PlanSource {
        try .offline(
            osdMap: cluster.map.encodedWithCRC(features: cluster.map.encodingFeatures).bytes, options: [])
    }

    private func plan(_ lines: String..., on source: PlanSource) throws -> PlanReport {
        let commands = try PlanScript.commands(in: Array(lines.joined(separator: "\n").utf8))
        return try Planner.plan(PlanRequest(commands: commands), on: source)
    }

    private func expectNotJudged(_ line: String, on source: PlanSource, naming input: String) throws {
        let report = try plan(line, on: source)
        #expect(report.verdicts == [.notJudged], "\(report.rendered(as: .text))")
        #expect(report.steps[0].message.contains(input), "\(report.steps[0].message)")
        #expect(report.result != .refused)
        #expect(report.exitStatus == 2)
    }

    @Test(arguments: [
        (removal, "mon_allow_pool_delete"),
        ("osd pool set copies size 1 --yes-i-really-mean-it", "mon_allow_pool_size_one"),
        ("osd pool set copies pg_num 4096", "mon_max_pg_per_osd"), ("osd setmaxosd 20000", "mon_max_osd"),
        ("osd set-require-min-compat-client reef", "connected clients"),
        ("mon feature set squid --yes-i-really-mean-it", "votes"),
        ("auth caps mon. mon 'allow *'", "the mon. key"),
    ])
    func `a store lacks options, clients, votes and the keyring`(line: String, input: String) throws {
        try expectNotJudged(line, on: store(), naming: input)
    }

    @Test(arguments: [
        ("osd require-osd-release squid", "monmap"), ("osd pool mksnap copies s", "FSMap"),
        ("osd pool set shards allow_ec_overwrites true", "OSD metadata"),
        ("ceph balancer on", "only an osdmap"),
        ("osd pool stretch unset copies hosts 3 2", "monmap"), ("auth rm client.x", "cephx keys"),
    ])
    func `an osdmap lacks the other maps and the monitors' release`(line: String, input: String) throws {
        try expectNotJudged(line, on: osdMapFile(), naming: input)
    }

    @Test(arguments: [
        ("osd tier cache-mode copies none", StatePart.pgStatistics), ("mds fail 0", .mdsHealth),
        ("config set mgr mgr/balancer/active false", .managers), (removal, .options),
    ])
    func `a live cluster may not give every input`(line: String, part: StatePart) throws {
        var source = try cluster.source()
        source.missing[part] = "not read"
        try expectNotJudged(line, on: source, naming: "not read")
    }

    @Test func `a comment does not hide a step that was not applied`() throws {
        try expectNotJudged("\(Self.removal) # plan: harmless", on: store(), naming: "mon_allow_pool_delete")
    }

    @Test func `a refusal that no missing input could lift stays a refusal`() throws {
        #expect(try plan("osd crush rm h0", on: store()).verdicts == [.refused(code: -39)])
        #expect(try plan("osd crush rm h0", on: osdMapFile()).verdicts == [.refused(code: -39)])
        #expect(try plan("mon feature set squid", on: store()).verdicts == [.refused(code: -1)])
        let forbidding = try store(options: [("mon_allow_pool_delete", "false")])
        #expect(try plan(Self.removal, on: forbidding).verdicts == [.refused(code: -1)])
    }

    @Test func `a command that may need an earlier one that is not judged is not refused`() throws {
        let report = try plan(
            "mon feature set squid --yes-i-really-mean-it",
            "osd require-osd-release squid --yes-i-really-mean-it", on: cluster.source())
        #expect(report.verdicts == [.notJudged, .notJudged])
        #expect(report.result == .notJudged)
        let recreation = try plan(Self.removal, "osd pool rename shards copies", on: store())
        #expect(recreation.verdicts == [.notJudged, .notJudged])
    }

    @Test func `the effects of a command that the monitor may accept are reported`() throws {
        let report = try plan("osd pool mksnap copies s", on: osdMapFile())
        #expect(report.verdicts == [.notJudged])
        #expect(!report.changes.isEmpty)
    }

    @Test func `a cipher cannot be forbidden safely while the key of the monitors is unknown`() throws {
        cluster = try ModelCluster(release: .tentacle)
        let line = "mon set auth_allowed_ciphers aes256k"
        var source = try cluster.source()
        #expect(try plan(line, on: source).gaps.contains { $0.contains("mon. key") })
        let key = EntityAuth(key: CryptoKey(aes: (1, 2), created: .zero), capTexts: [("mon", "allow *")])
        source.keyring = KeyRing([AuthEntityName(.mon): key])
        #expect(try plan(line, on: source).items(of: "KEYS_LOCKED_OUT") == ["mon."])
    }
}
