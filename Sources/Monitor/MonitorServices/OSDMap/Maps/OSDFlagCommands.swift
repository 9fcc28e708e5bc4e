import CephCommands
import CephEncoding
import CephPlacement
import CephTypes

/// Commands for the flags of the cluster, and of single OSDs, CRUSH nodes and device classes.
struct OSDFlagCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] =
        [
            write("osd pause") { handler, _ in handler.change([.pauseRead, .pauseWrite], isSet: true) },
            write("osd unpause") { handler, _ in handler.change([.pauseRead, .pauseWrite], isSet: false) },
            write("osd set") { try $0.setFlag($1) },
            write("osd unset") { $0.change(try namedFlags($1), isSet: false) },
            groupCommand("osd set-group", isSet: true),
            groupCommand("osd unset-group", isSet: false),
        ] + oldGroupCommands

    private static let oldGroupCommands: [Command<OSDMapService>] =
        groupStates.map { oldGroupCommand($0.key, isSet: true) }
        + groupStates.map { oldGroupCommand($0.key, isSet: false) }

    private static let groupStates: KeyValuePairs<String, OSDState> = [
        "noup": .noUp, "nodown": .noDown, "noin": .noIn, "noout": .noOut,
    ]

    private static func groupCommand(_ prefix: String, isSet: Bool) -> Command<OSDMapService> {
        write(prefix) { handler, call in
            try handler.changeGroup(call, groupFlags(call), try call.arguments.strings("who"), isSet: isSet)
        }
    }

    /// `osd add-noup`, `osd rm-noup` and the like.
    private static func oldGroupCommand(_ name: String, isSet: Bool) -> Command<OSDMapService> {
        write("osd \(isSet ? "add" : "rm")-\(name)") { handler, call in
            let flag = groupStates.first { $0.key == name }?.value ?? []
            return try handler.changeGroup(call, flag, try call.arguments.strings("ids"), isSet: isSet)
        }
    }

    // MARK: Cluster flags

    private static func namedFlags(_ call: CommandCall) throws -> OSDMapFlags {
        let key = try call.arguments.string("key") ?? ""
        guard let flag = OSDMapFlags.settable(at: call.release).first(where: { $0.name == key })?.flags else {
            throw CommandError(.invalid, "unrecognized flag '\(key)'")
        }
        return flag
    }

    private func change(_ flags: OSDMapFlags, isSet: Bool) -> RequestOutcome {
        draft.setFlags(flags, isSet, in: next)
        return .propose("\(flags.names(at: context.release)) is \(isSet ? "set" : "unset")")
    }

    private func setFlag(_ call: CommandCall) throws -> RequestOutcome {
        let isSure = try call.isSure()
        let key = try call.arguments.string("key") ?? ""
        guard key == "pglog_hardlimit" else { return change(try Self.namedFlags(call), isSet: true) }
        guard next.upOSDCount > 0 || isSure else { throw CommandError.noOSDsUp }
        guard next.requireOSDRelease >= .luminous,
            next.upOSDFeatures.contains(.osdPGLogHardLimit) || isSure
        else {
            throw CommandError(
                .operationNotPermitted, "not all up OSDs have OSD_PGLOG_HARDLIMIT feature")
        }
        return change(.pgLogHardLimit, isSet: true)
    }

    // MARK: Flags of OSDs, CRUSH nodes and classes

    private static func groupFlags(_ call: CommandCall) throws -> OSDState {
        var state: OSDState = []
        let text = try call.arguments.required("flags")
        for name in text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let flag = groupStates.first(where: { $0.key == name })?.value else {
                throw CommandError(
                    .invalid,
                    "unrecognized flag '\(name)', must be one of {noup,nodown,noin,noout}")
            }
            state.formUnion(flag)
        }
        return state
    }

    private struct Targets {
        var osds: CephSet<Int32> = []
        var nodes: CephSet<Int32> = []
        var classes: CephSet<Int32> = []
        var status = ""
    }

    private func targets(_ names: [String]) -> Targets {
        var targets = Targets()
        for name in names {
            if ["any", "all", "*"].contains(name) {
                targets.osds = CephSet(next.osdNumbers.filter(next.exists))
                break
            }
            if case .success(let osd) = OSDName.parse(name) {
                targets.osds.insert(osd)
            } else if let node = next.crush.item(named: name) {
                targets.nodes.insert(node)
            } else if let number = next.crush.deviceClass(named: name) {
                targets.classes.insert(number)
            } else {
                targets.status += "unable to parse osd id or crush node or device class: \"\(name)\". "
            }
        }
        return targets
    }

    private func changeGroup(
        _ call: CommandCall, _ flags: OSDState, _ names: [String], isSet: Bool
    ) throws -> RequestOutcome {
        guard !names.isEmpty else {
            throw CommandError(.invalid, "must specify at least one or more targets to set/unset")
        }
        let targets = targets(names)
        var status = targets.status
        guard !targets.osds.isEmpty || !targets.nodes.isEmpty || !targets.classes.isEmpty else {
            throw status.isEmpty ? CommandError.plain(.invalid) : CommandError(.invalid, status)
        }
        for osd in targets.osds {
            guard next.exists(osd) else {
                status += "osd.\(osd) does not exist. "
                continue
            }
            let state = next.state(of: osd)
            draft.toggle(osd, isSet ? flags.subtracting(state) : flags.intersection(state))
        }
        draft.setGroupFlags(flags, isSet, nodes: targets.nodes, classes: targets.classes, in: next)
        return draft.isEmpty ? .reply(status) : .propose(status)
    }
}

extension CommandError {
    /// The refusal of a change that cannot be checked against the features of any running OSD.
    static let noOSDsUp = CommandError(
        .operationNotPermitted,
        "Not advisable to continue since no OSDs are up. Pass --yes-i-really-mean-it if you really wish to"
            + " continue.")
}
