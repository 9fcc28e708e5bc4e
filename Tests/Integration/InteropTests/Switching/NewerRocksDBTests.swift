import DatabaseReader
import Foundation
import MonitorStore
import TestSupport
import Testing

/// The programs on a data directory whose table has format 6, the default of RocksDB 9.
@Suite struct NewerRocksDBTests {
    private static let rewriteNote = "000017.sst has table format 6"
    private static let needsRewrite = RocksDBRewrite.library.newestTableFormat < 6

    private func copyStore(to directory: TemporaryDirectory) throws -> ClusterHarness {
        _ = try directory.copy(of: "\(Fixtures.directory)/rocksdb/monitor-format-6", as: "mon.a")
        return try ClusterHarness(
            in: directory, fsid: "6f1c0000-0000-4000-8000-000000000009", addresses: ["v2:127.0.0.1:17300"],
            authentication: "none",
            options: "public_bind_addr = 127.0.0.1:\(CephMonitor.freePort())\nmon_data_avail_crit = 0")
    }

    private func monitor(_ harness: ClusterHarness, _ option: String) throws -> ProgramResult {
        try Program.run(OwnCluster.executable, ["-c", harness.configuration, "-i", "a", option])
    }

    private func tool(_ harness: ClusterHarness, _ words: String...) throws -> ProgramResult {
        try Program.run(Program.built("monstore-tool"), ["\(harness.directory.path)/mon.a"] + words)
    }

    /// Runs the monitor until it leads, and kills it.
    /// - Returns: its log.
    private func runMonitor(_ harness: ClusterHarness) throws -> String {
        let directory = harness.directory.path
        let process = try harness.start([OwnCluster.executable], id: "a")
        defer { process.crash() }
        try waitUntil("the monitor leads or exits") {
            let status = try? AdminClient.object("mon_status", at: "\(directory)/mon.a.asok")
            return status?["state"] as? String == "leader" || !process.isRunning
        }
        let log = try String(contentsOfFile: "\(directory)/mon.a.log", encoding: .utf8)
        try #require(process.isRunning, "\(log)")
        return log
    }

    @Test func `The check announces any rewrite, and the monitor runs and restarts`() throws {
        let harness = try copyStore(to: TemporaryDirectory())
        let check = try monitor(harness, "--check")
        #expect(check.status == 0, "\(check.text)")
        #expect(check.text.contains(Self.rewriteNote) == Self.needsRewrite)
        _ = try runMonitor(harness)
        let log = try runMonitor(harness)
        #expect(log.ranges(of: Self.rewriteNote).count == (Self.needsRewrite ? 1 : 0))
        #expect(!log.contains("corrupt"))
        #expect(try tool(harness, "check").status == 0)
        for key in ["log", "tbl"] { #expect(try tool(harness, "exists", "test", key).status == 0) }
    }

    @Test func `An offline edit works, and names any rewrite`() throws {
        let harness = try copyStore(to: TemporaryDirectory())
        let result = try tool(harness, "set", "test", "key", "ver", "1")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.errorText.contains(Self.rewriteNote) == Self.needsRewrite)
        for key in ["key", "log", "tbl"] { #expect(try tool(harness, "exists", "test", key).status == 0) }
    }

    @Test func `An unsupported format fails the check and the start, and is not called corrupt`() throws {
        let harness = try copyStore(to: TemporaryDirectory())
        let table = harness.directory.url.appending(path: "mon.a/store.db/000017.sst")
        var bytes = try Data(contentsOf: table)
        bytes[bytes.count - 12] = 99
        try bytes.write(to: table)
        for option in ["--check", "-f"] {
            let result = try monitor(harness, option)
            let output = result.text + result.errorText
            #expect(result.status == 1)
            #expect(output.contains("table of format 99"), "\(output)")
            #expect(!output.lowercased().contains("corrupt"), "\(output)")
        }
    }

    @Test(
        .enabled(if: SmallDisk.canBeMade, "mounts need root"),
        .enabled(if: needsRewrite, "the library reads format 6"))
    func
        `On a full disk the check and the start fail alike, and compact rewrites the store once there is space`()
        throws
    {
        let disk = try SmallDisk(megabytes: 32)
        let harness = try copyStore(to: disk.directory)
        try disk.fill(leaving: 8 << 20)
        for option in ["--check", "-f"] {
            let result = try monitor(harness, option)
            let output = result.text + result.errorText
            #expect(result.status == 1)
            #expect(output.contains("compact --scratch"), "\(output)")
        }
        try FileManager.default.removeItem(atPath: "\(disk.path)/filler")
        #expect(try tool(harness, "compact").status == 0)
        #expect(try !runMonitor(harness).contains("rewriting"))
        withExtendedLifetime(disk) {}
    }
}
