import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// Finds or checks the tiebreaker of a new stretch cluster as Ceph 21 does: it is outside the two sites of the CRUSH map.
struct TiebreakerChoice {
    let monMap: MonMap
    let crush: CrushMap
    /// The CRUSH type of the sites, such as `datacenter`.
    let siteType: String

    /// - Parameter name: empty to take the only monitor that is in neither site.
    func tiebreaker(named name: String) throws -> String {
        guard name.isEmpty || monMap.contains(name) else {
            throw CommandError(.noEntry, "mon \(name) does not seem to exist")
        }
        let sites = try sites()
        let locations = try locations()
        let staffed = sites.filter { site in locations.contains { $0.site == site } }
        guard staffed == sites else {
            throw CommandError(
                .invalid,
                "Could not find monitors in both CRUSH subtrees (\(sites.joined(separator: ", "))); found monitors only in: "
                    + staffed.joined(separator: ", "))
        }
        guard let named = locations.first(where: { $0.name == name }) else {
            return try only(of: locations.filter { !sites.contains($0.site) }.map(\.name), outside: sites)
        }
        guard !sites.contains(named.site) else {
            throw CommandError(
                .invalid,
                "tiebreaker monitor \(name) is in \(named.site), which is one of the two data zones (\(sites.joined(separator: ", ")));"
                    + " tiebreaker must be in a third location")
        }
        return name
    }

    private func sites() throws -> [String] {
        guard let type = crush.type(named: siteType) else {
            throw CommandError(.noEntry, "\(siteType) is not a valid crush bucket type")
        }
        let buckets = crush.nonShadowRoots.flatMap { crush.descendants(of: $0, type: type) }
        guard buckets.count == 2 else {
            throw CommandError(
                .invalid,
                "there are \(buckets.count) \(siteType)'s in the cluster but stretch mode currently only works with 2!"
            )
        }
        return buckets.map { crush.itemNames[$0] ?? "" }.sorted(by: String.precedes)
    }

    private func locations() throws -> [(name: String, site: String)] {
        try monMap.monitors.map { name, info in
            guard let site = info.crushLocation[siteType] else {
                throw CommandError(
                    .invalid, "Could not find location entry for \(siteType) on monitor \(name)")
            }
            return (name, site)
        }
    }

    private func only(of candidates: [String], outside sites: [String]) throws -> String {
        if candidates.count == 1 { return candidates[0] }
        let both = sites.joined(separator: " and ")
        let reason =
            candidates.isEmpty
            ? "must have a monitor in a third \(siteType) location (found only \(both))"
            : "found \(candidates.count) monitors ([\(candidates.joined(separator: ","))]) not in the 2 data zones \(both), need exactly 1"
        throw CommandError(.invalid, "Could not auto-select a tiebreaker monitor; \(reason)")
    }
}
