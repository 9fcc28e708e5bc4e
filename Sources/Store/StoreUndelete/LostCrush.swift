import CephCommon
import CephEncoding
import CephPlacement
import StoreHistory

/// Finds changes to the entire CRUSH map, and to single rules.
enum LostCrush {
    static func find(_ before: OSDMap, _ now: OSDMap) -> [RestorableItem] {
        guard before.epoch > 0, before.crush != now.crush else { return [] }
        let lines = now.crush.changes(since: before.crush)
        let firstChanges = lines.prefix(3).joined(separator: "; ") + (lines.count > 3 ? "; …" : "")
        let map = RestorableItem(
            .crush, isChanged: true, summary: "\(counted(lines.count, "change")) since: \(firstChanges)",
            script: mapScript(before, now, lines))
        return [map] + before.crush.ruleNames.compactMap { _, name in rule(name, before, now) }
    }

    private static func mapScript(_ before: OSDMap, _ now: OSDMap, _ lines: [String]) -> RestoreScript {
        var script = RestoreScript()
        script.remark("This reverts every later change of the CRUSH map. Data will move accordingly.")
        for line in lines.prefix(20) { script.remark("  \(line)") }
        if lines.count > 20 { script.remark("  … and \(lines.count - 20) more") }
        let (crush, dropped) = before.crush.withRuleIDs(of: now.crush)
        let used = Set(now.pools.values.map { now.ruleName($0.crushRule) })
        if let name = dropped.first(where: used.contains) {
            script.remark(
                "The old map cannot be restored: pools use rule '\(name)', which needs buckets that the old map lacks. "
                    + "Move these pools to another rule first.")
            return script
        }
        for name in dropped {
            script.remark("Rule '\(name)' is removed: it needs buckets that the old map lacks.")
        }
        script.remark("The current map is saved first; 'ceph osd setcrushmap -i' restores it.")
        script.save("osd", "getcrushmap", as: "crushmap-of-now")
        let bytes = crush.encoded(features: now.encodingFeatures)
        // With the version, the monitors refuse the map if rule ids may have changed since the state it was made for.
        script.ceph(
            "osd", "setcrushmap", "\(now.crushVersion)",
            input: .bytes(.init(name: "crushmap-of-e\(before.epoch)", bytes: bytes)))
        for osd in now.osdNumbers where now.exists(osd) && !before.crush.itemExists(osd) {
            addToCrush(osd, now.crush, &script)
        }
        return script
    }

    /// Adds the commands that give an OSD its CRUSH location in a map.
    static func addToCrush(_ osd: Int32, _ crush: CrushMap, _ script: inout RestoreScript) {
        let locations = crush.location(of: osd).map { "\($0.type)=\($0.name)" }
        guard !locations.isEmpty, let weight = crush.weight(of: osd) else { return }
        script.ceph(["osd", "crush", "add", "osd.\(osd)", exactText(weight)] + locations)
        if let name = crush.className(of: osd) {
            script.ceph("osd", "crush", "set-device-class", name, "osd.\(osd)")
        }
    }

    /// Returns the rule if it was removed or changed.
    static func rule(_ name: String, _ before: OSDMap, _ now: OSDMap) -> RestorableItem? {
        guard let number = before.crush.rule(named: name), let rule = before.crush.rule(number) else {
            return nil
        }
        var crush = now.crush
        let present = crush.rule(named: name)
        let steps = before.crush.steps(of: rule, in: crush)
        if let present, crush.rule(present)?.steps == steps { return nil }
        return RestorableItem(
            .rule, name, isChanged: present != nil, summary: before.crush.summary(of: rule),
            script: ruleScript(name, number, before.crush, now, &crush))
    }

    private static func ruleScript(
        _ name: String, _ number: Int, _ old: CrushMap, _ now: OSDMap, _ crush: inout CrushMap
    ) -> RestoreScript {
        var script = RestoreScript()
        if crush.rule(named: name) == nil, let simple = old.simpleRule(number) {
            var trial = crush
            if (try? trial.addSimpleRule(
                named: name, root: simple.root, failureDomain: simple.domain, deviceClass: simple.deviceClass,
                isFirstN: true, type: CrushRule.replicated)) != nil
            {
                script.ceph(
                    ["osd", "crush", "rule", "create-replicated", name, simple.root, simple.domain]
                        + (simple.deviceClass.isEmpty ? [] : [simple.deviceClass]))
                return script
            }
        }
        do {
            try crush.adopt(ruleNamed: name, number, from: old)
        } catch {
            script.remark(
                "Rule '\(name)' cannot be restored alone: \(error). 'undelete crush' restores the entire map."
            )
            return script
        }
        script.remark(
            "No command creates such a rule, so this is the current map plus the rule. The monitors refuse it if the"
        )
        script.remark("map has changed again meanwhile.")
        let file = RestoreScript.File(
            name: "crushmap-with-\(name)", bytes: crush.encoded(features: now.encodingFeatures))
        script.ceph("osd", "setcrushmap", "\(now.crushVersion)", input: .bytes(file))
        return script
    }
}

