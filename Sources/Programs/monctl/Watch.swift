import ArgumentParser
import ByteText
import CephCluster
import CephEncoding
import CephMessages
import ClusterClient
import Messenger
import Monitor
import NIOCore
import SystemPackage

/// `-w`: prints the cluster status, then follows the cluster log.
struct Watch: ParsableArguments {
    enum Level: EnumerableFlag {
        case watchDebug, watchInfo, watchSec, watchWarn, watchError

        static func name(for value: Level) -> NameSpecification { .long }

        static func help(for value: Level) -> ArgumentHelp? {
            "Like -w, with the minimum log level \(value.level)\(value == .watchInfo ? " (the default)" : "")."
        }

        private var level: String {
            switch self {
            case .watchDebug: "debug"
            case .watchInfo: "info"
            case .watchSec: "sec"
            case .watchWarn: "warn"
            case .watchError: "error"
            }
        }

        var subscription: String { "log-\(level)" }
    }

    @Flag(name: [.customShort("w"), .long], help: "Print the status, then follow the cluster log.")
    var watch = false
    @Option(
        name: [.customShort("W"), .long],
        help: ArgumentHelp(
            "Like -w, for one log channel: cluster, audit, cephadm, or '*' for all.", valueName: "channel"))
    var watchChannel: String?
    @Flag var level: Level?

    var isRequested: Bool { watch || watchChannel != nil || level != nil }

    func run(_ connection: ConnectionOptions, _ printer: ReplyPrinter) async throws {
        let subscription = (level ?? .watchInfo).subscription
        let (lines, queue) = AsyncStream.makeStream(of: MLog.self)
        let timeout = connection.effectiveConnectTimeout
        var configuration = try connection.clientConfiguration()
        configuration.onMessage = { message in
            if let log = message.body as? MLog { queue.yield(log) }
        }
        configuration.subscriptions[subscription] = MMonSubscribe.Item()
        try await CommandSession.withConnection(
            to: configuration, connectTimeout: timeout, callbacks: .standard
        ) { session in
            let status = try await session.send(#"{"prefix":"status"}"#, timeout: timeout)
            try printer.print(status)
            guard status.code == 0 else { return }
            for await log in lines {
                session.client.received(subscription, upTo: log.paxos.version)
                for entry in log.entries
                where ["*", entry.channel].contains(watchChannel ?? LogChannel.cluster) {
                    try printer.print(
                        Escape.terminal("\(entry.stamp) \(entry.name) \(entry.priority) \(entry.message)"))
                }
            }
        }
    }
}
