import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephTypes

/// `ceph fs set` (src/mon/FSCommands.cc).
struct FSSettingCommands: MDSMapCommands {
    let service: MDSMapService

    static let commands: [Command<MDSMapService>] = [
        changeFilesystem("fs set") { handler, filesystem, call in
            let variable = try call.arguments.string("var") ?? ""
            guard !variable.isEmpty else { throw CommandError(.invalid, "Invalid variable") }
            guard let value = try call.arguments.string("val") else { throw CommandError(.invalid, "") }
            if variable == "max_mds" { try handler.checkRankChange(call) }
            return try handler.set(
                FilesystemSetting(service: handler.service, filesystem: filesystem, call: call, value: value),
                variable)
        }
    ]

    /// Changes settings of a file system that is being made.
    /// - Parameter remarks: text to put before the error message.
    /// - Returns: the status text of `fs set` for each setting.
    func set(
        _ settings: [(variable: String, value: String)], of fscid: Int32, _ call: CommandCall,
        _ remarks: String
    ) throws -> [String] {
        try settings.map { variable, value in
            guard let filesystem = pending.filesystems[fscid] else { return "" }
            let setting = FilesystemSetting(
                service: service, filesystem: filesystem, call: call, value: value)
            do {
                guard case .propose(let reply, _) = try set(setting, variable) else { return "" }
                return reply.status
            } catch let error as CommandError {
                throw CommandError(code: error.code, remarks + error.status)
            }
        }
    }

    /// A setting that is being changed.
    private struct FilesystemSetting {
        let service: MDSMapService
        let filesystem: Filesystem
        let call: CommandCall
        let value: String

        func change(_ body: (inout MDSMap) -> Void) {
            service.pending.modifyFilesystem(filesystem.fscid) { body(&$0.mdsMap) }
        }

        /// Sets or clears a flag for which the map keeps no history.
        func set(_ flag: MDSMap.Flags, _ isSet: Bool) {
            change { if isSet { $0.flags.insert(flag) } else { $0.flags.remove(flag) } }
        }

        func flag() throws -> Bool { try CommandArguments.parseBool(value) }

        /// The value as an integer.
        /// - Parameter message: the error message if the value is not an integer; Ceph's usual message if nil.
        func number(_ message: String? = nil) throws -> Int64 {
            do {
                return try CephNumberText.integer(value)
            } catch {
                throw CommandError(.invalid, message ?? error.description)
            }
        }

        /// The value as a number of seconds, at least 30.
        func seconds(_ variable: String) throws -> UInt32 {
            let seconds = try number("\(variable) requires an integer value")
            guard seconds >= 30 else {
                throw CommandError(.outOfRange, "\(variable) must be at least 30s")
            }
            guard let exact = UInt32(exactly: seconds) else {
                throw CommandError(.outOfRange, "\(variable) is out of range")
            }
            return exact
        }
    }

    private func set(_ setting: FilesystemSetting, _ variable: String) throws -> RequestOutcome {
        switch variable {
        case "max_mds": return try setMaxMDS(setting)
        case "inline_data": return try setInlineData(setting)
        case "balancer": return setBalancer(setting)
        case "max_file_size": return try setMaxFileSize(setting)
        case "allow_new_snaps": return try allowSnaps(setting)
        case "allow_multimds":
            return .done(
                "Multiple MDS is always enabled. Use the max_mds parameter to control the number of active"
                    + " MDSs allowed. This command is DEPRECATED and will be REMOVED from future releases.")
        case "allow_multimds_snaps": return try allowMultiMDSSnaps(setting)
        case "allow_dirfrags":
            return .done(
                "Directory fragmentation is now permanently enabled."
                    + " This command is DEPRECATED and will be REMOVED from future releases.")
        case "down": return try setDown(setting)
        case "cluster_down", "joinable": return try setJoinable(setting, variable)
        case "standby_count_wanted": return try setStandbyCountWanted(setting)
        case "session_timeout":
            let seconds = try setting.seconds(variable)
            setting.change { $0.sessionTimeout = seconds }
            return .done()
        case "session_autoclose":
            let seconds = try setting.seconds(variable)
            setting.change { $0.sessionAutoclose = seconds }
            return .done()
        case "allow_standby_replay": return try allowStandbyReplay(setting)
        case "min_compat_client": return try setMinCompatClient(setting)
        case _ where FSVariable.all.contains { $0.name == variable && $0.since <= setting.call.release }:
            return try setNewer(setting, variable)
        default: throw CommandError(.invalid, "unknown variable \(variable)")
        }
    }

