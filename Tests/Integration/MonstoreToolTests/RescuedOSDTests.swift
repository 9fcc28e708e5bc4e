import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore
import TestSupport
import Testing

/// `rescue` and `recover` with OSDs that have seen different maps.
@Suite(.tier(.slow)) struct RescuedOSDTests {
    private let staged: StagedOSDs
    private var directory: TemporaryDirectory { staged.directory }
    private var old: String { staged.old }

    init() throws { staged = try StagedOSDs() }

    private func run(_ arguments: String...) throws -> ProgramResult { try staged.run(arguments) }
    private func makeOSD(_ number: Int, epoch: Int, in place: String = "osd") throws -> String {
        try staged.makeOSD(number, epoch: epoch, in: place)
    }
    private func truncate(_ store: String, to epoch: Int) throws { try staged.truncate(store, to: epoch) }
    private func epoch(_ store: String) throws -> String? { try staged.epoch(store) }

    @Test func `The newest maps are used, whatever the order of the OSDs`() throws {
        try truncate(old, to: 12)
        let osds = [try makeOSD(0, epoch: 15), try makeOSD(1, epoch: 20)]
        for (name, order) in [("x", osds), ("y", osds.reversed())] {
            let new = "\(directory.path)/ceph-\(name)"
            let result = try run(
                new, "rescue", "--old", old, "--members", "\(name)=127.0.0.1", "--osd-maps", order[0],
                order[1])
            #expect(result.status == 0, "\(result.errorText)")
            #expect(try epoch(new) == "20", "\(result.text)")
            #expect(!result.text.contains(/WARNING: the maps of osd\.[01]/))
        }
    }

    @Test func `Maps from several hosts are used, even if their directories have the same name`() throws {
        for (host, epoch) in [("b", 20), ("c", 15)] {
            let osd = try makeOSD(epoch, epoch: epoch)
            try FileManager.default.createDirectory(
                atPath: "\(directory.path)/host-\(host)", withIntermediateDirectories: true)
            try FileManager.default.moveItem(
                atPath: "\(osd)/maps", toPath: "\(directory.path)/host-\(host)/maps")
        }
        try truncate(old, to: 12)
        let plan = try run(
            "recover", "--root", "\(directory.path)/nowhere", "--into", "\(directory.path)/ceph-a",
            "--dry-run",
            old,
            "\(directory.path)/host-b", "\(directory.path)/host-c")
        #expect(plan.status == 0, "\(plan.errorText)")
        #expect(plan.text.contains("epochs 1 to 20"), "\(plan.text)")
    }

    @Test func `OSDs of another cluster are a side of their own`() throws {
        let osds = [try makeOSD(0, epoch: 20), try makeOSD(1, epoch: 20)]
        try FileManager.default.removeItem(atPath: "\(osds[1])/maps")
        let maps = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "osd/ceph-1/maps")
        try Tool.run(maps, "get", "osdmap", "--out", "\(osds[1])/newest")
        let words = ["\(directory.path)/ceph-a", "rescue", "--dry-run", "--old", old, "--osd-maps"] + osds
        let stopped = try staged.run(words)
        #expect(stopped.status == 1)
        #expect(stopped.text.contains("--side=osd.1@9e46f91c"), "\(stopped.text)\(stopped.errorText)")
        let chosen = try staged.run(words + ["--side", old])
        #expect(
            chosen.text.contains("leaving out local OSDs of 9e46f91c"), "\(chosen.text)\(chosen.errorText)")
    }

    /// An OSD whose newest map, of epoch 18, belongs to another history.
    private func makeRivalOSD(_ number: Int, in place: String = "osd") throws -> String {
        let osd = try makeOSD(number, epoch: 18, in: place)
        let file = URL(filePath: "\(osd)/newest")
        var rival = try OSDMap.decode(from: .init(bytes: Data(contentsOf: file)))
        rival.modified = UTime(seconds: rival.modified.seconds + 60)
        try Data(rival.encodedWithCRC(features: rival.encodingFeatures).bytes.readableBytesView).write(
            to: file)
        try Tool.run("\(osd)/maps", "set", "osdmap", "full_18", "in", file.path, "--no-undo")
        return osd
    }

    @Test func `An OSD's newest map shows a split, even if its other maps cannot be gathered`() throws {
        let osd = try makeRivalOSD(1, in: "host/var/lib/ceph/osd")
        try staged.install(
            "ceph-objectstore-tool",
            "#!/bin/bash\n[[ $* == *get-osdmap* ]] && cp '\(osd)/newest' \"${@: -1}\"\n")
        let bundle = "\(directory.path)/host.tar"
        let gathered = try run("gather", "--root", "\(directory.path)/host", bundle)
        #expect(gathered.status == 0, "\(gathered.errorText)")
        let plan = try run(
            "recover", "--root", "\(directory.path)/nowhere", "--into", "\(directory.path)/ceph-a",
            "--dry-run", old, bundle)
        #expect(plan.status == 1 && plan.text.contains("osd.1: osdmap e18"), "\(plan.text)\(plan.errorText)")
    }

    @Test func `An OSD that has changed sides does not join two histories`() throws {
        let osds = [try makeOSD(0, epoch: 20), try makeRivalOSD(1)]
        try Tool.run("\(osds[0])/maps", "set", "osdmap", "full_18", "in", "\(osds[1])/newest", "--no-undo")
        try Tool.run("\(osds[0])/maps", "rm", "osdmap", "19", "--no-undo")
        let words =
            ["\(directory.path)/ceph-a", "rescue", "--dry-run", "--members", "a=127.0.0.1", "--osd-maps"]
            + osds
        let stopped = try staged.run(words)
        #expect(stopped.status == 1 && stopped.text.contains("keeps out: osd.0"), "\(stopped.text)")
        let plan = try staged.run(words + ["--side", "osd.1@062ada58"])
        #expect(plan.text.contains("epochs 1 to 18"), "\(plan.text)\(plan.errorText)")
    }

    @Test func `Full maps without incrementals are no split, and the newest is used`() throws {
        try truncate(old, to: 12)
        let osd = try makeOSD(0, epoch: 20)
        for epoch in ["19", "20"] { try Tool.run("\(osd)/maps", "rm", "osdmap", epoch, "--no-undo") }
        for (name, maps) in [("local", osd), ("collected", "\(osd)/maps")] {
            let new = "\(directory.path)/\(name)"
            let result = try run(new, "rescue", "--old", old, "--members", "a", "--osd-maps", maps)
            #expect(result.status == 0, "\(result.text)\(result.errorText)")
            #expect(try epoch(new) == "20", "\(result.text)")
        }
    }

    @Test func `OSDs of two histories on one host keep their own epochs`() throws {
        let osds = [try makeRivalOSD(0), try makeOSD(1, epoch: 20)]
        let words = [
            "\(directory.path)/ceph-a", "rescue", "--dry-run", "--members", "a=127.0.0.1", "--osd-maps",
        ]
        let plan = try staged.run(words + osds + ["--side", "osd.0@062ada58"])
        #expect(plan.text.contains("epochs 1 to 18"), "\(plan.text)\(plan.errorText)")
        #expect(plan.text.contains("osd.1, on the other side"), "\(plan.text)")
    }

    @Test func `A dead OSD is reported, and the maps of the other OSDs are still used`() throws {
        let osds = [try makeOSD(0, epoch: 15), try makeOSD(1, epoch: 20)]
        try FileManager.default.removeItem(atPath: "\(osds[0])/maps")
        let result = try run(
            "\(directory.path)/ceph-a", "rescue", "--dry-run", "--old", old, "--osd-maps", osds[0], osds[1])
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.text.contains("cannot read the maps of osd.0"), "\(result.text)")
    }

    @Test func `recover continues if the only local OSD is dead, but not by default`() throws {
        let osd = try makeOSD(0, epoch: 20, in: "host/var/lib/ceph/osd")
        try FileManager.default.removeItem(atPath: "\(osd)/maps")
        let new = "\(directory.path)/ceph-a"
        let words = [
            "recover", old, "--root", "\(directory.path)/host", "--into", new, "--yes", "--no-start",
        ]
        #expect(try staged.run(words).errorText.contains("--without-newer-maps"))
        let result = try staged.run(words + ["--without-newer-maps"])
        #expect(result.text.contains("cannot read the maps of osd.0"), "\(result.text)\(result.errorText)")
        #expect(try epoch(new) == "20")
    }

    @Test func `recover finds a host's store and OSDs, and undo restores the old store`() throws {
        let root = "\(directory.path)/host/var/lib/ceph"
        try FileManager.default.createDirectory(atPath: "\(root)/mon", withIntermediateDirectories: true)
        let store = try SmallStore.copy(in: directory, as: "host/var/lib/ceph/mon/ceph-a")
        try truncate(store, to: 12)
        try "kept".write(toFile: "\(store)/unit.run", atomically: true, encoding: .utf8)
        for osd in 0..<3 { _ = try makeOSD(osd, epoch: 18 + osd, in: "host/var/lib/ceph/osd") }
        let plan = try run("recover", "--root", "\(directory.path)/host", "--dry-run")
        #expect(plan.status == 0, "\(plan.errorText)")
        #expect(plan.text.contains("epochs 1 to 20") && plan.text.contains("nothing changed"), "\(plan.text)")
        #expect(try epoch(store) == "12")

        let silent = try run("recover", "--root", "\(directory.path)/host")
        #expect(silent.status == 1 && silent.errorText.contains("--yes"), "\(silent.errorText)")
        #expect(try epoch(store) == "12")

        let result = try run("recover", "--root", "\(directory.path)/host", "--yes", "--no-start")
        #expect(result.status == 0, "\(result.errorText)")
        #expect(try epoch(store) == "20")
        #expect(FileManager.default.fileExists(atPath: "\(store)/unit.run"))
        let undone = try run("recover", "--root", "\(directory.path)/host", "--undo")
        #expect(undone.status == 0, "\(undone.errorText)")
        #expect(try epoch(store) == "12")
    }

    @Test func `Ceph's tool runs through cephadm if the host does not have it`() throws {
        let fsid = "062ada58-4365-4029-9b20-10746b4db03b"
        let osd = "\(directory.path)/\(fsid)/osd.1"
        try FileManager.default.createDirectory(
            atPath: "\(directory.path)/\(fsid)", withIntermediateDirectories: true)
        try FileManager.default.moveItem(atPath: makeOSD(1, epoch: 20), toPath: osd)
        // As in a real container, the OSD's directory has a different path, and the mounted directory keeps
        // its path.
        let program = """
            #!/bin/bash
            export PATH=/usr/bin:/bin
            while [[ $1 != -- ]]; do
              case $1 in
                --data-dir) top=$2 ;; --fsid) fsid=$2 ;; --name) name=$2 ;; --mount) mounted=$2 ;;
              esac
              shift
            done
            [[ $mounted == "${mounted%%:*}:${mounted%%:*}" && " $* " == *" ${mounted%%:*}/"* ]] || exit 9
            words=("${@:3}")
            for i in "${!words[@]}"; do
              [[ ${words[i]} != "/var/lib/ceph/osd/ceph-${name#osd.}" ]] || words[i]=$top/$fsid/$name
            done
            exec "${0%/*}/../bin/ceph-objectstore-tool" "${words[@]}"
            """
        let path = "\(directory.path)/host/cephadm"
        try FileManager.default.createDirectory(
            atPath: "\(directory.path)/host", withIntermediateDirectories: true)
        try program.write(toFile: path, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
        try truncate(old, to: 12)
        let plan = try Program.run(
            Tool.path,
            [
                "recover", "--root", "\(directory.path)/nowhere", "--into", "\(directory.path)/ceph-a",
                "--dry-run",
                old, osd,
            ], environment: ["PATH": "\(directory.path)/host"], limit: 60)
        #expect(plan.status == 0, "\(plan.errorText)")
        #expect(plan.text.contains("epochs 1 to 20"), "\(plan.text) \(plan.errorText)")
    }

    @Test func `The steps that keep encrypted disks open come before a stop that would close them`() throws {
        let osd = try makeOSD(1, epoch: 20, in: "host/var/lib/ceph/osd")
        // A running OSD holds this lock.
        let lock = open("\(osd)/fsid", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        defer { close(lock) }
        var whole = flock()
        whole.l_type = Int16(F_WRLCK)
        #expect(fcntl(lock, F_SETLK, &whole) == 0)
        let words = [
            "--root", "\(directory.path)/host", "--into", "\(directory.path)/a", "--for", "cephadm", old,
        ]
        let plain = try Program.run(Tool.path, ["recover"] + words)
        #expect(plain.status == 75 && plain.errorText.contains("run: systemctl stop"), "\(plain.errorText)")
        try "".write(toFile: "\(osd)/lockbox.keyring", atomically: true, encoding: .utf8)
        let encrypted = try Program.run(Tool.path, ["recover"] + words)
        #expect(encrypted.status == 75)
        #expect(
            encrypted.errorText.contains("mv $f $f.kept; done; systemctl stop"), "\(encrypted.errorText)")
    }

    @Test func `Reducing the monmap to one monitor first reports the age of its store`() throws {
        let others = try Tool.run(old, "monmap", "--add", "b=127.0.0.1:1", "--add", "c=127.0.0.1:2")
        #expect(others.status == 0 && !others.text.contains("the last change"), "\(others.errorText)")
        // Only this store knows about b and c, so they cannot have committed anything.
        #expect(try Tool.run(old, "monmap", "--only", "a", "--dry-run").text.hasPrefix("mon.a"))
        // After this change, b and c could have committed.
        try Tool.run(old, "set", "mon_config_key", "later", "ver", "1", "--no-undo")
        // No local OSD shows that the store is outdated, so a script may continue.
        let alone = try Tool.run(old, "monmap", "--only", "a")
        #expect(alone.status == 0, "\(alone.errorText)")
        #expect(alone.text.hasPrefix("last change in this store: 2026-11-21T09:21:"), "\(alone.text)")
        #expect(alone.text.contains("monstore-tool recover"))
    }

    @Test func `compare and summary work on badly corrupt stores`() throws {
        let empty = "\(directory.path)/empty"
        try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: true)
        let result = try Tool.run(old, "compare", empty)
        #expect(result.status == 0 && result.errorText.contains("skipped: \(empty)"), "\(result.errorText)")
        #expect(try Tool.run(empty, "compare").status == 66)

        let ruin = try directory.copy(of: "\(Fixtures.directory)/stores/small-reef", as: "ruin")
        try FileManager.default.removeItem(atPath: "\(ruin)/store.db/000008.sst")
        for command in [["summary"], ["report", "--html", "\(directory.path)/page.html"]] {
            let found = try Program.run(Tool.path, [ruin] + command)
            #expect(found.status == 0, "\(found.errorText)")
            #expect(
                found.errorText.contains("000008.sst: no such file") && found.errorText.contains("check"),
                "\(found.errorText)")
        }
    }
}
