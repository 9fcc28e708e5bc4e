import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import NIOCore

extension MgrService {
    static let mgrCommands: [Command<MgrService>] = mapCommands + metadataCommands + changeCommands

    private static let mapCommands: [Command<MgrService>] = [
        .read("mgr stat") {
            service, call in
            call.formatted(.jsonPretty) { formatter in
                formatter.object("stat") { service.map.dumpStat(to: &$0) }
            }
        },
        .read("mgr dump") { service, call in
            let epoch = try call.arguments.int("epoch") ?? Int64(service.map.epoch)
            let map = try service.map(ofEpoch: epoch)
            return call.formatted(.jsonPretty) { $0.dump("mgrmap", map) }
        },
        .read("mgr module ls") {
            service, call in
            let release = service.context.monmap.minMonRelease
            guard call.style != nil || call.release < .quincy else {
                return CommandReply(text: service.map.moduleTable(for: release))
            }
            return call.formatted(.jsonPretty) { formatter in
                formatter.object("modules") { service.map.dumpModules(for: release, to: &$0) }
            }
        },
        .read("mgr services") {
            service, call in
            call.formatted(.jsonPretty) { formatter in
                formatter.object("services") { service.map.dumpServices(to: &$0) }
            }
        },
    ]

    private func map(ofEpoch epoch: Int64) throws -> MgrMap {
        if epoch == Int64(map.epoch) { return map }
        guard epoch > 0, let value = try value(UInt64(epoch)) else {
            throw CommandError(.noEntry, "there is no map for epoch \(epoch)")
        }
        return try MgrMap.decode(from: value)
    }

    // MARK: Metadata

    private static let metadataCommands: [Command<MgrService>] = [
        .read("mgr metadata") { service, call in
            if let name = try call.arguments.string("who"), !name.isEmpty {
                guard service.map.hasDaemon(named: name) else {
                    throw CommandError(.noEntry, "mgr.\(name) does not exist")
                }
                guard let metadata = try service.metadata(of: name) else { throw CommandError(.noEntry, "") }
                return call.formatted(.jsonPretty) { formatter in
                    formatter.object("mgr_metadata") {
                        $0.string("name", name)
                        metadata.dump(to: &$0)
                    }
                }
            }
            let all = try service.map.allNames.map { ($0, try service.metadata(of: $0)) }
            return call.formatted(.jsonPretty) { formatter in
                formatter.array("mgr_metadata") { list in
                    for (name, metadata) in all {
                        list.object("mgr") {
                            $0.string("name", name)
                            metadata?.dump(to: &$0)
                        }
                    }
                }
            }
        },
        .read("mgr count-metadata") { service, call in
            let property = try call.arguments.string("property") ?? ""
            return try service.census().counts(of: property).reply(
                to: call, named: property)
        },
        .read("mgr versions") {
            service, call in
            try service.census().counts(of: "ceph_version")
                .reply(to: call, named: "ceph_version")
        },
    ]

    // MARK: Changes

    private static let changeCommands: [Command<MgrService>] = [
        .write("mgr fail") { service, call in try service.fail(call) },
        .write("mgr set") { service, call in try service.setVariable(call) },
        .write("mgr module enable") { service, call in
            .propose(CommandReply(status: try service.enableModule(call.arguments), text: ""))
        },
        .write("mgr module disable") { service, call in
            .propose(CommandReply(status: try service.disableModule(call.arguments), text: ""))
        },
        .write("mgr module force disable") { service, call in
            .propose(CommandReply(status: try service.forceDisableModule(call), text: ""))
        },
    ]

