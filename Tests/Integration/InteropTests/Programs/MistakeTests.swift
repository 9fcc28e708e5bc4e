import Foundation
import TestSupport
import Testing

/// Common usage mistakes. Each error message must name the problem and the fix.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct MistakeTests {
    private struct Mistake {
        let program: String
        let words: [String]
        /// Strings that the error output must contain.
        let says: [String]
        var status: Int32 = 1

        init(_ program: String, _ words: String..., says: [String], status: Int32 = 1) {
            (self.program, self.words, self.says, self.status) = (program, words, says, status)
        }
    }

    private func check(_ mistakes: [Mistake]) throws {
        for mistake in mistakes {
            let result = try Program.run(
                Program.built(mistake.program), mistake.words,
                environment: ["CEPH_ARGS": "", "CEPH_CONF": "/dev/null"])
            let call = "\(mistake.program) \(mistake.words.joined(separator: " "))"
            #expect(result.status == mistake.status, "\(call): \(result.errorText)")
            for text in mistake.says {
                #expect(
                    result.errorText.contains(text), "\(call) does not say '\(text)': \(result.errorText)")
            }
            #expect(!result.errorText.contains("Fatal error"), "\(call)")
        }
    }

    @Test(arguments: [(12, 2), (64, 24)])
    func `a monitor reports a limit of open files that is too low for its threads`(limit: Int, threads: Int)
        throws
    {
        let directory = try TemporaryDirectory()
        let script =
            #"ulimit -n \#(limit); exec "$0" -c /dev/null -i a -d --mon-data "$1" --ms-async-op-threads \#(threads)"#
        let result = try Program.run(
            "/bin/sh", ["-c", script, Program.built("swift-ceph-mon"), directory.path])
        #expect(result.status == 1 && result.errorText.contains("ulimit"), "\(result.errorText)")
    }

    @Test func `mistakes in starting a monitor get errors that give the fix`() throws {
        let cluster = try OwnCluster()
        let (conf, directory) = (cluster.configuration, cluster.directory.path)
        let text = try String(contentsOfFile: conf, encoding: .utf8)
        // Use the same addresses with another data directory.
        let second = "\(directory)/second.conf"
        try text.replacing("\(directory)/$name", with: "\(directory)/second/$name").replacing(
            "run_dir", with: "#"
        )
        .write(toFile: second, atomically: true, encoding: .utf8)
        try FileManager.default.createDirectory(
            atPath: "\(directory)/second", withIntermediateDirectories: true)
        let made = try Program.run(Program.built("swift-ceph-mon"), ["-c", second, "-i", "a", "--mkfs"])
        #expect(made.status == 0, "\(made.errorText)")
        let broken = "\(directory)/broken.conf"
        try "[global\nfsid = 1\n".write(toFile: broken, atomically: true, encoding: .utf8)

        let daemon = "swift-ceph-mon"
        try check([
            Mistake(daemon, "-c", conf, "-i", "b", "-f", says: ["\(directory)/mon.b", "'mkfs'", "mon.a"]),
            Mistake(daemon, "-c", conf, "-i", "a", "-f", says: ["is open in swift-ceph-mon (pid "]),
            Mistake(
                daemon, "-c", second, "-i", "a", "-f", "--ms-bind-retry-delay=0",
                says: ["127.0.0.1:", "Address already in use", "ss -ltnp"]),
            Mistake(daemon, "-c", conf, "-f", says: ["no monitor id given", "-i ID"]),
            Mistake(
                daemon, "-c", conf, "-i", "a", "--public-adr", "::1", says: ["did you mean --public-addr?"]),
            Mistake(
                daemon, "-c", conf, "-i", "a", "--public-addr", "10.0.0", says: ["'10.0.0'", "10.0.0.1:3300"]),
            Mistake(daemon, "-c", "\(directory)/none.conf", "-i", "a", says: ["none.conf", "No such file"]),
            Mistake(daemon, "-c", broken, "-i", "a", says: ["broken.conf"]),
            Mistake(
                daemon, "-c", second, "-i", "b", "--mkfs", "--keyring", "\(directory)/none",
                says: ["no keyring at \(directory)/none", "--generate-keyring"]),
            Mistake(daemon, "-c", conf, "-i", "a", "--setuser", "cehp", says: ["no user 'cehp'"]),
        ])
    }

    @Test func `mistakes in monctl commands get errors that give the fix`() throws {
        let cluster = try OwnCluster()
        let (conf, directory) = (cluster.configuration, cluster.directory.path)
        let address = try #require(cluster.addresses.first)
        // Without a configuration file, the monitor's address and a key are enough.
        let plain = try Program.run(
            Program.built("monctl"), ["-m", address, "-k", "\(directory)/keyring", "mon", "stat"],
            environment: ["CEPH_CONF": ""])
        #expect(plain.text.contains("quorum 0 a"), "\(plain.errorText)")
        let damaged = "\(directory)/damaged"
        try "[client.admin]\n\tkey = secret\n".write(toFile: damaged, atomically: true, encoding: .utf8)
        let nobody = "127.0.0.1:\(try CephMonitor.freePort())"

        try check([
            Mistake("monctl", "-c", conf, "statsu", says: ["did you mean 'status'?"], status: 22),
            Mistake(
                "monctl", "-c", conf, "--timeout", "1", "osd", "df",
                says: ["no reply within 1 s", "manager", "systemctl start ceph-mgr@ID"], status: 1),
            Mistake("monctl", "-c", conf, "osd", "pool", says: ["osd pool create"], status: 22),
            Mistake(
                "monctl", "-c", conf, "osd", "pool", "create",
                says: ["<pool> is missing", "osd pool create <pool> [<pg_num>]"], status: 22),
            Mistake(
                "monctl", "-c", conf, "tell", "osd.0", "version",
                says: ["osd.0 does not exist", "the cluster has none"], status: 2),
            Mistake(
                "monctl", "-c", conf, "tell", "mon.b", "version", says: ["the cluster has mon.a"], status: 2),
            Mistake(
                "monctl", "-c", conf, "tell", "mgr", "version", says: ["systemctl start ceph-mgr@ID"],
                status: 6),
            Mistake("monctl", "-c", conf, "tell", "a", "version", says: ["'a'", "mon.ID"], status: 22),
            Mistake("monctl", "-c", conf, "tell", "mon.a", says: ["tell DAEMON COMMAND"], status: 22),
            Mistake("monctl", "-c", conf, "ping", "mon.a", says: ["tell mon.ID mon_status"], status: 64),
            Mistake(
                "monctl", "-c", conf, "daemon", "osd.0", "version", says: ["osd.0.asok", "is not running"]),
            Mistake("monctl", "--cnof", conf, "status", says: ["did you mean --conf?"], status: 64),
            Mistake("monctl", "-c", conf, "-f", "jsn", "status", says: ["json-pretty"], status: 64),
            Mistake("monctl", "-c", conf, "-n", "admin", "status", says: ["client.admin"]),
            Mistake(
                "monctl", "-c", conf, "-n", "client.bob", "status",
                says: ["no key for client.bob", "--keyring"]),
            Mistake("monctl", "-c", "/dev/zero", "status", says: ["not a regular file"]),
            Mistake("monctl", "-c", conf, "-k", damaged, "status", says: ["corrupt key"]),
            Mistake("monctl", "-c", "\(directory)/none.conf", "status", says: ["none.conf", "No such file"]),
            Mistake(
                "monctl", "-c", conf, "-m", nobody, "--timeout", "1", "status",
                says: [nobody, "no reply within 1 s", "refuses connections", "next: start it"]),
        ])
        // As with `ceph`, options can come from the environment. The command line takes precedence.
        let variables = [
            "CEPH_ARGS": "--id nobody -m \(address)", "CEPH_KEYRING": "\(directory)/keyring", "CEPH_CONF": "",
        ]
        for words in [["--id", "admin", "osd", "stat"], ["osd", "stat", "--user", "admin"]] {
            let named = try Program.run(Program.built("monctl"), words, environment: variables)
            #expect(named.text.hasPrefix("0 osds: 0 up"), "\(named.errorText)")
        }
        // As with `ceph`, options may come last, and the whole command may be one word.
        let late = try Program.run(Program.built("monctl"), ["-c", conf, "osd ls", "-f", "json"])
        #expect(late.text == "[]\n", "\(late.errorText)")
        let withoutFile = ["-c", "/dev/null", "-m", address, "-k", "\(directory)/keyring", "osd", "stat"]
        let direct = try Program.run(Program.built("monctl"), withoutFile)
        #expect(direct.text.hasPrefix("0 osds: 0 up"), "\(direct.errorText)")
        let help = try Program.run(Program.built("monctl"), ["help", "osd", "pool", "create"])
        #expect(help.text.contains("erasure-coded pool"), "\(help.errorText)")
    }

    @Test func `mistakes in monstore-tool commands get errors that give the fix`() throws {
        let directory = try TemporaryDirectory()
        let store = try directory.copy(of: "\(Fixtures.directory)/stores/small", as: "ceph-a")
        let tool = "monstore-tool"
        try check([
            Mistake(tool, directory.path, "summary", says: ["contain stores: ceph-a"], status: 66),
            Mistake(tool, store, "sumary", says: ["did you mean 'summary'?"], status: 64),
            Mistake(tool, store, "ask", "osd", "df", says: ["manager"], status: 22),
            Mistake(tool, store, "ask", "osd", "pool", "rm", "rbd", says: ["only read-only commands"]),
            Mistake(
                tool, store, "ask", "status", "--at-paxos-version", "999", says: ["has 1 to 59"], status: 22),
        ])
    }

    @Test(.enabled(if: geteuid() == 0, "tests that switch users need root"))
    func `a store that the user may not read gives a permission error`() throws {
        let directory = try TemporaryDirectory()
        let store = try directory.copy(of: "\(Fixtures.directory)/stores/small", as: "ceph-a")
        let tool = "monstore-tool"
        chmod(directory.path, 0o755)
        chmod(store, 0o700)
        let other = try Program.run(
            "setpriv", ["--reuid", "65534", "--clear-groups", Program.built(tool), store, "summary"])
        #expect(other.errorText.contains("Permission denied"), "\(other.errorText)")
    }
}
