import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import MonitorStore
import NIOCore

/// The auth database of a lost cluster: the newest one from an old store, completed with keys from keyrings.
package struct RescuedAuth {
    /// The auth database of the new store.
    package private(set) var state: AuthFull
    package private(set) var version: UInt64
    /// The old store that provided the auth database; nil if no store has one.
    let source: StoreSource?
    /// Entities whose keys come from keyrings.
    package private(set) var added: [AuthEntityName] = []
    /// Entities whose keyring has a newer key than the old auth database.
    package private(set) var replaced: [AuthEntityName] = []
    /// Entities with a keyring whose key is not used, because nothing shows it to be the current one.
    private(set) var disputed: [AuthEntityName] = []
    /// Entities that are in keyrings, but not in the newest auth database. They may have been removed on purpose.
    package private(set) var leftOut: [AuthEntityName] = []
    /// Entities from keyrings without capabilities, which were given the defaults for their type.
    package private(set) var guessed: [AuthEntityName] = []

    /// - Parameters:
    ///   - old: stores of monitors.
    ///   - rings: the keyrings of daemons and clients, and the keys that were collected from OSDs.
    ///   - named: those of the keyrings that the operator has named.
    ///   - osds: the numbers of the OSDs that exist.
    ///   - release: the cluster's release. A key that it cannot read belongs to another cluster.
    init(
        _ old: [StoreSource], _ rings: [KeyRing], named: [KeyRing] = [], osds: Set<Int32>,
        release: CephRelease
    ) {
        let lists = old.compactMap { source in Self.newest(in: source).map { (source: source, auth: $0) } }
        // A store that has lost its full version knows only the keys that have changed since.
        let best = lists.max {
            ($0.auth.isComplete ? 1 : 0, $0.auth.version) < ($1.auth.isComplete ? 1 : 0, $1.auth.version)
        }
        (source, state, version) = (best?.source, best?.auth.state ?? AuthFull(), best?.auth.version ?? 0)
        for later in lists.map(\.auth).sorted(by: { $0.version < $1.version }) where later.version > version {
            for (name, auth) in later.state.keys.secrets { state.keys.secrets[name] = auth }
            state.maxGlobalID = max(state.maxGlobalID, later.state.maxGlobalID)
            version = later.version
        }
        // A store that was once rebuilt may have entries without a key.
        for name in KeyRing(state.keys).entitiesWithoutKey where name.type == .osd {
            state.keys.secrets[name] = nil
        }
        let lastCommit = source.flatMap { StoreProfile($0).lastChange } ?? .zero
        for (name, copies) in Self.copies(in: rings, at: release) {
            if state.keys.secrets.contains(name) {
                update(name, from: copies, after: lastCommit)
            } else if name.type != .mon {
                // A host may also have a client's keyring from another cluster.
                let chosen = copies.filter { copy in
                    !Self.isDaemon(name) && named.contains { $0.keys[name] == copy }
                }
                add(name, from: chosen.isEmpty ? copies : chosen, osds)
            }
            guard name.type != .mon, let used = state.keys.secrets[name]?.key else { continue }
            if copies.contains(where: { $0.key.secret != used.secret }) { disputed.append(name) }
        }
        for name in rings.flatMap({ $0.unreadable(at: release) })
        where name.type != .mon && !state.keys.secrets.contains(name) && !leftOut.contains(name) {
            leftOut.append(name)
        }
        // Global ids issued since that store are still in use. An OSD would mistake the requests of a second
        // client with the same id for retries by the first.
        state.maxGlobalID = max(state.maxGlobalID, AuthFull.firstGlobalID) &+ 100_000_000
    }

    /// The entries of each entity, newest key first. A rotation leaves the revoked key in other keyrings.
    private static func copies(in rings: [KeyRing], at release: CephRelease) -> CephMap<
        AuthEntityName, [EntityAuth]
    > {
        var found: CephMap<AuthEntityName, [EntityAuth]> = [:]
        for (name, auth) in rings.flatMap(\.keys) where auth.key.isReadable(at: release) {
            found[name, default: []].append(auth)
        }
        return found.mapValues { $0.sorted { $0.key.created > $1.key.created } }
    }

    /// Takes over a key that has replaced the database's. If a client's key is older than the store's last commit, the store would
    /// have it, so it belongs to another cluster.
    private mutating func update(_ name: AuthEntityName, from copies: [EntityAuth], after lastCommit: UTime) {
        guard let known = state.keys.secrets[name]?.key, let newest = copies.first?.key,
            newest.secret != known.secret, newest.created > known.created,
            Self.isDaemon(name) || newest.created > lastCommit
        else { return }
        state.keys.secrets[name]?.key = newest
        replaced.append(name)
    }

    /// Adds the newest key. A copy without capabilities takes those of an older one.
    private mutating func add(_ name: AuthEntityName, from copies: [EntityAuth], _ osds: Set<Int32>) {
        guard var newest = copies.first else { return }
        if newest.caps.isEmpty, let older = copies.first(where: { !$0.caps.isEmpty }) {
            newest.caps = older.caps
        }
        add(name, newest, osds)
    }

    private mutating func add(_ name: AuthEntityName, _ found: EntityAuth, _ osds: Set<Int32>) {
        // An admin key is always needed, and the existing one is better than a new one.
        let isNeeded =
            name.type == .osd && Int32(name.id).map(osds.contains) == true || name == Self.administrator
        guard source == nil || isNeeded else {
            if !leftOut.contains(name) { leftOut.append(name) }
            return
        }
        var auth = found
        if name.type == .osd, auth.caps["mgr"] == nil, let caps = Self.usualCaps(of: name) {
            // ceph-objectstore-tool gives OSDs the capabilities of old releases.
            auth = EntityAuth(key: found.key, capTexts: caps)
        }
        if auth.caps.isEmpty {
            guard let caps = Self.usualCaps(of: name) else {
                if !leftOut.contains(name) { leftOut.append(name) }
                return
            }
            auth = EntityAuth(key: found.key, capTexts: caps)
            guessed.append(name)
        }
        state.keys.secrets[name] = auth
        added.append(name)
    }

    /// Gives a key without capabilities to each of the OSDs that has none.
    mutating func ensureKeys(of osds: [Int32], _ newKey: () -> CryptoKey) {
        for name in osds.map({ AuthEntityName(.osd, "\($0)") }) where !state.keys.secrets.contains(name) {
            state.keys.secrets[name] = EntityAuth(key: newKey(), capTexts: [])
        }
    }

    /// Whether an earlier recovery has kept an OSD out.
    func isBarred(_ osd: Int32) -> Bool {
        state.keys.secrets[AuthEntityName(.osd, "\(osd)")]?.caps.isEmpty == true
    }

    private static let administrator = AuthEntityName(.client, "admin")

    private static func isDaemon(_ name: AuthEntityName) -> Bool {
        [.osd, .mds, .mgr].contains(name.type)
    }

    /// The capabilities that Ceph's own tools give to daemons and administrators.
    private static func usualCaps(of name: AuthEntityName) -> [(String, String)]? {
        switch (name.type, name.id) {
        case (.osd, _): [("mgr", "allow profile osd"), ("mon", "allow profile osd"), ("osd", "allow *")]
        case (.mgr, _): [("mds", "allow *"), ("mon", "allow profile mgr"), ("osd", "allow *")]
        case (.mds, _):
            [
                ("mds", "allow"), ("mgr", "profile mds"), ("mon", "profile mds"),
                ("osd", "allow rw tag cephfs *=*"),
            ]
        case (.client, "admin"):
            [("mds", "allow *"), ("mgr", "allow *"), ("mon", "allow *"), ("osd", "allow *")]
        case (.client, let id) where id.hasPrefix("osd-lockbox."):
            [
                (
                    "mon",
                    #"allow command "config-key get" with key="dm-crypt/osd/\#(id.dropFirst(12))/luks""#
                )
            ]
        case (.client, let id) where id.hasPrefix("bootstrap-"): [("mon", "allow profile \(id)")]
        default: nil
        }
    }

    /// A store's newest auth database: a full version plus the later incrementals, up to the first that is lost.
    static func newest(in source: StoreSource) -> (state: AuthFull, version: UInt64, isComplete: Bool)? {
        let fulls = source.keys(of: StorePrefix.auth).compactMap { key in
            StoreKeyName.version(ofFull: key)
        }
        var (state, version) = (AuthFull(), UInt64(0))
        for number in fulls.sorted(by: >) {
            guard let full = source.record(.full(StorePrefix.auth, number), as: AuthFull.self) else {
                continue
            }
            (state, version) = (full, number)
            break
        }
        let changes = source.versions(of: StorePrefix.auth).reversed().filter { $0 > version }
        let isComplete = version > 0 || changes.first == 1
        if version == 0, let first = changes.first { version = first - 1 }
        for number in changes {
            guard number == version + 1,
                let change = source.record(StoreKey(StorePrefix.auth, "\(number)"), as: AuthVersion.self),
                (try? state.apply(change)) != nil
            else { break }
            version = number
        }
        return version > 0 && !state.keys.secrets.isEmpty ? (state, version, isComplete) : nil
    }

    mutating func ensureAdministrator(_ key: CryptoKey) -> Bool {
        let admin = Self.administrator
        guard state.keys.secrets[admin] == nil, let caps = Self.usualCaps(of: admin) else { return false }
        state.keys.secrets[admin] = EntityAuth(key: key, capTexts: caps)
        added.append(admin)
        return true
    }

    /// Returns a transaction that stores the database as one new full version.
    /// - Parameter osds: these lose all capabilities, so that they get no osdmap.
    func transaction(release: CephRelease, barring osds: [Int32]) -> StoreTransaction {
        let next = version &+ 1
        var full = state
        for osd in osds { full.keys.secrets[AuthEntityName(.osd, "\(osd)")]?.caps = [:] }
        full.keys.version = next
        var transaction = StoreTransaction()
        transaction.put(
            StorePrefix.auth, next, CephEncoder.encode(AuthVersion([.globalID(max: state.maxGlobalID)])))
        transaction.put(.full(StorePrefix.auth, next), full.encoded(level: release))
        transaction.put(.fullLatest(StorePrefix.auth), version: next)
        transaction.put(.firstCommitted(StorePrefix.auth), version: next)
        transaction.put(.lastCommitted(StorePrefix.auth), version: next)
        transaction.put(.formatVersion(StorePrefix.auth), version: AuthVersion.formatVersion)
        return transaction
    }
}
