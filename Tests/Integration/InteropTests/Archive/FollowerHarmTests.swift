import ClusterArchive
import Foundation
import TestSupport
import Testing

/// Followers, backups and `undelete` with Ceph's monitor, when they are interrupted or cannot write.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct FollowerHarmTests {
    private let provider: SyncProvider
    private var cluster: OwnCluster { provider.cluster }

    init() throws { provider = try SyncProvider() }

    private func has(_ key: String, in archive: String) throws -> Bool {
        try Program.run(Program.built("monstore-tool"), [archive, "ask", "config-key", "get", key]).status
            == 0
    }

    @Test(arguments: [("follow", SIGTERM), ("backup", SIGINT)])
    func `A stop signal during a full copy takes effect once the monitor has released the copy`(
        command: String, signal: Int32
    ) throws {
        let process = try provider.suspendDuringFullCopy(command)
        kill(process.processIdentifier, signal)
        kill(process.processIdentifier, SIGCONT)
        #expect(process.waitForEnd() == 128 + signal)
        #expect(try !provider.hasOpenCopy())
        #expect(try provider.stop() == 0)
    }

    @Test func `A second stop signal ends a full copy at once`() throws {
        let process = try provider.suspendDuringFullCopy("backup")
        // The monitor cannot reply, so only a signal can end the process before its timeout of 30 s.
        let monitor = try #require(cluster.processID())
        kill(monitor, SIGSTOP)
        defer { cluster.kill() }
        for signal in [SIGTERM, SIGINT, SIGCONT] { kill(process.processIdentifier, signal) }
        #expect([128 + SIGTERM, 128 + SIGINT].contains(process.waitForEnd(seconds: 20)))
    }

    @Test func `A backup that cannot be written releases the monitor's copy`() throws {
        let words = [
            Program.built("monctl"), "-c", cluster.configuration, "backup", "--to",
            "\(cluster.directory.path)/b",
        ]
        let result = try Program.run(
            "/bin/sh", ["-c", "trap '' XFSZ; ulimit -f 1; exec \"$@\"", "sh"] + words)
        #expect(result.errorText.contains("File too large"), "\(result.errorText)")
        #expect(try !provider.hasOpenCopy())
    }

    @Test func `A backup of another cluster is not replaced`() throws {
        let directory = cluster.directory.path
        let packed = "\(Fixtures.directory)/compatibility/8736822.tar.gz"
        try #require(try Program.run("tar", ["-xzf", packed, "-C", directory]).status == 0)
        let file = URL(filePath: "\(directory)/8736822-leveldb/backup")
        let before = try Data(contentsOf: file)
        let result = try Program.run(
            Program.built("monctl"), ["-c", cluster.configuration, "backup", "--to", file.path])
        #expect(result.status != 0 && result.errorText.contains("another cluster"), "\(result.errorText)")
        #expect(try Data(contentsOf: file) == before)
        #expect(try !provider.hasOpenCopy())
    }

    @Test func `Alerts continue while the archive cannot be written, and the archive catches up`() throws {
        let archive = "\(cluster.directory.path)/archive"
        let follower = Process()
        follower.executableURL = URL(fileURLWithPath: "/bin/sh")
        follower.arguments = [
            "-c", "trap '' XFSZ; exec \"$@\"", "sh", Program.built("monctl"), "-c", cluster.configuration,
            "follow",
            archive, "--listen", "127.0.0.1:0",
        ]
        follower.standardError = try cluster.directory.file("follow.err")
        try follower.start()
        defer { follower.crash() }
        func limitFiles(to size: String) throws {
            #expect(
                try Program.run("prlimit", ["-p", "\(follower.processIdentifier)", "--fsize=\(size):"]).status
                    == 0)
        }
        func alerts() -> String {
            (try? String(contentsOfFile: "\(archive)/alerts.json", encoding: .utf8)) ?? ""
        }
        try provider.monctl("config-key", "set", "first", "x")
        try waitUntil("the first copy is complete") { try has("first", in: archive) && !alerts().isEmpty }
        try limitFiles(to: "8192")
        let noise = (0..<1500).map { _ in String(UInt64.random(in: 0...UInt64.max), radix: 36) }.joined()
        try provider.monctl("config-key", "set", "large", noise)
        try provider.monctl("auth", "get-or-create", "client.all", "mon", "allow *")
        try waitUntil("both alerts are in \(alerts())") {
            alerts().contains("key_allows_all") && alerts().contains("archive_unwritable")
        }
        #expect(!alerts().contains("no_quorum"))
        try limitFiles(to: "unlimited")
        try waitUntil("the archive has caught up") { try has("large", in: archive) }
        #expect(try Archive(path: archive).gaps().isEmpty)
    }

    @Test(arguments: [
        ["--keep", "7d"], ["--keep-hourly", "7d"], ["--keep-daily", "7d"], ["--listen", "127.0.0.1:0"],
    ])
    func `A follower that cannot read its archive refuses the options that must read it`(option: [String])
        throws
    {
        let follow = ["follow", "/nowhere/archive", "--recipient", "/nowhere/operator.pem"]
        let result = try Program.run(
            Program.built("monctl"), ["-c", "/dev/null", "-m", "127.0.0.1:1"] + follow + option)
        #expect(result.status == 64)
        #expect(result.errorText.contains(option[0]), "\(result.errorText)")
    }

    @Test func `Unusual names and values are restored by the printed commands`() throws {
        let (old, new) = ("\(cluster.directory.path)/old", "\(cluster.directory.path)/new")
        let environment = ["CEPH_ARGS": "-c \(cluster.configuration)"]
        let create = #"""
            ceph auth add 'client.a;b\c' mon 'allow r'
            ceph config set osd crush_location_hook --value=--odd
            CEPH_ARGS= ceph $CEPH_ARGS -- config-key set -f x
            """#
        let made = try Program.run("/bin/sh", ["-ec", create], environment: environment)
        try #require(made.status == 0, "\(made.errorText)")
        try provider.monctl("backup", "--to", old)
        let remove =
            #"ceph auth rm 'client.a;b\c'; ceph config rm osd crush_location_hook; CEPH_ARGS= ceph $CEPH_ARGS -- config-key rm -f"#
        try #require(try Program.run("/bin/sh", ["-ec", remove], environment: environment).status == 0)
        try provider.monctl("backup", "--to", new)
        let tool = Program.built("monstore-tool")
        for words in [["auth", #"client.a;b\c"#], ["config", "osd"], ["config-key", "--", "--", "-f"]] {
            let result = try Program.run(
                tool, [new, "undelete", "--from", old, "--run", "--yes"] + words, environment: environment)
            #expect(result.status == 0, "\(result.text) \(result.errorText)")
        }
        try provider.monctl("backup", "--to", new)
        #expect(try Program.run(tool, [new, "undelete", "--from", old]).text == "")
    }
}
