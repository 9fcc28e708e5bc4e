import CephCluster
import CephEncoding
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The OSD capability of a client that `fs authorize` is run for several times.
@Suite struct RepeatedAuthorizeTests {
    /// - Parameter grants: a path and its permissions for each command.
    private func osdCap(after grants: [[String]], startingWith caps: [String] = []) throws -> String? {
        let (monitor, environment) = try StubMonitor.newCluster(release: .tentacle)
        if !caps.isEmpty {
            let reply = try monitor.ask("auth get-or-create", ["entity": "client.x", "caps": .strings(caps)])
            try #require(reply.code == 0, "\(reply.status)")
        }
        for grant in grants {
            let reply = try monitor.ask(
                "fs authorize", ["filesystem": "all", "entity": "client.x", "caps": .strings(grant)])
            try #require(reply.code == 0, "\(reply.status)")
        }
        #expect(environment.failure == nil)
        return monitor.services.auth.auth(of: AuthEntityName(.client, "x"))?.cap(for: "osd")
    }

    @Test(arguments: ["rw", "rwps", "*"])
    func `read access to a second path keeps the right to write data`(permissions: String) throws {
        #expect(try osdCap(after: [["/a", permissions], ["/b", "r"]]) == "allow rw tag cephfs data=all")
    }

    @Test func `the right to write data ends with the last writable path`() throws {
        let grants = [["/a", "rw"], ["/b", "rw"], ["/a", "r"]]
        #expect(try osdCap(after: grants) == "allow rw tag cephfs data=all")
        #expect(try osdCap(after: grants + [["/b", "r"]]) == "allow r tag cephfs data=all")
    }

    @Test func `a writable path in quotes keeps the right to write data`() throws {
        let caps = ["mds", #"allow rw path="/a b""#, "osd", "allow rw tag cephfs data=all"]
        #expect(try osdCap(after: [["/b", "r"]], startingWith: caps) == "allow rw tag cephfs data=all")
    }
}
