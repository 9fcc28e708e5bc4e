import Foundation
import TestSupport
import Testing

/// `compare`, `monmap` and `recover` with sources that are defective, unreadable or of another cluster.
@Suite struct RecoverySourceTests {
    private let directory: TemporaryDirectory
    private let store: String
    private var root: String { directory.path }

    init() throws {
        directory = try TemporaryDirectory()
        for path in ["var/lib/ceph/mon", "var/backups"] {
            try FileManager.default.createDirectory(
                atPath: "\(directory.path)/\(path)", withIntermediateDirectories: true)
        }
        store = try SmallStore.copy(in: directory, as: "var/lib/ceph/mon/ceph-a")
    }

    private func recover(_ words: String...) throws -> ProgramResult {
        try Program.run(Tool.path, ["recover", "--root", root, "--without-newer-maps", "--no-start"] + words)
    }

    private func commands(in result: ProgramResult) -> [String] {
        result.text.matches(of: /to recover .*?: (.*)/).map { String($0.1) }
    }

    @Test(arguments: [["rm", "osdmap", "full_12"], ["set", "mon_sync", "force_sync", "ver", "1"]])
    func `A store with a defect is not intact, not recommended and not edited`(change: [String]) throws {
        try Program.run(Tool.path, [store] + change + ["--no-undo"])
        let text = try Tool.run(store, "compare", SmallStore.path).text
        #expect(
            text.contains("start from \(SmallStore.path): ")
                || text.contains("\(SmallStore.path) is the best"), "\(text)")
        #expect(text.matches(of: /intact/).count == 1, "\(text)")
        #expect(try !Tool.run(store, "compare").text.contains("start from"))
        #expect(try Tool.run(store, "monmap", "--move", "a=10.0.0.7").status == 65)
        #expect(
            try Tool.run(store, "monmap", "--move", "a=10.0.0.7", "--yes").status
                == (change[0] == "rm" ? 0 : 65))
    }

    @Test func `A syncing store is not called corrupt`() throws {
        try Tool.run(store, "set", "mon_sync", "in_sync", "ver", "1", "--no-undo")
        let plan = try recover("--dry-run").text
        #expect(plan.contains("a sync from another monitor was interrupted"), "\(plan)")
        #expect(!plan.contains("is corrupt"), "\(plan)")
    }

    @Test func `The operator chooses between two clusters with the printed commands`() throws {
        let other = try directory.copy(
            of: "\(Fixtures.directory)/stores/small-reef", as: "var/backups/other site")
        let clusters = try [store, other].map { try Tool.run($0, "ask", "fsid").text }
        let stopped = try recover(other, "--yes")
        #expect(stopped.status == 1 && stopped.errorText.contains("several clusters"), "\(stopped.errorText)")
        #expect(try recover(other, "--yes", "--side", "neither").status == 1)
        var recovered: [String] = []
        for command in commands(in: stopped) {
            let result = try Program.run("sh", ["-c", command])
            try #require(result.status == 0, "\(command): \(result.errorText)")
            recovered.append(try Tool.run(store, "ask", "fsid").text)
            try FileManager.default.removeItem(atPath: store)
            _ = try SmallStore.copy(in: directory, as: "var/lib/ceph/mon/ceph-a")
        }
        #expect(recovered.sorted() == clusters.sorted())
    }

    @Test func `The keyrings of a cluster that was not chosen are not used`() throws {
        let other = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "var/backups/other")
        let keyring = "\(root)/other.keyring"
        try Tool.run(other, "ask", "auth", "get", "client.admin").output.write(to: URL(filePath: keyring))
        let plan = try recover(keyring, other, "--side", store, "--dry-run")
        #expect(plan.status == 0 && !plan.text.contains("keys of client.admin"), "\(plan.text)")
    }

    @Test func `The commands of a dry run ask before they write`() throws {
        let other = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "var/backups/other")
        let command = try #require(commands(in: recover(other, "--dry-run", "--yes")).first)
        #expect(try Program.run("sh", ["-c", command]).errorText.contains("pass --yes"))
    }

    @Test func `recover does not choose between the cephadm clusters of a host`() throws {
        try FileManager.default.removeItem(atPath: store)
        for digit in ["1", "2"] {
            let base = "var/lib/ceph/\(digit)1111111-2222-3333-4444-555555555555"
            try FileManager.default.createDirectory(
                atPath: "\(root)/\(base)", withIntermediateDirectories: true)
            _ = try SmallStore.copy(in: directory, as: "\(base)/mon.a")
        }
        let stopped = try recover("--yes")
        #expect(stopped.status == 1)
        #expect(try commands(in: stopped).map { try Program.run("sh", ["-c", $0]).status } == [0, 0])
    }

    @Test func `An emptied store is named and left out, unless the operator has named it`() throws {
        try FileManager.default.removeItem(atPath: "\(store)/store.db")
        try FileManager.default.createDirectory(
            atPath: "\(store)/store.db", withIntermediateDirectories: true)
        let named = try recover(SmallStore.path, store, "--yes")
        #expect(named.status == 66 && named.errorText.contains("cannot read \(store)"), "\(named.errorText)")
        let result = try recover(SmallStore.path, "--yes")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.errorText.contains("cannot read \(store)"))
        #expect(result.text.contains("leaves out \(store)"))
        #expect(try Tool.run(store, "check").status == 0)
    }

    @Test func `Other stores, and the one that a recovery has kept, are only listed`() throws {
        let other = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "var/backups/other")
        try #require(try recover("--yes").status == 0)
        let second = try recover("--yes")
        #expect(second.status == 0, "\(second.errorText)")
        #expect(
            second.text.matches(of: /not read: (.*)/).map { String($0.1) } == [
                other, "\(store)/store.db.before-recovery-1",
            ])
    }

    @Test
    func
        `A script cannot overlook a backup that is newer than the stores, and the printed command includes it`()
        throws
    {
        let backup = "\(root)/var/backups/monitors"
        try FileManager.default.copyItem(atPath: GuideTests().backup(in: directory), toPath: backup)
        try FileManager.default.removeItem(atPath: "\(store)/store.db")
        let stopped = try recover("--yes")
        #expect(stopped.status == 1, "\(stopped.errorText)")
        let command = try #require(stopped.text.firstMatch(of: /to include it: (.*)/)).1
        #expect(try Program.run("sh", ["-c", String(command)]).status == 0)
        #expect(try Tool.run(store, "check").status == 0)
    }

    @Test func `The directories above a new data directory are created, but not by a dry run`() throws {
        let target = "\(root)/new/mon/ceph-a"
        #expect(try recover(store, "--into", target, "--dry-run").status == 0)
        #expect(!FileManager.default.fileExists(atPath: "\(root)/new"))
        #expect(try recover(store, "--into", target, "--yes").status == 0)
        #expect(
            try FileManager.default.attributesOfItem(atPath: "\(root)/new/mon")[.posixPermissions] as? Int
                == 0o755)
    }

    @Test func `A failed start does not hide the remaining steps`() throws {
        let result = try Program.run(
            Tool.path, ["recover", "--root", root, "--without-newer-maps", "--yes", "--start", "false"])
        #expect(result.status == 69)
        #expect(result.text.contains("systemctl start ceph-mon@a"), "\(result.text)")
        #expect(result.text.contains("systemctl start ceph-osd.target"), "\(result.text)")
    }

    @Test func `A recovery can be repeated with the same command`() throws {
        for _ in 0..<2 {
            let result = try recover(SmallStore.path, "--yes")
            #expect(result.status == 0, "\(result.text)\(result.errorText)")
        }
    }

    @Test func `A killed recovery leaves no directory`() throws {
        // The stand-in for ssh runs while the scratch directory exists, and kills the tool, which is its parent.
        let killed = try recover("--hosts", "b", "--ssh", "sh -c 'kill -KILL $PPID'")
        try #require(killed.status != 0 && !killed.errorText.contains("cannot collect"))
        let wait = "until [ \"$(ls -A \"$0\")\" = ceph-a ]; do sleep 0.05; done"
        #expect(try Program.run("timeout", ["30", "sh", "-c", wait, "\(root)/var/lib/ceph/mon"]).status == 0)
    }

    @Test(arguments: ["*", "*.l[do][bg]"])
    func `Another cluster's store does not take the place of an emptied one`(files: String) throws {
        let fsid = try Tool.run(store, "ask", "fsid").text
        try FileManager.default.createDirectory(atPath: "\(root)/disk", withIntermediateDirectories: true)
        let other = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "disk/site2-a")
        try Program.run("sh", ["-c", "rm $0/store.db/\(files); mkdir -p $1/etc/ceph", store, root])
        try "[global]\nfsid = \(fsid)\n".write(
            toFile: "\(root)/etc/ceph/ceph.conf", atomically: true, encoding: .utf8)
        let stopped = try recover("\(root)/disk", "--yes", "--into", store)
        #expect(stopped.status == 1 && stopped.errorText.contains("--side=\(other)"), "\(stopped.errorText)")
        #expect(try recover("\(root)/disk", "--dry-run", "--into", store, "--side=\(other)").status == 0)
    }
}
