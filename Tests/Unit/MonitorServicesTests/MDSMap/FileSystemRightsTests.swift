import CephCluster
import CephCommands
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

@Suite struct FileSystemRightsTests {
    @Test func `a key for one file system changes neither another one nor its MDS`() throws {
        let cluster = try FileSystemCluster()
        try cluster.beacon(cluster.server(11), .boot)
        try #require(try cluster.ask("fs new", ["fs_name": "f", "metadata": "m", "data": "d"]).code == 0)
        try #require(cluster.map.filesystems[1]?.mdsMap.up[0] == 11)
        let tenant = try cluster.server(12, caps: "allow rw fsname=other")
        let commands: [(String, [String: CommandValue])] = [
            ("mds freeze", ["role_or_gid": "11", "val": "true"]), ("mds fail", ["role_or_gid": "11"]),
            ("mds set_state", ["gid": .int(11), "state": .int(13)]), ("mds rm", ["gid": .int(11)]),
            ("mds repaired", ["role": "f:0"]), ("mds rmfailed", ["role": "f:0"]), ("fs fail", [:]),
            ("fs rm", [:]),
            ("fs reset", [:]), ("fs set", ["var": "max_mds", "val": "2"]),
        ]
        let before = cluster.map.filesystems
        for (prefix, arguments) in commands {
            let all = arguments.merging(["fs_name": "f", "yes_i_really_mean_it": .bool(true)]) { $1 }
            var reply: CommandReply?
            cluster.monitor.execute(CommandArguments(prefix: prefix, all), session: tenant) {
                reply = $0
            }
            try cluster.environment.advance(by: .seconds(1))
            #expect(reply != nil, "\(prefix)")
            #expect(cluster.map.filesystems == before, "\(prefix)")
        }
    }
}
