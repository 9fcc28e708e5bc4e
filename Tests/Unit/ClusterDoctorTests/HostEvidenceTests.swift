import CephCluster
import CephEncoding
import ConsensusTypes
import Foundation
import TestSupport
import Testing

@testable import ClusterDoctor

/// The files from which `monctl doctor` learns about its own host.
@Suite struct HostEvidenceTests {
    private static let start =
        "2027-01-02T08:00:00.000+0000 7f01  0 ceph version 18.2.7 (x) reef (stable), process ceph-mon, pid 7"
    private static let error = "2027-01-02T08:00:00.100+0000 7f01 -1 the store has unsupported features"
    private static let running = "2027-01-02T08:00:00.200+0000 7f01  0 mon.a@0(probing) e1 starting"

    private func run(_ lines: String...) -> LastRun? { LastRun(lines, from: "the log") }

    @Test func `only an error before the first probe of the last run is a failed start`() {
        let (start, error, running) = (Self.start, Self.error, Self.running)
        #expect(run(start, running, start, error)?.ending == .failedStart)
        #expect(run(start, running, start, error)?.lines == [error])
        #expect(run(start, error, start, running)?.ending == .silent)
        #expect(run(error)?.ending == .explained)
    }

    @Test func `mkfs is no run, and ends those of the earlier store`() {
        let created = "2027-01-02T08:00:00.300+0000 7f01  0 created monfs at /srv/a for mon.a"
        #expect(run(created) == nil)
        #expect(run(Self.start, Self.error, created) == nil)
        #expect(run(created, Self.start, Self.error)?.ending == .failedStart)
    }

    @Test func `an error that has ended a running monitor is shown`() {
        #expect(run(Self.start, Self.running, Self.error)?.lines == [Self.error])
    }

    @Test func `a crash is found although its report repeats the start`() {
        let crash = "2027-01-02T08:00:01.000+0000 7f01 -1 *** Caught signal (Aborted) **"
        #expect(run(Self.start, Self.running, crash, "  -999> " + Self.start)?.lines == [crash])
    }

    @Test func `the journal gives the verdict of systemd on the last run`() {
        let killed = "08:02 h systemd[1]: ceph-mon@a.service: Main process exited, code=killed, status=9/KILL"
        let started = "08:01 h systemd[1]: Started ceph-mon@a.service."
        let last = run("08:00 h ceph-mon[5]: " + Self.error, started, "08:01 h ceph-mon[7]: text", killed)
        #expect(last?.lines == ["08:01 h ceph-mon[7]: text", killed])
        #expect(last?.process == 7)
    }

    @Test func `the newest log of a monitor's container is read`() throws {
        let root = try TemporaryDirectory()
        let pod = "var/log/pods/rook-ceph_rook-ceph-mon-a-6d4f_17/mon"
        try FileManager.default.createDirectory(
            atPath: "\(root.path)/\(pod)", withIntermediateDirectories: true)
        for (number, line) in [(9, Self.running), (10, Self.error)] {
            let text = "2027-01-02T08:00:\(number + 10)Z stderr F debug \(line)\n"
            try text.write(toFile: "\(root.path)/\(pod)/\(number).log", atomically: true, encoding: .utf8)
        }
        var logs = MonitorLogs(
            of: LocalMonitor(name: "a", path: "/srv/a", monMap: nil), options: MonitorOptions())
        logs.root = root.path
        #expect(logs.excerpts.lastRuns.last?.lines.first?.hasSuffix(Self.error) == true)
    }

    @Test func `the kernel's socket addresses are read in both families`() {
        #expect(ListeningSockets.address("0100007F:0CE4")?.description == "127.0.0.1:3300")
        #expect(
            ListeningSockets.address("000000FD000000000000000003000000:1A85")?.description == "[fd00::3]:6789"
        )
    }

    @Test(arguments: [
        ("var/lib/rook/rook-ceph", "rook-ceph.config", "client.admin.keyring"),
        ("var/snap/microceph/current/conf", "ceph.conf", "ceph.keyring"),
    ])
    func `an orchestrator's configuration is found with its keyring`(
        directory: String, file: String, keyring: String
    ) throws {
        let root = try TemporaryDirectory()
        #expect(OrchestratorFiles(root: root.path) == nil)
        try FileManager.default.createDirectory(
            atPath: "\(root.path)/\(directory)", withIntermediateDirectories: true)
        for name in [file, keyring] { try root.file("\(directory)/\(name)").close() }
        let found = try #require(OrchestratorFiles(root: root.path))
        #expect(found.configuration == "\(root.path)/\(directory)/\(file)")
        #expect(found.overrides.map(\.value) == ["\(root.path)/\(directory)/\(keyring)"])
    }
}
