import ClusterArchive
import Foundation
import TestSupport
import Testing

/// What `monctl follow`, `monctl backup` and `undelete` leave in Ceph's own monitor. `FOLLOW_CONNECTS=500` repeats the
/// connects, kills and backups that often.
@Suite(.enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct FollowerHarmTests {
    private static let rounds =
        ProcessInfo.processInfo.environment["FOLLOW_CONNECTS"].flatMap { Int($0) } ?? 3
    private let cluster: OwnCluster

    init() throws {
        cluster = try OwnCluster(
            originals: ["a"], options: "paxos_propose_interval = 0.02\nmon_sync_max_payload_keys = 2")
        try cluster.waitForQuorum()
    }

    @discardableResult
    private func monctl(_ words: String...) throws -> String {
        let result = try Program.run(Program.built("monctl"), ["-c", cluster.configuration] + words)
        try #require(result.status == 0, "\(words): \(result.errorText)")
        return result.text
    }

    private func wait(_ what: @autoclosure () -> String, until isDone: () throws -> Bool) throws {
        var patience = Patience(60)
        while try !isDone() {
            let isOver = patience.isOver()
            try #require(!isOver, "\(what())")
            usleep(100_000)
        }
    }

    private func has(_ key: String, in archive: String) throws -> Bool {
        try Program.run(Program.built("monstore-tool"), [archive, "ask", "config-key", "get", key]).status
            == 0
    }

    @Test func `Followers and backups leave one session each, and no open copy`() throws {
        let follower = try FollowingProcess(cluster)
        for round in 0..<Self.rounds {
            try monctl("config-key", "set", "round\(round)", "x")
            try wait(follower.messages) { try has("round\(round)", in: follower.archive) }
            follower.kill()
            try monctl("backup", "--to", "\(cluster.folder.path)/backup")
            try follower.start()
        }
        try monctl("config-key", "set", "last", "x")
        try wait(follower.messages) { try has("last", in: follower.archive) }
        follower.kill()
        let sessions = try monctl("daemon", cluster.socket(), "sessions")
        // The monitor has a session with itself too.
        #expect(sessions.components(separatedBy: #""con_type": "mon""#).count - 1 <= 3, "\(sessions)")
        #expect(sessions.contains(#""con_type": "mon""#))
        kill(try #require(cluster.processID()), SIGTERM)
        #expect(cluster.exitStatus("a") == 0)
    }

    @Test func `A backup that cannot be written releases the monitor's copy`() throws {
        let words = [
            Program.built("monctl"), "-c", cluster.configuration, "backup", "--to",
            "\(cluster.folder.path)/b",
        ]
        let result = try Program.run(
            "/bin/sh", ["-c", "trap '' XFSZ; ulimit -f 1; exec \"$@\"", "sh"] + words)
        #expect(result.errorText.contains("File too large"), "\(result.errorText)")
        #expect(!(try monctl("daemon", cluster.socket(), "mon_status")).contains("cookie"))
    }

    @Test func `Alerts continue while the archive cannot be written, and the archive catches up`() throws {
        let archive = "\(cluster.folder.path)/archive"
        let follower = Process()
        follower.executableURL = URL(fileURLWithPath: "/bin/sh")
        follower.arguments = [
            "-c", "trap '' XFSZ; exec \"$@\"", "sh", Program.built("monctl"), "-c", cluster.configuration,
            "follow",
            archive, "--listen", "127.0.0.1:0",
        ]
        follower.standardError = try cluster.folder.file("follow.err")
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
        try monctl("config-key", "set", "first", "x")
        try wait("no copy") { try has("first", in: archive) && !alerts().isEmpty }
        try limitFiles(to: "8192")
        let noise = (0..<1500).map { _ in String(UInt64.random(in: 0...UInt64.max), radix: 36) }.joined()
        try monctl("config-key", "set", "large", noise)
        try monctl("auth", "get-or-create", "client.all", "mon", "allow *")
        try wait(alerts()) { alerts().contains("key_allows_all") && alerts().contains("archive_unwritable") }
        #expect(!alerts().contains("no_quorum"))
        try limitFiles(to: "unlimited")
        try wait("the archive did not catch up") { try has("large", in: archive) }
        #expect(try Archive(path: archive).gaps().isEmpty)
    }

    @Test func `Unusual names and values are restored by the printed commands`() throws {
        let (old, new) = ("\(cluster.folder.path)/old", "\(cluster.folder.path)/new")
        let environment = ["CEPH_ARGS": "-c \(cluster.configuration)"]
        let create = #"""
            ceph auth add 'client.a;b\c' mon 'allow r'
            ceph config set osd crush_location_hook --value=--odd
            CEPH_ARGS= ceph $CEPH_ARGS -- config-key set -f x
            """#
        let made = try Program.run("/bin/sh", ["-ec", create], environment: environment)
        try #require(made.status == 0, "\(made.errorText)")
        try monctl("backup", "--to", old)
        let remove =
            #"ceph auth rm 'client.a;b\c'; ceph config rm osd crush_location_hook; CEPH_ARGS= ceph $CEPH_ARGS -- config-key rm -f"#
        try #require(try Program.run("/bin/sh", ["-ec", remove], environment: environment).status == 0)
        try monctl("backup", "--to", new)
        let tool = Program.built("monstore-tool")
        for words in [["auth", #"client.a;b\c"#], ["config", "osd"], ["config-key", "--", "--", "-f"]] {
            let result = try Program.run(
                tool, [new, "undelete", "--from", old, "--run", "--yes"] + words, environment: environment)
            #expect(result.status == 0, "\(result.text) \(result.errorText)")
        }
        try monctl("backup", "--to", new)
        #expect(try Program.run(tool, [new, "undelete", "--from", old]).text == "")
    }
}
