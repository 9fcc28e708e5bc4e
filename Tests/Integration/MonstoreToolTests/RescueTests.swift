import Foundation
import TestSupport
import Testing

/// Tests `rescue`, which builds a store from OSD maps and the remains of old stores, and also `compare` and
/// `summary`.
@Suite struct RescueTests {
    private let directory: TemporaryDirectory
    private let old: String
    private let new: String

    init() throws {
        directory = try TemporaryDirectory()
        old = try SmallStore.copy(in: directory, as: "old")
        new = "\(directory.path)/ceph-a"
    }

    /// Creates a store with only OSD maps, as `ceph-objectstore-tool --op update-mon-db` collects them.
    private func collectedMaps() throws -> String {
        let maps = try SmallStore.copy(in: directory, as: "maps")
        let prefixes = Set(
            try Tool.run(maps, "list").text.split(separator: "\n").map { $0.prefix { $0 != "\t" } })
        for prefix in prefixes where prefix != "osdmap" {
            try Tool.run(maps, "rm-prefix", String(prefix), "--no-undo")
        }
        return maps
    }

    @Test func `Everything from an intact old store is in the new store`() throws {
        let result = try Tool.run(new, "rescue", "--old", old)
        #expect(result.status == 0, "\(result.errorText)")
        for question in [
            ["auth", "ls"], ["config", "dump"], ["config-key", "dump"], ["fs", "ls"], ["osd", "dump"],
        ] {
            let answers = try [old, new].map {
                try Program.run(Tool.path, [$0, "ask"] + question + ["-f", "json"])
            }
            #expect(answers[0].status == 0)
            #expect(answers[0].output == answers[1].output, "\(question)")
        }
        let check = try Tool.run(new, "check")
        #expect(!check.text.contains("ERROR"), "\(check.text)")
    }

    @Test func `A rescue from OSDs alone lists each missing item with its remedy`() throws {
        let keyring = "\(directory.path)/keyring"
        try "[mds.m]\nkey = AQBTsyBqxWpRBRAA1qp6lDLyh2Yo0xkFX1Q3uw==\n"
            .write(toFile: keyring, atomically: true, encoding: .utf8)
        let maps = try collectedMaps()
        let result = try Tool.run(
            new, "rescue", "--osd-maps", maps, "--keyrings", keyring, "--members", "a=127.0.0.1")
        #expect(result.status == 0, "\(result.errorText)")
        for loss in [
            "the disk keys of encrypted OSDs", "the configuration", "the keys of osd.0",
            "the capabilities of mds.m", "auth_allow_insecure_global_id_reclaim false",
            "restart every client",
            "the cluster log", "client.admin, so it has a new key",
        ] { #expect(result.text.contains(loss), "\(loss) in \(result.text)") }
        #expect(try Tool.run(new, "ask", "auth", "get", "mds.m").text.contains("profile mds"))
        // The cephadm module does not load unless this is a date.
        let monMap = try Tool.run(new, "ask", "mon", "dump").text
        #expect(monMap.contains("last_changed 20"), "\(monMap)")
        let keys = try FileManager.default.attributesOfItem(atPath: "\(new)/ceph.client.admin.keyring")
        #expect(keys[.posixPermissions] as? Int == 0o600)
        let check = try Tool.run(new, "check")
        #expect(check.text.contains("clean") && !check.text.contains("ERROR"), "\(check.text)")
    }

    @Test func `Only a rescue without an old store has the steps that set cephadm up again`() throws {
        let steps = [
            "every other host that had a monitor", "ceph orch pause", "ceph orch host add",
            "ceph orch resume",
        ]
        let fromOSDs = try Tool.run(
            new, "rescue", "--osd-maps", try collectedMaps(), "--members", "a=127.0.0.1", "--for", "cephadm")
        let positions = try steps.map {
            try #require(fromOSDs.text.range(of: $0), "\(fromOSDs.text)").lowerBound
        }
        #expect(positions == positions.sorted())
        let fromStore = try Tool.run("\(directory.path)/mon.a", "rescue", "--old", old, "--for", "cephadm")
        #expect(fromStore.text.contains("ceph orch apply mon"), "\(fromStore.errorText)")
        #expect(!steps.contains(where: fromStore.text.contains), "\(fromStore.text)")
    }

    @Test func `The health checks of the lost monitors are not recovered`() throws {
        try #require(try Tool.run(old, "exists", "health", "osdmap").status == 0)
        try #require(try Tool.run(new, "rescue", "--old", old).status == 0)
        #expect(try Tool.run(new, "exists", "health", "osdmap").status == 1)
        #expect(try Tool.run(new, "exists", "health", "mutes").status == 0)
    }

    @Test func `A non-empty target directory is left unchanged`() throws {
        let result = try Tool.run(old, "rescue", "--old", old)
        #expect(result.status == 64)
        #expect(result.errorText.contains("is not empty"))
        let unknown = try Tool.run("\(directory.path)/ceph-x", "rescue", "--old", old)
        #expect(unknown.errorText.contains("--members x=ADDRESS"), "\(unknown.errorText)")
        #expect(try Tool.run(new, "rescue", "--old", old, "--dry-run").status == 0)
        #expect(!FileManager.default.fileExists(atPath: new))
    }

    @Test func `compare names the newest store, and the reason`() throws {
        let newer = try SmallStore.copy(in: directory, as: "newer")
        try Tool.run(old, "set", "paxos", "last_committed", "ver", "58", "--no-undo")
        let result = try Tool.run(old, "compare", newer)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.text.contains("start from \(newer): "), "\(result.text)")
        #expect(result.text.contains("members: a 127.0.0.1 (monmap 2)"))
    }

