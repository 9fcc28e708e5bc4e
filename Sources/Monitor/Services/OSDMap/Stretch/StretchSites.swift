import CephEncoding
import CephTypes

/// The sites of a stretched cluster, as a quorum shows them (`Monitor::do_stretch_mode_election_work`). The
/// tiebreaker's is not among them: it has no data.
struct StretchSites: Equatable {
    /// Those that have a monitor in the quorum.
    private(set) var present: CephSet<String> = []
    /// Those that have none, with their monitors.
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

extension Monitor {
    /// Both maps must say so: they change one after the other.
    var isStretched: Bool { monmap.stretchModeEnabled && osdMap.stretchModeEnabled }

    /// The type of the buckets that are the sites; nil where the cluster is not stretched.
    private var siteType: String? {
        guard isStretched else { return nil }
        return osdMap.crush.typeNames[osdMap.stretchModeBucket]
    }

    /// nil where the cluster is not stretched.
    var stretchSites: StretchSites? {
        siteType.map { StretchSites(monmap: monmap, quorum: quorum, divider: $0) }
    }

    /// Whether a session is an OSD's from another site (`session_stretch_allowed`). An OSD talks to the monitors of its
    /// own site only: so it is lost together with them, and the cluster sees a site as either there or gone. One
    /// that is in no site yet may talk to any.
    func isFromOtherSite(_ session: Session) -> Bool {
        guard session.name.type == .osd, !session.isAtHome, session.proxy == nil, let siteType else {
            return false
        }
        let (map, osd) = (osdMap, Int32(clamping: session.name.number))
        guard let theirs = map.crush.ancestor(of: osd, type: map.stretchModeBucket) else { return false }
        let ours = monmap.monitors[name]?.crushLocation[siteType].flatMap { map.crush.item(named: $0) }
        session.isAtHome = ours == theirs
        return ours != theirs
    }

    /// The cluster may just have been stretched (`disconnect_disallowed_stretch_sessions`).
    func endSessionsFromOtherSites() {
        guard siteType != nil else { return }
        for session in sessionsInOrder where isFromOtherSite(session) { endFromOtherSite(session) }
    }

    func endFromOtherSite(_ session: Session) {
        environment.log(5, .mon, "\(session.name) is of another site, and has to talk to the monitors there")
        end(session)
    }
}
