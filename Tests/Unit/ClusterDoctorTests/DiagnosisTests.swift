import CephCluster
import CephEncoding
import Foundation
import Messenger
import Testing

@testable import ClusterDoctor

/// Observations of three monitors, of which a and b have a quorum. `tools/verify/doctor/run` creates the faults for real.
final class DiagnosisTests {
    private static let fsid = "11111111-2222-3333-4444-555555555555"
    private var monHost = [0, 1, 2]
    private var login = ClientLogin.accepted
    private var health: QuorumReport?
    private var monitors: [ObservedMonitor] = []

    init() throws {
        for (index, name) in ["a", "b", "c"].enumerated() {
            monitors.append(
                ObservedMonitor(
                    name: name, addresses: Self.addresses(index), ports: [.open, .open], acceptsKey: true))
            reply(index, ["leader", "peon", "electing"][index])
        }
    }

    private static func addresses(_ index: Int) -> [EntityAddress] {
        ["v2:192.0.2.\(index):3300", "v1:192.0.2.\(index):6789"].compactMap { EntityAddress($0) }
    }

    private static func map(_ epoch: Int, _ ranks: [Int]) -> MemberList {
        let members = ranks.map { MemberList.Member(name: ["a", "b", "c"][$0], addresses: addresses($0)) }
        return MemberList(epoch: epoch, fsid: fsid, minMonRelease: nil, mons: members)
    }

    private var host: HostFacts {
        let client = MonClientConfiguration(
            monitors: monHost.map { EntityAddressVector(Self.addresses($0)) },
            name: AuthEntityName(.client, "admin"),
            keyring: KeyRing())
        return HostFacts(client, monitors: monitors.compactMap(\.local))
    }

