import CephCluster
import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import ClusterPlan

final class PlannerTests {
    private var cluster: ModelCluster

    init() throws { cluster = try ModelCluster() }

    @Test func `each command sees the earlier ones, and a refusal stops the plan`() throws {
        let report = try cluster.plan(
            "osd crush add-bucket r1 rack", "osd tree", "osd crush move h3 rack=r1", "", "osd crush rm r1",
            "osd out 1")
        #expect(report.verdicts == [.accepted, .readOnly, .accepted, .refused(code: -39), .notRun])
        #expect(report.rendered(as: .text).contains("refused: line 5: osd crush rm r1\n  Error ENOTEMPTY"))
        #expect(report.result == .refused)
        #expect(try #require(report.movement).size.bytes > 0)
    }

    @Test(arguments: [
        ("osd reweight-by-utilization", "the manager handles"), ("osd out $id", "needs a shell"),
        ("osd out \"$(cat ids)\"", "needs a shell"), ("osd out osd.{1..3}", "needs a shell"),
        ("osd tree | less", "needs a shell"), ("sed -i s/a/b/ c", "not a command"),
        ("tell osd.1 compact", "goes to a daemon"),
        ("osd purge 1", "add --force"),
    ])
    func `a command that the monitors do not commit is unsupported`(command: String, reason: String) throws {
        let report = try cluster.plan(command)
        #expect(report.verdicts == [.unsupported])
        #expect(report.result == .notJudged)
        #expect(report.exitStatus == 3)
        #expect(report.steps[0].message.contains(reason), "\(report.steps[0].message)")
    }

    @Test func `a command is not judged without the state that it depends on`() throws {
        var source = try cluster.source()
        source.missing[.keys] = "access denied"
        let report = try Planner.plan(PlanRequest(arguments: ["auth", "rm", "client.x"]), on: source)
        #expect(
            report.steps.map(\.message) == ["cannot plan 'auth rm' without the cephx keys: access denied"])
    }

    @Test func `a forced purge is planned as the command that the manager sends`() throws {
        let key = EntityAuth(
            key: CryptoKey(aes: (1, 2), created: .zero), capTexts: [("mon", "allow profile osd")])
        cluster.keys = KeyRing([AuthEntityName(.osd, "1"): key])
        #expect(try cluster.plan("osd purge 1 --force").verdicts == [.refused(code: -16)])
        let report = try cluster.plan("osd down 1", "osd purge osd.1 --yes-i-really-mean-it")
        #expect(report.risks.filter { $0.onlyAfter == nil }.map(\.code) == ["PG_DEGRADED", "KEY_DELETED"])
    }

    @Test func `any monitor can be removed, except the last`() throws {
        let report = try cluster.plan("mon rm a", "osd out 1", "mon rm b", "mon rm c")
        #expect(report.verdicts == [.accepted, .accepted, .accepted, .refused(code: -22)])
        #expect(report.changes.contains { $0.map == "monmap" })
    }

    @Test func `options from ceph.conf take precedence over the configuration database`() throws {
        let removal = "osd pool rm copies copies --yes-i-really-really-mean-it"
        cluster.configKeys["config/mon/mon_allow_pool_delete"] = "true"
        #expect(try cluster.plan(removal).verdicts == [.accepted])
        cluster.options = [("mon_allow_pool_delete", "false")]
        #expect(try cluster.plan(removal).verdicts == [.refused(code: -1)])
        cluster.options = [("mon_allow_pool_delete", "maybe")]
        #expect(try #require(throws: PlanError.self) { try cluster.plan(removal) }.isUsageError)
    }

    @Test func `the changes are those of diff, without epochs`() throws {
        #expect(
            try cluster.plan("osd out 3", "osd pool set copies min_size 1").changes.map {
                "\($0.map): \($0.difference)"
            } == [
                "osdmap: pools[1 copies].min_size: 2 → 1", "osdmap: osds[3].in: 1 → 0",
                "osdmap: osds[3].weight: 1 → 0",
            ])
    }

    @Test(arguments: [
        ("--fail host h9", "no such host; 'osd tree' lists them"),
        ("--fail hots h1", "expected one of osd, host, rack, root"),
        ("--fail osd 8", "no such OSD"), ("--fail host", "a type and a name"), ("--html", "nothing to plan"),
        ("osd out 1 --html -f json", "cannot be combined"), ("osd out 1 -f yaml", "invalid --format"),
        ("--file /nonexistent", "cannot read /nonexistent"), ("--file /dev/null", "has no commands"),
        ("osd out 1 --file x", "not both"),
    ])
    func `a wrong command line is a usage error that says what to do`(arguments: String, reason: String)
        throws
    {
        let error = try #require(throws: PlanError.self) { try cluster.plan(arguments: arguments) }
        #expect(error.isUsageError && error.description.contains(reason), "\(error)")
    }

    @Test func `the page has two bars for each host, and escapes names`() throws {
        let page = try cluster.plan("osd pool rename copies '<script>'", "osd out 3").rendered(as: .html)
        for bar in ["before", "after"] { #expect(page.ranges(of: "<span class=\"\(bar)\"").count == 4) }
        #expect(page.contains("&lt;script&gt;") && !page.contains("<script>"))
    }

    @Test func `a typical report fits on one screen, however many commands the plan has`() throws {
        let script = (0..<16).map { "osd crush reweight osd.\($0 % 8) 1.\($0)" }.joined(separator: "\n")
        let text = try cluster.plan(script).rendered(as: .text)
        #expect(
            text.hasPrefix("I/O continues.\n\naccepted: 16 commands\n")
                && text.split(separator: "\n").count <= 33, "\(text)")
    }

    @Test func `a long plan still shows the commands that change nothing`() throws {
        let text = try cluster.plan(
            "ceph -s", String(repeating: "osd crush reweight osd.1 2;", count: 8), "osd out 33"
        )
        .rendered(as: .text)
        #expect(text.contains("accepted: line 3: osd out 33\n  osd.33 does not exist"), "\(text)")
    }

    @Test(arguments: ["down true", "refuse_client_session true"])
    func `closing a file system is a risk`(setting: String) throws {
        let recorded = try RecordedCluster("reef-rich")
        let source = PlanSource.offline(try SnapshotStore(path: "\(recorded.store)/store.db"), options: [])
        let request = try PlanRequest(
            arguments: "fs set fs-renamed \(setting)".split(separator: " ").map(String.init))
        let report = try Planner.plan(request, on: source)
        #expect(report.items(of: "FS_CLOSED") == ["fs-renamed"], "\(report.rendered(as: .text))")
    }

    @Test(arguments: ["pacific-rich", "reef-rich", "tentacle-rich"])
    func `a plan on a real store changes no file`(name: String) throws {
        let recorded = try RecordedCluster(name)
        let files = try FileState.all(below: recorded.store)
        let source = PlanSource.offline(try SnapshotStore(path: "\(recorded.store)/store.db"), options: [])
        let report = try Planner.plan(
            PlanRequest(arguments: ["auth", "rm", "client.admin", "--fail", "osd", "1"]), on: source)
        #expect(report.verdicts == [.accepted, .simulated])
        #expect(report.items(of: "KEY_DELETED") == ["client.admin"] && report.movement?.basis == .poolTotals)
        #expect(try FileState.all(below: recorded.store) == files)
    }
}
