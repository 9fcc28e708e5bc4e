import Foundation
import TestSupport
import Testing

/// Runs every command of the archive and recovery pages, in code blocks and in the text, against Ceph's monitors and an OSD.
///
/// `systemctl`, `snap`, `docker`, `kubectl` and `ssh` are recording stand-ins (see ``ManualHost``), so the test shows that the
/// programs which they start work, but not that those five accept the printed options.
@Suite(
    .tier(.all),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(
        if: ["ceph-osd", "zstd"].allSatisfy { Program.installed($0) != nil },
        "ceph-osd or zstd is not installed"),
    .enabled(if: NetworkLab.isPossible, "namespaces need root"))
struct ArchivePagesTests {
    /// Code spans that look like commands, but only name a command or a capability, or quote output.
    private static let names: Set = [
        "allow *", "ceph osd down", "cp -a", "mapbench archive", "monctl follow", "rados export",
        "rbd export",
        "entity osd.N exists but key does not match", "failed to fetch mon config",
        "keeping this store, and not joining",
        "not read", "perhaps on the other side", "unobserved FROM TO",
    ]
    /// The cluster of this test runs 16.2 without a manager, and so lacks these commands.
    private static let unavailable: Set = [
        "ceph osd pool stretch unset POOL RULE SIZE 1", "ceph osd purge N --force", "ceph pg stat",
    ]
    private static let archive = "/var/lib/ceph-archive"
    private static let query = "monstore-tool \(archive) ask"

    private let host: ManualHost

    init() throws {
        host = try ManualHost(pages: [
            "docs/operating/archive.md", "docs/operating/archive-watch.md",
            "docs/operating/monitors-are-dead.md", "docs/operating/split-histories.md",
        ])
        host.substitutions = [
            "/root/passphrase": "passphrase", "/tmp/maps": "/run/maps", "--at 2h": "--at 1s",
            "--osd-maps DIR…": "--osd-maps maps-0", "STORE…": "ceph-c",
            "--keyrings DIR…": "--keyrings /etc/ceph",
            "monstore-tool /usr/local/bin": "monstore-tool installed",
        ]
    }

    @Test func `Every command of the archive and recovery pages runs as printed`() throws {
        try host.wait(for: "monctl osd dump | grep '^osd.0 up'")
        try host.run("monctl doctor", prints: "mon.a")
        try host.run("ceph auth get mon.", prints: "[mon.]")
        try host.run("(umask 077; ceph auth get mon. -o")
        try encryptArchives()
        try startFollowers()
        try recordChanges()
        try servePages()
        try queryArchive()
        try stopCluster()
        try recoverManually()
        try continueWithSurvivor()
        try recoverFromCopies()
        try recoverFromOtherHosts()
        try recoverFromArchive()
        try finishRecovery()
        try letOSDIn()
        let skipped = host.remaining.filter { !Self.names.union(Self.unavailable).contains($0.text) }
        #expect(skipped.isEmpty, "this test does not run: \(skipped.map { "\($0.page): \($0.text)" })")
    }

    // MARK: archive.md and archive-watch.md

    private func waitForFirstCopy() throws { try host.wait(for: "ls \(Self.archive)/*.tail") }

    private func encryptArchives() throws {
        try host.shell("echo 'correct horse' > passphrase")
        try host.whileRunning("follow \(Self.archive) --archive-key", waitForFirstCopy)
        try host.run("ask osd tree --archive-key", prints: "osd.0")
        try host.shell("! \(Self.query) osd tree && rm -r \(Self.archive)")
        try host.run("openssl req")
        try host.whileRunning("--recipient operator.pem", waitForFirstCopy)
        try host.run("history --archive-key private.pem", prints: "osd.0")
        try host.shell("! \(Self.query) osd tree && rm -r \(Self.archive)")
    }

