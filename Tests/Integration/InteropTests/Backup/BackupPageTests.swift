import Foundation
import TestSupport
import Testing

/// Runs every command of the backup page next to a running cluster of Ceph's monitors (see ``ManualHost``).
@Suite(
    .tier(.ceph),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: Program.installed("ceph-osd") != nil, "ceph-osd is not installed"),
    .enabled(if: NetworkLab.isPossible, "namespaces need root"))
struct BackupPageTests {
    @Test func `Every command runs as printed, and the drill leaves the cluster alone`() throws {
        let host = try ManualHost(pages: ["docs/operating/backup.md"])
        host.substitutions = [" /backup": " /run/backup", "/root/passphrase": "passphrase"]
        try host.shell(
            "monctl auth get-or-create client.nova mon 'allow r'; echo 'correct horse' > passphrase")
        try host.run("mkdir -p /backup")
        let time = try host.shell("date -u '+%F %T'; sleep 1").trimmingCharacters(in: .newlines)
        host.substitutions["yesterday 18:00"] = time
        try host.shell("monctl auth rm client.nova")
        for _ in 0..<2 { try host.run("mkdir -p /backup") }
        try host.run("ask status", prints: "osd: 1 osds")
        try host.run("monstore-tool /backup/monitors.backup undelete", prints: "auth client.nova")
        try host.run("undelete auth client.nova", prints: "ceph auth import")
        try host.run("auth ls", prints: "client.nova")

        try host.run("ceph auth get mon.")
        try host.run("systemctl enable")
        try host.shell("monstore-tool /var/lib/ceph-backup/monitors.backup check")
        try host.shell("grep ^ceph_backup_last_success /var/lib/prometheus/node-exporter/ceph-backup.prom")
        try host.run("monitors.backup snapshots", prints: "intact")
        try host.run("/etc/default/ceph-backup")
        try host.shell("systemctl enable --now ceph-backup.timer > output; grep 'encrypted snapshot' output")
        try host.run("--to /backup/encrypted.backup", prints: "encrypted snapshot")
        try host.run("ask osd tree", prints: "osd.0")
        try host.run("--to -")
        try host.shell("monstore-tool copy.backup check")

        let state = "monctl mon dump; monctl daemon mon.a mon_status | jq .name; ls /run/ceph /run/backup"
        let before = try host.shell(state)
        try host.run("unshare", prints: "clean", "quorum drill", "osd: 1 osds")
        #expect(try host.shell(state) == before)
        // The commands for Ceph's own backups need release 21, which this host lacks (see `MonitorBackupTests`).
        let ofRelease21 = [
            "ceph tell mon.ID backup", "ceph tell mon.ID backup_cleanup",
            "swift-ceph-mon -i ID --list-backups DIRECTORY",
            "swift-ceph-mon -i ID --restore-backup DIRECTORY --yes-i-really-mean-it",
        ]
        let mentioned = ["monctl backup", "ceph health detail", "chown -R"]
        #expect(Set(host.remaining.map(\.text)) == Set(ofRelease21 + mentioned))
    }
}
