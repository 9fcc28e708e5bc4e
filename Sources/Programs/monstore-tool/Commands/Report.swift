import ArgumentParser
import CephCluster
import CephEncoding
import ClusterArchive
import ClusterRecovery
import ClusterWatch
import FoundationEssentials
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import StatusPage
import StoreCheck
import SystemSupport
import ToolAdvice
import WebPort

/// `report`
struct Report: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Writes an HTML page about the cluster: monitors, elections, OSDs and corruption.",
        usage: "monstore-tool PATH report --html [-o FILE]\nmonstore-tool ARCHIVE report --listen HOST:PORT",
        discussion: """
            The page needs no network or server, and contains no keys or configuration. For Ceph's JSON report, use \
            'ask report'.

            For an archive of 'monctl follow', --listen serves a page with a timeline until you press Ctrl-C.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Option(
        help: ArgumentHelp("print the page; the file is optional, and the same as -o FILE", valueName: "file")
    )
    var html: String?
    @Option(
        help: ArgumentHelp(
            "serve an archive's page at this address, such as 127.0.0.1:9289", valueName: "host:port"))
    var listen: String?
    @Flag(help: "with --listen: serve the page to other hosts too")
    var statusPage = false

    func validate() throws {
        guard (html == nil) != (listen == nil) else {
            throw ValidationError("expected either --html or, for an archive, --listen HOST:PORT")
        }
    }

    func run() throws {
        if let listen { return try serve(at: listen) }
        guard let html else { return }
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (reader, warning) = try store.openSalvaging(scratch)
        let unobserved = try settings.archives.time(in: store.path).flatMap { _ in
            try store.openWithUnobservedTime().unobserved
        }
        let files = try StoreFiles(store, reader)
        let report = try StoreChecker.check(reader, files: files.directory.map(StoreChecker.SmallFiles.init))
        let found = (store.isBackup ? report.ofBackup : report).findings
        let now = UTime(seconds: UTime.now.seconds)
        let name = Deployment.member(
            ofDirectory: files.path, in: try MonMap.stored(in: reader))
        let monitor = try Monitor.offline(
            store: warning == nil ? reader : repairedCopy(store.directory, scratch), name: name, now: now)
        var picture = ClusterOverview(of: monitor)
        picture.isLive = false
        picture.unobservedNow = unobserved.map { $0.from.inSeconds...$0.to.inSeconds }
        picture.storeBytes = files.bytes
        picture.findings = found.filter { $0.severity != .info }.map { finding in
            (
                "\(finding.location): \(finding.sentence)",
                finding.fixText(path: files.path, isBackup: store.isBackup) ?? ""
            )
        }
        if let warning { picture.findings.insert((warning, ""), at: 0) }
        var output = try Output(path: html)
        try output.write(StatusPage.html(showing: picture.json))
        try output.finish()
        if let warning { Terminal.note(warning) }
        if html != "-" { Terminal.note("open \(html) in a browser") }
    }

    private func serve(at text: String) throws {
        try settings.archives.refuse(with: "--listen, whose page selects the time")
        guard let address = WebAddress(text) else {
            throw ValidationError("invalid --listen '\(text)': expected HOST:PORT, such as 127.0.0.1:9289")
        }
        guard store.isArchive else {
            throw ValidationError(
                "--listen requires an archive of '\(ToolCommand.follow)', and \(store.path) is not one; use --html"
            )
        }
        let site = try ArchiveSite(settings.archives.location(store.path), log: { Terminal.note($0) })
        let server: WebServer
        do {
            server = try site.open(address, isPublic: statusPage).wait()
        } catch {
            throw ValidationError("cannot listen on \(text): \(error)")
        }
        Terminal.note(
            "open http://\(address.host):\(server.port ?? address.port)/ in a browser; press Ctrl-C to stop"
        )
        Terminal.endProgress()
        try withExtendedLifetime(site) { try server.end.wait() }
    }

    /// Returns a repaired temporary copy, because an offline monitor cannot load a corrupt store.
    private func repairedCopy(_ directory: MonitorDirectory, _ scratch: ScratchDirectory) throws
        -> SnapshotStore
    {
        let path = try scratch.newPath(forCopyOf: directory.database)
        _ = try SalvagedCopy(of: directory.database, at: path)
        let database = try StoreEngine.leveldb.open(path, options: settings.options)
        var repairer = StoreRepairer(
            database, files: StoreChecker.SmallFiles(directory), start: { try Monitor.tryStart(on: $0) },
            mayBeOld: { _ in false })
        _ = try repairer.run(apply: { try database.apply($0) }, log: { _ in })
        return try SnapshotStore(path: path)
    }
}