    /// Sets one of the variables added in release 18 or later.
    private func setNewer(_ setting: FilesystemSetting, _ variable: String) throws -> RequestOutcome {
        let flags = setting.filesystem.mdsMap.flags
        switch variable {
        case "refuse_client_session":
            let isRefused = try setting.flag()
            let isChange = flags.contains(.refuseClientSession) != isRefused
            setting.set(.refuseClientSession, isRefused)
            return .done(
                "client(s) \(isChange ? "" : "already ")\(isRefused ? "blocked from establishing" : "allowed to establish")"
                    + " new session(s)")
        case "refuse_standby_for_another_fs":
            let isRefused = try setting.flag()
            let isChange = flags.contains(.refuseStandbyForAnotherFS) != isRefused
            setting.set(.refuseStandbyForAnotherFS, isRefused)
            switch (isRefused, isChange) {
            case (true, true): return .done("set to refuse standby for another fs")
            case (true, false): return .done("to refuse standby for another fs is already set")
            case (false, true): return .done("allowed to use standby for another fs")
            case (false, false): return .done("to use standby for another fs is already allowed")
            }
        case "balance_automate":
            let isAutomatic = try setting.flag()
            setting.set(.balanceAutomatically, isAutomatic)
            return .done()
        case "max_xattr_size":
            let size = try setting.number("max_xattr_size requires an integer value")
            setting.change { $0.maxXattrSize = UInt64(bitPattern: size) }
            return .done()
        case "bal_rank_mask": return try setRankMask(setting)
        default: throw CommandError(.invalid, "unknown variable \(variable)")
        }
    }

    /// Sets the ranks that the balancer may use: `-1`, `all`, or a number in hexadecimal digits.
    private func setRankMask(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let mask = setting.value
        guard !mask.isEmpty else { throw CommandError(.invalid, "bal_rank_mask may not be empty") }
        let digits = mask.hasPrefix("0x") ? mask.dropFirst(2) : mask[...]
        if mask != "-1", mask != "all" {
            guard !digits.isEmpty else { throw CommandError(.invalid, "at least one rank must be set") }
            guard digits.utf8.count * 4 <= MDSMap.maxRanks else {
                throw CommandError(.invalid, "a value exceeds max_mds \(MDSMap.maxRanks)")
            }
            guard digits.allSatisfy(\.isHexDigit) else { throw CommandError(.invalid, "invalid hex value ") }
        }
        setting.change { $0.balancerRankMask = mask }
        return .done("setting the metadata balancer rank mask to \(mask)")
    }

    private func setMaxMDS(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let number = try setting.number()
        let map = setting.filesystem.mdsMap
        guard number > 0 else { throw CommandError(.invalid, "You must specify at least one MDS") }
        guard number == 1 || number <= Int64(map.maxMDS) || !map.mayHaveOldSnapshots else {
            throw CommandError(
                .invalid,
                "multi-active MDS is not allowed while there are snapshots possibly created by pre-mimic MDS")
        }
        guard number <= MDSMap.maxRanks else {
            throw CommandError(.invalid, "may not have more than \(MDSMap.maxRanks) MDS ranks")
        }
        setting.change {
            $0.flags.remove(.notJoinable)
            $0.maxMDS = Int32(clamping: number)
        }
        return .done()
    }

    private func setInlineData(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let isEnabled = try setting.flag()
        if isEnabled, !(try setting.call.arguments.bool("yes_i_really_really_mean_it")) {
            throw CommandError(
                .operationNotPermitted,
                "Inline data support is deprecated and will be removed in a future release. "
                    + "Add --yes-i-really-really-mean-it if you are certain you want this enabled.")
        }
        setting.change { $0.inlineDataEnabled = isEnabled }
        return .done("inline data \(isEnabled ? "enabled" : "disabled")")
    }

