import Foundation
import TestSupport
import Testing

/// The backups that a monitor writes from release 21 on, and their restore.
@Suite struct MonitorBackupTests {
    private let host: BareHost
    private var backups: String { "\(host.directory)/backups" }
    private var data: String { get throws { try host.value(of: "mon_data") } }

    init() throws {
        host = try BareHost()
        try host.installCeph("21.2.2")
    }

    private func create(engine: String = "rocksdb") throws {
        try host.monitor("--generate-keyring", host.harness.keyring)
        try host.monitor("--mkfs", "--mon-keyvaluedb", engine)
        try host.whileRunning {
            try set("mon_backup_path", to: backups)
            try set("mon_backup_min_avail", to: "0")
        }
    }

    private func set(_ option: String, to value: String) throws {
        try #require(try host.monctl("config", "set", "mon", option, value).status == 0)
    }

    private func exists(_ name: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(backups)/\(name)")
    }

    private func backUp(_ number: Int, greeting: String) throws {
        try #require(try host.monctl("config-key", "set", "greeting", greeting).status == 0)
        try #require(try host.monctl("tell", "mon.a", "backup").status == 0)
        try waitUntil("backup \(number) is written") { exists("keyring.\(number)") }
    }

    private func greeting() throws -> String {
        try host.whileRunning { try host.monctl("config-key", "get", "greeting").text }
    }

    @Test func `A restore brings back the chosen backup, and keeps the store that it replaces`() throws {
        try create()
        try host.whileRunning {
            try backUp(1, greeting: "first")
            try backUp(2, greeting: "second")
            let refusal = try host.result(of: ["--restore-backup", backups, "--yes-i-really-mean-it"])
            #expect(refusal.status != 0, "the monitor has the store open")
        }
        #expect(try Program.run(Program.built("monstore-tool"), [backups, "check"]).status == 0)
        #expect(try host.result(of: ["--list-backups", backups]).text.matches(of: /\n[12]\t/).count == 2)
        #expect(
            try host.result(of: ["--restore-backup", backups]).errorText.contains("--yes-i-really-mean-it"))
        let report = try host.monitor(
            "--restore-backup", backups, "--backup-version", "1", "--yes-i-really-mean-it")
        #expect(report.contains("store.db.before-restore-1"))
        try #require(try Program.run(Program.built("monstore-tool"), [data, "check"]).status == 0)
        #expect(try greeting().hasPrefix("first"))
        try FileManager.default.removeItem(atPath: data)
        try host.monitor("--restore-backup", backups, "--yes-i-really-mean-it")
        #expect(try greeting().hasPrefix("second"))
    }

    @Test func `The timers write backups, and a cleanup deletes old ones with their keyrings`() throws {
        try create()
        try host.whileRunning {
            for option in ["last", "hourly", "daily"] { try set("mon_backup_keep_\(option)", to: "0") }
            try set("mon_backup_interval", to: "1")
            try waitUntil("two backups are written") { exists("keyring.2") }
            try set("mon_backup_interval", to: "0")
            try set("mon_backup_cleanup_interval", to: "1")
            try waitUntil("the first backup is deleted") { !exists("meta/1") && !exists("keyring.1") }
        }
        #expect(try host.result(of: ["--list-backups", backups]).text.contains(/\n\d+\t/))
    }

    @Test func `The cleanup command deletes the backups that the options do not keep`() throws {
        try create()
        try host.whileRunning {
            for option in ["hourly", "daily"] { try set("mon_backup_keep_\(option)", to: "0") }
            try set("mon_backup_keep_last", to: "1")
            try backUp(1, greeting: "first")
            try backUp(2, greeting: "second")
            try #require(try host.monctl("tell", "mon.a", "backup_cleanup").status == 0)
            try waitUntil("the first backup is deleted") { !exists("meta/1") }
            #expect(exists("meta/2"))
        }
    }

    @Test func `A backup that fails is in the cluster's health`() throws {
        try create(engine: "leveldb")
        try host.whileRunning {
            try set("mon_backup_interval", to: "1")
            try waitUntil("health names the fix") {
                try host.monctl("health", "detail").text.contains("these backups need a RocksDB store")
            }
        }
    }
}
