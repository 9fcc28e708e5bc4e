import CephCluster
import CephEncoding
import Foundation
import Messenger
import Testing

@testable import ClusterClient

/// Observations of three monitors, of which a and b have a quorum. `tools/verify/doctor/run` creates the faults for real.
final class DiagnosisTests {
    private static let fsid = "11111111-2222-3333-4444-555555555555"
    private let host = HostFacts(
        MonClientConfiguration(monitors: [], name: AuthEntityName(.client, "admin"), keyring: KeyRing()))
    private var monitors: [ObservedMonitor] = []

    init() throws {
        for (index, name) in ["a", "b", "c"].enumerated() {
            let addresses = try #require(
                EntityAddressVector("[v2:192.0.2.\(index):3300,v1:192.0.2.\(index):6789]")
            ).addresses
            monitors.append(
                ObservedMonitor(name: name, addresses: addresses, ports: [.open, .open], acceptsKey: true))
            reply(index, ["leader", "peon", "electing"][index])
        }
    }

    private func reply(
        _ index: Int, _ state: String, fsid: String = fsid, clock: Int = 10, isAuthenticated: Bool = true
    ) {
        let members = ["a", "b", "c"].enumerated().map {
            #"{"name":"\#($1)","public_addrs":{"addrvec":[{"type":"v2","addr":"192.0.2.\#($0):3300"},{"type":"v1","addr":"192.0.2.\#($0):6789"}]}}"#
        }
        let status =
            #"{"name":"\#(monitors[index].name ?? "")","state":"\#(state)","quorum":[0,1],"monmap":{"epoch":1,"fsid":"\#(fsid)","mons":[\#(members.joined(separator: ","))]}}"#
        let operations = #"[{"initiated_at":"1970-01-01T01:00:\#(clock).250000+0100","age":0.5}]"#
        monitors[index].report = MonitorReport()
        monitors[index].report.isAuthenticated = isAuthenticated
        monitors[index].report.take(
            .init(#"{"mon_status":\#(status),"ops":\#(operations)}"#.utf8), asked: 10.75, answered: 10.75)
    }

    private var blamed: [String] {
        FaultRules(monitors, host).findings.map {
            "\($0.monitor.map(String.init) ?? "-") \($0.fault.rawValue)"
        }
    }

    @Test func `an election is no cause, and no full quorum either`() {
        #expect(blamed == [] && MonitorDiagnosis(monitors, host).exitStatus == 3)
    }

    @Test(arguments: [
        ([PortProbe.Result.closed, .closed], "not_running"), ([.filtered, .filtered], "port_filtered"),
        ([.rejected, .rejected], "port_rejected"),
        ([.unreachable, .unreachable], "host_unreachable"), ([.filtered, .open], "one_protocol"),
        ([.losesLargePackets, .open], "large_packets"), ([.silent, .silent], "unresponsive"),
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
        #expect(blamed == ["0 clock_skew"] && monitors[1].report.clockOffset == 0...0)
    }

    @Test func `a store is replaced only while the others have a quorum`() {
        monitors[2].acceptsKey = false
        #expect(MonitorDiagnosis(monitors, host).text.contains("--mkfs"))
        for index in 0..<2 { reply(index, "electing") }
        #expect(blamed == ["2 wrong_key"] && !MonitorDiagnosis(monitors, host).text.contains("--mkfs"))
    }

    @Test func `an unauthenticated reply is a claim, and its text is not shown`() {
        reply(2, "wipe mon.a", fsid: "99999999-2222-3333-4444-555555555555", isAuthenticated: false)
        let text = MonitorDiagnosis(monitors, host).text
        #expect(text.contains("unauthenticated reply claims") && !text.contains("wipe"))
    }

    @Test func `an unauthenticated quorum does not outvote authenticated monitors`() {
        for index in 0..<2 { reply(index, "probing") }
        reply(2, "leader", fsid: "99999999-2222-3333-4444-555555555555", isAuthenticated: false)
        #expect(blamed == ["2 other_cluster"])
    }
}
