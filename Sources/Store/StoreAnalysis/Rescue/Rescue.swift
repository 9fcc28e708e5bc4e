import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// Makes a store on which a monitor starts, when all monitors of a cluster are lost: the newest OSD maps from wherever they
/// are, and everything that only monitors kept from whatever is left of old stores and backups, each part by its newest
/// whole version.
public struct Rescue {
    public struct Failure: Error, CustomStringConvertible {
        public let description: String
    }

    /// The material.
    public struct Inputs {
        /// What `ceph-objectstore-tool --op update-mon-db` collected.
        public var maps: [StoreSource] = []
        /// The newest map of each OSD that was asked.
        public var seen: [SeenMap] = []
        /// Stores of monitors and backups, however old or damaged.
        public var old: [StoreSource] = []
        public var keyrings: [KeyRing] = []
        /// The members that will be: names, with addresses where they are new or change.
        public var members: [(name: String, address: String?)] = []

        public init() {}
    }

    let inputs: Inputs
    let osdMaps: OSDMapSource
    public internal(set) var logins: RescuedLogins
    public let services: [RescuedService]
    public private(set) var monMap: MonMap
    /// Whether a member is where no daemon of the cluster looks for one.
    public let hasNewAddress: Bool
    /// The store with the newest monmap; nil if there is none.
    let monMapSource: StoreSource?
    private(set) var lastHolders = LastHolders()
    /// Members of the lost cluster that won't be in the new one.
    public let formerMonitors: [String]
    public var osdMap: OSDMap { osdMaps.map }
    public var osdEpochs: ClosedRange<UInt64> { osdMaps.first...osdMaps.last }
    public var osdMapsFrom: String { osdMaps.newest.name }

    /// The release in whose forms the records are written.
    public var level: CephRelease { max(monMap.minMonRelease, osdMap.requireOSDRelease, .pacific) }

    public init(_ inputs: Inputs) throws {
        self.inputs = inputs
        let collectedMaps = inputs.maps.compactMap(OSDMapSource.newestMap).map { SeenMap(osd: -1, map: $0) }
        guard let osdMaps = OSDMapSource(inputs.maps + inputs.old, seen: inputs.seen + collectedMaps) else {
            throw Failure(
                description:
                    "none of these has a whole OSD map: collect them from the OSDs first, which must be stopped "
                    + "(ceph-objectstore-tool --data-path OSD --op update-mon-db --mon-store-path DIR)")
        }
        self.osdMaps = osdMaps
        let fsid = osdMaps.map.fsid
        let old = try inputs.old.filter { source in
            guard let other = OSDMapSource.newestMap(in: source)?.fsid, other != fsid else { return true }
            throw Failure(description: "\(source.name) belongs to another cluster (\(other), not \(fsid))")
        }
        let osds = Set(osdMaps.map.osdNumbers.filter(osdMaps.map.exists))
        // ceph-objectstore-tool takes the OSDs' keys along.
        let collected = inputs.maps.compactMap { RescuedLogins.newest(in: $0).map { KeyRing($0.state.keys) } }
        logins = RescuedLogins(old, collected + inputs.keyrings, osds: osds)
        services = RescuedService.kinds.compactMap { RescuedService($0, in: old) }
        monMapSource = old.filter { $0.wholeVersions(of: "monmap") != nil }
            .max { ($0.versions(of: "monmap").first ?? 0) < ($1.versions(of: "monmap").first ?? 0) }
        let known = Self.knownMembers(monMapSource)
        let new = try Self.members(inputs.members, known, fsid: fsid)
        hasNewAddress = new.monitors.contains { member in
            !known.monitors.contains { $0.value.publicAddresses == member.value.publicAddresses }
        }
        formerMonitors = known.ranks.filter { !new.contains($0) }
        monMap = new
        if monMapSource == nil { deduceSettings() }
        lastHolders = findLastHolders()
    }

    /// The kind of keys that the cluster's monitors let in.
    public var kindOfNewKeys: CryptoKey.Kind { monMap.ciphers.preferred }

    /// Gives the administrator a key, if none was found.
    /// - Returns: whether that was so.
    public mutating func ensureAdministrator(_ key: CryptoKey) -> Bool { logins.ensureAdministrator(key) }

    private static func knownMembers(_ source: StoreSource?) -> MonMap {
        guard let source, let version = source.wholeVersions(of: "monmap")?.upperBound else {
            return MonMap()
        }
        return source.record("monmap", "\(version)", as: MonMap.self) ?? MonMap()
    }

