import ArgumentParser
import CephEncoding
import CephTypes
import ClusterWatch
import FoundationEssentials
import Monitor
import MonitorStore
import StatusPage
import StoreAnalysis
import WebPort

/// `report`
struct Report: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Writes an HTML page about the cluster: monitors, elections, OSDs and corruption.",
        discussion: """
            The page needs no network or server, and contains no keys or configuration. For Ceph's JSON report, use \
            'ask report'.

            For an archive of 'monctl follow', --listen serves a page with a timeline until you press Ctrl-C.
            """)

    @OptionGroup var store: StoreArgument
    @Option(help: ArgumentHelp("the output file; - for standard output", valueName: "file"))
    var html: String?
    @Option(
        help: ArgumentHelp("serve an archive's page, as at 127.0.0.1:9289", valueName: "host:port"))
    var listen: String?
    @Flag(help: "with --listen: serve the page to other hosts too")
    var statusPage = false

    func validate() throws {
        guard (html == nil) != (listen == nil) else {
            throw ValidationError("give --html FILE, or for an archive --listen 127.0.0.1:9289")
        }
    }

    func run() throws {
        if let listen { return try serve(at: listen) }
        guard let html else { return }
        let scratch = ScratchFolder.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (reader, damage) = try store.openRemains(scratch)
        let files = try StoreFiles(store, reader)
        let report = try StoreChecker.check(reader, files: files.directory.map(StoreChecker.SmallFiles.init))
        let found = (store.isBackup ? report.ofBackup : report).findings
        let now = UTime(seconds: UInt32(Date().timeIntervalSince1970))
        let name = Deployment.member(
            ofFolder: files.path, in: try MonMap.stored(in: reader))
        let monitor = try Monitor.offline(
            store: damage == nil ? reader : mended(store.directory, scratch), name: name, now: now)
        var picture = ClusterPicture(of: monitor)
        picture.isLive = false
        picture.storeBytes = files.bytes
        picture.findings = found.filter { $0.severity != .info }.map { finding in
            (
                "\(finding.location): \(finding.sentence)",
                finding.fixText(path: files.path, isBackup: store.isBackup) ?? ""
            )
        }
        if let damage { picture.findings.insert((damage, ""), at: 0) }
        var output = try Output(path: html)
        try output.write(StatusPage.html(showing: picture.json))
        try output.finish()
        if let damage { Terminal.note(damage) }
        if html != "-" { Terminal.write("open \(html) in a browser\n") }
    }

    private func serve(at text: String) throws {
        try ArchiveMoment.refuse(with: "--listen, whose page selects the time")
        guard let address = WebAddress(text) else {
            throw ValidationError("--listen takes HOST:PORT, such as 127.0.0.1:9289, not '\(text)'")
        }
        guard store.isArchive else {
            throw ValidationError(
                "--listen shows an archive, which 'monctl follow' writes; \(store.path) is none: give --html FILE"
            )
        }
        let site = try ArchiveSite(ArchiveMoment.place(store.path), say: Terminal.note)
        let server: WebServer
        do {
            server = try site.open(address, isPublic: statusPage).wait()
        } catch {
            throw ValidationError("--listen \(text): \(error)")
        }
        Terminal.write(
            "open http://\(address.host):\(server.port ?? address.port)/ in a browser; Ctrl-C ends this\n")
        try withExtendedLifetime(site) { try server.end.wait() }
    }

    /// A monitor reads a ruin only where the most necessary of it is mended, in a copy.
    private func mended(_ directory: MonitorDirectory, _ scratch: ScratchFolder) throws -> SnapshotStore {
        let path = try scratch.newPath()
        _ = try SalvagedCopy(of: directory.database, at: path)
        let database = try StoreEngine.leveldb.open(path, options: StoreSettings.shared.options)
        var repairer = StoreRepairer(
            database, files: StoreChecker.SmallFiles(directory), start: { try Monitor.tryStart(on: $0) },
            mayBeOld: { _ in false })
        _ = try repairer.run(apply: { try database.apply($0) }, log: { _ in })
        return try SnapshotStore(path: path)
    }
}