    private func startFollowers() throws {
        try host.run("docker run --detach")
        try host.wait(for: "monstore-tool /var/lib/docker/volumes/ceph-archive/_data/cluster ask osd tree")
        try host.shell("systemctl stop container; rm -r /var/lib/docker")
        let first = "follow \(Self.archive) --keyring"
        try host.whileRunning(first) { try host.wait(for: "test -s background.out") }
        let shown = try host.take(first).output.map { $0 + "\n" }.joined()
        let figures = /\d+ \([\d.]+ \w*B\)/
        #expect(
            try host.shell("cat background.out").replacing(figures, with: "")
                == shown.replacing(figures, with: ""))
    }

    /// Changes the cluster, and chooses a time at which `client.nova` and the pool `rbd` exist.
    private func recordChanges() throws {
        try host.run("systemctl enable --now ceph-archive")
        try host.shell(
            """
            monctl auth get-or-create client.nova mon 'allow rw' -o nova.keyring
            monctl -n client.nova -k nova.keyring osd pool create rbd 1
            monctl osd pool create cephfs.meta 1
            monctl osd pool create cephfs.bulk 1
            monctl config-key set recorded yes
            """)
        try host.wait(for: "\(Self.query) config-key get recorded")
        let time = try host.shell("sleep 1; date -u '+%F %T'; sleep 1").trimmingCharacters(in: .newlines)
        for printed in ["2026-12-22 14:05", "yesterday 18:00"] { host.substitutions[printed] = time }
        try host.shell("monctl auth rm client.nova; monctl osd set noout")
        try host.wait(for: "\(Self.query) osd dump | grep noout")
        try host.shell("systemctl stop ceph-archive")
    }

    private func servePages() throws {
        try host.shell("python3 \"$SCRIPTS/webhook.py\" > alerts 2> /dev/null &")
        try host.shell("(umask 077; echo http://127.0.0.1:8080/ceph > /etc/ceph/webhook-url)")
        try host.whileRunning("--webhook-file") {
            try host.wait(for: "test -s \(Self.archive)/alerts.json")
            try host.shell("monctl osd pool rm rbd rbd --yes-i-really-really-mean-it")
            try host.wait(for: #"grep '^/ceph .*"alert":"pool_removed".*"who":"client.admin"' alerts"#)
        }
        try host.whileRunning("follow \(Self.archive) --listen") {
            try host.expectPage("http://127.0.0.1:9289", toContain: "cephfs.meta")
            try host.expectPage("http://127.0.0.1:9289/metrics", toContain: "ceph_follow_monitor_answers 1")
        }
        try host.whileRunning("report --listen") {
            try host.expectPage("http://127.0.0.1:9289", toContain: "cephfs.meta")
        }
        try host.runStandIn("ssh -L")
    }

    private func queryArchive() throws {
        #expect(try host.run("ask --at '2026-12-22 14:05'", prints: "osd.0").hasPrefix("ID"))
        try host.run("auth ls", prints: "client.nova")
        try host.run("history --since 30d", prints: "client.nova", "rbd")
        try host.run("diff osdmap", prints: "noout")
        try host.run("report --html")
        #expect(try host.shell("cat page.html").contains("cephfs.meta"))
        try host.run("blame auth", prints: "client.admin", "ceph auth rm client.nova")
        let commands = try host.run("undelete auth", prints: "ceph auth import")
        try host.shell("\(commands)\nmonctl -n client.nova -k nova.keyring osd pool ls")
        try host.run("\(Self.archive) check", prints: "clean")
        try host.run("> segment.backup")
        #expect(try host.shell("monstore-tool segment.backup ask osd ls") == "0\n")
        #expect(try host.shell("grep fsid /etc/ceph/ceph.conf") == "fsid = " + host.run("ceph fsid"))
    }

    // MARK: monitors-are-dead.md

    private func stopCluster() throws {
        try host.run("--entrypoint cat")
        try host.shell("./installed --version; rm monstore-tool installed")
        let unit = "/var/lib/ceph/cluster/osd.1/unit.poststop"
        try host.shell("install -D /dev/null \(unit)")
        try host.run("for f in")
        try host.shell("test -e \(unit).kept; rm -r /var/lib/ceph/cluster")
        // Only the OSD and the monitors know this pool: it is not in the archive.
        try host.shell("monctl osd pool create newest 1")
        try host.wait(
            for:
                "monctl daemon osd.0 status | jq -e \"(.newest_map | tonumber) >= $(monctl osd dump -f json | jq .epoch)\""
        )
        for command in ["systemctl stop ceph.target", "snap stop", "scale deployment"] {
            try host.runStandIn(command)
        }
        try host.run("systemctl stop ceph-mon.target")
        try host.shell("cp -a /var/lib/ceph /run/stopped")
    }

    /// Puts back the host's store and OSD as they were after the outage.
    private func resetHost() throws {
        try host.shell("systemctl stop ceph-mon@a; rm -r /var/lib/ceph; cp -a /run/stopped /var/lib/ceph")
    }

    private func recoverManually() throws {
        try host.runStandIn("maintenance start")
        try host.run("--op update-mon-db")
        try host.shell("cp -a /var/lib/ceph/mon/ceph-a /run/hosts/*/ceph/mon/ceph-? .")
        try host.run("compare", prints: "ceph-a", "ceph-b", "ceph-c")
        host.substitutions["DATA_DIRECTORY"] = "ceph-b"
        try host.run("DATA_DIRECTORY summary", prints: "mon.b", "last write")
        try host.run("ceph-b check", prints: "clean")
        try host.run("ceph-b repair")
        try host.shell("rm -r ceph-a")
        try host.run("rescue --osd-maps")
        #expect(try host.shell("monstore-tool ceph-a ask osd pool ls").contains("newest"))

        try host.shell("rm -r /var/lib/ceph/mon/ceph-a/*")
        try host.run("rescue --old")
        #expect(try host.shell("monstore-tool /var/lib/ceph/mon/ceph-a ask osd pool ls").contains("newest"))
        try resetHost()
    }

    private func continueWithSurvivor() throws {
        let start = "systemctl start ceph-mon@a"
        try host.run("monmap --only a", prints: start)
        try host.shell(start)
        try expectRecoveredCluster()
        try host.shell(
            "mkdir /run/backup; monctl --keyring /var/lib/ceph/mon/ceph-a/keyring backup --to /run/backup/monitors.backup"
        )
        host.substitutions["/backup/"] = "/run/backup/"
        for command in ["monitors.backup --into", "--members a=10.0.0.1"] {
            try resetHost()
            try host.shell("rm -r /var/lib/ceph/mon/ceph-a")
            try host.run(command, typing: "y", prints: "mon.a has a quorum")
        }
        try resetHost()
    }

    private func recoverFromCopies() throws {
        host.substitutions["/copies/"] = "/run/stopped/mon/"
        host.substitutions["ADDRESS"] = "10.0.0.1"
        try host.shell("rm -r /var/lib/ceph/mon/ceph-a /etc/ceph/ceph.client.admin.keyring")
        try host.run("/copies/ceph-a", typing: "y")
        try host.run("auth get client.admin")
        try expectRecoveredCluster()
        try resetHost()
    }

    private func expectRecoveredCluster() throws {
        #expect(try host.shell("monctl osd pool ls") == "cephfs.meta\ncephfs.bulk\nnewest\n")
        #expect(try host.shell("monctl config-key get recorded").hasPrefix("yes"))
    }

    private func recoverFromOtherHosts() throws {
        let checksums = "monstore-tool /var/lib/ceph/mon/ceph-a list-crc"
        let before = try host.shell(checksums)
        try host.run("recover --dry-run", prints: "mon.a", "/var/lib/ceph/mon/ceph-a")
        #expect(try host.shell(checksums) == before)
        #expect(
            try host.shell("monstore-tool recover --yes --no-start > /dev/null 2>&1; \(checksums)") != before)
        try host.run("recover --undo")
        #expect(try host.shell(checksums) == before)

        try host.run("recover --hosts", typing: "y", prints: "host-b", "host-c", "mon.a has a quorum")
        try expectRecoveredCluster()
        try resetHost()

        let gather = try host.take("gather host-b.tar").text
        for name in ["host-b", "host-c"] {
            try host.shell("ssh \(name) '\(gather.replacing("host-b", with: name))'")
        }
        try host.shell("rm -r /var/lib/ceph/mon/ceph-a/store.db")
        try host.run("recover host-b.tar", typing: "y", prints: ".tar:/", "mon.a has a quorum")
        try expectRecoveredCluster()
        try resetHost()
    }

    private func recoverFromArchive() throws {
        try host.shell("rm -r /var/lib/ceph/mon/ceph-a/store.db")
        try host.run("recover \(Self.archive)", typing: "y", prints: Self.archive, "mon.a has a quorum")
        try expectRecoveredCluster()
        // The follower starts a new segment, and extracts the events of the old one.
        try host.run("systemctl enable --now ceph-archive")
        try host.wait(for: "ls \(Self.archive)/*.events")
        try host.run(".events | grep", prints: "client.nova")
    }

    private func finishRecovery() throws {
        try host.run("ceph -s", prints: "quorum a")
        try host.run("ceph fs new")
        try host.run("ceph fs set")
        #expect(try host.shell("monctl fs ls").contains("name: fs1"))
        let dump = try host.run("ceph osd dump")
        let uuid = String(try #require(dump.firstMatch(of: /\nosd\.0 .* ([0-9a-f-]{36})\n/)).1)
        host.substitutions["UUID"] = uuid
        try host.run("ceph config-key set")
        #expect(try host.shell("monctl config-key get dm-crypt/osd/\(uuid)/luks").hasPrefix("lost"))
    }

    /// Treats osd.0 as an OSD that was kept out, and whose side is unknown.
    private func letOSDIn() throws {
        for name in ["osd/ceph-", "ceph-osd@", "osd.", "osd find "] {
            host.substitutions[name + "1"] = name + "0"
        }
        host.substitutions["osd.N"] = "osd.0"
        let own = try host.run("--op get-osdmap")
        let epoch = try #require(own.firstMatch(of: /(?m)^epoch (\d+)$/)).1
        let time = try #require(own.firstMatch(of: /(?m)^modified (\S+)$/)).1
        let uuid = try #require(own.split(separator: "\n").first)
        host.substitutions["EPOCH"] = String(epoch)
        try host.run("ceph osd find", prints: String(uuid), String(time))

        try host.run("ceph osd set noout")
        try host.run("ceph osd unset noout")
        try host.run("ceph auth add")
        try host.wait(for: "monctl osd dump -f json | jq -e '.osds[0].up_from > \(epoch)'")
        try host.run("ceph auth rm osd.N")
        try host.shell("! monctl auth get osd.0")
    }
}
