import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// A family of commands that read or change the OSD map.
protocol OSDMapCommands: CommandFamily, OSDMapComponent {}

/// Lookups and edits that several command families need.
extension OSDMapCommands {
    /// A command that may have a long reply (``ReplyCache``).
    /// - Parameter body: selects the data, and returns a closure that renders it on any thread.
    static func cachedRead(
        _ prefix: String, _ body: @escaping @Sendable (Self, CommandCall) throws -> ReplyCache.Writer
    ) -> Command<OSDMapService> {
        .reading(prefix) { service, call in
            try service.replies.reply(call, from: service) { try body(Self(service: service), call) }
        }
    }

    /// The pool that a command names, which must exist.
    func pool(
        _ call: CommandCall, _ argument: String = "pool", in map: OSDMap
    ) throws -> (number: Int64, pool: PGPool, name: String) {
        // Since 18, a missing name is treated as an empty one.
        let name =
            try call.release >= .reef
            ? call.arguments.string(argument) ?? "" : call.arguments.required(argument)
        guard let number = map.pool(named: name), let pool = map.pools[number] else {
            throw CommandError(.noEntry, "unrecognized pool '\(name)'")
        }
        return (number, pool, name)
    }

    /// The map of the epoch that a command names; the current map if it names none.
    func shownMap(_ call: CommandCall) throws -> OSDMap {
        let epoch = try call.arguments.int("epoch") ?? Int64(committed.epoch)
        return epoch == Int64(committed.epoch) && epoch > 0 ? committed : try chosenMap(call).map
    }

    /// The map of the epoch that a command names, with its encoding; the current map if it names none.
    func chosenMap(_ call: CommandCall) throws -> (map: OSDMap, bytes: ByteBuffer) {
        let epoch = try call.arguments.int("epoch") ?? Int64(committed.epoch)
        guard let version = UInt64(exactly: epoch), let bytes = try service.history.fullMap(version) else {
            throw CommandError(.noEntry, "there is no map for epoch \(UInt32(truncatingIfNeeded: epoch))")
        }
        return (version == UInt64(committed.epoch) ? committed : try OSDMap.decode(from: bytes), bytes)
    }

    /// The PG that a command names, which must exist.
    func existingPG(_ call: CommandCall) throws -> (pg: PGID, pool: PGPool) {
        let pg = try call.pg()
        guard next.pgExists(pg), let pool = next.pools[pg.pool] else {
            throw Self.missingPG(pg, call, beforeReef: "pg \(pg) does not exist")
        }
        return (pg, pool)
    }

    /// The error for a PG that does not exist. Since 18, all commands use the same text.
    static func missingPG(_ pg: PGID, _ call: CommandCall, beforeReef status: String) -> CommandError {
        CommandError(.noEntry, call.release >= .reef ? "pgid '\(pg)' does not exist" : status)
    }

    /// An OSD waits for the pg_temp that it has requested, so a command must not replace that before any map has it.
    func waitForPendingPGTemp(of pg: PGID) throws(Retry) {
        if pending.newPGTemp.contains(pg) { throw service.drafts.nextRound() }
    }

    func checkExists(_ osd: Int32) throws {
        guard next.exists(osd) else { throw CommandError(.noEntry, "osd.\(osd) does not exist") }
    }

    func requireFirefly(for what: String) throws {
        let release = next.requireMinCompatClient
        guard release == .unknown || release >= .firefly else {
            throw CommandError(
                .operationNotPermitted,
                "require_min_compat_client \(release) < firefly, which is required for \(what)")
        }
    }

    /// Removes an OSD from the map (`prepare_command_osd_remove`).
    /// - Returns: false if it is up.
    func removeFromMap(_ osd: Int32) -> Bool {
        guard !next.isUp(osd) else { return false }
        draft.removeOSD(osd, from: next)
        ifKept { [service] in service.metadataStore.remove(osd) }
        return true
    }

    /// Changes the CRUSH map in the draft.
    /// - Parameter body: returns the status text to send after the commit. If it throws, nothing changes.
    func changeCrush(_ body: (inout CrushMap) throws -> String) throws -> RequestOutcome {
        do {
            var crush = next.crush
            let status = try body(&crush)
            draft.setCrush(crush)
            return .propose(status)
        } catch let unchanged as CrushUnchanged {
            return .reply(unchanged.status)
        }
    }

    /// `osd_crush_update_weight_set`: whether changes of weights also apply to weight sets.
    var updatesWeightSets: Bool { context.options.bool(.osd_crush_update_weight_set) }
}
