import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// Chooses, creates and validates the CRUSH rules of pools.
struct PoolRules: OSDMapComponent {
    let service: OSDMapService

    /// The id of a new pool's CRUSH rule. A missing rule for an erasure code is created.
    func rule(for wanted: NewPool) throws -> UInt8 {
        if let number = wanted.rule {
            guard next.crush.rules.contains(where: { $0.map { $0.ruleset == number } ?? false }) else {
                throw CommandError(.noEntry, "CRUSH rule \(number) not found")
            }
            return number
        }
        if wanted.isErasure { return try erasureRule(named: wanted.ruleName, profile: wanted.profile) }
        guard wanted.ruleName.isEmpty else { return try rule(named: wanted.ruleName) }
        return next.stretchModeEnabled ? try stretchRule() : try defaultReplicatedRule()
    }

    /// The rule that places copies at both sites. No record names it, so it is the one that most stretch pools have
    /// (`get_replicated_stretch_crush_rule`).
    private func stretchRule() throws -> UInt8 {
        var users: CephMap<UInt8, Int> = [:]
        for pool in next.pools.values where pool.isReplicated && pool.isStretchPool {
            users[pool.crushRule, default: 0] += 1
        }
        let most = users.values.max()
        guard let rule = users.first(where: { $0.value == most })?.key else { throw Self.noSuitableRule }
        return rule
    }

    private static var noSuitableRule: CommandError {
        CommandError(
            .noEntry, "No suitable CRUSH rule exists, check 'osd pool default crush *' config options")
    }

    /// The number of a rule (`get_crush_rule`).
    func rule(named name: String) throws -> UInt8 {
        if let number = next.crush.rule(named: name) { return UInt8(truncatingIfNeeded: number) }
        throw CommandError(.noEntry, "specified rule \(name) doesn't exist")
    }

    func defaultReplicatedRule() throws -> UInt8 {
        let wanted: Int64 = context.options.int(.osd_pool_default_crush_rule)
        let crush = next.crush
        let number =
            wanted >= 0
            ? crush.rules.firstIndex { $0.map { Int64($0.ruleset) == wanted } ?? false }
            : crush.firstRule(type: CrushRule.replicated)
        guard let number else { throw Self.noSuitableRule }
        return UInt8(truncatingIfNeeded: number)
    }

    private func erasureRule(named name: String, profile: String) throws -> UInt8 {
        if let number = next.crush.rule(named: name), let rule = next.crush.rule(number) {
            return rule.ruleset
        }
        _ = try makeErasureRule(named: name, profile: profile)
        throw Retry.whenCommitted
    }

    /// Adds a rule that places the chunks of an erasure code (`crush_rule_create_erasure`).
    /// - Returns: its number.
    func makeErasureRule(named name: String, profile: String) throws -> Int {
        let code = try service.erasureCodes.erasureCode(profile)
        var crush = next.crush
        let number: Int
        do {
            number = try crush.addErasureRule(named: name, for: code)
        } catch let error as CrushEditError {
            throw CommandError(error)
        }
        if context.release >= .squid { try service.crushValidator.checkFeatures(of: crush) }
        draft.setCrush(crush)
        return number
    }

    /// Checks that a rule is for pools of this kind and size (`check_crush_rule`), and that it terminates.
    func checkRule(_ number: UInt8, isErasure: Bool, size: UInt8) throws {
        let found = next.crush.rules.lazy.compactMap(\.self).first {
            $0.ruleset == number && $0.suits(erasure: isErasure)
        }
        guard let rule = found else {
            throw context.release >= .quincy
                ? CommandError(.invalid, "crush rule \(number) type does not match pool") : .plain(.invalid)
        }
        try service.crushValidator.smokeTest(rule: Int(number), size: Int(size))
        // Later releases have no sizes in rules.
        guard context.release < .quincy else { return }
        guard rule.minSize <= size else {
            throw CommandError(.invalid, "pool size is smaller than the crush rule min size")
        }
        guard rule.maxSize >= size else {
            throw CommandError(.invalid, "pool size is bigger than the crush rule max size")
        }
    }
}

extension CrushMap {
    /// Adds a rule by an erasure code's profile (`ErasureCode::create_rule`, `ErasureCodeLrc::create_rule`).
    mutating func addErasureRule(named name: String, for code: ErasureCode) throws -> Int {
        let number: Int
        if code.ruleSteps.isEmpty, code.domains.chunks > 1 {
            return try addRule(
                named: name, type: CrushRule.msrIndep, minSize: 1, maxSize: 100,
                steps: try multiStepRule(for: code))
        } else if code.ruleSteps.isEmpty {
            number = try addSimpleRule(
                named: name, root: code.crushRoot, failureDomain: code.crushFailureDomain,
                deviceClass: code.crushDeviceClass, isFirstN: false, type: CrushRule.erasure,
                domains: Int32(clamping: max(0, code.domains.count)))
        } else {
            number = try addRule(
                named: name, type: CrushRule.erasure, minSize: 3, maxSize: UInt8(clamping: code.chunks),
                steps: try steps(for: code))
        }
        rules[number]?.maxSize = UInt8(clamping: code.chunks)
        return number
    }

    /// The steps of a rule with several chunks per failure domain. A device that is out is replaced together with the
    /// others in its domain.
    private func multiStepRule(for code: ErasureCode) throws -> [CrushRule.Step] {
        let (count, chunks) = (code.domains.count, code.domains.chunks)
        guard count >= 1 else {
            throw CrushEditError(
                .invalid,
                "crush-num-failure-domains \(count) must be >= 1 if crush-osds-per-failure-domain specified")
        }
        let root = try root(for: code)
        guard let domain = type(named: code.crushFailureDomain) else {
            throw CrushEditError(.invalid, "unknown type \(code.crushFailureDomain)")
        }
        return [
            .init(.take, root), .init(.chooseMSR, Int32(clamping: count), domain),
            .init(.chooseMSR, Int32(clamping: chunks), 0), .init(.emit),
        ]
    }

    /// The bucket at which a code's rule starts: the root, or its shadow bucket for a device class.
    private func root(for code: ErasureCode) throws -> Int32 {
        guard var root = item(named: code.crushRoot) else {
            throw CrushEditError(.notFound, "root item \(code.crushRoot) does not exist")
        }
        if !code.crushDeviceClass.isEmpty {
            guard let id = deviceClass(named: code.crushDeviceClass) else {
                throw CrushEditError(
                    .notFound, "device class \(code.crushDeviceClass) does not exist")
            }
            guard let shadow = shadow(of: root, deviceClass: id) else {
                throw CrushEditError(
                    .invalid,
                    "root item \(code.crushRoot) has no devices with class \(code.crushDeviceClass)")
            }
            root = shadow
        }
        return root
    }

    private func steps(for code: ErasureCode) throws -> [CrushRule.Step] {
        var steps: [CrushRule.Step] = [
            .init(.setChooseLeafTries, 5), .init(.setChooseTries, 100), .init(.take, try root(for: code)),
        ]
        for step in code.ruleSteps {
            guard let type = type(named: step.type) else {
                throw CrushEditError(.invalid, "unknown crush type \(step.type)")
            }
            steps.append(
                .init(step.isLeaf ? .chooseLeafIndep : .chooseIndep, Int32(clamping: step.count), type))
        }
        return steps + [.init(.emit)]
    }
}
