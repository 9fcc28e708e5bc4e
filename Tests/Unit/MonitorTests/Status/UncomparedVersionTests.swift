import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct UncomparedVersionTests {
    private func version(_ number: String) -> ProgramVersion {
        ProgramVersion(number: number, commit: "abc", release: .tentacle)
    }

    private func cluster(manager number: String) throws -> Monitor {
        let (monitor, _) = try TestEnvironment.newCluster(release: .tentacle)
        try monitor.startManager(named: "x", metadata: ["ceph_version": version(number).pretty])
        return monitor
    }

    private func warning(of monitor: Monitor) -> [String] {
        MonitorHealth(monitor: monitor).memberChecks.checks["MON_VERSION_NOT_COMPARED"]?.detail ?? []
    }

    private func send(
        _ prefix: String, _ values: [String: CommandValue], as name: AuthEntityName, to monitor: Monitor
    ) throws -> CommandReply {
        try monitor.ask(CommandArguments(prefix: prefix, values), as: name)
    }

    @Test(arguments: [
        ("15.2.17", false), ("18.2.1-262.el9cp", false), ("19.2.9-pve3", false), ("19.2.10", true),
        ("20.2.6", false),
        ("20.3.0-1234-gabcdef", true), ("21.2.2", false), ("22.2.0", true), ("Development", false),
    ])
    func `a version counts as compared up to the newest one of its branch`(number: String, isUncompared: Bool)
    {
        #expect(version(number).isUncompared == isUncompared)
    }

    @Test func `health names a newer manager and a newer installed Ceph`() throws {
        #expect(warning(of: try cluster(manager: "20.2.6")) == [])
        let monitor = try cluster(manager: "20.2.7")
        monitor.installedVersion = version("20.2.8")
        let detail = warning(of: monitor)
        #expect(detail.first?.hasPrefix("the host of mon.a has Ceph 20.2.8") == true)
        #expect(detail.last?.hasPrefix("mgr.x runs Ceph 20.2.7") == true)
    }

    @Test(arguments: [("20.2.6", false), ("20.2.7", true)])
    func `a write with an unknown argument is refused only from a newer manager`(
        number: String, isRefused: Bool
    ) throws {
        let monitor = try cluster(manager: number)
        let values: [String: CommandValue] = ["key": "noout", "only_in": "rack1"]
        let reply = try send("osd set", values, as: AuthEntityName(.mgr, "x"), to: monitor)
        #expect(reply.status.contains("does not know the argument 'only_in'") == isRefused)
        #expect(monitor.osdMap.flags.contains(.noOut) == !isRefused)
        #expect(try send("osd set", values, as: AuthEntityName(.client, "x"), to: monitor).code == 0)
    }

    @Test func `a newer manager may read with any argument, and send what compared managers send`() throws {
        let monitor = try cluster(manager: "20.2.7")
        let commands: [(String, [String: CommandValue])] = [
            ("osd dump", ["unknown": "1"]), ("osd set", ["key": "noout", "format": "json"]),
            ("osd crush rule create-erasure", ["name": "ec", "type": "host", "class": "hdd"]),
            ("config rm", ["who": "mgr", "key": "mgr/cephadm/registry_url"]),
        ]
        for (prefix, values) in commands {
            #expect(try send(prefix, values, as: AuthEntityName(.mgr, "x"), to: monitor).code == 0)
        }
    }
}
