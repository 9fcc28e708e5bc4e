import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import MonitorStore
import NIOCore
import StoreContents

/// The auth database of a lost cluster: the newest one from an old store, completed with keys from keyrings.
package struct RescuedAuth {
    /// The auth database of the new store.
    package private(set) var state: AuthFull
    package private(set) var version: UInt64
    /// The old store that provided the auth database; nil if no store has one.
    let source: StoreSource?
    /// What the keyrings have for each entity.
    let copies: CephMap<AuthEntityName, KeyCopies>
    /// Entities whose keys come from keyrings.
    package private(set) var added: [AuthEntityName] = []
    /// Entities whose keyring has a newer key than the old auth database.
    package private(set) var replaced: [AuthEntityName] = []
    /// Entities with a keyring whose key is not used, because nothing shows it to be the current one.
    private(set) var disputed: [AuthEntityName] = []
    /// Entities whose sources disagree, so that the operator must name a keyring.
    private(set) var undecided: [AuthEntityName] = []
    /// Entities that are in keyrings, but not in the newest auth database. They may have been removed on purpose.
    package private(set) var leftOut: [AuthEntityName] = []
    /// Entities from keyrings without capabilities, which were given the defaults for their type.
    package private(set) var guessed: [AuthEntityName] = []

    /// - Parameters:
    ///   - old: stores of monitors.
    ///   - keyrings: those of daemons and clients, and the keys that were collected from OSDs.
    ///   - osds: the numbers of the OSDs that exist.
    ///   - release: the cluster's release. A key that it cannot read belongs to another cluster.
    init(
        _ old: [StoreSource], _ keyrings: [SourceKeyring], fsid: CephUUID, osds: Set<Int32>,
        release: CephRelease
    ) {
        copies = KeyCopies.byEntity(in: keyrings, fsid: fsid, release: release)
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
        for (name, copies) in copies {
            take(name, from: copies, after: lastCommit, osds)
            guard name.type != .mon, let used = state.keys.secrets[name]?.key else { continue }
            if !copies.files(differingFrom: used).isEmpty { disputed.append(name) }
        }
        for name in keyrings.flatMap({ $0.ring.unreadable(at: release) })
        where name.type != .mon && !state.keys.secrets.contains(name) && !leftOut.contains(name) {
            leftOut.append(name)
        }
        // Global ids issued since that store are still in use. An OSD would mistake the requests of a second
        // client with the same id for retries by the first.
        state.maxGlobalID = max(state.maxGlobalID, AuthFull.firstGlobalID) &+ 100_000_000
    }

    private mutating func take(
        _ name: AuthEntityName, from copies: KeyCopies, after lastCommit: UTime, _ osds: Set<Int32>
    ) {
        if let stored = state.keys.secrets[name]?.key {
            guard let key = copies.key(inPlaceOf: stored, lastCommit: lastCommit) else {
                return undecided.append(name)
            }
            state.keys.secrets[name]?.key = key
            if key != stored { replaced.append(name) }
            return
        }
        guard name.type != .mon else { return }
        guard let key = copies.chosen?.key else {
            // Only the administrator's key cannot be added later.
            return name == Self.administrator ? undecided.append(name) : leftOut.append(name)
        }
        // A daemon's own keyring has no capabilities, but another copy of its key may have them.
        let entry = copies.all.first { $0.key == key && !$0.auth.caps.isEmpty }
        add(name, entry?.auth ?? EntityAuth(key: key), osds)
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
