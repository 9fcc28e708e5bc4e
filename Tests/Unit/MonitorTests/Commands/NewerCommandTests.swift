import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests commands added after 16.2. The expected messages are those of ceph-mon 18.2.7 and 20.2.4.
@Suite struct NewerCommandTests {
    /// Two file systems, `a` and `b`, with the ids 1 and 2.
    private func fileSystems() throws -> FileSystemCluster {
        let cluster = try FileSystemCluster()
        cluster.monitor.uncommittedMonMap.minMonRelease = .tentacle
        for (name, metadata, data) in [("a", "m", "d"), ("b", "r", "bulk")] {
            try cluster.ask(
                "fs new", ["fs_name": .string(name), "metadata": .string(metadata), "data": .string(data)])
        }
        return cluster
    }

    private func refuseClients(_ name: String, _ cluster: FileSystemCluster) throws -> String {
        try cluster.ask(
            "fs set",
            ["fs_name": .string(name), "var": .string("refuse_client_session"), "val": .string("true")]
        ).status
    }

    @Test func `a file system can be renamed only when no client can be using it`() throws {
        let cluster = try fileSystems()
        func rename(_ new: String, isSure: Bool = true) throws -> CommandReply {
            try cluster.ask(
                "fs rename",
                ["fs_name": .string("a"), "new_fs_name": .string(new), "yes_i_really_mean_it": .bool(isSure)])
        }
        #expect(try rename("c", isSure: false).code == -1)
        #expect(try rename("b").status == "Desired file system name 'b' already in use")
        #expect(try rename("c").status.hasPrefix("CephFS 'a' doesn't refuse clients. Before renaming"))
        #expect(try refuseClients("a", cluster) == "client(s) blocked from establishing new session(s)")
        #expect(
            try refuseClients("a", cluster) == "client(s) already blocked from establishing new session(s)")
        #expect(try rename("c").code == 0)
        #expect(cluster.map.filesystems[1]?.mdsMap.fsName == "c")
        #expect(cluster.osdMaps.committed.pools[2]?.applicationMetadata["cephfs"] == ["data": "c"])
        #expect(
            try rename("c").status
                == "File system may already have been renamed. Desired file system 'c' exists.")
        let flags = try cluster.ask("fs lsflags", ["fs_name": .string("c")])
        #expect(
            String(buffer: flags.output)
                == " joinable allow_snaps allow_multimds_snaps refuse_client_session\n")
    }

    @Test func `two file systems exchange names and ids, once`() throws {
        let cluster = try fileSystems()
        func swap(_ first: Int64, _ second: Int64) throws -> CommandReply {
            try cluster.ask(
                "fs swap",
                [
                    "fs1_name": .string("a"), "fs1_id": .int(first), "fs2_name": .string("b"),
                    "fs2_id": .int(second), "swap_fscids": .string("yes"),
                    "yes_i_really_mean_it": .bool(true),
                ])
        }
        #expect(
            try swap(1, 2).status
                == "CephFSs 'a' and 'b' do not refuse clients. Before swapping CephFS names, flag"
                + " 'refuse_client_session' must be set. See `ceph fs set`.")
        for name in ["a", "b"] { _ = try refuseClients(name, cluster) }
        #expect(try swap(1, 7) == CommandReply(code: -22, status: "FSCID provided for 'b' is incorrect."))
        #expect(
            try swap(3, 7)
                == CommandReply(code: -22, status: "FSCIDs provided for both the CephFSs is incorrect."))
        let pools = cluster.map.filesystems.mapValues(\.mdsMap.dataPools)
        #expect(
            try swap(1, 2).status
                == "File system names and FSCIDs  have been swapped; cephx credentials may need an upgrade.")
        let maps = cluster.map.filesystems
        #expect(maps[1]?.mdsMap.fsName == "a" && maps[1]?.fscid == 1 && maps[1]?.mdsMap.dataPools == pools[2])
        #expect(maps[2]?.mdsMap.fsName == "b" && maps[2]?.mdsMap.dataPools == pools[1])
        #expect(try swap(2, 1).status.hasPrefix("FSCIDs provided in command arguments are swapped"))
    }

    @Test func `a rotated key keeps its capabilities, and all service keys can be regenerated`() throws {
        let (monitor, _) = try RecordedAnswers.newMonitor()
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        let service = monitor.services.auth
        let caps: CommandValue = .strings(["mon", "allow r"])
        _ = try monitor.ask("auth add", ["entity": .string("client.x"), "caps": caps])
        let name = try #require(AuthEntityName("client.x"))
        let old = try #require(service.state.keys.secrets[name])
        let reply = try monitor.ask("auth rotate", ["entity": .string("client.x")])
        let new = try #require(service.state.keys.secrets[name])
        #expect(new.key != old.key && new.caps == old.caps)
        #expect(
            String(buffer: reply.output) == "[client.x]\n\tkey = \(new.key)\n\tcaps mon = \"allow r\"\n")
        #expect(
            try monitor.ask("auth rotate", ["entity": .string("client.y")])
                == CommandReply(code: -2, status: "entity does not exist"))

        let before = service.state.keys
        let version = monitor.paxos.lastCommitted
        #expect(try monitor.ask("auth wipe-rotating-service-keys").status == "wiped rotating service keys!")
        // The monmap changed in the same Paxos value, and the next one only has the new monmap's range of global ids.
        #expect(monitor.paxos.lastCommitted == version + 2)
        let after = service.state.keys
        #expect(after.rotatingVersion == before.rotatingVersion + 1)
        // The auth tickets stay valid.
        for (type, keys) in after.rotatingSecrets where type != EntityType.auth.rawValue {
            #expect(keys.maxVersion == 3 && keys.secrets != before.rotatingSecrets[type]?.secrets)
        }
    }
}
