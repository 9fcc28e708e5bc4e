import CephCluster
import CephCommands
import CephEncoding
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

@Suite struct FileSystemRightsTests {
    @Test func `a key for one file system changes neither another one nor its MDS`() throws {
        let cluster = try FileSystemCluster(release: .tentacle)
        try cluster.beacon(cluster.server(11), .boot, compat: .mdsDefault(at: .tentacle))
        try #require(try cluster.ask("fs new", ["fs_name": "f", "metadata": "m", "data": "d"]).code == 0)
        try #require(cluster.map.filesystems[1]?.mdsMap.up[0] == 11)
        let tenant = try cluster.server(12, caps: "allow rw fsname=other")
        // The replies are those of ceph-mon 20.2.
        let denied = "Permission denied: 'f'"
        let commands: [(String, [String: CommandValue], code: Int32, text: String)] = [
            ("mds freeze", ["role_or_gid": "11", "val": "true"], -1, "Permission denied."),
            (
                "mds fail", ["role_or_gid": "11"], -22,
                "MDS named '11' does not exist, is not up or you lack the permission to see."
            ),
            ("mds set_state", ["gid": .int(11), "state": .int(13)], 0, ""),
            ("mds rm", ["gid": .int(11)], 0, "mds gid 11 does not exist"),
            ("mds repaired", ["role": "f:0"], -2, "Invalid file system"),
            ("mds rmfailed", ["role": "f:0"], -22, "Invalid file systeminvalid role 'f:0'"),
            ("fs fail", [:], -1, denied), ("fs rm", [:], -1, denied), ("fs reset", [:], -1, denied),
            ("fs set", ["var": "max_mds", "val": "2"], -1, denied),
        ]
        let before = cluster.map.filesystems
        for (prefix, arguments, code, text) in commands {
            let all = arguments.merging(["fs_name": "f", "yes_i_really_mean_it": .bool(true)]) { $1 }
            var reply: CommandReply?
            cluster.monitor.execute(CommandArguments(prefix: prefix, all), session: tenant) {
                reply = $0
            }
            try cluster.environment.advance(by: .seconds(1))
            #expect(reply?.code == code && reply?.status == text, "\(prefix): \(String(describing: reply))")
            #expect(cluster.map.filesystems == before, "\(prefix)")
        }
    }
}
