import Foundation
import TestSupport
import Testing

/// Runs commands on the archive in `Fixtures/compatibility`, in which the pool `old` was renamed to `new`,
/// and the key of `client.nova` was created and removed.
@Suite struct ArchiveCommandTests {
    private let directory: TemporaryDirectory
    private let archive: String

    init() throws {
        directory = try TemporaryDirectory()
        archive = "\(directory.path)/archive-1/plain"
        let packed = "\(Fixtures.directory)/compatibility/archive-1.tar.gz"
        let unpacked = try Program.run("tar", ["-xzf", packed, "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
    }

    @Test func `History lists the changes to a pool, and the commands of a user`() throws {
        let pool = try Tool.run(archive, "history", "--pool", "old").text.split(separator: "\n")
        #expect(pool.count == 2 && pool.last?.hasSuffix("pool 'old' renamed to 'new'") == true)
        let key = try Tool.run(archive, "history", "--who", "client.nova").text
        #expect(key.contains("client.nova added (mon 'allow r')") && key.contains("client.nova removed"))
        #expect(key.contains("): ceph auth rm client.nova\n"))
        #expect(try Tool.run(archive, "history", "--who", "client.nov").text.isEmpty)
    }

    @Test func `A map is compared with that of an earlier time`() throws {
        let moment = try String(contentsOfFile: "\(directory.path)/archive-1/moment", encoding: .utf8)
            .trimmingCharacters(in: .newlines)
        let difference = try Tool.run(archive, "diff", "osdmap", "--from", moment).text
        #expect(difference.contains("pools[1 new].pool_name: old → new"))
        #expect(try Tool.run(archive, "diff", "osdmap", "--from", moment, "--to", moment).text.isEmpty)
        #expect(try Tool.run(archive, "diff", "osdmap", "1").status == 64)
    }

    @Test func `Items deleted since a given time can be restored, and the deleting client is named`() throws {
        let moment = try String(contentsOfFile: "\(directory.path)/archive-1/moment", encoding: .utf8)
            .trimmingCharacters(in: .newlines)
        let list = try Tool.run(archive, "undelete", "--from", moment)
        #expect(list.text.contains("auth client.nova"), "\(list.text) \(list.errorText)")
        let commands = try Tool.run(archive, "undelete", "auth", "client.nova", "--from", moment).text
        #expect(commands.contains("ceph auth import"), "\(commands)")
        let blame = try Tool.run(archive, "blame", "auth", "client.nova")
        #expect(
            blame.text.prefix { $0 != "\n" }.hasSuffix("ceph auth rm client.nova"),
            "\(blame.text) \(blame.errorText)")
    }

    private var moment: String {
        get throws {
            try String(contentsOfFile: "\(directory.path)/archive-1/moment", encoding: .utf8)
                .trimmingCharacters(in: .newlines)
        }
    }

    @Test func `History and blame end at the time of --at`() throws {
        let history = try Tool.run(archive, "history", "--at", moment).text
        #expect(history.contains("client.nova added") && !history.contains("client.nova removed"))
        let blame = try Tool.run(archive, "blame", "auth", "client.nova", "--at", moment)
        #expect(blame.status == 0 && !blame.text.contains("auth rm"), "\(blame.text) \(blame.errorText)")
    }

    @Test(arguments: [["ask", "osd", "tree"], ["history"], ["blame", "auth", "client.nova"]])
    func `A time after the end of the archive gets a warning`(_ command: [String]) throws {
        let result = try Program.run(Tool.path, [archive, "--at", "2090-01-01"] + command)
        #expect(result.status == 0 && result.errorText.contains("ends at 2026-12-24T"), "\(result.errorText)")
    }

    @Test func `monmap shows the monitors of an archive`() throws {
        let shown = try Tool.run(archive, "monmap")
        #expect(shown.status == 0, "\(shown.errorText)")
        let fsid = try Tool.run(archive, "ask", "fsid").text
        #expect(fsid.count == 37 && shown.text.contains("fsid \(fsid)"))
        #expect(shown.text.contains("] mon.a\n"))
    }

    @Test func `Check verifies the frames of an archive`() throws {
        #expect(try Tool.run(archive, "check").text.hasSuffix(": clean\n"))
        let name = try #require(
            FileManager.default.contentsOfDirectory(atPath: archive).first { $0.hasSuffix(".zst") })
        let file = URL(fileURLWithPath: "\(archive)/\(name)")
        var bytes = try Data(contentsOf: file)
        bytes[7] ^= 8
        try bytes.write(to: file)
        let result = try Tool.run(archive, "check")
        #expect(
            result.status == 65 && result.text.contains("byte 0: invalid frame header; no states between"))
    }

    @Test func `undelete --run refuses another cluster`() throws {
        let ceph = "\(directory.path)/ceph"
        try "#!/bin/sh\necho \"$*\" >> \(directory.path)/calls; echo another-fsid\n"
            .write(toFile: ceph, atomically: true, encoding: .utf8)
        chmod(ceph, 0o700)
        let result = try Program.run(
            Tool.path, [archive, "undelete", "auth", "client.nova", "--from", moment, "--run", "--yes"],
            environment: ["PATH": "\(directory.path):/usr/bin:/bin"])
        #expect(result.status == 1 && result.errorText.contains("connects to cluster another-fsid"))
        #expect(try String(contentsOfFile: "\(directory.path)/calls", encoding: .utf8) == "fsid\n")
    }

    @Test
    func `recover uses the archive in a file of gather once it is named, and cephadm gets a manager first`()
        throws
    {
        let root = "\(directory.path)/host"
        try FileManager.default.createDirectory(atPath: "\(root)/var/lib", withIntermediateDirectories: true)
        try FileManager.default.copyItem(atPath: archive, toPath: "\(root)/var/lib/ceph-archive")
        #expect(try Tool.run("gather", "--root", root, "\(directory.path)/host.tar").status == 0)
        #expect(
            try Program.run("tar", ["-tf", "\(directory.path)/host.tar"]).text.contains(
                "ceph-archive/archive"))
        let stopped = try Tool.run(
            "recover", "\(directory.path)/host.tar", "--root", "\(directory.path)/nowhere", "--into",
            "\(directory.path)/mon.a", "--yes",
            "--without-newer-maps", "--for", "cephadm")
        let command = try #require(stopped.text.firstMatch(of: /to include it: (.*host.tar:.*)/)).1
        let result = try Program.run("sh", ["-c", String(command)])
        #expect(
            result.status == 0 && result.text.contains("ceph-archive"), "\(result.text) \(result.errorText)")
        let start = try #require(result.text.range(of: "to start managers and OSDs"))
        #expect(try #require(result.text.range(of: "ceph orch")).lowerBound > start.lowerBound)
    }

    @Test func `Times before the archive, and times of a store, are refused`() throws {
        let early = try Tool.run(archive, "--at", "2020-01-01", "ask", "osd", "tree")
        #expect(early.status == 66 && early.errorText.contains("begins at 2026-12-24T08:49:"))
        let typo = try Tool.run(archive, "--at", "yesteryear", "ask", "osd", "tree")
        #expect(typo.status == 64 && typo.errorText.contains("'yesteryear'"))
        let store = try Tool.run("\(Fixtures.directory)/stores/small", "--at", "2h", "ask", "osd", "tree")
        #expect(store.status == 64 && store.errorText.contains("is neither"))
        let change = try Tool.run(archive, "rm", "osdmap", "1")
        #expect(change.status == 64 && change.errorText.contains("is an archive"))
    }

    @Test func `A new store is made from the state of any time`() throws {
        let moment = try String(contentsOfFile: "\(directory.path)/archive-1/moment", encoding: .utf8)
            .trimmingCharacters(in: .newlines)
        let new = "\(directory.path)/mon.a"
        let made = try Tool.run(new, "rescue", "--old", archive, "--at", moment)
        #expect(made.status == 0, "\(made.errorText)")
        #expect(try Tool.run(new, "ask", "osd", "pool", "ls").text == "old\n")
        #expect(try Tool.run(new, "ask", "auth", "get", "client.nova").text.contains("allow r"))
    }
}
