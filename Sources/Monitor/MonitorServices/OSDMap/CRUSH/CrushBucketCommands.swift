import CephCommands
import CephEncoding
import CephPlacement

/// Commands that add, rename, move and remove CRUSH buckets.
struct CrushBucketCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd crush add-bucket") { try $0.addBucket($1) },
        write("osd crush rename-bucket") { try $0.renameBucket($1) },
        write("osd crush move") { try $0.moveItem($1) },
        write("osd crush swap-bucket") { try $0.swapBuckets($1) },
        write("osd crush link") { try $0.linkBucket($1) },
        removal("osd crush rm", "remove"),
        removal("osd crush remove", "remove"),
        removal("osd crush unlink", "unlink"),
    ]

    private static func removal(
        _ prefix: String, _ verb: String
    ) -> Command<OSDMapService> {
        write(prefix) { handler, call in
            try handler.removeItem(call, unlinkOnly: verb == "unlink")
        }
    }

    private func addBucket(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        let typeName = try call.arguments.string("type") ?? ""
        let location = try call.crushLocation()
        return try changeCrush { crush in
            guard crush.item(named: name) == nil else {
                throw CrushUnchanged(
                    status: "bucket '\(name)' already exists")
            }
            guard let type = crush.type(named: typeName) else {
                throw CommandError(.invalid, "type '\(typeName)' does not exist")
            }
            guard type != 0, let type = UInt16(exactly: type) else {
                throw CommandError(.invalid, "type '\(typeName)' is for devices, not buckets")
            }
            let id = try withCrushErrors({ "add_bucket error: '\($0.status)'" }) {
                try crush.addBucket(type: type)
            }
            guard CrushMap.isValidName(name) else {
                throw CommandError(.invalid, "error setting bucket name to '\(name)'")
            }
            crush.itemNames[id] = name
            guard !location.isEmpty else { return "added bucket \(name) type \(typeName) to crush map" }
            try withCrushErrors({ _ in "error moving bucket '\(name)' to location \(location.inBraces)" }) {
                try crush.moveBucket(id, to: location)
            }
            return "added bucket \(name) type \(typeName) to location \(location.inBraces)"
        }
    }

    private func renameBucket(_ call: CommandCall) throws -> RequestOutcome {
        let old = try call.arguments.string("srcname") ?? ""
        let new = try call.arguments.string("dstname") ?? ""
        return try changeCrush { crush in
            guard let id = crush.item(named: old) else {
                guard crush.item(named: new) == nil else {
                    throw CrushUnchanged(
                        status: "srcname = '\(old)' does not exist and dstname = '\(new)' already exists")
                }
                throw CommandError(.noEntry, "srcname = '\(old)' does not exist")
            }
            do {
                try crush.renameBucket(old, to: new)
            } catch let error as CrushEditError {
                let isDevice = id >= 0 && error.code == .invalid && CrushMap.isValidName(new)
                let reason = CommandError(error)
                throw isDevice ? CommandError(.notDirectory, reason.status) : reason
            }
            return "renamed bucket \(old) into \(new)"
        }
    }

    private func moveItem(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        let location = try call.crushLocation()
        return try changeCrush { crush in
            guard let id = crush.item(named: name) else {
                throw CommandError(.noEntry, "item \(name) does not exist")
            }
            let subject = "item id \(id) name '\(name)' to location \(location.inBraces) in crush map"
            guard crush.weight(of: id, at: location) == nil else {
                throw CrushUnchanged(status: "no need to move \(subject)")
            }
            try withPlainCrushErrors {
                if id >= 0 {
                    _ = try crush.createOrMoveItem(
                        id, weight: 0, name: name, at: location, initializingWeightSets: updatesWeightSets)
                } else {
                    try crush.moveBucket(id, to: location)
                }
            }
            return "moved \(subject)"
        }
    }

    private func linkBucket(_ call: CommandCall) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        let location = try call.crushLocation()
        func subject(_ id: Int32) -> String {
            "item id \(id) name '\(name)' to location \(location.inBraces)"
        }
        guard let present = next.crush.item(named: name) else {
            throw CommandError(.noEntry, "item \(name) does not exist")
        }
        guard next.crush.weight(of: present, at: location) == nil else {
            return .reply("no need to move \(subject(present)) in crush map")
        }
        return try changeCrush { crush in
            guard let id = crush.item(named: name) else {
                throw CommandError(.noEntry, "item \(name) does not exist")
            }
            guard crush.weight(of: id, at: location) == nil else {
                throw CrushUnchanged(status: "no need to move \(subject(id)) in crush map")
            }
            try withCrushErrors({ _ in "cannot link \(subject(id))" }) {
                try crush.linkBucket(id, to: location)
            }
            return "linked \(subject(id)) in crush map"
        }
    }

    private func swapBuckets(_ call: CommandCall) throws -> RequestOutcome {
        let source = try call.arguments.string("source") ?? ""
        let target = try call.arguments.string("dest") ?? ""
        let isSure = try call.isSure()
        return try changeCrush { crush in
            guard let from = crush.item(named: source) else {
                throw CommandError(.noEntry, "source item \(source) does not exist")
            }
            guard let to = crush.item(named: target) else {
                throw CommandError(.noEntry, "dest item \(target) does not exist")
            }
            let advice = "; pass --yes-i-really-mean-it to proceed anyway"
            guard crush.parent(of: from) == nil || isSure else {
                throw CommandError(
                    .operationNotPermitted, "source item \(source) is not an orphan bucket\(advice)")
            }
            let algorithms = [from, to].map { crush.bucket($0)?.algorithm.name ?? "unknown" }
            guard algorithms[0] == algorithms[1] || isSure else {
                throw CommandError(
                    .operationNotPermitted,
                    "source bucket alg \(algorithms[0]) != dest bucket alg \(algorithms[1])\(advice)")
            }
            try withCrushErrors({ "failed to swap bucket contents: \($0.status)" }) {
                try crush.swapBuckets(from, to)
            }
            return "swapped bucket of \(source) to \(target)"
        }
    }

    private func removeItem(_ call: CommandCall, unlinkOnly: Bool) throws -> RequestOutcome {
        let name = try call.arguments.string("name") ?? ""
        guard let id = next.crush.item(named: name) else {
            return .reply("device '\(name)' does not appear in the crush map")
        }
        var removed: Int32?
        let outcome = try changeCrush { crush in
            var ancestor: Int32?
            if let above = try call.arguments.string("ancestor") {
                guard let found = crush.item(named: above) else {
                    throw CommandError(
                        .noEntry, "ancestor item '\(above)' does not appear in the crush map")
                }
                // A device has nothing below it, so the item is removed everywhere.
                if found < 0 { ancestor = found }
            }
            do {
                if let ancestor {
                    try crush.removeItem(id, under: ancestor, unlinkOnly: unlinkOnly)
                } else {
                    try crush.removeItem(id, unlinkOnly: unlinkOnly)
                }
            } catch let error as CrushEditError where error.code == .notFound {
                throw CrushUnchanged(status: "item \(id) does not appear in that position")
            } catch let error as CrushEditError {
                throw CommandError.number(error)
            }
            removed = id
            return "removed item id \(id) name '\(name)' from crush map"
        }
        if let removed, !unlinkOnly { draft.clearFlags(ofNode: removed) }
        return outcome
    }
}
