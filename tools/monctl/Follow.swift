import ArgumentParser
import CephTypes
import ClusterArchive
import ClusterWatch
import FoundationEssentials
import Messenger
import MonitorStore
import NIOPosix
import StoreAnalysis
import WebPort

/// `monctl follow ARCHIVE`: writes down what the cluster's monitors commit, as long as it runs.
struct Follow: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monctl follow",
        abstract: "Records every state of a cluster's monitors in an archive.",
        discussion: """
            Requires the mon. key (--keyring /var/lib/ceph/mon/ceph-NAME/keyring). It changes nothing in the cluster, and \
            resumes where it stopped when it is restarted. 'monstore-tool ARCHIVE' queries the archive:

              monctl follow /var/lib/ceph-archive
              monstore-tool /var/lib/ceph-archive ask --at '2026-12-22 14:05' osd tree
              monstore-tool /var/lib/ceph-archive history --since 30d --audit
            """)

    @Argument(help: "The archive directory. It is created if necessary.")
    var archive: String
    @Option(help: "How long every state is kept: 12h, 7d, 4w.")
    var keep = "7d"
    @Option(help: "The age up to which one state per hour is kept.")
    var keepHourly = "30d"
    @Option(help: "The age up to which one state per day is kept. Events are kept forever.")
    var keepDaily = "366d"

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
    @Flag(help: "Serve the page to other hosts too. It contains no keys or configuration.")
    var statusPage = false
    @Option(
        help: ArgumentHelp(
            "POST each alert as JSON to this http or https URL.", valueName: "url"))
    var webhook: String?

    /// - Returns: nil if neither a page nor alerts are requested.
    private func startWatch(_ secret: ArchiveKeys.Secret?) async throws -> ArchiveWatch? {
        guard listen != nil || webhook != nil else { return nil }
        guard secret != nil || recipient.isEmpty else {
            throw ValidationError(
                "--listen and --webhook must read the archive, which only its recipients can; remove --recipient"
            )
        }
        var settings = ArchiveWatch.Settings(archive: ArchivePlace(archive, secret))
        settings.isPublic = statusPage
        settings.address = try listen.map { text in
            guard let address = WebAddress(text) else {
                throw ValidationError("--listen takes HOST:PORT, such as 127.0.0.1:9289, not '\(text)'")
            }
            return address
        }
        do {
            settings.webhook = try webhook.map(Webhook.init)
        } catch {
            throw ValidationError("--webhook \(error)")
        }
        let watch = ArchiveWatch(settings, say: AnswerOutput.note)
        do {
            if let port = try await watch.start() { AnswerOutput.note("the page is at port \(port)") }
        } catch {
            throw ValidationError("--listen \(listen ?? ""): \(error)")
        }
        return watch
    }

    /// - Throws: `ValidationError` for a time that can't be read.
    private var keeping: ArchiveKeeping {
        get throws {
            func seconds(_ name: String, _ text: String) throws -> UInt32 {
                guard let span = TypedSpan.seconds(text) else {
                    throw ValidationError("\(name) takes a time such as 12h, 7d or 4w, not '\(text)'")
                }
                return span
            }
            var keeping = ArchiveKeeping()
            keeping.all = try seconds("--keep", keep)
            keeping.hourly = try seconds("--keep-hourly", keepHourly)
            keeping.daily = try seconds("--keep-daily", keepDaily)
            return keeping
        }
    }

    func run(_ cluster: MonClientConfiguration) async throws {
        let keeping = try keeping
        let secret = try archiveKey.map { ArchiveKeys.Secret(contents: try FileBytes.read($0)) }
        let writer = try ArchiveWriter(
            path: archive, secret: secret, recipients: recipient.map(FileBytes.read))
        let watch = try await startWatch(secret)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let follower = try Follower(writer, cluster, group, keeping, secret, watch)
        do {
            try await follower.run()
        } catch {
            await follower.close()
            try? await group.shutdownGracefully()
            throw error
        }
    }
}
