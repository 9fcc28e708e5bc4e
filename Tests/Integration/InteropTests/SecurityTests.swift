import Foundation
import TestSupport
import Testing

/// What protects a cluster, set and tried with Ceph's own command.
@Suite(.enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct SecurityTests {
    @Test func `a removed key opens nothing, although it was in the keyring of mkfs`() throws {
        let cluster = try OwnCluster()
        let own = try String(contentsOfFile: "\(cluster.dataFolder())/keyring", encoding: .utf8)
        #expect(own.contains("[mon.]") && !own.contains("[client"))
        let boss = "\(cluster.folder.path)/boss"
        let made = try cluster.ceph("auth", "get-or-create", "client.boss", "mon", "allow *", "-o", boss)
        #expect(made.status == 0, "\(made.errorText)")
        // Who removes its own key is told that it worked.
        #expect(try cluster.ceph("auth", "rm", "client.admin").errorText == "updated\n")
        #expect(try cluster.ceph("fsid").status == 13)
        let asBoss = ["-n", "client.boss", "--keyring", boss]
        #expect(try cluster.ceph(asBoss + ["auth", "get", "client.admin"]).status == 2)
        // The monitor starts again, and still knows no such key.
        cluster.stop()
        try cluster.start()
        #expect(try cluster.ceph(asBoss + ["fsid"], limit: 60).status == 0)
        #expect(try cluster.ceph("fsid").status == 13)
    }

    @Test func `options that protect count from the moment when they are set`() throws {
        let cluster = try OwnCluster()
        let crc = ["--ms_mon_client_mode", "crc", "fsid"]
        #expect(try cluster.ceph(crc).status == 0)
        #expect(try cluster.ceph("config", "set", "mon", "ms_mon_service_mode", "secure").status == 0)
        #expect(try cluster.ceph(crc, limit: 30).status != 0)
        #expect(try cluster.ceph("fsid").status == 0)
        #expect(try cluster.ceph("config", "rm", "mon", "ms_mon_service_mode").status == 0)
        #expect(try cluster.ceph(crc).status == 0)
        // Set when it starts, it counts at once too.
        #expect(try cluster.ceph("config", "set", "mon", "ms_mon_service_mode", "secure").status == 0)
        cluster.stop()
        try cluster.start()
        #expect(try cluster.ceph(["fsid"], limit: 60).status == 0)
        #expect(try cluster.ceph(crc, limit: 30).status != 0)
    }

    @Test func `only its owner can read a monitor's data, and everybody its log`() throws {
        let cluster = try OwnCluster()
        let files = FileManager.default
        func mode(_ path: String) throws -> Int {
            let attributes = try files.attributesOfItem(atPath: path)
            return (attributes[.posixPermissions] as? NSNumber)?.intValue ?? 0
        }
        let folder = cluster.dataFolder()
        for name in try files.subpathsOfDirectory(atPath: folder) + [""] {
            #expect(try mode("\(folder)/\(name)") & 0o77 == 0, "\(name)")
        }
        #expect(try mode("\(cluster.folder.path)/mon.a.log") & 0o777 == 0o644)
    }

    @Test(.enabled(if: geteuid() == 0, "only root may become somebody else"))
    func `every thread runs as the user that is asked for`() throws {
        let cluster = try OwnCluster()
        cluster.stop()
        let folder = cluster.folder.path
        #expect(try Program.run("chown", ["-R", "nobody:nogroup", folder]).status == 0)
        #expect(try Program.run("chmod", ["755", folder]).status == 0)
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
}