    /// Sets the balancer. Ceph's reply to this variable has the code 1.
    private func setBalancer(_ setting: FilesystemSetting) -> RequestOutcome {
        let name = setting.value
        setting.change { $0.balancer = name }
        let status =
            name.isEmpty
            ? "unsetting the metadata load balancer" : "setting the metadata load balancer to \(name)"
        return .propose(CommandReply(code: 1, status: status))
    }

    private func setMaxFileSize(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let size = try setting.number("max_file_size requires an integer value")
        guard size >= MDSMap.minFileSize else {
            throw CommandError(.outOfRange, "max_file_size must at least \(MDSMap.minFileSize)")
        }
        setting.change { $0.maxFileSize = UInt64(size) }
        return .done()
    }

    private func allowSnaps(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let isAllowed = try setting.flag()
        setting.change { $0.allow(.allowSnaps, isAllowed) }
        return .done("\(isAllowed ? "enabled" : "disabled") new snapshots")
    }

    private func allowMultiMDSSnaps(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let isAllowed = try setting.flag()
        guard try setting.call.arguments.string("confirm") == "--yes-i-am-really-a-mds" else {
            throw CommandError(
                .operationNotPermitted, "Warning! This command is for MDS only. Do not run it manually")
        }
        setting.change { $0.allow(.allowMultiMDSSnaps, isAllowed) }
        return .done("\(isAllowed ? "enabled" : "disabled") multimds with snapshot")
    }

    private func setDown(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let isDown = try setting.flag()
        let name = setting.filesystem.mdsMap.fsName
        if !isDown, setting.filesystem.mdsMap.maxMDS > 0, setting.call.release >= .reef {
            return .done("\(name) is already online")
        }
        setting.change { $0.setDown(isDown) }
        guard !isDown else { return .done("\(name) marked down. ") }
        let most = pending.filesystems[setting.filesystem.fscid]?.mdsMap.maxMDS ?? 0
        return .done("\(name) marked up, max_mds = \(most)")
    }

    private func setJoinable(_ setting: FilesystemSetting, _ variable: String) throws -> RequestOutcome {
        let isOld = variable == "cluster_down"
        let isJoinable = try setting.flag() != isOld
        setting.change {
            if isJoinable { $0.flags.remove(.notJoinable) } else { $0.flags.insert(.notJoinable) }
        }
        let name = setting.filesystem.mdsMap.fsName
        let status =
            isJoinable
            ? "\(name) marked joinable; MDS may join as newly active."
            : "\(name) marked not joinable; MDS cannot join as newly active."
        let warning =
            " WARNING: cluster_down flag is deprecated and will be removed in a future version."
            + " Please use \"joinable\"."
        return .done(isOld ? status + warning : status)
    }

    private func setStandbyCountWanted(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let count = try setting.number("standby_count_wanted requires an integer value")
        guard count >= 0 else {
            throw CommandError(.outOfRange, "standby_count_wanted must be non-negative")
        }
        guard let exact = Int32(exactly: count) else {
            throw CommandError(.outOfRange, "standby_count_wanted is out of range")
        }
        setting.change { $0.standbyCountWanted = exact }
        return .done()
    }

    private func allowStandbyReplay(_ setting: FilesystemSetting) throws -> RequestOutcome {
        if try setting.flag() {
            setting.change { $0.allow(.allowStandbyReplay) }
            return .done()
        }
        try osdMaps.mustAcceptChanges()
        let followers = setting.filesystem.mdsMap.info.values.filter { $0.state == .standbyReplay }
        for info in followers { service.failDaemon(info.globalID) }
        setting.change { $0.allow(.allowStandbyReplay, false) }
        return .done()
    }

    private func setMinCompatClient(_ setting: FilesystemSetting) throws -> RequestOutcome {
        let release = try setting.call.clientRelease(named: setting.value)
        setting.change { $0.setMinCompatClient(release) }
        return .done(
            """
            WARNING: setting min_compat_client is deprecated and may not do what you want.
            The oldest release to set is octopus.
            Please migrate to `ceph fs required_client_features ...`.
            """)
    }
}
