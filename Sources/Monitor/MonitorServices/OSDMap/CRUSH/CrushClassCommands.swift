import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands for device classes.
struct CrushClassCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd crush set-device-class") { try $0.setDeviceClass($1) },
        write("osd crush rm-device-class") { try $0.removeDeviceClass($1) },
        read("osd crush get-device-class") { try $0.deviceClasses($1) },
        write("osd crush class create") { handler, call in
            guard let name = try call.arguments.string("class") else { throw CommandError.plain(.invalid) }
            return try handler.changeCrush { crush in
                guard crush.deviceClass(named: name) == nil else {
                    throw CrushUnchanged(
                        status: "class '\(name)' already exists")
                }
                let id = try withPlainCrushErrors { try crush.classID(makingIfNeeded: name) }
                return "created class \(name) with id \(id) to crush map"
            }
        },
        write("osd crush class rm") { try $0.removeClass($1) },
        write("osd crush class rename") { try $0.renameClass($1) },
        read("osd crush class ls") { handler, call in
            call.formatted(.jsonPretty) {
                $0.strings("crush_classes", each: "class", handler.committed.crush.classNames.map(\.value))
            }
        },
        read("osd crush class ls-osd") { handler, call in
            let osds = handler.committed.crush.devices(ofClass: try call.arguments.string("class") ?? "")
            return call.byLinesIfPlain(
                call.reply(plain: osds.map(String.init).joined(separator: "\n")) {
                    $0.ints("osds", each: "osd", osds)
                })
        },
    ]

    private func deviceClasses(_ call: CommandCall) throws -> CommandReply {
        var classes: CephMap<Int32, String> = [:]
        for text in try call.arguments.strings("ids") {
            guard case .success(let osd) = OSDName.parse(text) else {
                throw CommandError(.invalid, "unable to parse osd id:'\(text)'")
            }
            classes[osd] = committed.crush.className(of: osd) ?? ""
        }
        var plain = classes.map { "osd.\($0.key) \($0.value)" }.joined(separator: "\n")
        if classes.count == 1 { plain = classes.first?.value ?? "" }
        return call.byLinesIfPlain(
            call.reply(plain: plain) { formatter in
                formatter.array("osd_device_classes") { list in
                    for (osd, name) in classes {
                        list.object("osd_device_class") {
                            $0.int("osd", osd)
                            $0.string("device_class", name)
                        }
                    }
                }
            })
    }

    /// Runs `body` for the OSDs that the arguments name; `any`, `all` or `*` as the first argument means all of them.
    private func forEachNamedOSD(
        _ call: CommandCall, unreadable: (String) throws -> Void,
        _ body: (Int32, _ isAll: Bool) throws -> Void
    ) throws {
        for (position, text) in try call.arguments.strings("ids").enumerated() {
            if position == 0, ["any", "all", "*"].contains(text) {
                for osd in next.osdNumbers where next.exists(osd) { try body(osd, true) }
                return
            }
            switch OSDName.parse(text) {
            case .success(let osd): try body(osd, false)
            case .failure(let error):
                try unreadable("\(error.message), unable to parse osd id:\"\(text)\". ")
            }
        }
    }

    private static func list(_ osds: Set<Int32>) -> String {
        osds.sorted().map(String.init).joined(separator: ",")
    }

    /// An OSD that only confirms its class at boot makes no epoch. In Ceph, each such epoch carries the whole CRUSH map.
    private func setDeviceClass(_ call: CommandCall) throws -> RequestOutcome {
        guard let name = try call.arguments.string("class") else { throw CommandError.plain(.invalid) }
        return try changeCrush { crush in
            var status = ""
            var updated: Set<Int32> = []
            try forEachNamedOSD(call, unreadable: { status += $0 }) { osd, isAll in
                guard next.exists(osd) else {
                    status += "osd.\(osd) does not exist. "
                    return
                }
                crush.maxDevices = max(crush.maxDevices, osd &+ 1)
                if !crush.itemExists(osd) { crush.itemNames[osd] = "osd.\(osd)" }
                let changed = try Self.prefixingErrors(after: status) {
                    try crush.assignClass(name, to: osd)
                }
                if !changed { status += "osd.\(osd) already set to class \(name). " }
                if changed {
                    updated.insert(osd)
                } else if !isAll {
                    status +=
                        "set-device-class item id \(osd) name 'osd.\(osd)' device_class '\(name)': no change. "
                }
            }
            if !updated.isEmpty { try Self.prefixingErrors(after: status) { try crush.rebuildShadowTrees() } }
            status += "set osd(s) \(Self.list(updated)) to class '\(name)'"
            // Every OSD sends this command when it starts. Ceph then puts the whole, unchanged CRUSH map into the next
            // incremental, which every other OSD must fetch.
            if updated.isEmpty, call.request.session.name.type == .osd, crush == next.crush {
                throw CrushUnchanged(status: status)
            }
            return status
        }
    }

    private func removeDeviceClass(_ call: CommandCall) throws -> RequestOutcome {
        try changeCrush { crush in
            var status = ""
            var updated: Set<Int32> = []
            func refuse(_ reason: String) throws { throw CommandError(.invalid, status + reason) }
            try forEachNamedOSD(call, unreadable: refuse) { osd, _ in
                guard next.exists(osd) else {
                    status += "osd.\(osd) does not exist. "
                    return
                }
                guard crush.className(of: osd) != nil else {
                    status += "osd.\(osd) belongs to no class, "
                    return
                }
                _ = try Self.prefixingErrors(after: status) { try crush.unassignClass(of: osd) }
                updated.insert(osd)
            }
            if !updated.isEmpty { try Self.prefixingErrors(after: status) { try crush.rebuildShadowTrees() } }
            return status + "done removing class of osd(s): \(Self.list(updated))"
        }
    }

    /// Runs `body`, and prefixes an error's message with `status`.
    private static func prefixingErrors<R>(after status: String, _ body: () throws -> R) throws -> R {
        do {
            return try body()
        } catch let error as CrushEditError {
            let error = CommandError(error)
            throw CommandError(ErrorNumber(rawValue: -error.code) ?? .invalid, status + error.status)
        }
    }

    private func removeClass(_ call: CommandCall) throws -> RequestOutcome {
        guard let name = try call.arguments.string("class") else { throw CommandError.plain(.invalid) }
        guard let id = next.crush.deviceClass(named: name) else { return .reply("") }
        return try changeCrush { crush in
            let rules = crush.rules(usingClass: id)
            guard rules.isEmpty else {
                let names = rules.map { "'\(crush.ruleNames[Int32($0)] ?? "")'" }.joined(separator: ",")
                throw CommandError(
                    .busy, "class '\(name)' still referenced by crush_rule(s): \(names)")
            }
            let profiles = profiles(withClass: name)
            guard profiles.isEmpty else {
                throw CommandError(
                    .busy,
                    "class '\(name)' is still referenced by erasure-code-profile(s):"
                        + " \(profiles.joined(separator: ","))")
            }
            let devices = crush.devices(ofClass: name)
            for device in devices {
                _ = try Self.prefixingErrors(after: "") { try crush.unassignClass(of: device) }
            }
            if devices.isEmpty {
                crush.classNames[id] = nil
            } else {
                try Self.prefixingErrors(after: "") { try crush.rebuildShadowTrees() }
            }
            return "removed class \(name) with id \(id) from crush map"
        }
    }

    /// Names of the erasure code profiles that use a device class.
    private func profiles(withClass name: String) -> [String] {
        next.erasureCodeProfiles.filter { $0.value["crush-device-class"] == name }.keys
    }

    private func renameClass(_ call: CommandCall) throws -> RequestOutcome {
        guard let old = try call.arguments.string("srcname"), let new = try call.arguments.string("dstname")
        else { throw CommandError.plain(.invalid) }
        return try changeCrush { crush in
            if crush.deviceClass(named: old) == nil, crush.deviceClass(named: new) != nil {
                throw CrushUnchanged(status: "already renamed to '\(new)'")
            }
            try withCrushErrors({ "fail to rename '\(old)' to '\(new)' : \($0.status)" }) {
                try crush.renameClass(old, to: new)
            }
            return "rename class '\(old)' to '\(new)'"
        }
    }
}
