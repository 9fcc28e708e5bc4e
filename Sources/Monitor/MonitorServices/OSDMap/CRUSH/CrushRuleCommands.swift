import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands for CRUSH rules.
struct CrushRuleCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        ruleList("osd crush rule list"),
        ruleList("osd crush rule ls"),
        read("osd crush rule ls-by-class") { handler, call in
            let crush = handler.committed.crush
            let name = try call.arguments.string("class") ?? ""
            guard !name.isEmpty else { throw CommandError(.invalid, "no class specified") }
            guard let id = crush.deviceClass(named: name) else {
                throw CommandError(.noEntry, "failed to get rules by class '\(name)'")
            }
            let names = crush.rules(usingClass: id).map { crush.ruleNames[Int32($0)] ?? "" }
            return call.reply(plain: names.map { $0 + "\n" }.joined()) {
                $0.strings("rules", each: "name", names)
            }
        },
        read("osd crush rule dump") { handler, call in
            let crush = handler.committed.crush
            let name = try call.arguments.string("name") ?? ""
            guard !name.isEmpty else {
                return call.formattedWithNewline { $0.array("rules", crush.dumpRules) }
            }
            guard let number = crush.rule(named: name) else {
                throw CommandError(.noEntry, "unknown crush rule '\(name)'")
            }
            return call.formattedWithNewline { crush.dumpRule(number, to: &$0) }
        },
        write("osd crush rule create-simple") { handler, call in
            let mode = try call.arguments.string("mode") ?? ""
            return try handler.createRule(call, mode: mode.isEmpty ? "firstn" : mode, deviceClass: "")
        },
        write("osd crush rule create-replicated") { handler, call in
            let deviceClass = try call.arguments.string("class") ?? ""
            return try handler.createRule(call, mode: "firstn", deviceClass: deviceClass)
        },
        write("osd crush rule create-erasure") { try $0.createErasureRule($1) },
        write("osd crush rule rm") { try $0.removeRule($1) },
        write("osd crush rule rename") { try $0.renameRule($1) },
    ]

    private static func ruleList(_ prefix: String) -> Command<OSDMapService> {
        read(prefix) { handler, call in
            let crush = handler.committed.crush
            let numbers = crush.rules.indices.filter { crush.rules[$0] != nil }
            let names = numbers.map { crush.ruleNames[Int32($0)] ?? "" }
            return call.reply(plain: names.map { $0 + "\n" }.joined()) {
                $0.strings("rules", each: "name", names)
            }
        }
    }

    private func createRule(
        _ call: CommandCall, mode: String, deviceClass: String
    ) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        let root = try call.arguments.string("root") ?? ""
        let type = try call.arguments.string("type") ?? ""
        guard next.crush.rule(named: name) == nil else { return .reply("rule \(name) already exists") }
        return try changeCrush { crush in
            guard mode == "firstn" || mode == "indep" else {
                throw CommandError(.invalid, "unknown mode \(mode)")
            }
            do {
                try crush.addSimpleRule(
                    named: name, root: root, failureDomain: type, deviceClass: deviceClass,
                    isFirstN: mode == "firstn", type: CrushRule.replicated)
            } catch let error as CrushEditError {
                throw CommandError(error)
            }
            return ""
        }
    }

    private func createErasureRule(_ call: CommandCall) throws -> RequestOutcome {
        try service.checkClusterFeatures(.crushV2)
        let name = try call.arguments.string("name") ?? ""
        guard !name.isEmpty else { throw CommandError(.invalid, "a CRUSH rule must have a name") }
        let given = try call.arguments.string("profile") ?? ""
        let profile = given.isEmpty ? "default" : given
        if profile == "default", !next.erasureCodeProfiles.contains(profile) {
            let fields = try service.erasureCodes.code(of: try service.erasureCodes.defaultProfile).profile
            service.erasureCodes.addProfile(profile, fields)
            throw Retry.whenCommitted
        }
        guard next.crush.rule(named: name) == nil else { return .reply("rule \(name) already exists") }
        let number = try service.poolRules.makeErasureRule(named: name, profile: profile)
        return .propose("created rule \(name) at \(number)")
    }

    private func removeRule(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        guard let number = next.crush.rule(named: name) else { return .reply("rule \(name) does not exist") }
        return try changeCrush { crush in
            guard !next.pools.contains(where: { Int($0.value.crushRule) == number }) else {
                let rule = call.release >= .quincy ? "rule \(name) (\(number))" : "ruleset \(name) \(number)"
                throw CommandError(.busy, "crush \(rule) is in use")
            }
            try withPlainCrushErrors { try crush.removeRule(number) }
            return ""
        }
    }

    private func renameRule(_ call: CommandCall) throws -> RequestOutcome {
        let old = try call.arguments.string("srcname") ?? ""
        let new = try call.arguments.string("dstname") ?? ""
        guard !old.isEmpty, !new.isEmpty else {
            throw CommandError(
                .invalid, "must specify both source rule name and destination rule name")
        }
        guard old != new else { return .reply("destination rule name is equal to source rule name") }
        return try changeCrush { crush in
            if crush.rule(named: old) == nil, crush.rule(named: new) != nil {
                throw CrushUnchanged(status: "already renamed to '\(new)'")
            }
            do {
                try crush.renameRule(old, to: new)
            } catch let error as CrushEditError {
                throw CommandError(error)
            }
            return ""
        }
    }
}
