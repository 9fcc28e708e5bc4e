import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import NIOCore

/// Queries one monitor's status (`ceph ping`). A monitor replies even without a quorum.
package struct MonitorPing: Sendable {
    private let configuration: MonClientConfiguration

    /// - Parameter configuration: the client's name, key and policy.
    package init(_ configuration: MonClientConfiguration) { self.configuration = configuration }

    /// - Returns: the monitor's health and `mon_status` as JSON; nil if it refuses the connection, or does not
    ///   reply within `timeout`.
    package func ask(
        _ monitor: EntityAddressVector, _ group: any EventLoopGroup, timeout: TimeAmount = .seconds(3)
    ) async -> String? {
        let loop = group.next()
        let answer = loop.makePromise(of: String?.self)
        let messenger = makeMessenger(on: loop, dispatcher: Listener(answer: answer))
        let connection = messenger.connect(to: monitor, type: .mon)
        connection.send(MessageEnvelope(MPing()))
        let timer = loop.scheduleTask(in: timeout) { answer.succeed(nil) }
        let text = try? await answer.futureResult.get()
        timer.cancel()
        await messenger.shutdown()
        return text
    }

    package func makeMessenger(on loop: any EventLoop, dispatcher: any Dispatcher) -> Messenger {
        let auth = KeyringAuthClient(
            name: configuration.name, keyring: configuration.keyring, policy: configuration.policy,
            now: { UTime.now })
        var settings = MessengerConfiguration(
            name: EntityName(configuration.name.type, -1), nonce: .random(in: 1...UInt32.max),
            policies: .client, authClient: auth)
        settings.authPolicy = configuration.policy
        return Messenger(group: loop, configuration: settings, dispatcher: dispatcher)
    }

    private struct Listener: Dispatcher {
        let answer: EventLoopPromise<String?>

        func messengerReady(_ connection: Connection) {}
        func received(
            _ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation
        ) {
            if let ping = message.body as? MPing { answer.succeed(ping.status) }
        }
        func reset(_ connection: Connection, _ kind: ResetKind) {
            if kind == .refused { answer.succeed(nil) }
        }
    }
}
