import CephCluster
import CephEncoding
import ConsensusTypes

/// The metadata of all daemons.
extension ServiceSet {
    package func monitorCensus() throws -> DaemonCensus {
        let stored = try MonitorMetadata.stored(in: context.environment.store)
        return DaemonCensus(
            daemons: stored.monitors.map { rank, metadata in
                (context.monmap.name(ofRank: Int(rank)) ?? "\(rank)", metadata)
            })
    }

    /// Daemons by version (`get_all_versions`). Unreadable metadata is left out.
    func daemonsByVersion() -> CephMap<String, [String]> {
        let kinds: [(String, () throws -> DaemonCensus)] = [
            ("mon", monitorCensus), ("osd", { try self.osdMaps.census(onlyUp: true) }),
            ("mds", fileSystems.census),
            ("mgr", managers.census),
        ]
        var versions: CephMap<String, [String]> = [:]
        for (kind, census) in kinds {
            do {
                for (name, metadata) in try census().daemons {
                    guard let version = metadata?["ceph_version_short"] else { continue }
                    versions[version, default: []].append("\(kind).\(name)")
                }
            } catch {
                context.environment.log(0, .mon, "cannot read \(kind) metadata: \(error)")
            }
        }
        return versions
    }
}
