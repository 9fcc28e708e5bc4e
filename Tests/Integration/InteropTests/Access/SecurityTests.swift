import Foundation
import TestSupport
import Testing

/// Configures and tests the security settings with the `ceph` command.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct SecurityTests {
    @Test func `a removed key is rejected even if it was in the mkfs keyring`() throws {
        let cluster = try OwnCluster()
        let own = try String(contentsOfFile: "\(cluster.dataDirectory())/keyring", encoding: .utf8)
        #expect(own.contains("[mon.]") && !own.contains("[client"))
        let boss = "\(cluster.directory.path)/boss"
        let made = try cluster.ceph("auth", "get-or-create", "client.boss", "mon", "allow *", "-o", boss)
        #expect(made.status == 0, "\(made.errorText)")
        // A client that removes its own key still gets the reply.
        #expect(try cluster.ceph("auth", "rm", "client.admin").errorText == "updated\n")
        #expect(try cluster.ceph("fsid").status == 13)
        let asBoss = ["-n", "client.boss", "--keyring", boss]
        #expect(try cluster.ceph(asBoss + ["auth", "get", "client.admin"]).status == 2)
        // The key must stay removed after a restart.
        cluster.stop()
        try cluster.start()
        #expect(try cluster.ceph(asBoss + ["fsid"], limit: 60).status == 0)
        #expect(try cluster.ceph("fsid").status == 13)
    }

    @Test func `security options take effect as soon as they are set`() throws {
        let cluster = try OwnCluster()
        let crc = ["--ms_mon_client_mode", "crc", "fsid"]
        #expect(try cluster.ceph(crc).status == 0)
        #expect(try cluster.ceph("config", "set", "mon", "ms_mon_service_mode", "secure").status == 0)
        #expect(try cluster.ceph(crc, limit: 30).status != 0)
        #expect(try cluster.ceph("fsid").status == 0)
        #expect(try cluster.ceph("config", "rm", "mon", "ms_mon_service_mode").status == 0)
        #expect(try cluster.ceph(crc).status == 0)
        // An option that is already set at startup also applies immediately.
        #expect(try cluster.ceph("config", "set", "mon", "ms_mon_service_mode", "secure").status == 0)
        cluster.stop()
        try cluster.start()
        #expect(try cluster.ceph(["fsid"], limit: 60).status == 0)
        #expect(try cluster.ceph(crc, limit: 30).status != 0)
    }

    @Test func `a monitor's data is readable only by its owner, and its log by everyone`() throws {
        let cluster = try OwnCluster()
        let files = FileManager.default
        func mode(_ path: String) throws -> Int {
            let attributes = try files.attributesOfItem(atPath: path)
            return (attributes[.posixPermissions] as? NSNumber)?.intValue ?? 0
        }
        let directory = cluster.dataDirectory()
        for name in try files.subpathsOfDirectory(atPath: directory) + [""] {
            #expect(try mode("\(directory)/\(name)") & 0o77 == 0, "\(name)")
        }
        #expect(try mode("\(cluster.directory.path)/mon.a.log") & 0o777 == 0o644)
    }

    @Test(.enabled(if: geteuid() == 0, "tests that switch users need root"))
    func `every thread runs as the requested user`() throws {
        let cluster = try OwnCluster()
        cluster.stop()
        let directory = cluster.directory.path
        #expect(try Program.run("chown", ["-R", "nobody:nogroup", directory]).status == 0)
        #expect(try Program.run("chmod", ["755", directory]).status == 0)
        try cluster.start("a", "--setuser", "nobody", "--setgroup", "nogroup")
        #expect(try cluster.ceph(["fsid"], limit: 60).status == 0)
        let process = try #require(cluster.processID())
        let tasks = try FileManager.default.contentsOfDirectory(atPath: "/proc/\(process)/task")
        #expect(tasks.count > 1)
        let user = String(try #require(getpwnam("nobody")).pointee.pw_uid)
        for task in tasks {
            let status = try String(contentsOfFile: "/proc/\(process)/task/\(task)/status", encoding: .utf8)
            func values(_ name: String) -> [Substring] {
                let line = status.split(separator: "\n").first { $0.hasPrefix(name) }
                return line?.split(whereSeparator: { " \t".contains($0) }).dropFirst().map(\.self) ?? []
            }
            #expect(values("Uid:") == [Substring](repeating: Substring(user), count: 4), "thread \(task)")
            #expect(!values("Gid:").contains("0") && !values("Groups:").contains("0"), "thread \(task)")
        }
    }

    @Test(.enabled(if: geteuid() == 0, "tests that switch users need root"))
    func `a symlink in the data directory gives the monitor's user no file outside it`() throws {
        let cluster = try OwnCluster()
        cluster.stop()
        let script = """
            cd \(cluster.directory.path); mkdir outside; touch outside/file; rm -r mon.a/store.db; chown -R nobody mon.a
            ln -s ../outside mon.a/store.db; ln -s ../outside/file mon.a/link; ln outside/file mon.a/hard
            touch outside/other; "$0" -c ceph.conf -i a -f --setuser nobody --setgroup nogroup; find outside ! -user root
            """
        #expect(try Program.run("sh", ["-c", script, OwnCluster.executable]).text == "")
    }

    @Test func `programs warn if every user can read the monitors' key`() throws {
        let cluster = try OwnCluster()
        defer { cluster.stop() }
        let script = """
            cd \(cluster.directory.path); chmod 755 .; cp mon.a/keyring key; chmod $1 key; "$0" -c ceph.conf -n mon. -k key fsid
            """
        for (mode, warns) in [("644", true), ("640", false)] {
            let result = try Program.run("sh", ["-c", script, Program.built("monctl"), mode])
            #expect(
                result.status == 0 && result.errorText.contains("chmod o-r") == warns, "\(result.errorText)")
        }
    }

    @Test func `move-monitors asks at a terminal, and takes no other input than yes for consent`() throws {
        let cluster = try OwnCluster(["a", "b", "c"])
        let command = "\(Program.built("monctl")) -c \(cluster.configuration) move-monitors 127.1.0.0/16"
        for session in TerminalSession.all {
            #expect(
                try session.run(command, typing: "n").contains("[y/N]") == (session.input == .terminal),
                "\(session)")
        }
        #expect(try !cluster.ceph("mon", "dump").text.contains("127.1.0.1"))
    }
}
