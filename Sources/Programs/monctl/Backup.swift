import ArgumentParser
import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import ClusterClient
import Glibc
import Messenger
import MonitorStore
import SystemSupport

/// `monctl backup`
struct Backup: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup", abstract: "Writes a snapshot of the monitor store of a running cluster.",
        discussion: """
            Requires the mon. key (--keyring /var/lib/ceph/mon/ceph-NAME/keyring). A snapshot contains every key of the \
            cluster, so keep it safe. FILE is always the newest snapshot, and earlier ones are kept next to it as FILE.TIME.

              monstore-tool FILE ask --at 'yesterday 18:00' osd tree
              monstore-tool FILE undelete auth client.nova
              monstore-tool recover FILE

            Never start a monitor from a backup alone: 'recover' adds the OSDs' newer maps.
            """)

    @ParentCommand var monctl: Monctl
    @Option(help: ArgumentHelp("The backup file; - writes one snapshot to stdout.", valueName: "file"))
    var to: String
    @Option(help: ArgumentHelp("How long every snapshot is kept: 12h, 7d, 4w.", valueName: "duration"))
    var keep = RetentionPolicy.days(RetentionPolicy.snapshots.all)
    @Option(help: ArgumentHelp("The age up to which one snapshot per hour is kept.", valueName: "duration"))
    var keepHourly = RetentionPolicy.days(RetentionPolicy.snapshots.hourly)
    @Option(help: ArgumentHelp("The age up to which one snapshot per day is kept.", valueName: "duration"))
    var keepDaily = RetentionPolicy.days(RetentionPolicy.snapshots.daily)
    @Option(
        help: ArgumentHelp(
            "A file with the passphrase or binary key that encrypts the snapshot.", valueName: "file"))
    var archiveKey: String?
    @Option(
        help: ArgumentHelp(
            "Encrypt for the holder of this certificate's private key; may be repeated.", valueName: "file"))
    var recipient: [String] = []
    @Option(
        help: ArgumentHelp(
            "After a success, write its time to this file, for the textfile collector of Prometheus's node exporter.",
            valueName: "file"))
    var metricsFile: String?
    @Flag(help: "Print only warnings and errors.")
    var quiet = false

    func run() async throws {
        guard archiveKey == nil || recipient.isEmpty else {
            throw ValidationError("--archive-key and --recipient exclude each other; remove one")
        }
        guard !to.isEmpty else { throw ValidationError("--to requires a file, or - for stdout") }
        Terminal.isQuiet = quiet
        let style = try style
        let policy = try RetentionPolicy(keep: keep, hourly: keepHourly, daily: keepDaily)
        // Without any metric, no alert would fire for a backup that has never succeeded.
        if let metricsFile, !FileSystem.exists(metricsFile) {
            try? FileSystem.replace(
                metricsFile, with: BackupReport.metricsOfFirstAttempt(to: to).utf8, isPublic: true)
        }
        // Monitors send their store only to other monitors.
        let cluster = try monctl.connection.clientConfiguration(as: "mon.")
        let isStream = try to == "-" || WriteTarget(to) == .stream
        defer { Terminal.endProgress() }
        let report = try await isStream ? writeStream(of: cluster) : writeFile(of: cluster, keeping: policy)
        // A stream may be stdout under any name.
        let print = { (text: String) in isStream ? Terminal.note(text) : Terminal.print(text) }
        if let style { print(report.json(style)) } else if !quiet { print(report.text) }
        if let metricsFile { try FileSystem.replace(metricsFile, with: report.metrics.utf8, isPublic: true) }
    }

    private var style: CephFormatter.Style? {
        get throws {
            guard monctl.io.output == nil else { throw ValidationError("backup has no -o; use --to") }
            switch monctl.io.structuredFormat {
            case nil: return nil
            case "json": return .json
            case "json-pretty": return .jsonPretty
            case let other?:
                throw ValidationError("invalid --format '\(other)': expected plain, json or json-pretty")
            }
        }
    }

    private var encryption: SnapshotWriter.Encryption? {
        get throws {
            if let archiveKey {
                return .passphrase(ArchiveKeys.Secret(contents: try FileBytes.read(archiveKey)))
            }
            return recipient.isEmpty ? nil : .recipients(try recipient.map(FileBytes.read))
        }
    }

    private func writeFile(of cluster: MonClientConfiguration, keeping policy: RetentionPolicy) async throws
        -> BackupReport
    {
        // A key file may be a pipe, which can be read only once.
        let encryption = try encryption
        var cluster = cluster
        while true {
            do {
                return try await addSnapshot(of: cluster, encryption, keeping: policy)
            } catch let outdated as StoreDownload.Outdated {
                Terminal.note(
                    "warning: \(outdated.monitor) has an outdated store; copying that of another monitor")
                cluster.monitors.removeAll { $0 == outdated.monitor }
            }
        }
    }

    private func addSnapshot(
        of cluster: MonClientConfiguration, _ encryption: SnapshotWriter.Encryption?,
        keeping policy: RetentionPolicy
    ) async throws
        -> BackupReport
    {
        let writer = try BackupWriter(path: to, encryption, time: UTime.now) {
            Terminal.note("warning: \($0)")
        }
        let copy = try await download(cluster, into: writer.append)
        Terminal.progress("verifying the snapshot", whileIdle: true)
        let result = try writer.finish(version: copy.version, time: UTime.now, keeping: policy)
        for warning in result.warnings { Terminal.note("warning: \(warning)") }
        var report = BackupReport(path: to, label: result.label, size: result.size, storeSize: copy.bytes)
        report.earlier = try SnapshotSeries(to).earlier
        report.removed = result.removed
        return report
    }

    private func writeStream(of cluster: MonClientConfiguration) async throws -> BackupReport {
        let stream = try to == "-" ? OpenFile(.output) : OpenFile(appendingTo: to, mode: 0o600, isNew: false)
        guard isatty(stream.raw) == 0 else {
            throw ValidationError(
                "will not write a snapshot to a terminal; redirect stdout, or pass a file name")
        }
        // If the reader exits, the monitor's copy must still be read to its end.
        signal(SIGPIPE, SIG_IGN)
        let name = stream.path
        let writer = try SnapshotWriter(to: stream, encryption, time: UTime.now)
        let copy = try await download(cluster, into: writer.append)
        let label = try writer.finish(version: copy.version, time: UTime.now)
        return BackupReport(path: name, label: label, size: writer.size, storeSize: copy.bytes)
    }

    private func download(_ cluster: MonClientConfiguration, into write: (StoreTransaction) throws -> Void)
        async throws -> SyncSession.Result
    {
        Terminal.progress("copying the store", whileIdle: true)
        return try await StoreDownload.run(cluster, callbacks: .standard) { try write($0) }
    }
}
