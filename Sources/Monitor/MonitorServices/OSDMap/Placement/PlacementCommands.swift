import CephCommands
import CephEncoding
import CephPlacement

/// Commands for pg_temp, primary_temp, upmaps and forced PG creation.
struct PlacementCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd pg-temp") { try $0.setPGTemp($1) },
        write("osd primary-temp") { try $0.setPrimaryTemp($1) },
        write("osd pg-upmap") { try $0.setUpmap($1) },
        write("osd rm-pg-upmap") { handler, call in

            let pg = try handler.upmapPG(call)
            handler.draft.removeUpmap(of: pg)
            return .propose("clear \(pg) pg_upmap mapping")
        },
        write("osd pg-upmap-items") { try $0.setUpmapItems($1) },
        write("osd rm-pg-upmap-items") { handler, call in

            let pg = try handler.upmapPG(call)
            handler.draft.removeUpmapItems(of: pg)
            return .propose("clear \(pg) pg_upmap_items mapping")
        },
        write("osd rm-primary-temp") { handler, call in
            let pg = try handler.existingPG(call).pg
            handler.draft.setPrimaryTemp(of: pg, to: -1)
            return .propose("set \(pg) primary_temp mapping to -1")
        },
        write("osd force-create-pg") { try $0.forceCreate($1) },
    ]

    private func checkCount(_ count: Int, _ pool: PGPool) throws {
        guard count >= Int(pool.minSize) else {
            throw CommandError(
                .invalid, "num of osds (\(count)) < pool min size (\(pool.minSize))")
        }
        guard count <= Int(pool.size) else {
            throw CommandError(.invalid, "num of osds (\(count)) > pool size (\(pool.size))")
        }
    }

    private func setPGTemp(_ call: CommandCall) throws -> RequestOutcome {
        let (pg, pool) = try existingPG(call)
        try waitForPendingPGTemp(of: pg)
        let osds = try call.arguments.has("id") ? call.osds() : []
        if osds.isEmpty {
            draft.setPGTemp(of: pg, to: [])
            return .propose("done cleaning up pg_temp of \(pg)")
        }
        for osd in osds { try checkExists(osd) }
        try checkCount(osds.count, pool)
        guard !pool.allowsECOptimizations || osds.count == Int(pool.size) else {
            throw CommandError(
                .invalid,
                "pg_temp of \(pg) needs \(pool.size) osds, one for each shard, because its pool has"
                    + " allow_ec_optimizations")
        }
        draft.setPGTemp(of: pg, to: osds)
        return .propose("set \(pg) pg_temp mapping to \(osds.inBrackets)")
    }

    private func setPrimaryTemp(_ call: CommandCall) throws -> RequestOutcome {
        let pg = try existingPG(call).pg
        let osd = try call.requiredOSD()
        // Since 18, clearing the mapping has its own command.
        if osd != -1 || call.release >= .reef { try checkExists(osd) }
        try requireFirefly(for: "primary-temp")
        draft.setPrimaryTemp(of: pg, to: osd)
        return .propose("set \(pg) primary_temp mapping to \(osd)")
    }

    // MARK: Upmaps

    /// The PG of an upmap command. Throws unless the map requires clients that understand upmaps.
    private func upmapPG(_ call: CommandCall) throws -> PGID {
        guard next.requireMinCompatClient >= .luminous else {
            throw CommandError(
                .operationNotPermitted,
                "min_compat_client \(next.requireMinCompatClient) < luminous, which is required for pg-upmap."
                    + " Try 'ceph osd set-require-min-compat-client luminous' before using the new interface")
        }
        try service.checkClusterFeatures(.osdMapPGUpmap)
        return try existingPG(call).pg
    }

    private func setUpmap(_ call: CommandCall) throws -> RequestOutcome {
        let pg = try upmapPG(call)
        let wanted = try call.osds()
        if let pool = next.pools[pg.pool] { try checkCount(wanted.count, pool) }
        var osds: [Int32] = []
        var status = ""
        for osd in wanted {
            if osd != CrushMapper.none { try checkExists(osd) }
            if osds.contains(osd) {
                status += "osd.\(osd) already exists, "
            } else {
                osds.append(osd)
            }
        }
        guard !osds.isEmpty else {
            throw CommandError(.invalid, status + "no valid upmap items(pairs) is specified")
        }
        draft.setUpmap(of: pg, to: osds)
        return .propose(status + "set \(pg) pg_upmap mapping to \(osds.inBrackets)")
    }

    private func setUpmapItems(_ call: CommandCall) throws -> RequestOutcome {
        let pg = try upmapPG(call)
        let osds = try call.osds()
        guard osds.count % 2 == 0 else {
            throw CommandError(.invalid, "you must specify pairs of osd ids to be remapped")
        }
        let size = next.pools[pg.pool].map { Int($0.size) } ?? 0
        guard osds.count / 2 <= size else {
            throw CommandError(.invalid, "num of osd pairs (\(osds.count / 2)) > pool size (\(size))")
        }
        var items: [Pair<Int32, Int32>] = []
        var status = ""
        for position in stride(from: 0, to: osds.count, by: 2) {
            let (from, to) = (osds[position], osds[position + 1])
            if from == to {
                status += "from osd.\(from) == to osd.\(to), "
                continue
            }
            try checkExists(from)
            if to != CrushMapper.none { try checkExists(to) }
            let item = Pair(from, to)
            if items.contains(item) {
                status += "osd.\(from) -> osd.\(to) already exists, "
            } else {
                items.append(item)
            }
        }
        guard !items.isEmpty else {
            throw CommandError(.invalid, status + "no valid upmap items(pairs) is specified")
        }
        draft.setUpmapItems(of: pg, to: items)
        let list = items.map { "\($0.first)->\($0.second)" }.joined(separator: ",")
        return .propose(status + "set \(pg) pg_upmap_items mapping to [\(list)]")
    }

    // MARK: Lost PGs

    private func forceCreate(_ call: CommandCall) throws -> RequestOutcome {
        let pg = try call.pg()
        guard next.pgExists(pg) else {
            throw Self.missingPG(pg, call, beforeReef: "pg \(pg) should not exist")
        }
        guard try call.isSure() else {
            throw CommandError(
                .operationNotPermitted,
                "This command will recreate a lost (as in data lost) PG with data in it, such that the"
                    + " cluster will give up ever trying to recover the lost data.  Do this only if you are"
                    + " certain that all copies of the PG are in fact lost and you are willing to accept"
                    + " that the data is permanently destroyed.  Pass --yes-i-really-mean-it to proceed.")
        }
        guard !service.pgCreation.isUnderWay(pg) else { return .reply("pg \(pg) already creating") }
        // The OSD creates the PG in the committed map.
        guard committed.pgExists(pg) else { throw service.drafts.nextRound() }
        ifKept { service.pgCreation.force(pg) }
        // OSDs must not ignore the PG, and the pool's pg_num must not change until the PG exists.
        withPool(pg.pool) { $0.flags.insert(.creating) }
        return .propose("pg \(pg) now creating, ok")
    }
}
