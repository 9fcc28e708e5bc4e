import CephCommands
import CephEncoding
import CephPlacement

/// Commands that choose a PG's primary among its OSDs (`pg-upmap-primary`), since 18.
struct UpmapPrimaryCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd pg-upmap-primary") { try $0.setPrimary($1) },
        write("osd rm-pg-upmap-primary") { handler, call in
            try handler.checkPrimariesAreSupported()
            let pg = try handler.existingPG(call).pg
            // An existing entry can be removed even from an erasure coded pool.
            if handler.next.pgUpmapPrimaries[pg] == nil { try handler.checkIsReplicated(pg) }
            handler.draft.removeUpmapPrimary(of: pg)
            return .propose("clear \(pg) pg_upmap_primary mapping")
        },
        write("osd rm-pg-upmap-primary-all") { try $0.removePrimaries($1) },
    ]

    /// Managers name a pool since 19.2.7 and 20.2.5. One may be newer than the monitors, so the name counts at every version.
    private func removePrimaries(_ call: CommandCall) throws -> RequestOutcome {
        try checkPrimariesAreSupported()
        guard let name = try call.arguments.string("pool") else {
            for pg in next.pgUpmapPrimaries.keys { draft.removeUpmapPrimary(of: pg) }
            return .propose("cleared all pg_upmap_primary mappings")
        }
        guard let pool = next.pool(named: name) else {
            throw CommandError(.invalid, "unrecognized pool name '\(name)'")
        }
        for pg in next.pgUpmapPrimaries.keys where pg.pool == pool { draft.removeUpmapPrimary(of: pg) }
        return .propose("cleared all pg_upmap_primary mappings for pool '\(name)'")
    }

    private func checkPrimariesAreSupported() throws {
        guard next.requireMinCompatClient >= .reef else {
            throw CommandError(
                .operationNotPermitted,
                "min_compat_client \(next.requireMinCompatClient) < reef, which is required for"
                    + " pg-upmap-primary. Try 'ceph osd set-require-min-compat-client reef' before using the new"
                    + " interface")
        }
        try service.checkClusterFeatures(.serverReef)
    }

    /// Rejects erasure coded pools: an OSD's position identifies its shard, so changing the primary would swap two.
    private func checkIsReplicated(_ pg: PGID) throws {
        guard next.pools[pg.pool]?.isReplicated ?? false else {
            throw CommandError(.invalid, "pg-upmap-primary is only supported for replicated pools")
        }
    }

    private func setPrimary(_ call: CommandCall) throws -> RequestOutcome {
        try checkPrimariesAreSupported()
        let (pg, pool) = try existingPG(call)
        try checkIsReplicated(pg)
        let osd = try call.requiredOSD()
        try checkExists(osd)
        let placement = next.placement(of: pg)
        guard let position = placement.acting.firstIndex(of: osd) else {
            throw CommandError(.invalid, "osd.\(osd) is not in acting set for pg \(pg)")
        }
        guard placement.actingPrimary != osd else {
            throw CommandError(.invalid, "osd.\(osd) is already primary for pg \(pg)")
        }
        // A rule may place the first replica on different devices from the rest, such as faster ones.
        var (acting, rules) = (placement.acting, UpmapRules(next.crush))
        acting.swapAt(0, position)
        guard rules.allow(acting, rule: Int(pool.crushRule), size: Int(pool.size)) else {
            throw CommandError(
                .invalid, "can't change primary for pg \(pg) to osd.\(osd) - illegal pg after the change")
        }
        draft.setUpmapPrimary(of: pg, to: osd)
        return .propose("change primary for pg \(pg) to osd.\(osd)")
    }
}
