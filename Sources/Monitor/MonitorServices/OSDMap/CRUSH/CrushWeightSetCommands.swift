import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands for weight sets, which replace the buckets' own weights for one pool or for all pools.
struct CrushWeightSetCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd crush weight-set ls") { handler, call in
            let keys = handler.committed.crush.chooseArgs.keys
            let pools = keys.filter { $0 >= 0 }.map { handler.committed.poolNames[$0] ?? "" }
            let names = (keys.contains(CrushChooseArgs.defaultIndex) ? ["(compat)"] : []) + pools
            return call.reply(plain: names.map { $0 + "\n" }.joined()) {
                $0.strings("weight_sets", each: "pool", names)
            }
        },
        read("osd crush weight-set dump") { handler, call in
            call.formatted(.jsonPretty) { handler.committed.crush.dumpChooseArgs(to: &$0) }
        },
        write("osd crush weight-set create-compat") { handler, call in
            try handler.createWeightSet(call, isCompat: true)
        },
        write("osd crush weight-set create") { handler, call in
            try handler.createWeightSet(call, isCompat: false)
        },
        write("osd crush weight-set rm") { handler, call in
            let number = try handler.weightSetPool(call).number
            return try handler.changeCrush { crush in
                crush.chooseArgs[number] = nil
                return ""
            }
        },
        write("osd crush weight-set rm-compat") { handler, _ in
            try handler.changeCrush { crush in
                crush.chooseArgs[CrushChooseArgs.defaultIndex] = nil
                return ""
            }
        },
        write("osd crush weight-set reweight") { handler, call in
            try handler.reweightInSet(call, isCompat: false)
        },
        write("osd crush weight-set reweight-compat") { handler, call in
            try handler.reweightInSet(call, isCompat: true)
        },
    ]

    private func weightSetPool(_ call: CommandCall) throws -> (number: Int64, pool: PGPool, name: String) {
        let name = try call.arguments.string("pool") ?? ""
        guard let number = next.pool(named: name), let pool = next.pools[number] else {
            throw CommandError(.noEntry, "pool '\(name)' not found")
        }
        return (number, pool, name)
    }

    private func createWeightSet(_ call: CommandCall, isCompat: Bool) throws -> RequestOutcome {
        try changeCrush { crush in
            guard !crush.hasNonStraw2Buckets else {
                throw CommandError(
                    .operationNotPermitted,
                    "crush map contains one or more bucket(s) that are not straw2")
            }
            guard !isCompat else {
                guard crush.createChooseArgs(CrushChooseArgs.defaultIndex, positions: 1) else {
                    throw CrushUnchanged(status: "compat weight-set already created")
                }
                return ""
            }
            try checkClientsKnowWeightSets()
            let (number, pool, name) = try weightSetPool(call)
            let mode = try call.arguments.string("mode") ?? ""
            guard mode == "flat" || mode == "positional" else {
                throw CommandError(.invalid, "unrecognized weight-set mode '\(mode)'")
            }
            guard crush.createChooseArgs(number, positions: mode == "flat" ? 1 : Int(pool.size)) else {
                throw CrushUnchanged(status: "weight-set for pool '\(name)' already created")
            }
            return ""
        }
    }

    private func checkClientsKnowWeightSets() throws {
        let required = next.requireMinCompatClient
        guard required == .unknown || required >= .luminous else {
            throw CommandError(
                .operationNotPermitted,
                "require_min_compat_client \(required) < luminous, which is required for per-pool"
                    + " weight-sets. Try 'ceph osd set-require-min-compat-client luminous' before using the"
                    + " new interface")
        }
    }

    private func reweightInSet(_ call: CommandCall, isCompat: Bool) throws -> RequestOutcome {
        let name = try call.arguments.string("item") ?? ""
        let weights = try call.arguments.floats("weight")
        return try changeCrush { crush in
            let key = isCompat ? CrushChooseArgs.defaultIndex : try weightSetPool(call).number
            guard let args = crush.chooseArgs[key] else {
                let pool = try call.arguments.string("pool") ?? ""
                throw CommandError(
                    .noEntry,
                    isCompat ? "no backward-compatible weight-set" : "no weight-set for pool '\(pool)'")
            }
            guard isCompat || weights.count == args.positions else {
                throw CommandError(.invalid, "must specify exact \(args.positions) weight values")
            }
            guard let item = crush.item(named: name) else {
                throw CommandError(.noEntry, "item '\(name)' does not exist")
            }
            let misfits = args.buckets.filter { $0.value.weightSets.count != weights.count }
            let fixed = try withPlainCrushErrors { try weights.map { try CrushMap.fixedPoint(Float($0)) } }
            guard misfits.isEmpty, crush.adjustChooseArgs(key, of: item, to: fixed) > 0 else {
                let reasons = misfits.map {
                    "weight_set_positions != \(weights.count) for bucket \(-1 - $0.key)"
                }
                throw CommandError(.noEntry, reasons.joined() + "item \(item) not found in crush map")
            }
            return ""
        }
    }
}

extension CommandArguments {
    /// A list of numbers; empty if absent. A single number counts as a list.
    func floats(_ name: String) throws -> [Double] {
        switch self[name] {
        case nil: return []
        case .floats(let values)?: return values
        case .ints(let values)?: return values.map(Double.init)
        case .strings(let texts)? where texts.isEmpty: return []
        default: return [try requiredFloat(name)]
        }
    }
}
