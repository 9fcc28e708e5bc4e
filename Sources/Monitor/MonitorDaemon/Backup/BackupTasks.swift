import CephCommon
import CephEncoding
import DatabaseReader
import MonitorStore
import SystemSupport
import ToolAdvice

/// `--list-backups` and `--restore-backup`.
enum BackupTasks {
    static func list(_ directory: String) throws {
        let lists = try lists(in: directory)
        Terminal.print("list backup from location '\(directory)'\n")
        Terminal.print(lists.isEmpty ? "no backups found at '\(directory)'" : "ID:\tTime:\t\t\t\tSize:")
        for list in lists {
            do {
                let backup = try RocksDBBackup(list)
                Terminal.print(
                    "\(backup.number)\t\(UTime(seconds: backup.seconds))\t\(CephUnits.bytes(backup.size))")
            } catch {
                Terminal.note("warning: \(error)")
            }
        }
    }

    /// Unlike ceph-mon, this keeps the old store and keyring, and refuses while the monitor runs.
    static func restore(from directory: String, _ configuration: DaemonConfiguration) throws {
        let target = configuration.dataDirectory
        let backup = try chosen(configuration.commandLine.backupVersion, in: directory)
        let summary = "backup \(backup.number) of \(UTime(seconds: backup.seconds))"
        guard configuration.commandLine.reallyMeanIt else {
            throw UsageError(
                "--restore-backup replaces the store in \(target) with \(summary); add --yes-i-really-mean-it to proceed"
            )
        }
        try backup.verify()
        let keyring = try FileSystem.exists(backup.keyring) ? FileSystem.contents(of: backup.keyring) : nil
        defer { Files.giveToOwner(ofDirectory: target) }
        try replaceStore(in: target, with: backup)
        if let keyring { try replaceKeyring(in: target, with: keyring) }
        if !FileSystem.exists("\(target)/keyring") {
            Terminal.note(
                "warning: the backup has no keyring; copy the one of another monitor to \(target)/keyring")
        }
        Terminal.print("successfully restored \(summary) to \(target)")
        Terminal.note(
            "if the OSDs have newer maps, do not start ceph-mon on this store; '\(ToolCommand.recover)' adds those maps"
        )
    }

    private static func lists(in directory: String) throws -> [String] {
        guard try !FileSystem.names(in: directory).isEmpty else { return [] }
        guard RocksDBBackup.isBackup(directory) else {
            throw UsageError(
                "\(directory) is not a directory of backups; give the one that mon_backup_path names")
        }
        return try RocksDBBackup.lists(in: directory)
    }

    private static func chosen(_ number: UInt32?, in directory: String) throws -> RocksDBBackup {
        let lists = try lists(in: directory)
        let list = number.map { number in lists.first { $0.hasSuffix("/\(number)") } } ?? lists.first
        guard let list else {
            let name = number.map { "backup \($0)" } ?? "backups"
            throw UsageError("\(directory) has no \(name); --list-backups shows what it has")
        }
        return try RocksDBBackup(list)
    }

    private static func replaceStore(in target: String, with backup: RocksDBBackup) throws {
        try MonitorDirectory.refuseDanglingLink(in: target)
        guard FileSystem.exists("\(target)/store.db") else {
            try MonitorDataDirectory.makeDirectory(target)
            try MonitorDataDirectory.write("\(StoreEngine.rocksdb.rawValue)\n", to: "\(target)/kv_backend")
            return try backup.restore(to: "\(target)/store.db")
        }
        let exchange = try StoreExchange(MonitorDirectory(path: target), by: .rocksdb, reason: "restore")
        try backup.restore(to: exchange.newDatabase)
        try exchange.run()
        Terminal.note("the old store is kept in \(exchange.oldDatabase)")
    }

    private static func replaceKeyring(in target: String, with keyring: [UInt8]) throws {
        let path = "\(target)/keyring"
        if let old = FileSystem.contents(ofRegularFile: path), old != keyring {
            let kept =
                (1...).lazy.map { "\(path).before-restore-\($0)" }.first { !FileSystem.exists($0) } ?? path
            try MonitorDataDirectory.write(old, to: kept)
            Terminal.note("the old keyring is kept in \(kept)")
        }
        try MonitorDataDirectory.write(keyring, to: path)
    }
}
