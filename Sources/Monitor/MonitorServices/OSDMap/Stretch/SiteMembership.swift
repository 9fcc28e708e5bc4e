import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes

/// The sites of the monitors and OSDs in a stretch cluster.
package struct SiteMembership: OSDMapComponent {
    let service: OSDMapService

    private var monmap: MonMap { context.monmap }

    /// Whether both the monmap and the OSD map are in stretch mode. They change one after the other.
    package var isStretched: Bool { monmap.stretchModeEnabled && committed.stretchModeEnabled }

    /// The type of the buckets that are the sites; nil outside stretch mode.
    private var siteType: String? {
        guard isStretched else { return nil }
        return committed.crush.typeNames[committed.stretchModeBucket]
    }

    /// The sites as the current quorum shows them; nil outside stretch mode.
    var current: StretchSites? {
        siteType.map { StretchSites(monmap: monmap, quorum: context.quorum.members, siteType: $0) }
    }

    /// The ranks at each site, except the tiebreaker's; empty outside stretch mode.
    package var ranks: [Set<Int>] {
        guard let siteType else { return [] }
        return StretchSites(monmap: monmap, quorum: [], siteType: siteType).silent.values.map {
            Set($0.compactMap(monmap.rank(of:)))
        }
    }

    /// Whether a session belongs to an OSD of another site (`session_stretch_allowed`). An OSD may use only its own
    /// site's monitors, so that a site fails as a unit. An OSD without a site may use any monitor.
    package func isFromOtherSite(_ session: Session) -> Bool {
        guard session.name.type == .osd, !session.isInLocalSite, session.proxy == nil, let siteType else {
            return false
        }
        let osd = Int32(clamping: session.name.number)
        guard let osdSite = committed.crush.ancestor(of: osd, type: committed.stretchModeBucket) else {
            return false
        }
        let ownSite = monmap.monitors[context.name]?.crushLocation[siteType].flatMap {
            committed.crush.item(named: $0)
        }
        session.isInLocalSite = ownSite == osdSite
        return ownSite != osdSite
    }

    /// Closes the sessions of OSDs from other sites, as needed after entering stretch mode
    /// (`disconnect_disallowed_stretch_sessions`).
    func endSessionsFromOtherSites() {
        guard siteType != nil else { return }
        for session in sessions.inOrder where isFromOtherSite(session) { endFromOtherSite(session) }
    }

    package func endFromOtherSite(_ session: Session) {
        environment.log(
            5, .mon, "closing the session of \(session.name): it must use its own site's monitors")
        context.emit(.close(session))
    }
}
