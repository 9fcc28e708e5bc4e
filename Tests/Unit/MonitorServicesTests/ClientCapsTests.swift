import CephCluster
import CephCommon
import CephEncoding
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the capabilities that `auth` commands and `fs authorize` store.
@Suite struct ClientCapsTests {
    private func create(_ caps: [String], on monitor: StubMonitor) throws -> Int32 {
        try monitor.ask("auth get-or-create", ["entity": "client.x", "caps": .strings(caps)]).code
    }

    private func cap(_ service: String, on monitor: StubMonitor) -> String? {
        monitor.services.auth.auth(of: AuthEntityName(.client, "x"))?.cap(for: service)
    }

    @Test(arguments: [CephRelease.pacific, .reef])
    func `An MDS capability may combine fsname and uid since 18.2`(release: CephRelease) throws {
        let (monitor, environment) = try StubMonitor.newCluster(release: release)
        let code = try create(["mds", "allow rw fsname=a path=/u root_squash uid=1 gids=1,2"], on: monitor)
        #expect(code == (release == .reef ? 0 : -22))
        try environment.advance(by: .seconds(10))
        #expect(monitor.services.health.report.checks.checks["AUTH_BAD_CAPS"] == nil)
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `A service that is named twice keeps its first value since 20.2`(release: CephRelease) throws {
        let (monitor, _) = try StubMonitor.newCluster(release: release)
        #expect(try create(["osd", "allow r pool=a", "osd", "allow r pool=b"], on: monitor) == 0)
        #expect(cap("osd", on: monitor) == (release == .tentacle ? "allow r pool=a" : "allow r pool=b"))
    }

    @Test(arguments: [
        ("allow r path=/", "allow rw"),
        ("allow r path=//a", "allow r path=a, allow rw"),
        ("allow r uid=1 gids=1,2", "allow r uid=1 gids=1,2, allow rw"),
        ("allow", "allow rw"),
    ])
    func `fs authorize leaves a valid MDS capability`(old: String, expected: String) throws {
        #expect(try authorizeWrites(after: old) == expected)
    }

    @Test func `fs authorize does not remove root_squash`() throws {
        #expect(try authorizeWrites(after: "allow r root_squash") == "allow rw root_squash")
    }

    /// The MDS capability of a client that had `old` and is then authorized to write to all file systems.
    private func authorizeWrites(after old: String) throws -> String? {
        let (monitor, _) = try StubMonitor.newCluster(release: .tentacle)
        try #require(try create(["mds", old], on: monitor) == 0)
        let reply = try monitor.ask(
            "fs authorize", ["filesystem": "all", "entity": "client.x", "caps": .strings(["/", "rw"])])
        #expect(reply.code == 0, "\(reply.status)")
        return cap("mds", on: monitor)
    }
}
