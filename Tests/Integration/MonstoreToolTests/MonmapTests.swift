import Foundation
import TestSupport
import Testing

/// Tests `monmap`, which edits the monmap in a stopped monitor's store.
@Suite struct MonmapTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try SmallStore.copy(in: directory, as: "ceph-a")
    }

    private func members(_ path: String) throws -> [String] {
        try Tool.run(path, "monmap").text.split(separator: "\n").filter { $0.contains(" mon.") }.map(
            String.init)
    }

    /// Names and contents of all files.
    private func contents() throws -> [String: Data] {
        var found: [String: Data] = [:]
        for name in try FileManager.default.subpathsOfDirectory(atPath: store) {
            found[name] = FileManager.default.contents(atPath: "\(store)/\(name)")
        }
        return found
    }

    @Test func `Monitors are added, removed and moved, and undo restores the directory exactly`() throws {
        let before = try contents()
        let grown = try Tool.run(store, "monmap", "--add", "b=10.0.0.2", "--add", "c=10.0.0.3:3300")
        #expect(grown.status == 0, "\(grown.errorText)")
        #expect(
            try members(store) == [
                "0: [v2:127.0.0.1:7690/0,v1:127.0.0.1:7691/0] mon.a",
                "1: [v2:10.0.0.2:3300/0,v1:10.0.0.2:6789/0] mon.b", "2: v2:10.0.0.3:3300/0 mon.c",
            ])
        let alone = try Tool.run(store, "monmap", "--only", "a", "--move", "a=10.0.0.7")
        #expect(alone.text.contains("Never start b or c again"))
        #expect(alone.text.contains("systemctl start ceph-mon@a"))
        #expect(try members(store) == ["0: [v2:10.0.0.7:7690/0,v1:10.0.0.7:7691/0] mon.a"])
        for _ in 1...2 { #expect(try Tool.run(store, "monmap", "--undo").status == 0) }
        #expect(try contents() == before)
        #expect(try Tool.run(store, "monmap", "--undo").status == 1)
    }

    @Test(arguments: [
        ("fd09::1", "[v2:[fd09::1]:7690/0,v1:[fd09::1]:7691/0]"),
        ("[fd09::1]", "[v2:[fd09::1]:7690/0,v1:[fd09::1]:7691/0]"), ("[fd09::1]:3300", "v2:[fd09::1]:3300/0"),
    ])
    func `A monitor moves to an IPv6 address, with or without brackets`(address: String, expected: String)
        throws
    {
        let moved = try Tool.run(store, "monmap", "--move", "a=\(address)")
        #expect(moved.status == 0, "\(moved.errorText)")
        #expect(try members(store) == ["0: \(expected) mon.a"])
    }

    @Test func `undo ignores the database of an edit that an earlier version was killed in`() throws {
        let edited = try SmallStore.copy(in: directory, as: "edited")
        #expect(try Tool.run(edited, "monmap", "--add", "b=10.0.0.2").status == 0)
        try FileManager.default.moveItem(
            atPath: "\(edited)/store.db", toPath: "\(store)/store.db.before-monmap-1")
        let before = try contents()
        #expect(try Tool.run(store, "monmap", "--undo").status == 1)
        #expect(try contents() == before)
    }

    @Test func `undo stops if the monitor has committed OSD maps since the change`() throws {
        #expect(try Tool.run(store, "monmap", "--add", "b=10.0.0.2").status == 0)
        let last = try #require(
            try Tool.run(store, "show-versions", "osdmap").text.split(whereSeparator: \.isWhitespace).last
                .flatMap { Int($0) })
        try Tool.run(store, "set", "osdmap", "last_committed", "ver", "\(last + 1)", "--no-undo")
        let refused = try Tool.run(store, "monmap", "--undo")
        #expect(refused.status == 1, "\(refused.text)")
        #expect(refused.errorText.contains("has since committed osdmap e\(last + 1)"), "\(refused.errorText)")
        #expect(try members(store).count == 2)
        #expect(try Tool.run(store, "monmap", "--undo", "--yes").status == 0)
        #expect(try members(store).count == 1)
    }

    @Test func `An invalid change is rejected and changes nothing`() throws {
        let before = try contents()
        for (words, reason) in [
            (["--only", "b"], "the monitors are a"), (["--remove", "a"], "at least one must remain"),
            (["--add", "a=10.0.0.1"], "monitor 'a': it already exists"),
            (["--add", "b=[v2:127.0.0.1:7690]"], "already used by monitor 'a'"),
            (["--move", "a"], "expected NAME=ADDRESS"),
            (["--move", "a=0.0.0.0"], "cannot use the wildcard address 0.0.0.0"),
        ] {
            let result = try Program.run(Tool.path, [store, "monmap"] + words)
            #expect(result.status == 64)
            #expect(result.errorText.contains(reason), "\(result.errorText)")
        }
        #expect(try Tool.run(store, "monmap", "--move", "a=10.0.0.7", "--dry-run").status == 0)
        #expect(try contents() == before)
    }

    @Test func `The next steps keep removed monitors from starting at a reboot`() throws {
        try Tool.run(store, "monmap", "--add", "b=10.0.0.2", "--add", "c=10.0.0.3")
        let result = try Tool.run(store, "monmap", "--only", "a", "--yes")
        #expect(result.text.contains("systemctl disable --now ceph-mon@b ceph-mon@c"), "\(result.text)")
    }

    @Test(arguments: [
        ("cephadm", "systemctl start ceph-062ada58-4365-4029-9b20-10746b4db03b@mon.a"),
        ("rook", "patch configmap rook-ceph-mon-endpoints"), ("proxmox", "/etc/pve/ceph.conf"),
    ])
    func `The suggested next steps match the system that manages the monitors`(
        name: String, step: String
    ) throws {
        let result = try Tool.run(store, "monmap", "--move", "a=10.0.0.7", "--for", name)
        #expect(result.text.contains(step), "\(result.text)")
    }
}
