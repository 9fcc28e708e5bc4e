import CephAuth
import CephEncoding
import CephTypes
import NIOCore

/// A peer that talks to this monitor (src/mon/Session.h: `MonSession`).
public final class Session {
    public let connection: ConnectionID
    /// Its name on the wire, as far as its key bears it out: `client.4123`, `osd.0`.
    public var name: EntityName
    /// The entity whose key the peer has.
    public var authName: AuthEntityName
    public var addresses: EntityAddressVector
    /// The address that the peer's packets come from, because capabilities may name networks.
    public var socketAddress: EntityAddress
    public var features: CephFeatures
    /// The monitor's former addresses, where the peer came by them.
    public var reached: EntityAddressVector?
    /// The host that the peer names as its own; empty until it does.
    public internal(set) var remoteHost = ""
    public var caps = MonCap()
    public var globalID: UInt64 = 0
    /// Whether the peer has proven its identity.
    public var isAuthenticated = false
    /// The key that it has proved; nil for monitors, and where no keys are asked for.
    private(set) var provenKey: CryptoKey?
    /// ``caps`` as they were read last.
    private var encodedCaps: ByteBuffer?
    /// Its exchange, which answers the `MAuth` messages by which it renews its tickets.
    public var authentication = AuthMessageExchange()
    /// Subscriptions by name (`osdmap`, `monmap`, `log-info`, …).
    public var subscriptions: [String: Subscription] = [:]
    /// Whether it has ever subscribed to the log or to keys. Few do, and each write would look through the subscriptions of all.
    private(set) var followsWrites = false
    /// The options that were sent last; nil before the first time.
    var options: CephMap<String, String>?
    /// The last OSD map epoch that was sent.
    public var osdEpoch: UInt32 = 0
    /// In a stretched cluster: an OSD's that is known to be of this monitor's site.
    var isAtHome = false
    /// When the session is closed unless the peer is heard of.
    public var timeout: Duration
    /// Set if a peon forwards this peer's requests: answers go back through that peon, to its request `tid`.
    public var proxy: Proxy?
    /// The name of the peon.
    public var proxyName: String?
    /// When the session began.
    public let created: UTime

    public struct Proxy: Hashable, Sendable {
        public var connection: ConnectionID
        public var tid: UInt64
    }

    public init(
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
    public func subscribe(to name: String, _ subscription: Subscription) {
        subscriptions[name] = subscription
        if name.hasPrefix("log-") || name.hasPrefix("kv:") { followsWrites = true }
    }

    /// Takes over who it has proved to be, and what it may do here.
    /// - Returns: false where it is not what it says; nothing has changed then.
    public func accept(_ result: AuthResult) -> Bool {
        guard let proven = result.name(ofPeerSaying: name) else { return false }
        name = proven
        isAuthenticated = true
        authName = result.entityName
        // What it says that it is counts as far as its key bears that out.
        if !result.proves(name.type) { name = EntityName(.client, name.number) }
        if name.type == .osd, let number = Int64(authName.id) { name.number = number }
        globalID = result.globalID
        provenKey = result.provenKey
        if let session = result.serverSession { authentication = AuthMessageExchange(session: session) }
        if result.allowAll { caps = .allowAll } else { takeCapabilities(result.capabilities) }
        return true
    }

    /// It has proved the key that only monitors have.
    public func acceptMonitor() {
        isAuthenticated = true
        authName = AuthEntityName(.mon)
        caps = .allowAll
    }

    /// - Parameter encoded: as keys and tickets hold them.
    /// - Returns: whether they are others than before.
    @discardableResult
    func takeCapabilities(_ encoded: ByteBuffer) -> Bool {
        guard encoded != encodedCaps else { return false }
        encodedCaps = encoded
        let text = try? CephDecoder.decode(String.self, from: encoded, named: "caps")
        caps = text.flatMap { try? MonCap($0) } ?? MonCap()
        return true
    }

    /// Its key counts no more: it may do nothing but prove another.
    func revoke() {
        isAuthenticated = false
        provenKey = nil
        encodedCaps = nil
        caps = MonCap()
        subscriptions = [:]
    }

    /// Whether its capabilities allow `permissions` on a service's messages.
    public func isCapable(_ service: String, _ permissions: CapPermissions) -> Bool {
        caps.isCapable(authName, service: service, needs: permissions, peer: socketAddress)
    }
}

/// A session's subscription (`MMonSubscribe`).
public struct Subscription: Hashable, Sendable {
    /// The first version that the session lacks.
    public var next: UInt64
    /// Whether it ends after one answer.
    public var isOneTime: Bool

    public init(next: UInt64, isOneTime: Bool) {
        self.next = next
        self.isOneTime = isOneTime
    }
}
