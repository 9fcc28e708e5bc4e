import CephCluster
import CephEncoding

/// The sites of a stretch cluster, as a quorum shows them (`Monitor::do_stretch_mode_election_work`). The tiebreaker's
/// site is excluded, because it has no data.
struct StretchSites: Equatable {
    /// The sites that have a monitor in the quorum.
    private(set) var present: CephSet<String> = []
    /// The sites without a monitor in the quorum, and their monitors.
    private(set) var silent: CephMap<String, [String]> = [:]

    /// - Parameter divider: the type of the buckets that are the sites: `datacenter`.
    init(monmap: MonMap, quorum: Set<Int>, divider: String) {
        let tiebreakerSite = monmap.monitors[monmap.tiebreakerMonitor]?.crushLocation[divider]
        for (rank, name) in monmap.ranks.enumerated() {
            guard let site = monmap.monitors[name]?.crushLocation[divider], site != tiebreakerSite else {
                continue
            }
            if quorum.contains(rank) { present.insert(site) } else { silent[site, default: []].append(name) }
        }
        for site in present { silent.removeValue(forKey: site) }
    }
}

extension ServiceContext {
    /// Whether both the monmap and the OSD map are in stretch mode. They change one after the other.
    package var isStretched: Bool { monmap.stretchModeEnabled && osdMap.stretchModeEnabled }

    /// The type of the buckets that are the sites; nil outside stretch mode.
    private var siteType: String? {
        guard isStretched else { return nil }
        return osdMap.crush.typeNames[osdMap.stretchModeBucket]
    }

    /// The sites as the current quorum shows them; nil outside stretch mode.
    var stretchSites: StretchSites? {
        siteType.map { StretchSites(monmap: monmap, quorum: quorum, divider: $0) }
    }

    package var sites: [Set<Int>] {
        guard let siteType else { return [] }
        return StretchSites(monmap: monmap, quorum: [], divider: siteType).silent.values.map {
            Set($0.compactMap(monmap.rank(of:)))
        }
    }

    /// Whether a session belongs to an OSD of another site (`session_stretch_allowed`). An OSD may use only its own
    /// site's monitors, so that a site fails as a unit. An OSD without a site may use any monitor.
    package func isFromOtherSite(_ session: Session) -> Bool {
        guard session.name.type == .osd, !session.isAtHome, session.proxy == nil, let siteType else {
            return false
        }
        let (map, osd) = (osdMap, Int32(clamping: session.name.number))
        guard let osdSite = map.crush.ancestor(of: osd, type: map.stretchModeBucket) else { return false }
        let ownSite = monmap.monitors[name]?.crushLocation[siteType].flatMap { map.crush.item(named: $0) }
        session.isAtHome = ownSite == osdSite
        return ownSite != osdSite
    }

    /// Closes the sessions of OSDs from other sites, as needed after entering stretch mode
    /// (`disconnect_disallowed_stretch_sessions`).
    func endSessionsFromOtherSites() {
        guard siteType != nil else { return }
        for session in sessionsInOrder where isFromOtherSite(session) { endFromOtherSite(session) }
    }

    package func endFromOtherSite(_ session: Session) {
        environment.log(
            5, .mon, "closing the session of \(session.name): it must use its own site's monitors")
        end(session)
    }
}
