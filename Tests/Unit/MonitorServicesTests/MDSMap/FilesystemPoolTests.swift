import CephCluster
import CephEncoding
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// A pool belongs to at most one file system. The expected messages are those of ceph-mon 18.2.7 and 20.2.4.
@Suite struct FilesystemPoolTests {
    private static let levels: [CephRelease] = [.reef, .tentacle]

    private func cluster(at release: CephRelease) throws -> FileSystemCluster {
        let cluster = try FileSystemCluster()
        cluster.monitor.monmap.minMonRelease = release
        let first = try cluster.ask("fs new", ["fs_name": "a", "metadata": "m", "data": "d"])
        try #require(first.code == 0, "\(first.status)")
        return cluster
    }

    private func used(_ pool: String, by filesystem: String, as role: String) -> CommandReply {
        CommandReply(
            code: -22,
            status:
                "RADOS pool '\(pool)' is already used by filesystem '\(filesystem)' as a '\(role)' pool for"
                + " application 'cephfs'")
    }

    @Test(arguments: levels) func `two file systems share no pool`(_ release: CephRelease) throws {
        let cluster = try cluster(at: release)
        func new(_ metadata: String, _ data: String, _ more: [String: CommandValue] = [:]) throws
            -> CommandReply
        {
            let pools: [String: CommandValue] = [
                "fs_name": "b", "metadata": .string(metadata), "data": .string(data),
            ]
            return try cluster.ask("fs new", pools.merging(more) { $1 })
        }
        #expect(try new("r", "m") == used("m", by: "a", as: "metadata"))
        #expect(try new("d", "bulk") == used("d", by: "a", as: "data"))
        #expect(
            try new("app", "bulk").status == "RADOS pool 'app' has another non-CephFS application enabled.")
        #expect(cluster.map.filesystems.count == 1)
        #expect(try new("r", "bulk").code == 0)
        #expect(
            try cluster.ask("fs add_data_pool", ["fs_name": "a", "pool": "bulk"])
                == used("bulk", by: "b", as: "data"))
        #expect(
            try cluster.ask("fs add_data_pool", ["fs_name": "b", "pool": "m"])
                == used("m", by: "a", as: "metadata"))
        #expect(cluster.map.filesystem(named: "a")?.mdsMap.dataPools == [2])
    }

    @Test func `a pool whose tag was removed still belongs to its file system`() throws {
        let cluster = try cluster(at: .tentacle)
        _ = try cluster.ask(
            "osd pool application disable",
            ["pool": "d", "app": "cephfs", "yes_i_really_mean_it": .bool(true)])
        #expect(cluster.osdMaps.committed.pools[2]?.applicationMetadata.isEmpty == true)
        #expect(
            try cluster.ask("fs new", ["fs_name": "b", "metadata": "d", "data": "bulk"])
                == used("d", by: "a", as: "data"))
    }

    @Test(arguments: levels) func `reusing the pools of a removed file system requires force`(
        _ release: CephRelease
    ) throws {
        let cluster = try cluster(at: release)
        _ = try cluster.ask("fs fail", ["fs_name": "a"])
        _ = try cluster.ask("fs rm", ["fs_name": "a", "yes_i_really_mean_it": .bool(true)])
        var command: [String: CommandValue] = ["fs_name": "c", "metadata": "m", "data": "d"]
        #expect(try cluster.ask("fs new", command) == used("d", by: "a", as: "data"))
        command["force"] = .bool(true)
        #expect(try cluster.ask("fs new", command).code == 0)
        #expect(cluster.osdMaps.committed.pools[2]?.applicationMetadata["cephfs"] == ["data": "c"])
    }

    @Test(arguments: [CephRelease.pacific] + levels)
    func `a file system that is up keeps its ranks when it is marked up again`(_ release: CephRelease) throws
    {
        let cluster = try cluster(at: release)
        func set(_ variable: String, _ value: String) throws -> String {
            try cluster.ask("fs set", ["fs_name": "a", "var": .string(variable), "val": .string(value)])
                .status
        }
        _ = try set("max_mds", "3")
        #expect(
            try set("down", "false")
                == (release == .pacific ? "a marked up, max_mds = 3" : "a is already online"))
        #expect(cluster.map.filesystem(named: "a")?.mdsMap.maxMDS == 3)
        #expect(try set("down", "true") == "a marked down. ")
        #expect(cluster.map.filesystem(named: "a")?.mdsMap.maxMDS == 0)
        #expect(try set("down", "true") == "a marked down. ")
        #expect(try set("down", "false") == "a marked up, max_mds = 3")
    }
}
