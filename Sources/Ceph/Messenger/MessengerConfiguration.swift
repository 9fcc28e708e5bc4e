import CephAuth
import CephEncoding
import NIOCore

/// The identity of a messenger, and its policies for peers. The defaults are those of Ceph's options.
package struct MessengerConfiguration: Sendable {
    /// `mon.0`; a client without a number has -1.
    package var name: EntityName
    /// Distinguishes this process from earlier ones where it has no fixed port; 0 for a monitor.
    package var nonce: UInt32
    package var policies: PolicySet
    /// Limits the messages in memory, by type of peer.
    package var throttles: [EntityType: MessageThrottle] = [:]
    /// `ms_dispatch_throttle_bytes`: limits all messages in memory.
    package var dispatchThrottle: MessageThrottle
    /// Peer types whose messages are never throttled, because they must not be delayed.
    package var unthrottled: Set<EntityType> = []
    /// The initial requirements for peers that speak msgr v1; see ``Messenger/adopt(_:)``.
    package var authPolicy: AuthPolicy
    /// Authenticates peers that connect to this side. Without one, none can.
    package var authServer: (any AuthServer)?
    /// Authenticates this side to the peers that it connects to. Without one, it cannot connect.
    package var authClient: (any AuthClient)?
    /// msgr v1: the version of the protocol between programs of this one's type.
    package var clusterProtocol: UInt32 = V1ProtocolVersion.mon
    /// msgr v2: which connections are compressed.
    package var compression = CompressionPolicy()
    /// The largest message in bytes.
    package var maximumMessageSize: UInt64 = 256 << 20
    /// A lossy connection is closed when more messages than this are queued for its peer.
    package var maximumQueuedMessages = 20_000
    /// The same limit for ``Connection/closeIfBackedUp(mayLoseMessages:)`` while the peer is unreachable, when no message is
    /// in flight. It has space for the messages of several elections.
    package var maximumMessagesWithoutSocket = 128
    /// The backlog in bytes above which the peer of a lossy connection must catch up, or is closed.
    package var maximumQueuedBytes = 64 << 20
    /// The backlog of all lossy connections above which those without progress are closed.
    package var maximumQueuedBytesOfAll = 256 << 20
    /// The period over which a peer's progress is judged.
    package var slowPeerTimeout = TimeAmount.seconds(5)
    /// The number of unfinished requests at which this side stops reading from a peer.
    package var maximumRequests = 10_000
    package var maximumRequestBytes = 32 << 20
    /// The limit on the bytes of partly received messages, summed over all peers.
    package var maximumArrivingBytes = 64 << 20
    /// Limits for peers that connect to this side.
    package var sockets = SocketLimits()
    package var socketOptions = SocketOptions()

    /// `ms_connection_ready_timeout`: the time allowed from opening the socket to opening the session.
    package var readyTimeout: TimeAmount = .seconds(10)
    /// How long connecting the socket may take. The handshake then has until ``readyTimeout``.
    package var connectTimeout: TimeAmount = .seconds(10)
    /// `ms_connection_idle_timeout`: how long a socket may neither send nor receive.
    package var idleTimeout: TimeAmount = .seconds(900)
    /// `ms_initial_backoff`: the pause after a failed attempt. It doubles each time, up to `ms_max_backoff`.
    package var initialBackoff: TimeAmount = .milliseconds(200)
    package var maximumBackoff: TimeAmount = .seconds(15)
    /// How long sent bytes may stay unconfirmed before a lossless session's socket breaks
    /// (`TCP_USER_TIMEOUT`), so that the session resumes soon after a failure of the network. With nil, the
    /// kernel retransmits at growing intervals. Lossy sessions have no such timeout, because their peers may
    /// just be slow.
    package var unsentTimeout: TimeAmount? = .seconds(30)
    /// How long an acknowledgement may wait for a message that can carry it.
    package var acknowledgementDelay: TimeAmount = .milliseconds(50)

    /// Called with log lines and Ceph's level for each (0 for errors, 1 for the state of connections).
    package var log: (@Sendable (_ level: Int, _ line: String) -> Void)?
    /// Log lines above this level are not formatted.
    package var logLevel = Int.max

    package init(
        name: EntityName, nonce: UInt32 = 0, policies: PolicySet, authServer: (any AuthServer)? = nil,
        authClient: (any AuthClient)? = nil
    ) {
        self.name = name
        self.nonce = nonce
        self.policies = policies
        self.authServer = authServer
        self.authClient = authClient
        authPolicy = AuthPolicy(ownType: name.type)
        dispatchThrottle = MessageThrottle(name: "msgr_dispatch_throttler", maximumBytes: 100 << 20)
    }

    /// The configuration of a monitor (src/ceph_mon.cc).
    /// - Parameters:
    ///   - clientBytes: `mon_client_bytes`
    ///   - daemonBytes: `mon_daemon_bytes`
    package static func monitor(
        rank: Int64, authServer: any AuthServer, authClient: any AuthClient, clientBytes: Int = 100 << 20,
        daemonBytes: Int = 400 << 20
    ) -> MessengerConfiguration {
        var configuration = MessengerConfiguration(
            name: EntityName(.mon, rank), policies: .monitor, authServer: authServer, authClient: authClient)
        // When packets are dropped, the kernel resends them at growing intervals, so a new attempt finds out
        // sooner that the network is back. There are few monitors, so frequent attempts cost nothing.
        configuration.connectTimeout = .seconds(2)
        configuration.maximumBackoff = .seconds(1)
        configuration.unsentTimeout = .seconds(5)
        configuration.dispatchThrottle = MessageThrottle(
            name: "msgr_dispatch_throttler-mon", maximumBytes: 100 << 20)
        // Messages between monitors must not be delayed by those of clients.
        configuration.unthrottled = [.mon]
        let daemons = MessageThrottle(name: "mon_daemon_bytes", maximumBytes: daemonBytes)
        configuration.throttles = [
            .client: MessageThrottle(
                name: "mon_client_bytes", maximumBytes: clientBytes, maximumMessages: 200_000),
            .osd: daemons, .mds: daemons,
        ]
        return configuration
    }
}
