import CephEncoding
import CephTypes
import MonitorStore

/// Metadata of the monitors and their hosts: `ceph mon metadata`, `ceph versions`.
extension Monitor {
    /// `MONITOR_STORE_PREFIX`
    private static let metadataKey = StoreKey("monitor_store", "last_metadata")
    /// The metadata key that identifies a monitor as swift-ceph-mon.
    static let programKey = "monitor_program"

    /// Metadata of this process, its host and its addresses (`collect_metadata`).
    var ownMetadata: DaemonMetadata {
        var values = environment.metadata().values
        values["ceph_version"] = version.pretty
        values["ceph_version_short"] = values["ceph_version_short"] ?? version.short
        values["ceph_release"] = version.release.name
        if !program.isCephs { values[Self.programKey] = "swift-ceph-mon" }
        values["addrs"] = "\(monmap.monitors[name]?.publicAddresses ?? EntityAddressVector())"
        return DaemonMetadata(values)
    }

    /// The committed metadata of all monitors, by rank.
    func storedMonitorMetadata() throws -> MonitorMetadata {
        guard let value = try environment.store.value(of: Self.metadataKey) else { return MonitorMetadata() }
        return try CephDecoder.decode(MonitorMetadata.self, from: value, named: "\(Self.metadataKey)")
    }

    /// The host of this monitor, as reported when it last joined a quorum.
    package var committedHostname: String? {
        guard let rank = monmap.ranks.firstIndex(of: name) else { return nil }
        return (try? storedMonitorMetadata())?.monitors[Int32(clamping: rank)]?["hostname"]
    }

    /// Adds the metadata of a new quorum's members to the first value that it commits. The metadata of other
    /// monitors stays as it was.
    func proposeMetadata(of members: [Int: DaemonMetadata]) {
        do {
            let known = try storedMonitorMetadata()
            var all = known
            for rank in all.monitors.keys where !monmap.ranks.indices.contains(Int(rank)) {
                all.monitors[rank] = nil
            }
            for (rank, metadata) in members { all.monitors[Int32(clamping: rank)] = metadata }
            guard all != known else { return }
            var transaction = StoreTransaction()
            transaction.put(Self.metadataKey.prefix, Self.metadataKey.key, CephEncoder.encode(all))
            paxos.queue(transaction) { _ in }
        } catch {
            fail("\(error)")
        }
    }

    /// Gives a fingerprint to clusters that were made before there were any.
    func proposeFingerprintIfMissing() {
        guard isLeader, paxos.isActive, (try? fingerprint().isZero) == true else { return }
        var transaction = StoreTransaction()
        putNewFingerprint(into: &transaction)
        paxos.queue(transaction) { _ in }
        paxos.triggerPropose()
    }

    /// Adds a random number by which reports of one cluster are recognized (`prepare_new_fingerprint`).
    func putNewFingerprint(into transaction: inout StoreTransaction) {
        var random = EnvironmentRandom(environment)
        transaction.put(
            MonitorKeys.prefix, "cluster_fingerprint", CephEncoder.encode(CephUUID.random(using: &random)))
    }

    func fingerprint() throws -> CephUUID {
        guard let value = try environment.store.value(of: StoreKey(MonitorKeys.prefix, "cluster_fingerprint"))
        else { return .zero }
        return try CephDecoder.decode(CephUUID.self, from: value, named: "monitor/cluster_fingerprint")
    }
}
