import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import ClusterPlan

final class RunbookTests {
    private var cluster: ModelCluster

    init() throws { cluster = try ModelCluster() }

    @Test(arguments: try planFixture("routines.txt").split(separator: "\n\n").map(String.init))
    func `a routine procedure is judged, and stops no I/O`(runbook: String) throws {
        cluster.setup = ["auth add osd.2 mon 'profile osd'"]
        let report = try cluster.plan(runbook)
        #expect(
            report.headline.hasPrefix("I/O") && report.headline.contains("continues"),
            "\(report.rendered(as: .text))")
        #expect(!report.codes.contains("NEVER_CLEAN"))
    }

    @Test func `a risk between two steps is reported with its line`() throws {
        cluster.options = [("mon_allow_pool_size_one", "true")]
        let report = try cluster.plan(
            "osd pool set copies size 1 --yes-i-really-mean-it", "osd pool set copies size 3")
        #expect(report.risks.first { $0.code == "POOL_SIZE_REDUCED" }?.onlyAfter == "line 1")
        #expect(
            report.items(of: "PG_INACTIVE").count == 16
                && report.headline.hasSuffix("wait for the new copies."))
    }

    @Test func `a restarted host counts as a copy only after a wait that can end`() throws {
        let (first, second) = ("osd set noout # plan: fail host h0", "# plan: fail host h1")
        #expect(try cluster.plan(first, "# plan: start host h0", second).codes.contains("PG_INACTIVE"))
        #expect(
            try Set(cluster.plan(first, "wait until clean", second).codes).isSuperset(of: [
                "NEVER_CLEAN", "PG_INACTIVE",
            ]))
    }

    @Test func `a command is not called refused if a line that is not judged may enable it`() throws {
        let destroy = "ceph osd destroy 1 --yes-i-really-mean-it"
        #expect(try cluster.plan(destroy).verdicts == [.refused(code: -16)])
        let report = try cluster.plan("systemctl stop ceph-osd@1", destroy, "ceph osd set nout")
        #expect(report.verdicts == [.unsupported, .unsupported, .refused(code: -22)])
        #expect(report.steps[1].message.contains("line 1"))
    }

    @Test func `OSDs outside the public network stop I/O only when they restart`() {
        let risk = PlanRisk(severity: .outage, code: "OSD_UNREACHABLE", message: "3 osds are not reachable")
        #expect(risk.condition?.contains("restarts") == true)
    }

    @Test func `other shell lines are listed without their arguments, and the plan goes on`() throws {
        let report = try cluster.plan(
            "sleep 5", "TOKEN=hunter2 deploy", "echo hunter2 | tee x", "# plan: wiat", "ceph osd out 1")
        #expect(report.notJudged == ["line 2: TOKEN …", "line 3: echo …", "line 4: wiat"])
        #expect(report.verdicts.last == .accepted && report.exitStatus == 3)
    }

    @Test func `an acknowledged line passes, but keeps the risks that were found`() throws {
        let report = try cluster.plan(
            "ceph config-key set a b # plan: harmless", "ceph osd set pause # plan: harmless")
        #expect(report.notJudged.isEmpty && report.headline.hasPrefix("I/O stops"))
    }

    @Test(arguments: [
        "while ! ceph osd stat; do\nceph osd set noout\ndone", "until ceph osd out 1; do reboot; done",
    ])
    func `a loop that does more than wait is not judged`(loop: String) throws {
        #expect(try !cluster.plan(loop).notJudged.isEmpty)
    }

    @Test(arguments: ["osd pool rename copies other", "osd down 0 1 2 3"])
    func `an outage that is not certain names its condition, and fails the gate`(command: String) throws {
        let report = try cluster.plan(arguments: "\(command) --gate outage")
        #expect(report.headline.hasPrefix("I/O may stop, if") && report.exitStatus == 2)
    }

    @Test func `restoring a removed file system stops no I/O`() throws {
        cluster.setup = [try planFixture("setup.txt"), "fs fail files", "fs rm files --yes-i-really-mean-it"]
        let report = try cluster.plan(
            "fs new files meta data --fscid 1 --force --recover", "osd pool application rm extra cephfs data",
            "fs add_data_pool files extra", "fs set files joinable true")
        #expect(report.headline.contains("continues"), "\(report.rendered(as: .text))")
    }

    @Test func `the changes omit fields that repeat others or mean nothing`() throws {
        let text = try cluster.plan("osd set noin", "osd create").rendered(as: .html)
        #expect(!text.contains("flags_num") && !text.contains("address family"))
    }

    @Test func `the balancer is harmless, and a program with a module's name is not refused`() throws {
        var source = try cluster.source()
        source.commands = CommandLineMatcher(
            ["balancer on", "rbd task list"].map {
                CommandDescription(
                    signature: $0, help: "", module: "mgr", requiredPermissions: "rw", flags: .manager)
            })
        let commands = try PlanScript.commands(in: Array("ceph balancer on\nrbd pool init p".utf8))
        #expect(
            try Planner.plan(PlanRequest(commands: commands), on: source).verdicts == [
                .skipped, .unsupported,
            ])
    }

    @Test func `new OSDs boot and receive PGs`() throws {
        let long = try cluster.plan("osd create", "osd crush add osd.8 2 root=default host=h9")
        let short = try cluster.plan(arguments: "--add host h9 1x2TiB")
        let osd = try #require(short.movement?.osds.last)
        #expect(osd.id == 8 && osd.sums.pgsAfter > 0 && osd.space?.capacity == 0x1p41)
        #expect(long.codes == [] && long.movement?.size.bytes == short.movement?.size.bytes)
        #expect(
            short.movement?.fraction == (short.movement?.size.bytes ?? 0) / Double(72 * ModelCluster.pgBytes))
        #expect(try cluster.plan(arguments: "--add host h9 1x2TiB rack=typo").codes == ["OSD_OUTSIDE_RULES"])
    }

    @Test func `a text CRUSH map can be planned on a bare osdmap`() throws {
        let source = try PlanSource.offline(
            osdMap: cluster.map.encodedWithCRC(features: cluster.map.encodingFeatures).bytes, options: [])
        let text = ModelCluster.crushText.replacing("osd.0 weight 1", with: "osd.0 weight 0")
        let report = try Planner.plan(
            PlanRequest(commands: [PlannedCommand(["osd", "setcrushmap"], input: ByteBuffer(string: text))]),
            on: source)
        #expect(
            report.movement?.osds[0].sums.pgsAfter == 0
                && report.movementSummary.hasSuffix("% of all PG copies"))
        #expect(report.notJudged == ["whether OSDs become full: there are no statistics"])
    }
}
