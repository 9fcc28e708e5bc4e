import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ClusterFounding
import MonitorStore
import NIOCore
import StoreCheck
import StoreEditing
import ToolAdvice

/// Builds a store on which a monitor can start, after all monitors of a cluster were lost. It takes the newest OSD
/// maps from any source, and the newest intact version of each other service from old stores and backups.
package struct Rescue {
    package struct Failure: ToolFailure, CustomStringConvertible {
        package let description: String
        package var exitStatus: ExitStatus { .corrupt }
    }

    /// The sources from which the store is built.
    package struct Inputs {
        /// The stores that `ceph-objectstore-tool --op update-mon-db` collected.
        package var maps: [StoreSource] = []
        /// The newest map of each OSD that was read.
        package var seen: [SeenMap] = []
        /// Stores of monitors and backups, however old or corrupt.
        package var old: [StoreSource] = []
        /// The cluster's stores that are not on the chosen side, including those with collected maps.
        var leftOut: [StoreSource] = []
        /// The newest maps of the cluster's OSDs that are not on the chosen side.
        var otherOSDs: [SeenMap] = []
        /// Whether the operator wants the OSDs' osdmap in place of that of ``old``.
        var borrowsOSDMap = false
        /// The order of ``old``, as ``chooseSide(_:)`` has found it.
        var ranking: [StoreRanking.Entry] = []
        /// The time of the recovery, which tells its monmap from that of another recovery.
        package var now: UTime?
        /// The version of the Ceph daemons on this host; nil if there are none.
        package var installed: [Int]?
        /// The key of `mon.` in the data directory of the new monitor, whose keyring is kept.
        package var ownMonitorKey: CryptoKey?
        package var keyrings: [SourceKeyring] = []
        /// The monitors of the new cluster: names, with addresses where they are new or change.
        package var members: [(name: String, address: String?)] = []

        package init() {}

        /// The stores of all OSDs that were read, on either side.
        var collected: [StoreSource] { maps + leftOut.filter(\.isCollected) }

        /// Those of ``old`` whose osdmaps the new store continues.
        var oldWithOSDMap: [StoreSource] { borrowsOSDMap ? [] : old }
    }

    let inputs: Inputs
    let osdMaps: OSDMapSource
    package internal(set) var authKeys: RescuedAuth
    package let services: [RescuedService]
    let filesystems: RescuedFilesystems
    package private(set) var monMap: MonMap
    /// Whether a monitor has an address that the cluster's daemons do not know.
    package let hasNewAddress: Bool
    /// The store with the newest monmap; nil if there is none.
    let monMapSource: StoreSource?
    /// Why the cluster is taken to have the cipher `aes256k`, if nothing confirms that.
    private(set) var cipherAssumption: String?
    private(set) var lastHolders = LastHolders()
    /// Members of the lost cluster, on any side, that will not be in the new one.
    package let formerMonitors: [String]
    /// The OSDs that may have followed another history of the osdmap.
    package let splitOSDs: [Int32]
    /// The OSDs that the new store does not let in: ``splitOSDs``, and those that would skip lost epochs.
    package let keptOutOSDs: [Int32]
    package var osdMap: OSDMap { osdMaps.map }
    package var osdEpochs: ClosedRange<UInt64> { osdMaps.first...osdMaps.last }
    package var osdMapsFrom: String { osdMaps.newest.name }

    /// The release whose encodings are written.
    package var release: CephRelease { max(monMap.minMonRelease, osdMap.requireOSDRelease, .pacific) }

    package init(_ inputs: Inputs) throws {
        self.inputs = inputs
        for source in inputs.old + inputs.maps { try source.reader.requireKnownRelease(named: source.name) }
        guard let osdMaps = OSDMapSource(inputs.maps + inputs.oldWithOSDMap) else {
            throw Failure(
                description:
                    "no input has an intact OSD map: stop the OSDs and collect their maps first "
                    + "(ceph-objectstore-tool --data-path OSD --op update-mon-db --mon-store-path DIR)")
        }
        self.osdMaps = osdMaps
        let fsid = osdMaps.map.fsid
        let old = inputs.old
        splitOSDs = inputs.splitOSDs(of: osdMaps).sorted()
        keptOutOSDs = Set(splitOSDs + inputs.outdatedOSDs(of: osdMaps)).sorted()
        let osds = Set(osdMaps.map.osdNumbers.filter(osdMaps.map.exists) + keptOutOSDs)
        let keyrings = inputs.allKeyrings
        authKeys = RescuedAuth(old, keyrings, fsid: fsid, osds: osds, release: .newest)
        services = RescuedService.kinds.compactMap {
            RescuedService($0, in: $0.service == StorePrefix.keyValues ? inputs.configKeySources : old)
        }
        let mds = services.first { $0.kind.service == StorePrefix.mdsMap }
        filesystems = RescuedFilesystems(
            mds?.newest(in: old) ?? FSMap(),
            known: mds?.store(in: old)?.newestOSDMap ?? OSDMap(), osdMaps)
        monMapSource = old.filter { $0.intactVersions(of: StorePrefix.monMap) != nil }
            .max {
                ($0.versions(of: StorePrefix.monMap).first ?? 0)
                    < ($1.versions(of: StorePrefix.monMap).first ?? 0)
            }
        let known = Self.knownMembers(monMapSource)
        let new = try Self.members(inputs.members, known, fsid: fsid)
        hasNewAddress = new.monitors.contains { member in
            !known.monitors.contains { $0.value.publicAddresses == member.value.publicAddresses }
        }
        let others = Set((old + inputs.leftOut).flatMap { Self.knownMembers($0).ranks }).subtracting(
            known.ranks)
        formerMonitors = (known.ranks + others.sorted()).filter { !new.contains($0) }
        monMap = new
        if monMapSource == nil { deduceSettings() }
        // The keys have helped to find the release, which now rules some of them out.
        if releaseOfKeys < .squid {
            authKeys = RescuedAuth(old, keyrings, fsid: fsid, osds: osds, release: releaseOfKeys)
        }
        try requireDecidedKeys()
        monMap.ciphers = ciphersWithSecureKeys
        monMap.lastChanged = max(monMap.lastChanged, inputs.now ?? .zero)
        lastHolders = findLastHolders()
    }

    /// The key type that the cluster's monitors accept.
    package var kindOfNewKeys: CryptoKey.Kind { monMap.ciphers.preferred }

    /// Gives the administrator a key, if none was found.
    /// - Returns: whether a key was created.
    package mutating func ensureAdministrator(_ key: CryptoKey) -> Bool { authKeys.ensureAdministrator(key) }

    /// Gives each OSD that is kept out a key. Rook would create a missing one, with all capabilities.
    package mutating func ensureKeysOfKeptOutOSDs(_ newKey: () -> CryptoKey) {
        authKeys.ensureKeys(of: keptOutOSDs, newKey)
    }

    /// The monitors' addresses in the newest monmap of each store, on any side.
    package var formerAddresses: [EntityAddressVector] {
        (inputs.old + inputs.leftOut).flatMap { Self.knownMembers($0).monitors.values.map(\.publicAddresses) }
    }

    private static func knownMembers(_ source: StoreSource?) -> MonMap {
        guard let source, let version = source.intactVersions(of: StorePrefix.monMap)?.upperBound else {
            return MonMap()
        }
        return source.record(StoreKey(StorePrefix.monMap, "\(version)"), as: MonMap.self) ?? MonMap()
    }

    private static func members(
        _ wanted: [(name: String, address: String?)], _ known: MonMap, fsid: CephUUID
    ) throws -> MonMap {
        var known = known
        known.fsid = fsid
        guard !wanted.isEmpty else {
            throw Failure(description: "no monitor is named: pass --members NAME=ADDRESS")
        }
        var change = MonMapChange()
        change.only = wanted.map(\.name).filter(known.contains)
        for (name, address) in wanted {
            if let address {
                if known.contains(name) {
                    change.moved.append((name, address))
                } else {
                    change.added.append((name, address))
                }
            } else if !known.contains(name) {
                throw Failure(
                    description:
                        "no old store knows the address of monitor '\(name)': pass --members \(name)=ADDRESS")
            }
        }
        return try change.apply(to: known)
    }

    /// A Paxos version above any that an old monitor can have, so that a returning monitor syncs from this store.
    private var paxosVersion: UInt64 {
        let seen = (inputs.old + inputs.leftOut + inputs.maps).map(\.newestCommit)
        return (seen.max() ?? 0) &+ 100_000
    }

    /// Writes everything into an empty store.
    package func write(apply: (StoreTransaction) throws -> Void) throws {
        try osdMaps.write(apply: apply)
        try apply(authKeys.transaction(release: release, barring: keptOutOSDs))
        for service in services {
            guard let source = service.store(in: inputs.old) else { continue }
            try service.write(
                from: source, fsMap: filesystems.map, mgrMap: mgrMap, release: release, apply: apply)
        }
        if !services.contains(where: { $0.kind.service == StorePrefix.mgr }) {
            // Ceph's rebuild leaves first_committed out, which `check` reports as an error.
            var transaction = StoreRebuild.managerMap(at: release)
            transaction.put(.firstCommitted(StorePrefix.mgr), version: 1)
            try apply(transaction)
        }
        try fillConfiguration(apply)
        try writeOSDState(apply)
        try writeMonMap(apply)
        var paxos = StoreTransaction()
        let version = paxosVersion
        paxos.put(.firstCommitted(StorePrefix.paxos), version: version)
        paxos.put(StorePrefix.paxos, version, StoreTransaction().encoded())
        paxos.put(.lastCommitted(StorePrefix.paxos), version: version)
        try apply(paxos)
    }

    private func newestMap<Map: CephCodable>(of service: String) -> Map? {
        services.first { $0.kind.service == service }?.newest(in: inputs.old)
    }

    private var mgrMap: MgrMap {
        var map: MgrMap = newestMap(of: StorePrefix.mgr) ?? MgrMap()
        // A manager waits for this epoch, which another history may have reached.
        map.lastFailureOSDEpoch = min(map.lastFailureOSDEpoch, osdMap.epoch)
        return map
    }

    /// The references that are broken in the new store.
    var brokenReferences: [Finding] {
        ServiceReferences(
            monMap: monMap, osdMap: osdMap, fsMap: filesystems.map, mgrMap: mgrMap,
            gateways: newestMap(of: StorePrefix.gateways) ?? NVMeofMap(), keys: authKeys.state.keys.secrets
        ).findings
    }

    /// Whether another source has newer OSD maps than a store.
    func isOld(_ source: StoreSource) -> Bool {
        (source.newestOSDMap?.epoch ?? 0) < osdMap.epoch
    }

    /// The OSDs' metadata, removed snapshots, the PGs that are still to be created, and renewed blocklist entries.
    private func writeOSDState(_ apply: (StoreTransaction) throws -> Void) throws {
        let source = inputs.oldWithOSDMap.max {
            ($0.newestOSDMap?.epoch ?? 0) < ($1.newestOSDMap?.epoch ?? 0)
        }
        for prefix in [StorePrefix.osdMetadata, StorePrefix.snapshots] {
            guard let source else { break }
            try RescuedService.copy(prefix, from: source, apply: apply) { _ in true }
        }
        var creating =
            source?.record(StoreKey(StorePrefix.creatingPGs, "creating"), as: CreatingPGs.self)
            ?? CreatingPGs()
        if source.map(isOld) ?? true {
            // A pool that exists is never created again: that could add empty copies of PGs that have data.
            creating.lastScanEpoch = osdMap.epoch
            func isCreated(_ pool: Int64) -> Bool { osdMap.pools[pool]?.flags.contains(.creating) != true }
            creating.pgs.removeAll { isCreated($0.key.pool) }
            creating.queue.removeAll { isCreated($0.key) }

            for (pool, _) in osdMap.pools { creating.createdPools.insert(pool) }
        }
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.creatingPGs, "creating", creating.encoded(level: release))
        let renewalsKey = StoreKey(StorePrefix.osdMap, BlocklistRenewals.key)
        if let renewals = source?.record(renewalsKey, as: BlocklistRenewals.self) {
            transaction.put(renewalsKey, renewals.encoded())
        }
        try apply(transaction)
    }

    /// Derives the monmap's settings if no old monmap exists.
    private mutating func deduceSettings() {
        var facts = ClusterFacts(
            installed: inputs.installed, keys: KeyRing(authKeys.state.keys),
            osdRelease: osdMap.requireOSDRelease)
        // An upgraded cluster replaces this key first. A weak copy may be outdated, and must not admit its cipher.
        if let secure = monitorKeyCopies.all.first(where: \.key.kind.isSecure)?.auth {
            facts.keys.keys[AuthEntityName(.mon)] = secure
        }
        let first = FirstMonMap(monMap, facts: facts)
        monMap = first.map
        if monMap.hasCiphers { cipherAssumption = facts.assumption(at: monMap.minMonRelease) }
        monMap.persistentFeatures = first.features
        // By this time, the former monitors know the recovered cluster for their own.
        monMap.created = osdMap.created
        // The cephadm module parses this time, and does not load if it is zero.
        monMap.lastChanged = osdMap.modified
    }

    private func writeMonMap(_ apply: (StoreTransaction) throws -> Void) throws {
        var transaction = StoreTransaction()
        transaction.put(.magic, StoredText.monitorMagic.encoded())
        transaction.put(.clusterUUID, StoredText("\(osdMap.fsid)\n").encoded())
        let features = inputs.old.lazy.compactMap { $0.record(.featureSet, as: CompatSet.self) }
            .first
        transaction.put(.featureSet, (features ?? .monitorInitial).encoded())
        var map = monMap
        // Running daemons may know later ones.
        let known = (inputs.old + inputs.leftOut).compactMap { $0.intactVersions(of: StorePrefix.monMap) }
        let next = (known.map(\.upperBound).max() ?? 0) &+ 1000
        map.epoch = UInt32(clamping: next)
        transaction.put(StorePrefix.monMap, next, map.encoded(level: release))
        RescuedService.put(next...next, StorePrefix.monMap, in: &transaction)
        // Without it, mon_initial_members would decide again who the members are.
        transaction.put(.joined, version: 1)
        if let print = monMapSource?.value(of: .fingerprint) {
            transaction.put(.fingerprint, print)
        }
        try apply(transaction)
    }
}
