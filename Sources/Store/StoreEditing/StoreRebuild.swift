import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ClusterFounding
import MonitorStore
import NIOCore
import ToolAdvice

/// Rebuilds a monitor store from OSD maps that `ceph-objectstore-tool --op update-mon-db` has collected, like
/// `ceph-monstore-tool rebuild`. This recovers a cluster that has lost all its monitors
/// (doc/rados/troubleshooting/troubleshooting-mon.rst).
package struct StoreRebuild: Sendable {
    package struct Failure: ToolFailure, CustomStringConvertible {
        package let description: String
        package var exitStatus: ExitStatus { .corrupt }
    }

    /// The first monmap, with epoch 0.
    package let monMap: MonMap
    /// All keys of the rebuilt store.
    package let keys: KeyRing
    let entitiesWithoutKey: [AuthEntityName]
    private let keyring: KeyRing?
    private let osdMap: OSDMap
    let options: MonitorOptions

    /// Decides what the rebuilt store will hold, and changes nothing.
    /// - Parameters:
    ///   - members: the monitors. Without an fsid, they get that of the OSD maps.
    ///   - keyring: the keys to add to those of the store.
    ///   - options: the configuration, for `mgr_initial_modules`.
    package init(
        _ store: some KeyValueReader, members: MonMap, keyring: KeyRing?,
        options: MonitorOptions
    ) throws {
        guard let osdMap = try store.newestFullOSDMap() else {
            throw Failure(
                description: "cannot rebuild the store: it has no OSD maps; collect them first with "
                    + "`ceph-objectstore-tool --data-path OSD --op update-mon-db --mon-store-path PATH`")
        }
        guard members.fsid.isZero || members.fsid == osdMap.fsid else {
            throw Failure(
                description:
                    "cannot rebuild the store: its OSD maps are those of cluster \(osdMap.fsid), but the monitors "
                    + "would belong to \(members.fsid); correct the fsid in ceph.conf, or in the given monmap"
            )
        }
        var facts = try ClusterFacts(in: store)
        var keyring = keyring?.withoutEmptyKeys
        for (name, var auth) in keyring?.keys ?? [:] {
            // An OSD's own keyring has no capabilities, but its collected entry does.
            if auth.caps.isEmpty, let known = facts.keys.keys[name] { auth.caps = known.caps }
            keyring?.keys[name] = auth
            facts.keys.keys[name] = auth
        }
        var map = FirstMonMap(members, facts: facts).map
        guard map.minMonRelease <= .newest else {
            throw Failure(
                description:
                    "cannot rebuild the store: the given monmap is from Ceph \(map.minMonRelease.rawValue), which this "
                    + "tool does not know; use the tools of that release")
        }
        if let name = facts.keys.unreadable(at: map.minMonRelease).first {
            throw Failure(
                description:
                    "cannot rebuild the store: \(name) has an aes256k key, which Ceph \(map.minMonRelease) cannot read; "
                    + "remove that entry, or generate the keyring with --release \(map.encodingLevel)")
        }
        map.fsid = osdMap.fsid
        map.epoch = 0
        monMap = map
        keys = facts.keys
        entitiesWithoutKey = facts.entitiesWithoutKey.filter { facts.keys.keys[$0]?.caps.isEmpty != false }
        self.keyring = keyring
        self.osdMap = osdMap
        self.options = options
    }

    private var release: CephRelease { monMap.encodingLevel }

    /// Applies the changes one at a time, because each depends on the previous ones.
    package func apply(to store: some KeyValueReader, with apply: (StoreTransaction) throws -> Void) throws {
        if let keyring { try apply(auth(keyring, in: store)) }
        try apply(bootstrap())
        try apply(creatingPGs(osdMap))
        try apply(Self.managerMap(at: release, options: options))
        try apply(emptyPaxos())
        try apply(proposal(from: store))
    }

    /// The keyring as one version of the auth service.
    private func auth(_ keyring: KeyRing, in store: some KeyValueReader) throws -> StoreTransaction {
        let changes = keyring.keys.map { AuthMonitorIncremental(.add($0.key, $0.value), release: release) }
        let version = (try store.version(.lastCommitted(StorePrefix.auth)) ?? 0) + 1
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.auth, version, CephEncoder.encode(AuthVersion(changes)))
        transaction.put(.lastCommitted(StorePrefix.auth), version: version)
        if try store.version(.firstCommitted(StorePrefix.auth)) == nil {
            transaction.put(.firstCommitted(StorePrefix.auth), version: version)
        }
        return transaction
    }

    /// The keys that `ceph-mon --mkfs` writes for the first start.
    private func bootstrap() -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(.initialMonMap, monMap.encoded(level: release))
        transaction.put(.magic, StoredText.monitorMagic.encoded())
        return transaction
    }

    /// Marks every existing pool as created.
    private func creatingPGs(_ map: OSDMap) -> StoreTransaction {
        var creating = CreatingPGs()
        creating.lastScanEpoch = map.epoch
        for (pool, _) in map.pools { creating.createdPools.insert(pool) }
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.creatingPGs, "creating", creating.encoded(level: release))
        return transaction
    }

    /// Returns a mgrmap with no active manager and the default modules. Unlike Ceph's tool, it stores no
    /// command descriptions, because the first manager sends them when it starts.
    package static func managerMap(
        at release: CephRelease,
        options: MonitorOptions = MonitorOptions(identity: .init(name: AuthEntityName(.mon)))
    )
        -> StoreTransaction
    {
        var options = options
        options.release = release
        var map = MgrMap()
        map.epoch = 1
        map.modules = CephSet(
            options.string(.mgr_initial_modules).split { " ,;=\t".contains($0) }.map(String.init))
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.mgr, 1, map.encoded(level: release))
        transaction.put(.lastCommitted(StorePrefix.mgr), version: 1)
        return transaction
    }

    /// The version at which the new log starts. It is above the log of a freshly created peer, so that peers
    /// sync from this store.
    private static let paxosVersion: UInt64 = 0x42

    private func emptyPaxos() -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(.firstCommitted(StorePrefix.paxos), version: Self.paxosVersion)
        transaction.put(StorePrefix.paxos, Self.paxosVersion, StoreTransaction().encoded())
        transaction.put(.lastCommitted(StorePrefix.paxos), version: Self.paxosVersion)
        return transaction
    }

    /// Returns an uncommitted proposal with all the state that peers need. Committing it changes nothing
    /// locally, but replicates the state.
    private func proposal(from store: some KeyValueReader) throws -> StoreTransaction {
        var content = StoreTransaction()
        for service in [StorePrefix.auth, StorePrefix.osdMap, StorePrefix.mgr] {
            try store.forEach(prefix: service) { _, key, value in
                content.put(service, String(cephBytes: key), ByteBuffer(bytes: value))
                return true
            }
        }
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.paxos, Self.paxosVersion + 1, content.encoded())
        transaction.put(.pendingVersion, version: Self.paxosVersion + 1)
        transaction.put(.pendingPN, version: 400)
        return transaction
    }
}