    /// Returns a store whose monmap lacks the fixture's mon.a, and which has one commit less than the fixture.
    /// - Parameter hasRun: whether its last commit is one that the fixture lacks.
    private func makeSurvivor(hasRun: Bool = true) throws -> String {
        let survivor = try SmallStore.copy(in: directory, as: "ceph-b")
        try Tool.run(survivor, "monmap", "--add", "b=127.0.0.2", "--remove", "a")
        try Tool.run(survivor, "set", "paxos", "last_committed", "ver", "58", "--no-undo")
        try Tool.run(old, "set", "mon_config_key", "stray", "ver", "1", "--no-undo")
        if hasRun { try Tool.run(survivor, "set", "paxos", "58", "ver", "1", "--no-undo") }
        return survivor
    }

    @Test func `compare prefers neither side of a split, and shows what each history has`() throws {
        let text = try Tool.run(old, "compare", try makeSurvivor()).text
        #expect(!text.contains("start from"), "\(text)")
        #expect(text.contains("only in \(old): config-key stray\n"), "\(text)")
    }

    @Test func `a rescue refuses to mix a survivor with a retired monitor that went on committing`() throws {
        let result = try Tool.run("\(directory.path)/mon.b", "rescue", "--old", old, try makeSurvivor())
        #expect(result.status != 0)
        #expect(result.text.contains("only on this side: config-key stray"), "\(result.text)")
    }

    @Test func `two monmaps of one epoch show a split that the trimmed logs no longer show`() throws {
        let survivor = try makeSurvivor()
        try Tool.run(old, "monmap", "--add", "c=127.0.0.3", "--yes")
        try Tool.run(old, "rm", "paxos", "58", "--no-undo")
        #expect(try Tool.run(old, "compare", survivor).text.contains("may have run apart"))
        #expect(try Tool.run("\(directory.path)/mon.b", "rescue", "--old", old, survivor).status != 0)
    }

