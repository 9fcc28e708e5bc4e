import CephEncoding
import CephTypes

/// Primaries that an operator chooses among a PG's OSDs, since 18.
extension OSDMapService {
    static let primaryCommands: [Command] = [
        .write("osd pg-upmap-primary") { (service: OSDMapService, call) in
            try service.setPrimary(call)
        },
        .write("osd rm-pg-upmap-primary") { (service: OSDMapService, call) in
            try service.checkClientsKnowPrimaries()
            let pg = try service.existingGroup(call).pg
            // An existing entry can be removed even from an erasure coded pool.
            if service.map.pgUpmapPrimaries[pg] == nil { try service.checkIsReplicated(pg) }
            try service.checkNoPrimaryPending(pg)
            service.pending.oldPGUpmapPrimary.insert(pg)
            return .propose("clear \(pg) pg_upmap_primary mapping")
        },
        .write("osd rm-pg-upmap-primary-all") { (service: OSDMapService, _) in
            try service.checkClientsKnowPrimaries()
            for pg in service.map.pgUpmapPrimaries.keys { service.pending.oldPGUpmapPrimary.insert(pg) }
            return .propose("cleared all pg_upmap_primary mappings")
        },
    ]

    private func checkClientsKnowPrimaries() throws {
        guard map.requireMinCompatClient >= .reef else {
            throw CommandError(
                .operationNotPermitted,
                "min_compat_client \(map.requireMinCompatClient) < reef, which is required for"
                    + " pg-upmap-primary. Try 'ceph osd set-require-min-compat-client reef' before using the new"
                    + " interface")
        }
    }

    /// Rejects erasure coded pools: an OSD's position identifies its shard, so changing the primary would swap two.
    private func checkIsReplicated(_ pg: PGID) throws {
        guard map.pools[pg.pool]?.isReplicated ?? false else {
            throw CommandError(.invalid, "pg-upmap-primary is only supported for replicated pools")
        }
    }

    private func checkNoPrimaryPending(_ pg: PGID) throws {
        guard pending.newPGUpmapPrimary[pg] == nil, !pending.oldPGUpmapPrimary.contains(pg) else {
            throw Retry.whenCommitted
        }
    }

    private func setPrimary(_ call: CommandCall) throws -> RequestOutcome {
        try checkClientsKnowPrimaries()
        let (pg, pool) = try existingGroup(call)
        try checkIsReplicated(pg)
        try checkNoPrimaryPending(pg)
        let osd = try Self.requiredOSD(call)
        try checkExists(osd)
        let placement = map.placement(of: pg)
        guard let place = placement.acting.firstIndex(of: osd) else {
            throw CommandError(.invalid, "osd.\(osd) is not in acting set for pg \(pg)")
        }
        guard placement.actingPrimary != osd else {
            throw CommandError(.invalid, "osd.\(osd) is already primary for pg \(pg)")
        }
        // A rule may place the first replica on different devices from the rest, such as faster ones.
        var (acting, rules) = (placement.acting, UpmapRules(map.crush))
        acting.swapAt(0, place)
        guard rules.allow(acting, rule: Int(pool.crushRule), size: Int(pool.size)) else {
            throw CommandError(
                .invalid, "can't change primary for pg \(pg) to osd.\(osd) - illegal pg after the change")
        }
        pending.newPGUpmapPrimary[pg] = osd
        return .propose("change primary for pg \(pg) to osd.\(osd)")
    }
}
