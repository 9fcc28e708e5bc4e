import CephCluster
import CephEncoding
import CephPlacement
import StoreHistory

/// A stretch cluster whose monmap is not in stretch mode, because its monitors do not span the sites.
package struct SuspendedStretchMode {
    private let osdMap: OSDMap

    /// - Returns: nil for any other cluster.
    package init?(_ monMap: MonMap, _ osdMap: OSDMap) {
        guard osdMap.stretchModeEnabled, !monMap.stretchModeEnabled else { return nil }
        self.osdMap = osdMap
    }

    package var loss: RescueLoss {
        RescueLoss(
            what: "stretch mode of the monitors",
            meaning:
                "they serve the OSDs of both sites, but do not fail over until stretch mode is enabled again"
                + (osdMap.degradedStretchMode != 0
                    ? ""
                    : ". PGs need OSDs of both sites; if a site is lost, see 'Stretch clusters' in docs/operating/monitors-are-dead.md")
        )
    }

    /// The operator's steps for returning to stretch mode.
    package var steps: [String] {
        let crush = osdMap.crush
        let type = crush.typeNames[osdMap.stretchModeBucket] ?? "TYPE"
        let sites = crush.existingBuckets.filter {
            $0.type == osdMap.stretchModeBucket && !crush.isShadow($0.id)
        }.compactMap { crush.itemNames[$0.id] }
        let rules = Set(osdMap.pools.values.map { osdMap.ruleName($0.crushRule) }).sorted()
        let sameRule =
            "set crush_rule of every pool to \(rules.first ?? "") for the next step, with nobackfill set, and restore it afterwards"
        return [
            "add monitors with empty data directories, until both sites and a third location have at least one"
        ]
            + sites.map { "for each monitor in \($0): ceph mon set_location NAME \(type)=\($0)" }
            + [
                "for the monitor in the third location: ceph mon set_location TIEBREAKER \(type)=tiebreaker-site",
                "ceph mon set election_strategy connectivity",
            ]
            + (rules.count > 1 ? [sameRule] : [])
            + [
                "once both sites have recovered: ceph mon enable_stretch_mode TIEBREAKER \(rules.first ?? "RULE") \(type)"
            ]
    }
}

extension Rescue {
    package var suspendedStretchMode: SuspendedStretchMode? { SuspendedStretchMode(monMap, osdMap) }
}