extension CrushMap {
    /// A rule as `create-replicated` makes it.
    fileprivate func simpleRule(_ number: Int) -> (root: String, domain: String, deviceClass: String)? {
        guard let rule = rule(number), rule.type == CrushRule.replicated, rule.steps.count == 3,
            rule.steps[0].operation == .take, rule.steps[2].operation == .emit,
            let start = splitShadow(rule.steps[0].argument1), let root = itemNames[start.item]
        else { return nil }
        let (choice, domain) = (rule.steps[1], typeNames[rule.steps[1].argument2])
        guard choice.argument1 == 0, let domain,
            choice.operation == (choice.argument2 == 0 ? .chooseFirstN : .chooseLeafFirstN)
        else { return nil }
        return (root, domain, start.deviceClass.flatMap { classNames[$0] } ?? "")
    }

    /// This map plus the newer rules of the current map. Pools refer to rules by id, so each rule gets its current id, and a
    /// removed rule whose id was reused gets a free one.
    /// - Returns: also the names of the current rules that do not fit this map.
    fileprivate func withRuleIDs(of current: CrushMap) -> (map: CrushMap, dropped: [String]) {
        var map = self
        map.rules = rules.map { _ in nil }
        map.ruleNames = [:]
        var dropped: [String] = []
        for (id, name) in current.ruleNames {
            let restored = rule(named: name) == nil ? formerName(ofRule: id, in: current) ?? name : name
            let old = rule(named: restored).flatMap { self.rule($0) }
            guard let chosen = old ?? current.rule(Int(id)),
                let steps = old?.steps ?? current.steps(of: chosen, in: self),
                map.insert(chosen, steps: steps, named: restored, id: Int(id))
            else {
                dropped.append(name)
                continue
            }
        }
        // Removed rules whose ids are still free are placed first, so that they keep them.
        let removed = ruleNames.filter { map.rule(named: $0.value) == nil }
        for keepsID in [true, false] {
            for (id, name) in removed where map.rule(named: name) == nil {
                guard let old = rule(Int(id)) else { continue }
                map.insert(old, steps: old.steps, named: name, id: keepsID ? Int(id) : nil)
            }
        }
        return (map, dropped)
    }

    /// The old name of a rule that was only renamed.
    private func formerName(ofRule id: Int32, in current: CrushMap) -> String? {
        guard let name = ruleNames[id], current.rule(named: name) == nil, let new = current.rule(Int(id)),
            let old = rule(Int(id)), old.type == new.type, current.steps(of: new, in: self) == old.steps
        else { return nil }
        return name
    }

    /// - Returns: false if the id is taken.
    @discardableResult
    private mutating func insert(_ rule: CrushRule, steps: [CrushRule.Step], named name: String, id: Int?)
        -> Bool
    {
        (try? addRule(
            id, named: name, type: rule.type, minSize: rule.minSize, maxSize: rule.maxSize, steps: steps))
            != nil
    }

    /// Imports a rule from another map, in which items and types may have other numbers.
    fileprivate mutating func adopt(ruleNamed name: String, _ number: Int, from other: CrushMap) throws {
        guard let rule = other.rule(number) else { throw CrushAdoptionError("there is no rule \(number)") }
        guard let steps = other.steps(of: rule, in: self) else {
            throw CrushAdoptionError(
                "it starts from '\(other.summary(of: rule))', which the map does not have")
        }
        if let present = self.rule(named: name) {
            rules[present]?.steps = steps
            return
        }
        try addRule(
            self.rule(number) == nil ? number : nil, named: name, type: rule.type, minSize: rule.minSize,
            maxSize: rule.maxSize, steps: steps)
    }

    /// A rule's steps with the numbers that their items and types have in another map; nil if it lacks one.
    fileprivate func steps(of rule: CrushRule, in other: CrushMap) -> [CrushRule.Step]? {
        var steps = rule.steps
        for (index, step) in steps.enumerated() {
            switch step.operation {
            case .take:
                guard let name = itemNames[step.argument1], let item = other.item(named: name) else {
                    return nil
                }
                steps[index].argument1 = item
            case .chooseFirstN, .chooseIndep, .chooseLeafFirstN, .chooseLeafIndep, .chooseMSR:
                guard let name = typeNames[step.argument2], let type = other.type(named: name) else {
                    return nil
                }
                steps[index].argument2 = type
            default: break
            }
        }
        return steps
    }

}

private struct CrushAdoptionError: Error, CustomStringConvertible {
    let description: String
    init(_ description: String) { self.description = description }
}
