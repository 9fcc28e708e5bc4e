import CephCommon
import CephEncoding
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct ClientFeatureBackportTests {
    @Test(arguments: [
        (CephRelease.reef, "18.2.8", false), (.squid, "19.2.2", false), (.squid, "19.2.3", true),
    ])
    func `the client features charmap and blockdiff exist since 19.2.3`(
        release: CephRelease, version: String, exist: Bool
    ) throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: release)
        monitor.installedVersion = ProgramVersion(number: version, commit: "abc", release: release)
        monitor.chooseVersion()
        for pool in ["meta", "data"] {
            try #require(
                try monitor.ask("osd pool create", ["pool": .string(pool), "pg_num": .int(1)]).code == 0)
        }
        try #require(
            try monitor.ask("fs new", ["fs_name": "f", "metadata": "meta", "data": "data"]).code == 0)

        let listed = String(buffer: try monitor.ask("fs feature ls").output)
        #expect(listed.hasSuffix("22 charmap\n23 blockdiff\n") == exist)
        for feature in ["charmap", "blockdiff", "22"] {
            let reply = try monitor.ask(
                "fs required_client_features", ["fs_name": "f", "subop": "add", "val": .string(feature)])
            #expect((reply.code == 0) == exist, "\(feature): \(reply.status)")
        }
        #expect(environment.failure == nil)
    }
}