    @Test func `the operator chooses between a recovered store and one that turns up afterwards`() throws {
        let first = "\(directory.path)/mon.b"
        try #require(try Tool.run(first, "rescue", "--old", old, "--members", "b=127.0.0.2").status == 0)
        try Tool.run(old, "set", "mon_config_key", "later", "ver", "1", "--no-undo")
        let stopped = try Tool.run(new, "rescue", "--old", old, first, "--yes")
        #expect(stopped.status == 1)
        let commands = stopped.text.matches(of: /to recover from it: (.*)/).map { String($0.1) }
        #expect(commands.count == 2)
        // The recovered store does not know the address of mon.a, so its command must name it.
        for command in commands {
            #expect(try Program.run("sh", ["-c", command]).status == 0, "\(command)")
            try FileManager.default.removeItem(atPath: new)
        }
    }

    @Test func `a recovered store is not preferred to one that has lost an item since`() throws {
        try Tool.run(old, "set", "mon_config_key", "revoked", "ver", "1", "--no-undo")
        try #require(try Tool.run(new, "rescue", "--old", old).status == 0)
        #expect(try Tool.run(new, "compare", old).text.contains("start from \(new)"))
        try Tool.run(old, "rm", "mon_config_key", "revoked", "--no-undo")
        #expect(try !Tool.run(new, "compare", old).text.contains("start from"))
    }

    @Test func `an equal last commit does not hide an earlier difference`() throws {
        let survivor = try makeSurvivor(hasRun: false)
        try Tool.run(survivor, "set", "paxos", "57", "ver", "1", "--no-undo")
        #expect(try Tool.run(old, "compare", survivor).text.contains("different histories"))
    }

    @Test func `a store that has lost a service is no rival of its own backup`() throws {
        let repaired = try makeSurvivor(hasRun: false)
        try Tool.run(repaired, "set", "paxos", "last_committed", "ver", "900", "--no-undo")
        try Tool.run(repaired, "rm", "paxos", "59", "--no-undo")
        try Tool.run(repaired, "rm-prefix", "auth", "--no-undo")
        let result = try Tool.run("\(directory.path)/mon.b", "rescue", "--old", old, repaired)
        #expect(result.status == 0, "\(result.errorText)")
    }

    @Test func `an edit alone does not outrank a store with the same commits`() throws {
        let edited = try SmallStore.copy(in: directory, as: "ceph-b")
        try Tool.run(edited, "monmap", "--add", "b=127.0.0.2", "--remove", "a", "--yes")
        #expect(try Tool.run(old, "compare", edited).text.contains("start from \(old)"))
    }

    @Test func `an edited monmap that has never run retires nobody`() throws {
        let (stale, new) = (try makeSurvivor(hasRun: false), "\(directory.path)/mon.b")
        #expect(try Tool.run(old, "compare", stale).text.contains("start from \(old)"))
        let result = try Tool.run(new, "rescue", "--old", old, stale)
        #expect(result.status == 0, "\(result.errorText)")
        #expect(try Tool.run(new, "list", "mon_config_key").text.contains("stray"))
    }

    @Test func `summary names the store's monitor, and explains dead space`() throws {
        let text = try Tool.run(old, "summary").text
        #expect(text.contains("cluster    062ada58-4365-4029-9b20-10746b4db03b, pacific"))
        #expect(text.contains("Paxos version 59"))
        #expect(!text.contains("is reclaimable"))
        let options = ["--num-keys", "100", "--size", "100000", "--ntrans", "2", "--seed", "1", "--no-undo"]
        #expect(try Program.run(Tool.path, [old, "random-gen"] + options).status == 0)
        for prefix in ["a", "b"] { #expect(try Tool.run(old, "rm-prefix", prefix, "--no-undo").status == 0) }
        #expect(try Tool.run(old, "summary").text.contains("is reclaimable: overwritten and deleted"))
        #expect(try Tool.run(old, "compact").status == 0)
        #expect(!(try Tool.run(old, "summary").text.contains("is reclaimable")))
    }
}
