import CephCluster
import CephCommands
import CephEncoding
import ConsensusTypes

/// Commands that rename file systems (src/mon/FSCommands.cc). Pools are tagged with the name of their file system.
struct FSRenameCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [
        change("fs rename") { try $0.rename($1) },
        change("fs swap") { try $0.swap($1) },
    ]

    private func rename(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("fs_name") ?? ""
        let newName = try call.arguments.string("new_fs_name") ?? ""
        let visible = visiblePending(call)
        guard let filesystem = visible.filesystem(named: name) else {
            guard pending.filesystem(named: newName) != nil else {
                throw CommandError(.noEntry, "File system '\(name)' does not exist")
            }
            return .done(
                "File system may already have been renamed. Desired file system '\(newName)' exists.")
        }
        try checkCapability(call, toChange: name, "Permission denied: '\(name)'")
        guard pending.filesystem(named: newName) == nil else {
            throw CommandError(.invalid, "Desired file system name '\(newName)' already in use")
        }
        guard !filesystem.mirrorInfo.isMirrored else {
            throw CommandError(
                .operationNotPermitted,
                "Mirroring is enabled on file system '\(name)'. Disable mirroring on the file system after"
                    + " ensuring it's OK to do so, and then retry to rename.")
        }
        guard try call.arguments.bool("yes_i_really_mean_it") else {
            throw CommandError(
                .operationNotPermitted,
                "this is a potentially disruptive operation, clients' cephx credentials need reauthorized to"
                    + " access the file system and its pools with the new name. Add --yes-i-really-mean-it if"
                    + " you are sure you wish to continue.")
        }
        // Ceph would accept an empty name.
        guard !newName.isEmpty else { throw CommandError(.invalid, "missing required parameter new_fs_name") }
        try osdMaps.mustHaveSettledPools()
        if context.has(.offlineRename) { try checkOffline(filesystem, name) }
        setName(newName, to: filesystem)
        return .done(
            "File system is renamed. cephx credentials authorized to old file system name need to be"
                + " reauthorized to new file system name.")
    }

    /// Since 19.2, a file system must be offline to be renamed.
    private func checkOffline(_ filesystem: Filesystem, _ name: String) throws {
        guard filesystem.mdsMap.up.isEmpty else {
            throw CommandError(
                .operationNotPermitted,
                "CephFS '\(name)' is not offline. Before renaming a CephFS, it must be marked as down. See"
                    + " `ceph fs fail`.")
        }
        guard filesystem.mdsMap.flags.contains(.refuseClientSession) else {
            throw CommandError(
                .operationNotPermitted,
                "CephFS '\(name)' doesn't refuse clients. Before renaming a CephFS, flag"
                    + " 'refuse_client_session' must be set. See `ceph fs set`.")
        }
    }

    private func setName(_ name: String, to filesystem: Filesystem) {
        for pool in filesystem.mdsMap.dataPools {
            osdMaps.tag(pool: pool, as: "data", of: name, with: service)
        }
        osdMaps.tag(pool: filesystem.mdsMap.metadataPool, as: "metadata", of: name, with: service)
        let now = environment.now
        pending.modifyFilesystem(filesystem.fscid) {
            $0.mdsMap.fsName = name
            $0.mdsMap.modified = now
        }
    }

    // MARK: Swapping

    private func swap(_ call: CommandCall) throws -> RequestOutcome {
        guard try call.arguments.bool("yes_i_really_mean_it") else {
            throw CommandError(
                .operationNotPermitted,
                "This is a potentially disruptive operation, client's cephx credentials may need to be"
                    + " reauthorized to access the file systems and its pools. Add --yes-i-really-mean-it if"
                    + " you are sure you wish to continue.")
        }
        let names = (try call.arguments.required("fs1_name"), try call.arguments.required("fs2_name"))
        let visible = visiblePending(call)
        let found = (visible.filesystem(named: names.0), visible.filesystem(named: names.1))
        guard let first = found.0, let second = found.1 else {
            guard found.0 != nil || found.1 != nil else {
                throw CommandError(
                    .noEntry,
                    "Neither file system '\(names.0)' nor file system '\(names.1)' exists on this Ceph cluster."
                )
            }
            let missing = found.0 == nil ? names.0 : names.1
            throw CommandError(.noEntry, "File system '\(missing)' doesn't exist on this Ceph cluster.")
        }
        for name in [names.0, names.1] {
            try checkCapability(call, toChange: name, "Permission denied: '\(name)'")
        }
        if try areSwapped(first, second, call) {
            return .done(
                "FSCIDs provided in command arguments are swapped; perhaps `ceph fs swap` has been run before."
            )
        }
        try checkNotMirrored(first, second)
        try osdMaps.mustHaveSettledPools()
        try checkOffline(first, second)
        let swapsNumbers = try call.arguments.string("swap_fscids") == "yes"
        setName(names.1, to: first)
        setName(names.0, to: second)
        if swapsNumbers { pending.swapFilesystemIDs(first.fscid, second.fscid) }
        return .done(
            "File system names \(swapsNumbers ? "and FSCIDs " : "") have been swapped; cephx credentials may need"
                + " an upgrade.")
    }

    /// Whether the given ids are already swapped, which means that the command is a retry.
    private func areSwapped(
        _ first: Filesystem, _ second: Filesystem, _ call: CommandCall
    ) throws -> Bool {
        let given = (try call.arguments.int("fs1_id") ?? -1, try call.arguments.int("fs2_id") ?? -1)
        let real = (Int64(first.fscid), Int64(second.fscid))
        if given == real { return false }
        if given == (real.1, real.0) { return true }
        guard given.0 != real.0, given.1 != real.1 else {
            let wrong = given.0 == real.0 ? second : first
            throw CommandError(.invalid, "FSCID provided for '\(wrong.mdsMap.fsName)' is incorrect.")
        }
        throw CommandError(.invalid, "FSCIDs provided for both the CephFSs is incorrect.")
    }

    private func checkNotMirrored(_ first: Filesystem, _ second: Filesystem) throws {
        let mirrored = [first, second].filter(\.mirrorInfo.isMirrored).map { "'\($0.mdsMap.fsName)'" }
        guard !mirrored.isEmpty else { return }
        let (noun, article) = mirrored.count == 1 ? ("system", "the") : ("systems", "both the")
        throw CommandError(
            .operationNotPermitted,
            "Mirroring is enabled on file \(noun) \(mirrored.joined(separator: " and ")). Disable mirroring on"
                + " \(article) file \(noun) after ensuring it's OK to do so, and then re-try swapping.")
    }

    /// Checks that no MDS holds a rank and that both file systems refuse client sessions.
    private func checkOffline(_ first: Filesystem, _ second: Filesystem) throws {
        func check(
            _ isOffline: (Filesystem) -> Bool, one: String, both: String, _ advice: String
        ) throws {
            let busy = [first, second].filter { !isOffline($0) }.map { "'\($0.mdsMap.fsName)'" }
            guard !busy.isEmpty else { return }
            let subject =
                busy.count == 1 ? "CephFS \(busy[0]) \(one)" : "CephFSs \(busy[0]) and \(busy[1]) \(both)"
            throw CommandError(
                .operationNotPermitted, "\(subject). Before swapping CephFS names, \(advice)")
        }
        try check(
            \.mdsMap.up.isEmpty, one: "is not offline", both: "are not offline",
            "both CephFSs should be marked as failed. See `ceph fs fail`.")
        try check(
            { $0.mdsMap.flags.contains(.refuseClientSession) }, one: "doesn't refuse clients",
            both: "do not refuse clients",
            "flag 'refuse_client_session' must be set. See `ceph fs set`.")
    }
}
