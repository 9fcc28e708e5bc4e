import CephAuth
import CephCluster
import CephEncoding
import ConsensusTypes
import NIOCore

/// A peer that talks to this monitor (src/mon/Session.h: `MonSession`).
package final class Session {
    package let connection: ConnectionID
    /// The peer's name on the wire, such as `client.4123` or `osd.0`, as far as authentication confirms it.
    package var name: EntityName { didSet { cachedAuditPrefix = nil } }
    /// The entity whose key the peer has.
    package var authName: AuthEntityName { didSet { cachedAuditPrefix = nil } }
    package var addresses: EntityAddressVector { didSet { cachedAuditPrefix = nil } }
    /// The address that the peer's packets come from, because capabilities may name networks.
    package var socketAddress: EntityAddress
    package var features: CephFeatures
    /// The former addresses of this monitor to which the peer connected; nil if it used the current ones.
    package var reached: EntityAddressVector?
    /// The hostname that the peer reports; empty until it does.
    package var remoteHost = ""
    package var caps = MonCap()
    package var globalID: UInt64 = 0
    /// Whether the peer has authenticated.
    package var isAuthenticated = false
    /// Whether the session has been closed. The peer resends its unanswered requests in its next session.
    package var isClosed = false
    /// The key with which the peer authenticated; nil if cephx is disabled.
    package private(set) var provenKey: CryptoKey?
    /// Whether the peer's key was removed or replaced, and the peer has not authenticated since.
    package private(set) var isRevoked = false
    /// The encoding from which ``caps`` was last parsed.
    private var encodedCaps: ByteBuffer?
    /// The exchange that handles the `MAuth` messages with which the peer renews its tickets.
    package var authentication = AuthMessageExchange()
    /// Subscriptions by name (`osdmap`, `monmap`, `log-info`, …).
    package var subscriptions: [String: Subscription] = [:]
    /// Whether the session has ever subscribed to the log or to `kv:` keys. Few sessions do, and the flag
    /// saves searching every session's subscriptions on each write.
    private(set) var followsWrites = false
    /// The options that were sent last; nil before the first time.
    var options: CephMap<String, String>?
    /// The last OSD map epoch that was sent.
    package var osdEpoch: UInt32 = 0
    /// In a stretch cluster: whether the peer is an OSD known to be in this monitor's site.
    var isInLocalSite = false
    /// The monotonic time at which the session is closed unless the peer sends something.
    package var timeout: Duration
    /// Set if a peon forwards this peer's requests: replies go back through that peon, under its request `tid`.
    package var proxy: Proxy?
    /// The name of the forwarding peon.
    package var proxyName: String?
    /// When the session began.
    package let created: UTime
    private var cachedAuditPrefix: String?

    /// The start of the peer's audit lines: `from='client.4123 10.0.0.1:0/17' entity='client.admin' `. Every command
    /// needs it, so it is cached.
    package var auditPrefix: String {
        if let cachedAuditPrefix { return cachedAuditPrefix }
        var text: [UInt8] = []
        text.reserveCapacity(128)
        text.append(text: "from='")
        name.write(to: &text)
        text.append(UInt8(ascii: " "))
        addresses.write(to: &text)
        text.append(text: "' entity='")
        authName.write(to: &text)
        text.append(text: "' ")
        let prefix = String(cephBytes: text)
        cachedAuditPrefix = prefix
        return prefix
    }

    package struct Proxy: Hashable, Sendable {
        package var connection: ConnectionID
        package var tid: UInt64

        /// Whether the peon sends osdmaps to the peer itself if the leader asks it to.
        var sendsMaps: Bool {
            tid & MonitorProgram.readByPeonBit == 0 || tid & MonitorProgram.sendsMapsBit != 0
        }

        package init(connection: ConnectionID, tid: UInt64) {
            (self.connection, self.tid) = (connection, tid)
        }
    }

    package init(
        connection: ConnectionID, name: EntityName, authName: AuthEntityName = AuthEntityName(),
        addresses: EntityAddressVector = EntityAddressVector(),
        socketAddress: EntityAddress = EntityAddress(),
        features: CephFeatures = .all, created: UTime = .zero
    ) {
        self.connection = connection
        self.name = name
        self.authName = authName
        self.addresses = addresses
        self.socketAddress = socketAddress
        self.features = features
        self.created = created
        timeout = .zero
    }

    /// Begins a subscription, or replaces the one of this name.
    package func subscribe(to name: String, _ subscription: Subscription) {
        subscriptions[name] = subscription
        if name.hasPrefix("log-") || name.hasPrefix("kv:") { followsWrites = true }
    }

    /// Applies the peer's authenticated identity and capabilities.
    /// - Returns: false, with the session unchanged, if the peer's claimed name does not match its key.
    package func accept(_ result: AuthResult) -> Bool {
        guard let proven = result.name(ofPeerSaying: name) else { return false }
        name = proven
        isAuthenticated = true
        authName = result.entityName
        // The claimed entity type is accepted only if the key confirms it.
        if !result.proves(name.type) { name = EntityName(.client, name.number) }
        if name.type == .osd, let number = Int64(authName.id) { name.number = number }
        globalID = result.globalID
        provenKey = result.provenKey
        isRevoked = false
        if let session = result.serverSession { authentication = AuthMessageExchange(session: session) }
        if result.allowAll { caps = .allowAll } else { takeCapabilities(result.capabilities) }
        return true
    }

    /// Marks the peer as authenticated with a `mon.` key.
    package func acceptMonitor(key: CryptoKey? = nil) {
        isAuthenticated = true
        provenKey = key
        authName = AuthEntityName(.mon)
        caps = .allowAll
    }

    /// Replaces the session's capabilities.
    /// - Parameter encoded: the capabilities as keyrings and tickets encode them.
    /// - Returns: whether the capabilities have changed.
    @discardableResult
    package func takeCapabilities(_ encoded: ByteBuffer) -> Bool {
        guard encoded != encodedCaps else { return false }
        encodedCaps = encoded
        let text = try? CephDecoder.decode(String.self, from: encoded, named: "caps")
        caps = text.flatMap { try? MonCap($0) } ?? MonCap()
        return true
    }

    /// Removes all rights after the peer's key became invalid. The peer can only authenticate again.
    package func revoke() {
        isAuthenticated = false
        isRevoked = true
        provenKey = nil
        encodedCaps = nil
        caps = MonCap()
        subscriptions = [:]
    }

    /// Whether the session's capabilities allow `permissions` on a service's messages.
    package func isCapable(_ service: String, _ permissions: CapPermissions) -> Bool {
        caps.isCapable(authName, service: service, needs: permissions, peer: socketAddress)
    }
}

/// A session's subscription (`MMonSubscribe`).
package struct Subscription: Hashable, Sendable {
    /// The first version that the session lacks.
    package var next: UInt64
    /// Whether the subscription ends after one update.
    package var isOneTime: Bool

    package init(next: UInt64, isOneTime: Bool) {
        self.next = next
        self.isOneTime = isOneTime
    }
}
