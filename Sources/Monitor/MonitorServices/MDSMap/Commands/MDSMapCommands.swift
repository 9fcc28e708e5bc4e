import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// A family of commands that read or change the FSMap.
protocol MDSMapCommands: CommandFamily, MDSMapComponent {}

/// The parts that the command families share (src/mon/FSCommands.cc, MDSMonitor.cc).
extension MDSMapCommands {
    /// A command that only reads. Ceph sends its output through a stream, which drops empty lines and ends
    /// the last one.
    static func query(
        _ prefix: String,
        _ body: @escaping @Sendable (Self, CommandCall) throws -> CommandReply
    ) -> Command<MDSMapService> {
        read(prefix) { handler, call in
            do {
                var reply = try body(handler, call)
                reply.output = CephFormatter.streamed(reply.output)
                return reply
            } catch var error as CommandError {
                error.output = CephFormatter.streamed(error.output)
                throw error
            }
        }
    }

    /// A command that changes the pending map. One that would leave the map inconsistent changes nothing;
    /// Ceph's monitor would crash.
    static func change(
        _ prefix: String,
        _ body: @escaping @Sendable (Self, CommandCall) throws -> RequestOutcome
    ) -> Command<MDSMapService> {
        write(prefix) { handler, call in
            let before = handler.pending
            do {
                return try handler.osdMaps.atomically {
                    let outcome = try body(handler, call)
                    try handler.checkIsConsistent()
                    return outcome
                }
            } catch {
                handler.pending = before
                throw error
            }
        }
    }

    private func checkIsConsistent() throws {
        let problems = service.settings.skipsSanity ? [] : pending.problems(pending: true)
        guard problems.isEmpty else {
            throw CommandError(.invalid, "refused: \(problems.joined(separator: "; "))")
        }
    }

    /// A command that changes one file system, which the caller must be allowed to see and to change.
    static func changeFilesystem(
        _ prefix: String,
        _ body: @escaping @Sendable (Self, Filesystem, CommandCall) throws -> RequestOutcome
    ) -> Command<MDSMapService> {
        change(prefix) { handler, call in
            let name = try call.arguments.string("fs_name") ?? ""
            guard let filesystem = handler.changeablePending(call).filesystem(named: name) else {
                throw CommandError(.noEntry, "Filesystem not found: '\(name)'")
            }
            try handler.checkCapability(call, toChange: name, "Permission denied: '\(name)'")
            return try body(handler, filesystem, call)
        }
    }

    /// The pending map for a change. Since reef, a caller who may not see a file system is denied; earlier releases
    /// report that it does not exist.
    func changeablePending(_ call: CommandCall) -> FSMap {
        call.release >= .reef ? pending : visiblePending(call)
    }

    /// The pending map as the caller may see it.
    func visiblePending(_ call: CommandCall) -> FSMap { pending.visible(to: call.session) }

    func checkCapability(_ call: CommandCall, toChange filesystem: String, _ denial: String) throws {
        let (caps, name) = (call.session.caps, call.session.authName)
        guard caps.isCapable(name, fileSystem: filesystem, anyOf: .write) else {
            throw CommandError(.operationNotPermitted, denial)
        }
    }

    /// Since 18, failing an MDS with a long journal or an oversized cache needs confirmation, because its replacement
    /// would recover slowly.
    /// - Parameter gids: the daemons to fail; nil for any MDS.
    func checkFailover(_ call: CommandCall, of gids: [UInt64]? = nil) throws {
        guard call.release >= .reef, !(try call.isSure()) else { return }
        let slow = ["MDS_TRIM", "MDS_CACHE_OVERSIZED"]
        let isSlow = service.pendingHealth.contains { gid, health in
            gids?.contains(gid) ?? true
                && health.metrics.contains { slow.contains($0.code(at: call.release)) }
        }
        guard !isSlow else {
            throw CommandError(
                .operationNotPermitted,
                "MDS has one of two health warnings which could extend recovery: MDS_TRIM or"
                    + " MDS_CACHE_OVERSIZED. MDS failover is not recommended since it might cause unexpected file"
                    + " system unavailability. If you wish to proceed, pass --yes-i-really-mean-it")
        }
    }

    /// Since 19.2.4, changing the number of ranks needs confirmation while an MDS reports health warnings.
    func checkRankChange(_ call: CommandCall) throws {
        guard context.has(.rankConfirmation), !(try call.isSure()) else { return }
        guard service.pendingHealth.values.allSatisfy(\.metrics.isEmpty) else {
            throw CommandError(
                .operationNotPermitted,
                "One or more file system health warnings are present. Modifying the file system setting variable"
                    + " \"max_mds\" may not help troubleshoot or recover from these warnings and may further"
                    + " destabilize the system. If you really wish to proceed, run again with"
                    + " --yes-i-really-mean-it")
        }
    }

    /// The map as the caller may see it.
    func visibleMap(_ call: CommandCall) -> FSMap { map.visible(to: call.session) }
}

extension RequestOutcome {
    /// Replies once the pending changes are committed.
    static func done(_ status: String = "") -> RequestOutcome { .propose(CommandReply(status: status)) }
}

extension CommandArguments {
    /// Parses a boolean command argument.
    static func parseBool(_ text: String) throws -> Bool {
        switch (text, try? CephNumberText.integer(text)) {
        case ("false", _), ("no", _), (_, 0): return false
        case ("true", _), ("yes", _), (_, 1): return true
        default: throw CommandError(.invalid, "value must be false|no|0 or true|yes|1")
        }
    }
}
