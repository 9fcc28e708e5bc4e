import CephCluster
import CephEncoding
import CephPlacement
import Monitor

/// The risks for PGs and OSDs that follow from a change of placement.
struct PlacementRisks {
    let movement: Movement
    let problems: [PlacementTally.Problem: Set<PGID>]
    let before: SandboxState
    let after: SandboxState
    let usage: ClusterUsage
    /// The OSDs that `osd down` has named, and whose processes still run.
    let markedDown: Set<Int32>

    var gaps: [String] {
        let mayFill = movement.pgs > 0 || after.fullRatios.full < before.fullRatios.full
        return movement.basis == .unknown && mayFill
            ? ["whether OSDs become full: there are no statistics"] : []
    }

    var all: [PlanRisk] {
        let worst = [
            pgRisk(.down, "PG_DOWN", "with too few copies on running OSDs to recover the data"),
            pgRisk(
                .inactive, "PG_INACTIVE",
                "below min_size\(after.osdMap.pools.contains(where: \.value.isStretchPool) ? " or in too few sites" : ""), which blocks I/O"
            ),
        ]
        let others = [
            pgRisk(.undersized, "PG_UNDERSIZED", "for which CRUSH finds too few running OSDs"),
            pgRisk(.degraded, "PG_DEGRADED", "with a missing copy until recovery has finished"),
        ]
        return (worst + fillRisks + others + domainRisks + [pgCountRisk]).compactMap(\.self)
    }

    private func pgRisk(_ problem: PlacementTally.Problem, _ code: String, _ text: String) -> PlanRisk? {
        guard let pgs = problems[problem]?.sorted() else { return nil }
        let names = Set(pgs.map(\.pool)).sorted().map { after.osdMap.poolNames[$0] ?? "\($0)" }
        return PlanRisk(
            severity: problem == .down || problem == .inactive ? .outage : .degraded, code: code,
            message: "\(counted(pgs.count, "PG")) \(text), in \(abbreviated(names))",
            items: pgs.map(\.description)
        ).only(if: condition(for: pgs))
    }

    private func condition(for pgs: [PGID]) -> String? {
        let (old, new) = (before.osdMap, after.osdMap)
        if Set(pgs.map(\.pool)).allSatisfy({ !old.pools.contains($0) || usage.size(ofPool: $0)?.objects == 0 }
        ) {
            return "a client uses a pool that is empty now"
        }
        let down = old.osdNumbers.filter { old.isUp($0) && !new.isUp($0) }
        if !down.isEmpty, down.allSatisfy(markedDown.contains), !new.flags.contains(.noUp) {
            return "an OSD that is marked down does not boot again"
        }
        guard down.isEmpty else { return nil }
        if areServed(pgs, by: \.up, in: new) { return "clients cannot wait for the new copies" }
        return areServed(pgs, by: \.acting, in: old)
            ? "the PGs do not keep their old OSDs through pg_temp" : nil
    }

    /// Whether the OSDs that a map gives each PG meet the pool's new requirements.
    private func areServed(_ pgs: [PGID], by set: (PGPlacement) -> [Int32], in map: OSDMap) -> Bool {
        let mapper = PGMapper(map)
        return Dictionary(grouping: pgs, by: \.pool).allSatisfy { id, pgs in
            guard let pool = after.osdMap.pools[id] else { return false }
            let rules = PeeringRules(pool, in: after.osdMap)
            return pgs.allSatisfy { pg in
                mapper.locate(pg)
                let osds = set(mapper.placement).filter(after.osdMap.isUp)
                return osds.count >= pool.minSize && rules.spansSites(osds)
            }
        }
    }

    private var domainRisks: [PlanRisk?] {
        after.osdMap.crush.typeNames.map { type, name in
            pgRisk(.sharedDomain(type: type), "PG_SHARED_DOMAIN", "with more copies in one \(name)")
        }
    }

    /// Lists each OSD under the highest ratio that it ends above, if it gains data or if the plan lowers that ratio.
    private var fillRisks: [PlanRisk?] {
        let ratios: [(code: String, name: String, value: KeyPath<FullRatios, Double>)] = [
            ("OSD_FULL", "full", \.full), ("OSD_BACKFILLFULL", "backfillfull", \.backfillFull),
            ("OSD_NEARFULL", "nearfull", \.nearFull),
        ]
        var listed: Set<Int32> = []
        return ratios.map { code, name, value in
            let (old, new) = (before.fullRatios[keyPath: value], after.fullRatios[keyPath: value])
            let osds = movement.osds.compactMap { osd -> (id: Int32, fill: Double)? in
                guard osd.isUp, new > 0, let fill = osd.fill?.after, fill > new,
                    osd.netGain > 0 || fill <= old,
                    listed.insert(osd.id).inserted
                else { return nil }
                return (osd.id, fill)
            }.sorted { $0.fill > $1.fill }
            guard !osds.isEmpty else { return nil }
            let list = abbreviated(osds.map { "osd.\($0.id) \($0.fill.asPercent)" })
            return PlanRisk(
                severity: name == "full" ? .outage : name == "nearfull" ? .notice : .degraded, code: code,
                message: "\(counted(osds.count, "OSD")) above the \(name) ratio of \(new.asPercent): \(list)",
                items: osds.map { "osd.\($0.id)" }
            ).only(if: new < old ? nil : "clients fill the space that backfill leaves")
        }
    }

    private var pgCountRisk: PlanRisk? {
        let limit = after.pgLimit
        let osds = movement.osds.filter {
            $0.sums.pgsAfter > limit
                && ($0.sums.pgsAfter > $0.sums.pgsBefore || $0.sums.pgsAfter <= before.pgLimit)
        }.sorted { $0.sums.pgsAfter > $1.sums.pgsAfter }
        guard !osds.isEmpty else { return nil }
        let list = abbreviated(osds.map { "osd.\($0.id) \($0.sums.pgsAfter)" })
        // Above the hard limit, an OSD does not activate new PGs.
        let hardLimit = Double(limit) * after.options.float(.osd_max_pg_per_osd_hard_ratio)
        return PlanRisk(
            severity: Double(osds[0].sums.pgsAfter) > hardLimit ? .outage : .notice, code: "OSD_TOO_MANY_PGS",
            message: "\(counted(osds.count, "OSD")) above mon_max_pg_per_osd of \(limit): \(list)",
            items: osds.map { "osd.\($0.id)" })
    }
}

extension SandboxState {
    fileprivate var fullRatios: FullRatios { FullRatios(osdMap, options) }

    /// The most PGs that an OSD should have.
    var pgLimit: Int {
        let limit: Int = options.int(.mon_max_pg_per_osd)
        return limit > 0 ? limit : .max
    }
}

/// Joins the first few names, so that a message fits on a line.
func abbreviated(_ names: [String]) -> String {
    names.prefix(3).joined(separator: ", ") + (names.count > 3 ? " and \(names.count - 3) more" : "")
}
