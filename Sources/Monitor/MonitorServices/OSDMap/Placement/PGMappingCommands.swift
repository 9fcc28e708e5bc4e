import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands that map objects and PGs to OSDs.
struct PGMappingCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd map") { try $0.mapObject($1) },
        read("pg map") { try $0.mapPG($1) },
        write("pg repeer") { try $0.repeer($1) },
    ]

    private func mapObject(_ call: CommandCall) throws -> CommandReply {
        let poolName = try call.arguments.required("pool")
        let object = try call.arguments.required("object")
        let namespace = try call.arguments.string("nspace") ?? ""
        guard let number = committed.pool(named: poolName), let pool = committed.pools[number],
            let raw = committed.pg(ofObject: object, pool: number, namespace: namespace)
        else { throw CommandError(.noEntry, "pool \(poolName) does not exist") }
        let pg = pool.actualPG(raw)
        let placement = committed.placement(of: pg)
        let name = namespace.isEmpty ? object : "\(namespace)/\(object)"
        func set(_ osds: [Int32], _ primary: Int32) -> String { "(\(osds.inBrackets), p\(primary))" }
        let reply = call.reply(
            plain:
                "osdmap e\(committed.epoch) pool '\(poolName)' (\(number)) object '\(name)' -> pg \(raw) (\(pg))"
                + " -> up \(set(placement.up, placement.upPrimary))"
                + " acting \(set(placement.acting, placement.actingPrimary))"
        ) { formatter in
            formatter.object("osd_map") {
                $0.int("epoch", committed.epoch)
                $0.string("pool", poolName)
                $0.int("pool_id", number)
                $0.stream("objname", name)
                $0.stream("raw_pgid", raw)
                $0.stream("pgid", pg)
                $0.ints("up", each: "osd", placement.up)
                $0.int("up_primary", placement.upPrimary)
                $0.ints("acting", each: "osd", placement.acting)
                $0.int("acting_primary", placement.actingPrimary)
            }
        }
        return call.byLinesIfPlain(reply)
    }

    private func mapPG(_ call: CommandCall) throws -> CommandReply {
        let raw = try call.pg()
        guard let pool = committed.pools[raw.pool], call.release < .reef || committed.pgExists(raw) else {
            let name = try call.arguments.required("pgid")
            throw Self.missingPG(raw, call, beforeReef: "pg '\(name)' does not exist")
        }
        let pg = pool.actualPG(raw)
        let placement = committed.placement(of: raw)
        let reply = call.reply(
            plain: "osdmap e\(committed.epoch) pg \(raw) (\(pg)) -> up \(placement.up.inBrackets)"
                + " acting \(placement.acting.inBrackets)"
        ) { formatter in
            formatter.object("pg_map") {
                $0.int("epoch", committed.epoch)
                $0.stream("raw_pgid", raw)
                $0.stream("pgid", pg)
                $0.ints("up", each: "up_osd", placement.up)
                $0.ints("acting", each: "acting_osd", placement.acting)
            }
        }
        return call.byLinesIfPlain(reply)
    }

    /// Forces a PG to peer again by setting a pg_temp that the OSDs then revert.
    private func repeer(_ call: CommandCall) throws -> RequestOutcome {
        let pg = try call.pg()
        guard next.pgExists(pg) else {
            let name = try call.arguments.required("pgid")
            throw Self.missingPG(pg, call, beforeReef: "pg '\(name)' does not exist")
        }
        try waitForPendingPGTemp(of: pg)
        let placement = next.placement(of: pg)
        let primary = placement.actingPrimary
        guard primary >= 0 else { throw CommandError(.again, "pg currently has no primary") }
        var osds = [primary]
        if placement.acting.count <= 1 {
            guard let other = next.osdNumbers.first(where: { $0 != primary && next.isUp($0) }) else {
                throw CommandError(.again, "not enough up OSDs in the cluster to force repeer")
            }
            osds.append(other)
        }
        // In a pool with EC optimizations, OSDs abort on a pg_temp that lacks an entry for a shard.
        if call.release >= .tentacle, let pool = next.pools[pg.pool] { osds = pool.resized(osds) }
        draft.setPGTemp(of: pg, to: osds)
        return .propose("")
    }
}

extension [Int32] {
    /// The list in the format `[1,2]`.
    var inBrackets: String { "[\(map(String.init).joined(separator: ","))]" }
}