    private static func members(
        _ wanted: [(name: String, address: String?)], _ known: MonMap, fsid: CephUUID
    ) throws -> MonMap {
        var known = known
        known.fsid = fsid
        guard !wanted.isEmpty else {
            throw Failure(description: "which monitor will it be? --members NAME=ADDRESS")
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
                        "no old store knows the address of monitor '\(name)': --members \(name)=ADDRESS")
            }
        }
        return try change.apply(to: known)
    }

    /// Above everything that a member of the old cluster can have: one that comes back copies this store.
    private var paxosVersion: UInt64 {
        let seen = (inputs.old + inputs.maps).map { source in
            max(source.version("paxos", "last_committed") ?? 0, source.versions(of: "paxos").first ?? 0)
        }
        return (seen.max() ?? 0) &+ 100_000
    }

    /// Writes everything into an empty store.
    public func write(apply: (StoreTransaction) throws -> Void) throws {
        try osdMaps.write(apply: apply)
        try apply(logins.transaction(level: level))
        for service in services {
            guard let source = source(service.source) else { continue }
            try service.write(from: source, isOld: isOld(source), level: level, apply: apply)
        }
        if !services.contains(where: { $0.kind.service == "mgr" }) { try apply(StoreRebuild.managerMap()) }
        try fillConfiguration(apply)
        try writeOSDState(apply)
        try writeMonMap(apply)
        var paxos = StoreTransaction()
        let version = paxosVersion
        paxos.put("paxos", "first_committed", version: version)
        paxos.put("paxos", version, StoreTransaction().encoded())
        paxos.put("paxos", "last_committed", version: version)
        try apply(paxos)
    }

    private func source(_ name: String) -> StoreSource? { inputs.old.first { $0.name == name } }

    /// Whether OSDs have seen newer maps than a store has.
    func isOld(_ source: StoreSource) -> Bool {
        (OSDMapSource.newestMap(in: source)?.epoch ?? 0) < osdMap.epoch
    }

    /// What OSDs said of themselves, removed snapshots, and the placement groups that are still to be created.
    private func writeOSDState(_ apply: (StoreTransaction) throws -> Void) throws {
        let source = inputs.old.max { left, right in
            (OSDMapSource.newestMap(in: left)?.epoch ?? 0) < (OSDMapSource.newestMap(in: right)?.epoch ?? 0)
        }
        for prefix in ["osd_metadata", "osd_snap"] {
            guard let source else { break }
            try RescuedService.copy(prefix, from: source, apply: apply) { _ in true }
        }
        var creating = source?.record("osd_pg_creating", "creating", as: CreatingPGs.self) ?? CreatingPGs()
        if source.map(isOld) ?? true {
            // A pool that exists is never made again: that could put empty groups beside full ones.
            creating.lastScanEpoch = osdMap.epoch
            for (pool, _) in osdMap.pools { creating.createdPools.insert(pool) }
        }
        var transaction = StoreTransaction()
        transaction.put("osd_pg_creating", "creating", creating.encoded(level: level))
        try apply(transaction)
    }

    /// Without an old monmap, other records tell what the monitors had agreed on: what the OSD map requires of OSDs, all
    /// monitors had before. And daemons' keys have the cluster's ciphers; clients may still have older keys.
    private mutating func deduceSettings() {
        monMap.created = osdMap.created
        monMap.minMonRelease = osdMap.requireOSDRelease
        let daemons = logins.state.keys.secrets.filter { [.osd, .mds, .mgr].contains($0.key.type) }
        let isSecure = !daemons.isEmpty && daemons.allSatisfy { $0.value.key.kind.isSecure }
        if isSecure { (monMap.ciphers.service, monMap.ciphers.preferred) = (.aes256k, .aes256k) }
        guard monMap.minMonRelease >= .pacific else { return }
        monMap.persistentFeatures = .supported(by: monMap.minMonRelease)
        // The first 20.2 lacks them. Later ones add them by themselves.
        if !isSecure { monMap.persistentFeatures.subtract([.cephxAES256K, .nvmeofBeaconDiff]) }
    }

    private func writeMonMap(_ apply: (StoreTransaction) throws -> Void) throws {
        var transaction = StoreTransaction()
        transaction.put("monitor", "magic", StoredText.monitorMagic.encoded())
        transaction.put("monitor", "cluster_uuid", StoredText("\(osdMap.fsid)\n").encoded())
        let features = inputs.old.lazy.compactMap { $0.record("monitor", "feature_set", as: CompatSet.self) }
            .first
        transaction.put("monitor", "feature_set", (features ?? .monitorInitial).encoded())
        var map = monMap
        // Running daemons may know later ones.
        let next = (monMapSource?.wholeVersions(of: "monmap")?.upperBound ?? 0) &+ 1000
        map.epoch = UInt32(clamping: next)
        transaction.put("monmap", next, map.encoded(level: level))
        RescuedService.put(next...next, "monmap", in: &transaction)
        // Without it, mon_initial_members would decide again who the members are.
        transaction.put("monitor", "joined", version: 1)
        if let print = monMapSource?.value(of: StoreKey("monitor", "cluster_fingerprint")) {
            transaction.put("monitor", "cluster_fingerprint", print)
        }
        try apply(transaction)
    }
}
