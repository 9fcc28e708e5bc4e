import ArgumentParser
import CLinux
import CephEncoding
import ClusterArchive
import ClusterReaders
import ClusterWatch
import FoundationEssentials
import Messenger
import MonitorStore
import NIOCore
import NIOPosix
import SystemSupport
import WebPort

/// `monctl follow`
struct Follow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "follow", abstract: "Records every state of a cluster's monitors in an archive.",
        discussion: """
            Requires the mon. key (--keyring /var/lib/ceph/mon/ceph-NAME/keyring). It changes nothing in the cluster, and \
            resumes where it stopped when it is restarted. 'monstore-tool ARCHIVE' queries the archive:

              monctl follow /var/lib/ceph-archive
              monstore-tool /var/lib/ceph-archive ask --at '2026-12-22 14:05' osd tree
              monstore-tool /var/lib/ceph-archive history --since 30d --audit
            """)

    private static let defaults = (keep: "7d", hourly: "30d", daily: "366d")

    @ParentCommand var monctl: Monctl
    @Argument(help: "The archive directory. It is created if necessary.")
    var archive: String
    @Option(
        help: ArgumentHelp(
            "How long every state is kept: 12h, 7d, 4w. (default: \(defaults.keep))", valueName: "duration"))
    var keep: String?
    @Option(
        help: ArgumentHelp(
            "The age up to which one state per hour is kept. (default: \(defaults.hourly))",
            valueName: "duration"))
    var keepHourly: String?
    @Option(
        help: ArgumentHelp(
            "The age up to which one state per day is kept. Events are kept forever. (default: \(defaults.daily))",
            valueName: "duration"))
    var keepDaily: String?

    @Option(
        help: ArgumentHelp(
            "A file with the passphrase or binary key that encrypts the archive.",
            valueName: "file"))
    var archiveKey: String?
    @Option(
        help: ArgumentHelp(
            "Encrypt for the holder of this certificate's private key; may be repeated. Nobody else can read the archive, "
                + "including this program.", valueName: "file"))
    var recipient: [String] = []

    @Option(
        help: ArgumentHelp(
            "Serve the timeline page and /metrics at this address, such as 127.0.0.1:9289.",
            valueName: "host:port"))
    var listen: String?
    @Flag(
        help:
            "Serve the page, and the names in /metrics, to other hosts too. They contain no keys or configuration."
    )
    var statusPage = false
    @Option(
        help: ArgumentHelp(
            "POST each alert as JSON to the http or https URL in this file.", valueName: "file"))
    var webhookFile: String?
    @Option(
        help: ArgumentHelp(
            "Like --webhook-file, for a URL without a secret: every user can read a command line.",
            valueName: "url"))
    var webhook: String?

    func validate() throws {
        guard !recipient.isEmpty, archiveKey == nil else { return }
        guard listen == nil, webhook == nil, webhookFile == nil else {
            throw ValidationError(
                "--listen and a webhook must read the archive, which only its recipients can; remove --recipient"
            )
        }
        guard keep == nil, keepHourly == nil, keepDaily == nil else {
            throw ValidationError(
                "with --recipient, the follower cannot read the archive to remove old states; "
                    + "remove --keep, --keep-hourly and --keep-daily, or use --archive-key instead")
        }
    }

    private func readWebhook() throws -> Webhook? {
        guard webhook == nil || webhookFile == nil else {
            throw ValidationError("--webhook and --webhook-file exclude each other; remove one")
        }
        guard let url = try webhookFile.map(Self.url(inFile:)) ?? webhook else { return nil }
        do {
            return try Webhook(url)
        } catch {
            throw ValidationError("\(webhookFile.map { "--webhook-file \($0)" } ?? "--webhook") \(error)")
        }
    }

    private static func url(inFile path: String) throws -> String {
        let words = String(cephBytes: try FileBytes.read(path)).split(whereSeparator: \.isCephSpace)
        guard words.count == 1, let url = words.first else {
            throw ValidationError("--webhook-file \(path) must contain one URL and nothing else")
        }
        if FileSystem.isReadableByOthers(path) {
            Terminal.note(
                "warning: every user can read the webhook's URL in \(path); run: chmod o-r \(Escape.shellWord(path))"
            )
        }
        return String(url)
    }

    /// - Returns: nil if neither a page nor alerts are requested.
    private func startWatch(_ secret: ArchiveKeys.Secret?) async throws -> ArchiveWatch? {
        let receiver = try readWebhook()
        guard listen != nil || receiver != nil else { return nil }
        var settings = ArchiveWatch.Settings(archive: ArchiveLocation(archive, secret))
        settings.isPublic = statusPage
        settings.address = try listen.map { text in
            guard let address = WebAddress(text) else {
                throw ValidationError(
                    "invalid --listen '\(text)': expected HOST:PORT, such as 127.0.0.1:9289")
            }
            return address
        }
        settings.webhook = receiver
        let watch = ArchiveWatch(settings, log: { Terminal.note($0) })
        do {
            if let port = try await watch.start() {
                Terminal.note("serving the web page on port \(port)")
            }
        } catch {
            throw ValidationError("cannot listen on \(listen ?? ""): \(error)")
        }
        return watch
    }

    func run() async throws {
        // By default, malloc keeps freed frames in the arena of each thread that has used one, long after the daily copy.
        _ = mallopt(M_MMAP_THRESHOLD, 4 << 20)
        let cluster = try monctl.connection.clientConfiguration(as: "mon.")
        let keeping = try RetentionPolicy(
            keep: keep ?? Self.defaults.keep, hourly: keepHourly ?? Self.defaults.hourly,
            daily: keepDaily ?? Self.defaults.daily)
        let secret = try archiveKey.map { ArchiveKeys.Secret(contents: try FileBytes.read($0)) }
        let writer = try ArchiveWriter(
            path: archive, secret: secret, recipients: recipient.map(FileBytes.read))
        if let warning = secret?.warning(forArchive: archive) { Terminal.note(warning) }
        let watch = try await startWatch(secret)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let follower = try Follower(writer, cluster, group, keeping, secret, watch, callbacks: .standard)
        do {
            try await follower.run()
        } catch {
            await follower.close()
            try? await group.shutdownGracefully()
            throw error
        }
    }
}