    private func fail(_ call: CommandCall) throws -> RequestOutcome {
        let given = try call.arguments.string("who")
        guard given != nil || map.activeGID != 0 else {
            return .propose(CommandReply(status: "Currently no active mgr", text: ""))
        }
        let who = given ?? map.activeName
        // A number is always a global id, even if a manager has it as its name.
        let number = UInt64(who)
        let isActive = number.map { $0 == pending.activeGID } ?? (who == pending.activeName)
        if isActive && pending.activeGID != 0 {
            try osdMaps.mustAcceptChanges()
            dropActive()
        } else if let standby = pending.standbys.first(where: { gid, standby in
            number.map { $0 == gid } ?? (standby.name == who)
        }) {
            dropStandby(standby.key)
        } else {
            let shown = number.map(String.init) ?? who
            return .propose(
                CommandReply(status: "Daemon not found '\(shown)', already failed?", text: ""))
        }
        promoteStandby()
        return .propose(CommandReply(), now: true)
    }

    private func isAlwaysOn(_ module: String) -> Bool {
        pending.alwaysOnModules(for: context.monmap.minMonRelease).contains(module)
    }

    /// - Returns: a remark for the caller.
    private func enableModule(_ arguments: CommandArguments) throws -> String {
        guard let module = try arguments.string("module"), !module.isEmpty else {
            throw CommandError(.invalid, "")
        }
        let wasForcedOff = pending.forceDisabledModules.contains(module)
        if isAlwaysOn(module), !wasForcedOff { return "module '\(module)' is already enabled (always-on)" }
        let isForced = try arguments.boolOrString("force")
        guard isForced || pending.allSupport(module: module) else {
            throw CommandError(
                .noEntry,
                "all mgr daemons do not support module '\(module)', pass --force to force enablement")
        }
        if !isForced, let info = pending.module(named: module), !info.canRun {
            throw CommandError(
                .noEntry,
                "module '\(module)' reports that it cannot run on the active manager daemon:"
                    + " \(info.errorText) (pass --force to force enablement)")
        }
        if pending.modules.contains(module) { return "module '\(module)' is already enabled" }
        if wasForcedOff {
            pending.forceDisabledModules.remove(module)
            return ""
        }
        pending.modules.insert(module)
        return ""
    }

    private func disableModule(_ arguments: CommandArguments) throws -> String {
        guard let module = try arguments.string("module"), !module.isEmpty else {
            throw CommandError(.invalid, "")
        }
        guard !isAlwaysOn(module) else {
            let refusal = "module '\(module)' cannot be disabled (always-on)"
            guard context.has(.forcedModules) else { throw CommandError(.invalid, refusal) }
            throw CommandError(
                .operationNotPermitted,
                "\(refusal), use 'ceph mgr module force disable' command to disable an always-on module")
        }
        guard pending.modules.remove(module) else { return "module '\(module)' is already disabled" }
        return ""
    }

    private func forceDisableModule(_ call: CommandCall) throws -> String {
        guard let module = try call.arguments.string("module"), !module.isEmpty else {
            throw CommandError(.invalid, "Module name wasn't passed!")
        }
        guard isAlwaysOn(module) else {
            throw CommandError(.invalid, "Always-on module named \"\(module)\" does not exist")
        }
        if pending.forceDisabledModules.contains(module) { return "Module \"\(module)\" is already disabled" }
        guard try call.isSure() else {
            throw CommandError(
                .operationNotPermitted,
                "This command will disable operations and remove commands that other Ceph utilities expect to"
                    + " be available. Do not continue unless your cluster is already experiencing an event due"
                    + " to which it is advised to disable this module as part of troubleshooting. If you are"
                    + " sure that you wish to continue, run again with --yes-i-really-mean-it")
        }
        pending.forceDisabledModules.insert(module)
        pending.modules.remove(module)
        return ""
    }

    /// `mgr set down true` fails the active manager, and no standby takes over until it is `false` again.
    private func setVariable(_ call: CommandCall) throws -> RequestOutcome {
        // ceph-mon never replies to an invalid variable here.
        guard try call.arguments.string("var") == "down" else {
            throw CommandError(.invalid, "Invalid variable")
        }
        let isDown = try CommandArguments.parseBool(try call.arguments.required("val"))
        if isDown, pending.activeGID != 0 {
            try osdMaps.mustAcceptChanges()
            dropActive()
        }
        pending.isDown = isDown
        promoteStandby()
        return .propose(CommandReply(), now: true)
    }
}
