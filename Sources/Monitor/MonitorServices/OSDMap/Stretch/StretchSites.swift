import CephCluster
import CephEncoding

/// The sites of a stretch cluster, as a quorum shows them (`Monitor::do_stretch_mode_election_work`). The tiebreaker's
/// site is excluded, because it has no data.
struct StretchSites: Equatable {
    /// The sites that have a monitor in the quorum.
    private(set) var present: CephSet<String> = []
    /// The sites without a monitor in the quorum, and their monitors.
    private(set) var silent: CephMap<String, [String]> = [:]

    /// - Parameter siteType: the type of the buckets that are the sites: `datacenter`.
    init(monmap: MonMap, quorum: Set<Int>, siteType: String) {
        let tiebreakerSite = monmap.monitors[monmap.tiebreakerMonitor]?.crushLocation[siteType]
        for (rank, name) in monmap.ranks.enumerated() {
            guard let site = monmap.monitors[name]?.crushLocation[siteType], site != tiebreakerSite else {
                continue
            }
            if quorum.contains(rank) { present.insert(site) } else { silent[site, default: []].append(name) }
        }
        for site in present { silent.removeValue(forKey: site) }
    }
}
