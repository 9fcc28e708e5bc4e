import CephCluster
import CephCommands
import CephEncoding
import ConsensusTypes

/// Commands that fail, reset and remove file systems, and choose the default one (src/mon/FSCommands.cc).
struct FSLifecycleCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [

        changeFilesystem("fs fail") { handler, filesystem, call in try handler.fail(filesystem, call) },
        change("fs rm") { try $0.removeFilesystem($1) },
        changeFilesystem("fs reset") { handler, filesystem, call in try handler.reset(filesystem, call) },
        change("fs flag set") { try $0.setFlag($1) },
        changeFilesystem("fs set_default") { handler, filesystem, _ in handler.setDefault(filesystem) },
        changeFilesystem("fs set-default") { handler, filesystem, _ in handler.setDefault(filesystem) },
    ]

    private func setDefault(_ filesystem: Filesystem) -> RequestOutcome {
        pending.legacyClientFSCID = filesystem.fscid
        return .done()
    }

    private func setFlag(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("flag_name") ?? ""
        let value = try call.arguments.string("val") ?? ""
        // This argument is no longer required, but its type is still validated.
        _ = try call.arguments.bool("yes_i_really_mean_it")
        guard name == "enable_multiple" else { throw CommandError(.invalid, "Unknown flag '\(name)'") }
        do {
            pending.setEnableMultiple(try CommandArguments.parseBool(value))
        } catch let error as CommandError {
            throw CommandError(.invalid, "\(error.status)Invalid boolean value '\(value)'")
        }
        return .done()
    }

    private func fail(_ filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        try osdMaps.mustAcceptChanges()
        let gids = Array(filesystem.mdsMap.info.keys)
        try checkFailover(call, of: call.release >= .tentacle ? gids : nil)
        pending.modifyFilesystem(filesystem.fscid) { _ = $0.mdsMap.flags.insert(.notJoinable) }
        for gid in gids { service.failDaemon(gid) }
        return .done(
            "\(filesystem.mdsMap.fsName) marked not joinable; MDS cannot join the cluster."
                + " All MDS ranks marked failed.")
    }

    private func removeFilesystem(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("fs_name") ?? ""
        let isThere = pending.filesystem(named: name) != nil
        guard let filesystem = changeablePending(call).filesystem(named: name) else {
            guard isThere else {
                try checkCapability(call, toChange: name, "Permission denied: '\(name)'")
                // Removing a file system that is gone already succeeds, so that the command can be repeated.
                return .done("filesystem '\(name)' does not exist")
            }
            throw CommandError(.noEntry, "Filesystem not found: '\(name)'")
        }
        try checkCapability(call, toChange: name, "Permission denied: '\(name)'")
        try osdMaps.mustAcceptChanges()
        return try remove(filesystem, call)
    }

    private func remove(
        _ filesystem: Filesystem, _ call: CommandCall
    ) throws -> RequestOutcome {
        guard filesystem.mdsMap.up.isEmpty else {
            throw CommandError(
                .invalid,
                "all MDS daemons must be inactive/failed before removing filesystem. See `ceph fs fail`.")
        }
        guard try call.arguments.bool("yes_i_really_mean_it") else {
            throw CommandError(
                .operationNotPermitted,
                "this is a DESTRUCTIVE operation and will make data in your filesystem permanently"
                    + " inaccessible.  Add --yes-i-really-mean-it if you are sure you wish to continue.")
        }
        if pending.legacyClientFSCID == filesystem.fscid { pending.legacyClientFSCID = MDSInfo.none }
        // By now only standby-replay daemons can be left.
        let gids = filesystem.mdsMap.info.keys
        for gid in gids { service.failDaemon(gid) }
        pending.eraseFilesystem(filesystem.fscid)
        guard call.context.has(.snapshotScheduleHint) else { return .done() }
        return .done(
            "If there are active snapshot schedules associated with this file-system, you might see EIO errors in"
                + " the mgr logs or at the snap-schedule command-line due to the missing file-system. However,"
                + " these errors are transient and will get auto-resolved.")
    }

    private func reset(_ filesystem: Filesystem, _ call: CommandCall) throws -> RequestOutcome {
        guard filesystem.mdsMap.up.isEmpty else {
            throw CommandError(
                .invalid,
                "all MDS daemons must be inactive before resetting filesystem: set the cluster_down flag"
                    + " and use `ceph mds fail` to make this so")
        }
        guard try call.arguments.bool("yes_i_really_mean_it") else {
            throw CommandError(
                .operationNotPermitted,
                "this is a potentially destructive operation, only for use by experts in disaster recovery."
                    + "  Add --yes-i-really-mean-it if you are sure you wish to continue.")
        }
        pending.resetFilesystem(filesystem.fscid, at: environment.now)
        return .done()
    }
}
