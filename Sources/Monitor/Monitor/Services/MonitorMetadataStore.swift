import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import StoreModel

/// Reads and proposes the monitors' metadata (`ceph mon metadata`, `ceph versions`) and the cluster's fingerprint.
struct MonitorMetadataStore: MonitorComponent {
    let monitor: Monitor

    /// Metadata of this process, its host and its addresses (`collect_metadata`).
    var own: DaemonMetadata {
        var values = environment.metadata().values
        values["ceph_version"] = monitor.version.pretty
        values["ceph_version_short"] = values["ceph_version_short"] ?? monitor.version.short
        values["ceph_release"] = monitor.version.release.name
        for (key, value) in monitor.member.program.metadata { values[key] = value }
        let choice = ReleaseChoice(monitor: monitor)
        values[MonitorProgram.upgradeKey] = choice.installedUpgrade?.short
        values[ReleaseChoice.limitKey] = choice.hasLimit ? choice.limit.release.name : nil
        values["addrs"] = "\(monmap.monitors[monitor.name]?.publicAddresses ?? EntityAddressVector())"
        return DaemonMetadata(values)
    }

    /// Adds the metadata of a new quorum's members to the first value that it commits. The metadata of other
    /// monitors stays as it was.
    func propose(_ members: [Int: DaemonMetadata]) {
        do {
            let known = try monitor.storedMonitorMetadata()
            var all = known
            for rank in all.monitors.keys where !monmap.ranks.indices.contains(Int(rank)) {
                all.monitors[rank] = nil
            }
            for (rank, metadata) in members { all.monitors[Int32(clamping: rank)] = metadata }
            guard all != known else { return }
            var transaction = StoreTransaction()
            transaction.put(
                MonitorMetadata.storeKey.prefix, MonitorMetadata.storeKey.key, CephEncoder.encode(all))
            paxos.queue(transaction) { _ in }
        } catch {
            monitor.fail("\(error)")
        }
    }

    /// Lets the recorded versions of swift-ceph-mon follow an upgrade of Ceph's daemons. Monitors report their metadata
    /// only in elections, and this program need not restart for an upgrade.
    func proposeVersionsIfOutdated() {
        guard monitor.isLeader, paxos.isActive, !paxos.hasQueuedChanges,
            let wanted = monitor.versionOfCephDaemons, let known = try? monitor.storedMonitorMetadata()
        else { return }
        // Where Ceph is installed, a newer version means that the upgrade has begun with that monitor's host.
        let keepsNewer = (monitor.installedVersion ?? monitor.clientVersion)?.release == monitor.release
        var changed: [Int: DaemonMetadata] = [:]
        for (rank, metadata) in known.monitors where metadata[MonitorProgram.metadataKey] != nil {
            let old = ProgramVersion(pretty: metadata["ceph_version"] ?? "")
            if old == wanted { continue }
            if keepsNewer, wanted.isOlder(than: old) { continue }
            var values = metadata.values
            values["ceph_version"] = wanted.pretty
            values["ceph_version_short"] = wanted.short
            values["ceph_release"] = wanted.release.name
            changed[Int(rank)] = DaemonMetadata(values)
        }
        guard !changed.isEmpty else { return }
        propose(changed)
        paxos.triggerPropose()
    }

    /// Proposes a fingerprint if the cluster is older than fingerprints.
    func proposeFingerprintIfMissing() {
        guard monitor.isLeader, paxos.isActive, (try? fingerprint().isZero) == true else { return }
        var transaction = StoreTransaction()
        transaction.putNewFingerprint(from: environment)
        paxos.queue(transaction) { _ in }
        paxos.triggerPropose()
    }

    func fingerprint() throws -> CephUUID {
        guard let value = try environment.store.value(of: .fingerprint)
        else { return .zero }
        return try CephDecoder.decode(CephUUID.self, from: value, named: "monitor/cluster_fingerprint")
    }
}

extension Monitor {

    /// The host of this monitor, as reported when it last joined a quorum.
    package var committedHostname: String? {
        guard let rank = monmap.ranks.firstIndex(of: name) else { return nil }
        return (try? storedMonitorMetadata())?.monitors[Int32(clamping: rank)]?["hostname"]
    }

    /// The committed metadata of all monitors, by rank.
    package func storedMonitorMetadata() throws -> MonitorMetadata {
        try .stored(in: environment.store)
    }
}