    /// Gives a monitor this reply, at both looks.
    /// - Parameter more: further members of the reply's JSON object.
    private func reply(
        _ index: Int, _ state: String, fsid: String = fsid, clock: Int = 10, isAuthenticated: Bool = true,
        quorum: [Int] = [0, 1], name: String? = nil, electionEpoch: Int = 4, more: String = ""
    ) {
        let members = ["a", "b", "c"].enumerated().map {
            #"{"name":"\#($1)","public_addrs":{"addrvec":[{"type":"v2","addr":"192.0.2.\#($0):3300"},{"type":"v1","addr":"192.0.2.\#($0):6789"}]}}"#
        }
        let status =
            #"{"name":"\#(name ?? monitors[index].name ?? "")","state":"\#(state)","election_epoch":\#(electionEpoch),"quorum":\#(quorum),"monmap":{"epoch":1,"fsid":"\#(fsid)","mons":[\#(members.joined(separator: ","))]}}"#
        let operations = #"[{"initiated_at":"1970-01-01T01:00:\#(clock).250000+0100","age":0.5}]"#
        monitors[index].report = MonitorReport()
        monitors[index].report.isAuthenticated = isAuthenticated
        monitors[index].report.take(
            .init(#"{"mon_status":\#(status),"ops":\#(operations)\#(more)}"#.utf8), asked: 10.75,
            answered: 10.75)
        monitors[index].earlier = monitors[index].report
    }

    private func stop(_ index: Int, ports: PortProbe.Result = .closed) {
        (monitors[index].report, monitors[index].earlier) = (MonitorReport(), MonitorReport())
        (monitors[index].ports, monitors[index].acceptsKey) = ([ports, ports], nil)
    }

    /// Puts a monitor's store on this host.
    private func addStore(_ index: Int, _ map: MemberList = map(1, [0, 1, 2])) {
        let name = monitors[index].name ?? ""
        monitors[index].local = LocalMonitor(
            name: name, path: "/srv/ceph-\(name)", monMap: map, earlierMonMaps: [Self.map(1, [0, 1, 2])])
    }

    private var blamed: [String] {
        FaultRules(monitors, host, login: login, health: health).findings.map {
            "\($0.monitor.map(String.init) ?? "-") \($0.cause.code)"
        }
    }

    private var text: String { MonitorDiagnosis(monitors, host, login: login, health: health).text }

    private var status: Int32 { MonitorDiagnosis(monitors, host, login: login, health: health).exitStatus }

    private func completeQuorum() {
        for index in 0..<3 { reply(index, "peon", quorum: [0, 1, 2]) }
    }

    @Test func `a monitor outside the quorum is a finding, also without a cause`() {
        #expect(blamed == ["2 out_of_quorum"])
        #expect(status == 3)
        #expect(!text.contains("Most likely cause"))
    }

    @Test func `the first lines name each monitor's program, and unknown sizes are listed as not examined`() {
        let own = #""time":"","release":"tentacle","sync_seconds":0,"build":"1.2.3","store_bytes":5242880"#
        reply(0, "leader", more: #","version":"18.2.7","diagnosis":{\#(own)}"#)
        reply(1, "peon", more: #","version":"18.2.4""#)
        #expect(text.contains(": leader; swift-ceph-mon 1.2.3 as Ceph 18.2.7; store 5 MiB\n"))
        #expect(text.contains(": peon; ceph-mon 18.2.4\n"))
        #expect(text.contains("the program of mon.c\n  the store size of mon.b, mon.c\n"))
    }

    @Test func `a cause for one monitor does not hide that the others have no quorum`() {
        stop(2)
        for index in 0..<2 { reply(index, "electing") }
        #expect(blamed == ["2 not_running", "- no_quorum"])
    }

    @Test func `a new monitor that cannot join a full quorum is a finding`() {
        completeQuorum()
        monitors.append(ObservedMonitor(name: "d", addresses: []))
        reply(3, "probing", quorum: [])
        #expect(blamed == ["3 out_of_quorum"])
        #expect(status == 3)
    }

    @Test func `an election between the two looks is a finding`() {
        reply(0, "leader", quorum: [0, 1, 2], electionEpoch: 2)
        let earlier = monitors[0].report
        completeQuorum()
        monitors[0].earlier = earlier
        #expect(blamed == ["- election"])
    }

    @Test func `a member of the quorum that refuses the monitors' key is a finding`() {
        completeQuorum()
        monitors[1].acceptsKey = false
        #expect(blamed == ["- key_refused"])
    }

    @Test(arguments: [ClientLogin.unanswered, .stranded(addresses(0))])
    func `a client that gets no reply at open ports is a finding that blames no side`(result: ClientLogin) {
        completeQuorum()
        login = result
        #expect(blamed == ["- command_failed"])
        #expect(!text.contains("keyring"))
    }

    @Test func `no finding goes with status 0, not even the store of a removed monitor`() {
        completeQuorum()
        let removed = MemberList.Member(name: "d", addresses: Self.addresses(3))
        let old = MemberList(epoch: 1, fsid: Self.fsid, minMonRelease: nil, mons: [removed])
        let local = LocalMonitor(name: "d", path: "/srv/ceph-d", monMap: old)
        monitors.append(ObservedMonitor(name: "d", addresses: removed.addresses, local: local))
        #expect(blamed == ["3 retired"])
        #expect(status == 2)
    }

    @Test func `a lost address is not fixed by an edit of the monmap while a quorum lives`() {
        for index in 1..<3 { reply(index, "peon", quorum: [1, 2]) }
        stop(0, ports: .unreachable)
        addStore(0)
        monitors[0].local?.checkAddress()
        #expect(blamed == ["0 address_lost"])
        #expect(text.contains("address back"))
        #expect(!text.contains("--move"))
    }

    /// Stops a monitor on this host, whose store is in this condition; nil if `check` has not ended in time.
    private func check(_ index: Int, _ condition: StoreCondition?, isFull: Bool = false) {
        stop(index)
        addStore(index)
        if isFull { monitors[index].local?.note(free: 0, of: 100, required: 5) }
        monitors[index].local?.note(check: condition)
    }

    private func loseQuorum() {
        for index in 0..<2 { reply(index, "probing") }
    }

    @Test
    func `a corrupt store on a full disk is replaced beside a quorum, and otherwise repaired elsewhere`() {
        check(2, StoreCondition(corruption: "bad block"), isFull: true)
        #expect(blamed == ["2 store_corrupt", "2 disk_full"])
        #expect(text.contains(#"mktemp -d "${OTHER_DISK:?"#))
        #expect(!text.contains("monstore-tool"))
        loseQuorum()
        #expect(text.contains("repair --into OTHER_DISK/mon.c.repaired"))
        #expect(text.contains("repair --use OTHER_DISK/mon.c.repaired"))
        #expect(!text.contains("compact"))
    }

    @Test func `a store that was not checked in time is compacted only after a check`() {
        loseQuorum()
        check(2, nil, isFull: true)
        #expect(text.contains("check', and if that finds no error, 'monstore-tool /srv/ceph-c compact'"))
        #expect(text.contains("repair --use"))
    }

    @Test func `a start that would erase the store is printed only beside a quorum`() {
        check(2, StoreCondition(pendingSync: "force_sync is set"))
        #expect(text.contains("systemctl start"))
        loseQuorum()
        #expect(blamed.first == "2 sync_pending")
        #expect(!text.contains("systemctl start"))
    }

    @Test func `the warnings of check are shown with a stopped monitor`() {
        check(2, StoreCondition(warnings: ["a repair lost keys"]))
        #expect(blamed == ["2 not_running"])
        #expect(text.contains("a repair lost keys"))
    }

    private func report(checks: String = "", log: [(time: String, priority: String, text: String)] = []) {
        let lines = log.map {
            #"{"name":"mon.a","stamp":"1970-01-01T\#($0.time):00.000000+0000","priority":"\#($0.priority)","message":"\#($0.text)"}"#
        }
        health = QuorumReport(
            health: Data(#"{"checks":{\#(checks)}}"#.utf8),
            log: Data("[\(lines.joined(separator: ","))]".utf8),
            now: 3600)
    }

    @Test func `only the errors among the monitors' health checks are findings`() {
        completeQuorum()
        let checks = [("MON_STORE_CORRUPT", "ERR"), ("MON_DISK_LOW", "WARN"), ("OSD_FULL", "ERR")].map {
            #""\#($0)":{"severity":"HEALTH_\#($1)","summary":{"message":"bad"},"detail":[{"message":"fix \#($0)"}]}"#
        }
        report(checks: checks.joined(separator: ","))
        #expect(blamed == ["- health_error"])
        #expect(text.contains("\n    fix MON_STORE_CORRUPT\n"))
        #expect(text.contains("Note: health warning MON_DISK_LOW: bad; fix MON_DISK_LOW"))
        #expect(!text.contains("OSD_FULL"))
    }

    @Test func `no compaction is advised beside MON_STORE_CORRUPT`() {
        check(2, StoreCondition(), isFull: true)
        #expect(text.contains("ceph-c compact"))
        report(checks: #""MON_STORE_CORRUPT":{"severity":"HEALTH_ERR","summary":{"message":"bad"}}"#)
        #expect(!text.contains("compact"))
    }

    @Test func `a finding comes with the recent warnings and the lines about its monitor, each once`() {
        report(log: [
            ("00:10", "[WRN]", "outdated"), ("00:56", "[WRN]", "slow peer"), ("00:57", "[INF]", "osd.3 boot"),
            ("00:58", "[INF]", "c lacks a location"), ("00:59", "[INF]", "c lacks a location"),
        ])
        #expect(text.matches(of: /\[(?:INF|WRN)\] (.*)/).map(\.1) == ["slow peer", "c lacks a location"])
    }

    @Test func `no monmap is injected while a quorum lives`() {
        stop(0)
        addStore(0, Self.map(2, [0]))
        for index in 1..<3 { reply(index, "peon", quorum: [1, 2]) }
        #expect(!text.contains("--inject-monmap"))
    }

    @Test(arguments: [
        ([PortProbe.Result.closed, .closed], "not_running"), ([.filtered, .filtered], "port_filtered"),
        ([.rejected, .rejected], "port_rejected"),
        ([.unreachable, .unreachable], "host_unreachable"), ([.filtered, .open], "one_protocol"),
        ([.losesLargePackets, .open], "large_packets"), ([.silent, .silent], "unresponsive"),
        ([.open, .announces(.ipv4(192, 0, 2, 0, port: 6789))], "wrong_address"),
        ([.otherProtocol, .open], "wrong_address"),
    ])
    func `the ports of a missing monitor show the cause`(ports: [PortProbe.Result], cause: String) {
        (monitors[2].ports, monitors[2].report) = (ports, MonitorReport())
        #expect(blamed == ["2 \(cause)"])
    }

    @Test func `a fault on every path blames no monitor`() {
        for index in 0..<3 {
            (monitors[index].ports, monitors[index].report) = ([.losesLargePackets, .open], MonitorReport())
        }
        #expect(blamed == ["- large_packets"])
    }

    @Test func `the lone clock is wrong, even if it is the leader's`() {
        reply(0, "leader", clock: 30)
        #expect(blamed == ["0 clock_skew", "2 out_of_quorum"] && monitors[1].report.clockOffset == 0...0)
    }

    @Test func `a store is replaced only on its own host, and while the others have a quorum`() {
        monitors[2].acceptsKey = false
        #expect(blamed == ["2 wrong_key"] && !text.contains("--mkfs"))
        addStore(2)
        #expect(text.contains("--mkfs"))
        for index in 0..<2 { reply(index, "electing") }
        #expect(blamed == ["2 wrong_key", "- no_quorum"] && !text.contains("--mkfs"))
    }

    @Test func `monitors that a newer monmap has retired are never started`() {
        for index in 0..<3 { stop(index) }
        addStore(0, Self.map(2, [0]))
        #expect(blamed == ["0 not_running"])
    }

    @Test func `a quorum of retired monitors does not make the survivor wrong`() {
        stop(0)
        addStore(0, Self.map(2, [0]))
        for index in 1..<3 { reply(index, "peon", quorum: [1, 2]) }
        #expect(blamed == ["- other_monmap"])
        #expect(text.contains("has retired mon.b, mon.c") && !text.contains("fix,"))
        #expect(!text.contains("disable"))
    }

    @Test func `a higher epoch from before a recovery retires nobody`() {
        for index in 0..<3 { stop(index) }
        var (old, recovered) = (Self.map(1002, [0]), Self.map(1000, [1]))
        old.modified = "2026-01-01T00:00:00.000000Z"
        recovered.modified = "2026-06-01T00:00:00.000000Z"
        addStore(0, old)
        addStore(1, recovered)
        #expect(blamed == ["- other_monmap"])
    }

    @Test func `the store of a removed monitor is named, and not started`() {
        for index in 0..<3 { stop(index) }
        addStore(0, Self.map(2, [0, 1]))
        addStore(2)
        #expect(blamed.filter { $0.hasPrefix("2") } == ["2 retired"])
        #expect(!text.contains("disable"), "no quorum has confirmed the removal")
    }

    @Test func `a host that reaches no monitor does not claim that there is no quorum`() {
        for index in 0..<3 { monitors[index].report = MonitorReport() }
        #expect(text.contains("the quorum is unknown"))
        #expect(!text.contains("shows no quorum"))
    }

    @Test func `a single survivor is told how to keep the OSDs running`() {
        reply(0, "probing", quorum: [])
        for index in 1..<3 { stop(index) }
        #expect(text.contains("monmap --only"))
    }

    @Test func `a member of the quorum is never called stopped`() {
        for index in 0..<2 { reply(index, "peon", quorum: [0, 1, 2]) }
        stop(2)
        #expect(blamed == ["2 one_direction"])
    }

    @Test func `a stopped local monitor is not behind a firewall`() {
        stop(2, ports: .rejected)
        #expect(text.contains("Kubernetes"))
        addStore(2)
        #expect(blamed == ["2 not_running"] && !text.contains("firewall"))
    }

    @Test func `a monitor that fails the start check gets that cause`() {
        stop(2, ports: .silent)
        addStore(2)
        monitors[2].local?.noteObstacles([("address", "Address already in use")])
        #expect(blamed == ["2 cannot_start"] && text.contains("already in use") && !text.contains("fix,"))
    }

    @Test func `a stopped monitor is not blamed for the other cluster that holds its port`() {
        reply(2, "leader", fsid: "99999999-2222-3333-4444-555555555555", isAuthenticated: false)
        addStore(2)
        monitors[2].local?.noteObstacles([("address", "Address already in use")])
        #expect(blamed == ["2 cannot_start"])
    }

    @Test(arguments: [ClientLogin.refused, .misconfigured("no final newline"), .stranded([])])
    func `a client that cannot log in is a fault`(result: ClientLogin) {
        for index in 0..<3 { reply(index, "peon", quorum: [0, 1, 2]) }
        #expect(blamed == [])
        login = result
        #expect(blamed == ["- login_failed"])
    }

    @Test func `a refusal does not blame a key that was never offered`() {
        for index in 0..<3 { reply(index, "peon", quorum: [0, 1, 2]) }
        login = .refused
        #expect(text.contains("offered no key"))
    }

    @Test func `an untested client is no fault, and no proof that there is none`() {
        for index in 0..<3 { reply(index, "peon", quorum: [0, 1, 2]) }
        #expect(text.contains("No fault found."))
        login = .untested("no key")
        #expect(!text.contains("No fault found"))
        #expect(status == 3)
    }

    @Test func `renumbered hosts give one finding, whose command names all monitors`() {
        for index in 0..<3 { stop(index, ports: .unreachable) }
        addStore(0)
        monitors[0].local?.checkAddress()
        #expect(blamed == ["0 address_lost"])
        #expect(text.contains("--move a=ADDRESS --move b=ADDRESS --move c=ADDRESS"))
    }

    @Test func `a failed start outranks a start check that passes, and gets a start command that works`() {
        stop(2)
        addStore(2)
        let log = ["08:00 7f01  0 process ceph-mon, pid 7", "08:00 7f01 -1 unable to bind"]
        monitors[2].local?.note(logs: .init(lastRuns: [LastRun(log, from: "the log")].compactMap(\.self)))
        #expect(blamed == ["2 cannot_start"])
        #expect(text.contains("reset-failed"))
        #expect(!text.contains("has passed"))
    }

    @Test func `a mon_host without a member of the quorum is named`() {
        stop(2)
        (monHost, login) = ([2], .unanswered)
        #expect(blamed == ["2 not_running", "- mon_host_outdated"])
    }

    @Test func `a client's host prints no command for a unit that it cannot know`() {
        stop(2)
        #expect(blamed == ["2 not_running"] && !text.contains("systemctl"))
    }

    @Test(arguments: [
        #","rank":2,"epoch":17,"version":2,"reports":[{"rank":2,"peer_scores":[{"peer_rank":0,"peer_alive":false},{"peer_rank":1,"peer_alive":true}]}]"#,
        #","diagnosis":{"time":"1970-01-01T01:00:10.750000+0100","release":"tentacle","sync_seconds":0,"unreached":["a"]}"#,
    ])
    func `a broken path is named by both of its ends`(report: String) {
        reply(2, "electing", more: report)
        #expect(blamed == ["2 broken_path"] && text.contains("mon.c does not reach mon.a\n"))
    }

    @Test func `an address that leads to another monitor is named`() {
        reply(2, "leader", name: "a")
        #expect(blamed == ["2 wrong_address"] && text.contains("leads to mon.a"))
    }

    @Test func `a monitor that mon_initial_members lacks is named`() {
        let status =
            #"{"mon_status":{"name":"a","state":"probing","quorum":[],"monmap":{"epoch":0,"fsid":"\#(Self.fsid)","mons":[{"name":"a.example","public_addrs":{"addrvec":[{"type":"v1","addr":"0.0.0.0:0"}]}}]}}}"#
        monitors = [monitors[0]]
        monitors[0].report = MonitorReport()
        monitors[0].report.take(.init(status.utf8), asked: 0, answered: 0)
        monitors[0].earlier = monitors[0].report
        #expect(blamed == ["0 not_initial_member"] && text.contains("waits for mon.a.example"))
    }

    @Test func `an unauthenticated reply is a claim, and its text is not shown`() {
        reply(2, "wipe mon.a", fsid: "99999999-2222-3333-4444-555555555555", isAuthenticated: false)
        #expect(text.contains("unauthenticated reply claims") && !text.contains("wipe"))
    }

    @Test func `an unauthenticated quorum does not outvote authenticated monitors`() {
        for index in 0..<2 { reply(index, "probing") }
        reply(2, "leader", fsid: "99999999-2222-3333-4444-555555555555", isAuthenticated: false)
        #expect(blamed == ["2 other_cluster", "- no_quorum"])
    }
}
