import CephCluster
import CephEncoding
import Foundation
import TestSupport
import Testing

@testable import MonitorDaemon

@Suite struct InitialMonMapTests {
    /// The monitors of a new store that was made with `mon_host = HOST`.
    private func monitors(at host: String, _ words: String...) throws -> [String] {
        let line = try MonitorCommandLine(
            ["-i", "b", "--mkfs", "--fsid=6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11", "--mon-host=\(host)"] + words
        )
        let configuration = try DaemonConfiguration(line, environment: ["CEPH_CONF": "/dev/null"])
        return try InitialMonMap.make(configuration).ranks
    }

    @Test func `a second monitor never replaces the first one`() throws {
        #expect(try monitors(at: "192.0.2.1", "--public-addr", "127.0.0.1") == ["noname-a"])
        #expect(try monitors(at: "192.0.2.1", "--public-addrv", "v2:127.0.0.1:3300") == ["noname-a"])
        #expect(try monitors(at: "192.0.2.1") == ["noname-a"])
        #expect(try monitors(at: "127.0.0.1:3400", "--public-addr", "127.0.0.1:3500") == ["noname-a"])
    }

    @Test func `the first monitor is found by its address`() throws {
        #expect(try monitors(at: "127.0.0.1") == ["b"])
        #expect(try monitors(at: "192.0.2.1", "--public-addr", "192.0.2.1") == ["b"])
        #expect(try monitors(at: "192.0.2.1,127.0.0.1") == ["b", "noname-a"])
    }

    private func members(_ words: [String], file: String = "") throws -> [String] {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/ceph.conf"
        try file.write(toFile: path, atomically: true, encoding: .utf8)
        let line = try MonitorCommandLine(
            ["-i", "a", "--mkfs", "--fsid=6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11"] + words)
        let configuration = try DaemonConfiguration(line, environment: ["CEPH_CONF": path])
        let map = try InitialMonMap.make(configuration)
        return map.ranks.map { "\($0) \(map.monitors[$0]?.publicAddresses.description ?? "")" }
    }

    @Test func `a monitor finds its monmap entry by its address, not by the order of names`() throws {
        let hosts = ["--mon-host=v2:10.0.0.1,v2:10.0.0.2", "--mon-initial-members=a,b"]
        #expect(
            try members(hosts + ["--public-addrv=v2:10.0.0.2:3300"])
                == ["noname-a v2:10.0.0.1:3300/0", "a v2:10.0.0.2:3300/0"])
        // Without its own address, a monitor can only go by the order.
        #expect(try members(hosts) == ["a v2:10.0.0.1:3300/0", "noname-b v2:10.0.0.2:3300/0"])
    }

    @Test func `names distinguish monitors on one host`() throws {
        #expect(
            try members(["--mon-host=127.0.0.1:7001,127.0.0.1:7002", "--mon-initial-members=b,a"])
                == ["noname-a v2:127.0.0.1:7001/0", "a v2:127.0.0.1:7002/0"])
    }

    @Test func `old configurations have a section for each monitor`() throws {
        let file = "[mon.a]\nhost = x\nmon addr = 10.0.0.1\n[mon.b]\nmon addr = 10.0.0.2:7000\n"
        #expect(try members([], file: file) == ["a v1:10.0.0.1:6789/0", "b v1:10.0.0.2:7000/0"])
        #expect(
            try members(["--mon-host-override=10.0.0.9:3300", "--mon-host=10.0.0.1"], file: file)
                == ["noname-a v2:10.0.0.9:3300/0"])
    }
}
