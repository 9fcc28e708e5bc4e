import CephCommands
import CephEncoding
import CephPlacement

/// Commands that set the CRUSH locations and weights of OSDs.
struct CrushDeviceCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        // Without an OSD the same command sets the whole map.
        write("osd crush set") { handler, call in
            guard let osd = try call.osd() else {
                return try CrushMapCommands(service: handler.service).setCrushMap(call)
            }
            return try handler.placeOSD(call, osd, isSet: true)
        },
        write("osd crush add") { handler, call in
            try handler.placeOSD(call, try namedOSD(call), isSet: false)
        },
        write("osd crush create-or-move") { try $0.createOrMove($1) },
        write("osd crush reweight-all") { handler, _ in
            try handler.changeCrush { crush in
                try withPlainCrushErrors { try crush.reweight() }
                return "reweighted crush hierarchy"
            }
        },
        write("osd crush reweight") { handler, call in
            try handler.reweight(call, isSubtree: false)
        },
        write("osd crush reweight-subtree") { handler, call in
            try handler.reweight(call, isSubtree: true)
        },
    ]

    private static func namedOSD(_ call: CommandCall) throws -> Int32 {
        guard let osd = try call.osd() else { throw CommandError.silent }
        return osd
    }

    /// Sets an OSD's CRUSH location and weight.
    /// - Parameter isSet: whether the OSD must already be in the CRUSH map.
    private func placeOSD(_ call: CommandCall, _ osd: Int32, isSet: Bool) throws -> RequestOutcome {
        let name = "osd.\(osd)"
        guard next.exists(osd) else {
            throw CommandError(
                .noEntry, "\(name) does not exist. Create it before updating the crush map")
        }
        let weight = try call.arguments.requiredFloat("weight")
        let location = try call.crushLocation()
        let subject =
            "item id \(osd) name '\(name)' weight \(CommandValue.float(weight).text) at location"
            + " \(location.inBraces)"
        guard !isSet || next.crush.itemExists(osd) else {
            throw CommandError(.noEntry, "unable to set \(subject): does not exist")
        }
        return try changeCrush { crush in
            try withPlainCrushErrors {
                guard isSet || crush.weight(of: osd, at: location) != nil else {
                    try crush.insertItem(osd, weight: Float(weight), name: name, at: location)
                    return "add \(subject) to crush map"
                }
                let changed = try crush.updateItem(osd, weight: Float(weight), name: name, at: location)
                guard changed else {
                    throw CrushUnchanged(status: "set \(subject): no change")
                }
                return "set \(subject) to crush map"
            }
        }
    }

    private func createOrMove(_ call: CommandCall) throws -> RequestOutcome {
        let osd = try call.requiredOSD()
        let name = "osd.\(osd)"
        guard next.exists(osd) else {
            throw CommandError(
                .noEntry, "\(name) does not exist.  create it before updating the crush map")
        }
        let weight = try call.arguments.requiredFloat("weight")
        let location = try call.crushLocation()
        let subject =
            "item name '\(name)' weight \(CommandValue.float(weight).text) at location \(location.inBraces)"
            + " to crush map"
        return try changeCrush { crush in
            let changed = try withPlainCrushErrors {
                try crush.createOrMoveItem(
                    osd, weight: Float(weight), name: name, at: location,
                    initializingWeightSets: updatesWeightSets)
            }
            guard changed else { throw CrushUnchanged(status: "create-or-move updated \(subject)") }
            return "create-or-move updating \(subject)"
        }
    }

    private func reweight(_ call: CommandCall, isSubtree: Bool) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        return try changeCrush { crush in
            guard let id = crush.item(named: name) else {
                throw CommandError(.noEntry, "device '\(name)' does not appear in the crush map")
            }
            guard (id < 0) == isSubtree else {
                let kind = isSubtree ? "subtree" : "leaf"
                throw CommandError(.invalid, "device '\(name)' is not a \(kind) in the crush map")
            }
            let weight = try call.arguments.requiredFloat("weight")
            try withPlainCrushErrors {
                let fixed = try CrushMap.fixedPoint(Float(weight))
                if isSubtree {
                    try crush.adjustSubtreeWeight(
                        of: id, to: fixed, updatingWeightSets: updatesWeightSets)
                } else if crush.adjustWeight(of: id, to: fixed, updatingWeightSets: updatesWeightSets) == 0 {
                    throw CrushEditError(.notFound, "item \(id) is not in any bucket")
                }
            }
            let kind = isSubtree ? "subtree" : "item"
            return
                "reweighted \(kind) id \(id) name '\(name)' to \(CommandValue.float(weight).text) in crush map"
        }
    }
}
