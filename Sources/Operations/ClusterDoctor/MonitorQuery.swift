import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import ClusterClient
import FoundationEssentials
import Messenger
import NIOCore
import NIOPosix

/// Asks one monitor for its ``MonitorReport``, with messages that it answers without a quorum.
struct MonitorQuery: Sendable {
    enum Credentials: Sendable {
        /// The `mon.` key. A client cannot authenticate with a monitor that has had no quorum since it started.
        case monitor(CryptoKey, nonce: UInt32)
        case client
    }

    private enum Event {
        case reply(Data)
        case keyRefused
    }

    let configuration: MonClientConfiguration
    /// Whether to send ``MonitorReport/commands`` too.
    let isThorough: Bool

    func ask(_ addresses: [EntityAddress], as credentials: Credentials) async -> MonitorReport {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let (events, sink) = AsyncStream.makeStream(of: Event.self)
        let messenger = makeMessenger(credentials, loop, Listener(sink: sink))
        let connection = messenger.connect(to: EntityAddressVector(addresses), type: .mon)
        loop.scheduleTask(in: .seconds(3)) { sink.finish() }
        var (report, commands, asked) = (
            MonitorReport(), isThorough ? MonitorReport.commands[...] : [], UTime.now.inSeconds
        )
        connection.send(MessageEnvelope(MPing()))
        for await event in events {
            guard case .reply(let json) = event else {
                report.isKeyRefused = true
                break
            }
            // Over msgr v1, a client authenticates only with further messages.
            report.isAuthenticated =
                if case .client = credentials { connection.isV2 && !configuration.keyring.keys.isEmpty } else
                { true }
            report.take(json, asked: asked, answered: UTime.now.inSeconds)
            if !connection.isV2, report.status?.hasV2Address == true {
                commands.removeAll { $0 == MonitorReport.recentRequests }
            }
            guard report.isAuthenticated, let command = commands.popFirst() else { break }
            asked = UTime.now.inSeconds
            let fsid = report.status.flatMap { CephUUID($0.monmap.fsid) } ?? .zero
            connection.send(
                MessageEnvelope(
                    MCommand(fsid: fsid, command: [#"{"prefix":"\#(command)","format":"json"}"#]),
                    tid: UInt64(commands.count + 1)))
        }
        report.wasConnected = connection.isReady
        await messenger.shutdown()
        return report
    }

    private func makeMessenger(_ credentials: Credentials, _ loop: any EventLoop, _ listener: Listener)
        -> Messenger
    {
        var own = configuration
        guard case .monitor(let key, let nonce) = credentials else {
            // A peer must not pass as authenticated by choosing the method `none`.
            if !own.keyring.keys.isEmpty { own.policy.clientMethods = [.cephx] }
            return MonitorPing(own).makeMessenger(on: loop, dispatcher: listener)
        }
        own.keyring = KeyRing([AuthEntityName(.mon): EntityAuth(key: key, capTexts: [("mon", "allow *")])])
        return SyncSession.makeMessenger(own, loop, listener, nonce: nonce)
    }

    private struct Listener: Dispatcher {
        let sink: AsyncStream<Event>.Continuation

        func messengerReady(_ connection: Connection) {}

        func received(_ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation)
        {
            if let status = (message.body as? MPing)?.status { sink.yield(.reply(Data(status.utf8))) }
            if let reply = message.body as? MCommandReply {
                sink.yield(.reply(Data(reply.data.readableBytesView)))
            }
        }

        func reset(_ connection: Connection, _ kind: ResetKind) {
            // EPERM and EACCES; other errors mean that the monitor is busy, or allows other methods.
            if case .authenticationFailed(let errno) = kind, [1, 13].contains(errno.magnitude) {
                sink.yield(.keyRefused)
            }
            if kind != .remote { sink.finish() }
        }
    }
}

extension MonitorStatus {
    /// Whether the monitor has a msgr v2 address, at which ``MonitorSurvey`` asks it again.
    fileprivate var hasV2Address: Bool {
        monmap.mons.contains { $0.name == name && EntityAddressVector($0.addresses).msgr2 != nil }
    }
}
