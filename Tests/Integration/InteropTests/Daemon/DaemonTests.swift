import Foundation
import TestSupport
import Testing

/// Tests the daemon with Ceph's own programs.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct DaemonTests {
    private func tool(_ arguments: [String]) throws -> ProgramResult {
        try Program.run(Program.built("monstore-tool"), arguments)
    }

    @Test func `the unmodified ceph command works over msgr2 and msgr1, and its store opens in ceph-mon`()
        throws
    {
        let cluster = try OwnCluster()
        let status = try cluster.ceph("-s")
        #expect(status.text.contains("mon: 1 daemons, quorum a"), "\(status.text)")
        #expect(try cluster.ceph("health").text.hasPrefix("HEALTH_"))
        #expect(
            try cluster.ceph("config-key", "set", "notes/first", "plain").errorText == "set notes/first\n")
        #expect(try cluster.ceph("config-key", "get", "notes/first").text == "plain")
        #expect(try cluster.ceph("config", "set", "osd", "osd_max_backfills", "3").status == 0)
        #expect(try cluster.ceph("config", "get", "osd", "osd_max_backfills").text == "3\n")
        #expect(try cluster.ceph("osd", "pool", "create", "rbd", "8").errorText == "pool 'rbd' created\n")
        let key = try cluster.ceph("auth", "get-or-create", "client.one", "mon", "allow r")
        #expect(key.text.hasPrefix("[client.one]\n\tkey = "))
        let first = try #require(cluster.addresses.first?.split(separator: ",").last?.dropLast())
        #expect(try cluster.ceph(["-m", String(first), "osd", "pool", "ls"]).text == "rbd\n")
        for mode in ["crc", "secure"] {
            #expect(try cluster.ceph(["--ms_mon_client_mode", mode, "fsid"]).status == 0)
        }
        let bad = try cluster.ceph("osd", "pool", "rm", "rbd")
        #expect(bad.status == 1)
        #expect(bad.errorText.hasPrefix("Error EPERM: WARNING: this will *PERMANENTLY DESTROY*"))
        #expect(
            try Program.run("ceph", ["daemon", cluster.socket(), "mon_status"]).text.contains("\"leader\""))
        cluster.stop()

        let clean = try tool([cluster.dataDirectory(), "check"])
        #expect(clean.status == 0, "\(clean.text)\(clean.errorText)")
        let original = try CephMonitor(dataDirectory: cluster.dataDirectory())
        #expect(try original.ceph("osd", "pool", "ls").text == "rbd\n")
        #expect(try original.ceph("config-key", "get", "notes/first").text == "plain")
        #expect(try original.ceph("auth", "get-key", "client.one").status == 0)
    }

    @Test func `a monitor returns the memory of a large request to the system by itself`() throws {
        let cluster = try OwnCluster()
        let size = 48 << 20
        let input = cluster.directory.url.appendingPathComponent("input")
        try Data(count: size).write(to: input)
        #expect(try cluster.ceph("fsid", "-i", input.path).status == 0)
        try waitUntil("tcmalloc has released the request's pages", seconds: 30, every: 1) {
            let heap = try cluster.ceph("tell", "mon.a", "heap", "stats").text
            let released = try #require(heap.firstMatch(of: /(\d+) \(.*\) Bytes released to OS/))
            return try #require(Int(released.1)) >= size
        }
    }

    @Test func `a monitor accepts ceph tell commands and reports its status`() throws {
        let cluster = try OwnCluster()
        #expect(try cluster.ceph("tell", "mon.a", "version").text.contains("\"version\": \"16.2.15\""))
        #expect(try cluster.ceph("tell", "mon.a", "mon_status").text.contains("\"state\": \"leader\""))
        let set = try cluster.ceph("tell", "mon.a", "injectargs", "--mon_lease=7 --debug_mon 1/5")
        #expect(set.text == "{}\n")
        #expect(set.errorText == "mon_lease = '7.000000' \n")
        #expect(try cluster.ceph("tell", "mon.a", "config", "get", "mon_lease").text.contains("7.000000"))
        // The log levels also follow the central configuration.
        #expect(!cluster.log().contains(" begin for "))
        #expect(try cluster.ceph("config", "set", "mon", "debug_paxos", "10").status == 0)
        #expect(try cluster.ceph("config-key", "set", "k", "v").status == 0)
        #expect(cluster.log().contains(" begin for "))
        let unknown = try cluster.ceph("tell", "mon.a", "injectargs", "--nosuch 1")
        #expect(unknown.status == 22)
        #expect(unknown.errorText.hasPrefix("Error EINVAL:  failed to parse arguments: --nosuch,1"))
        let heap = try cluster.ceph("tell", "mon.a", "heap", "stats")
        #expect(heap.text.hasPrefix("mon.a tcmalloc heap stats:"))
        // The value would be near zero if glibc's malloc were in use.
        let used = try #require(heap.text.firstMatch(of: /(\d+) \(.*\) Bytes in use by application/))
        #expect(Int(used.1) ?? 0 > 1 << 20)
        #expect(
            try cluster.ceph("tell", "mon.a", "heap", "release").text.hasPrefix(
                "mon.a releasing free RAM back to system."))
        let profiler = try cluster.ceph("tell", "mon.a", "heap", "start_profiler")
        #expect(profiler.status == 95 && profiler.errorText.contains("this tcmalloc has no profiler"))
        let reader = try cluster.ceph("auth", "get-or-create", "client.reader", "mon", "allow r")
        try reader.output.write(to: cluster.directory.url.appendingPathComponent("reader"))
        let denied = try cluster.ceph(
            [
                "-n", "client.reader", "--keyring", "\(cluster.directory.path)/reader", "tell", "mon.a",
                "mon_status",
            ])
        #expect(denied.status == 13, "\(denied.errorText)")

        let metadata = try cluster.ceph("mon", "metadata", "a").text
        for name in ["addrs", "ceph_version", "hostname", "kernel_version", "mem_total_kb", "devices"] {
            #expect(metadata.contains("\"\(name)\": \""), "\(metadata)")
        }
        #expect(try cluster.ceph("versions").text.contains("pacific (stable)\": 1"))
    }
}
