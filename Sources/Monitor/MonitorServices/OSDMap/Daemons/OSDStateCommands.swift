import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Commands that mark OSDs down, in or out, remove them, and set their weights.
struct OSDStateCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        stateCommand("osd down") { handler, osd, batch in handler.markDown(osd, &batch) },
        stateCommand("osd stop") { handler, osd, batch in handler.stop(osd, &batch) },
        stateCommand("osd out") { handler, osd, batch in handler.markOut(osd, &batch) },
        stateCommand("osd in", touchesOutOnly: true) { handler, osd, batch in handler.markIn(osd, &batch) },
        stateCommand("osd rm") { handler, osd, batch in handler.remove(osd, &batch) },
        write("osd reweight") { handler, call in
            let (osd, weight, fixed) = try handler.weightArguments(call)
            handler.draft.setWeight(of: osd, to: fixed)
            return .propose(
                "reweighted osd.\(osd) to \(CephNumber.general(weight)) (\(String(fixed, radix: 16)))")
        },
        write("osd reweightn") { try $0.reweightMany($1) },
        write("osd primary-affinity") { try $0.setPrimaryAffinity($1) },
    ]

    /// The result so far of a command for several OSDs.
    private struct Batch {
        let call: CommandCall
        let isDefinitelyDead: Bool
        /// False if the command is for all OSDs. The reply then omits OSDs that need no change.
        var isVerbose = true
        var status = ""
        var changes = false
        var error: ErrorNumber?
        var logLines: [String] = []
        /// Edits of the pending map. They run in the order of the OSDs, because any other order takes quadratic time.
        var edits: [Int32: () -> Void] = [:]
    }

    private static func stateCommand(
        _ prefix: String, touchesOutOnly: Bool = false,
        _ body: @escaping @Sendable (Self, Int32, inout Batch) -> Void
    ) -> Command<OSDMapService> {
        write(prefix) { handler, call in
            try handler.changeStates(call, touchesOutOnly: touchesOutOnly, body)
        }
    }

    private func changeStates(
        _ call: CommandCall, touchesOutOnly: Bool, _ body: (Self, Int32, inout Batch) -> Void
    ) throws -> RequestOutcome {
        var batch = Batch(call: call, isDefinitelyDead: try call.arguments.bool("definitely_dead"))
        let names = try call.arguments.strings("ids")
        if let first = names.first, ["any", "all", "*"].contains(first) {
            batch.isVerbose = false
            let next = next
            for osd in next.osdNumbers where next.exists(osd) && (!touchesOutOnly || next.isOut(osd)) {
                body(self, osd, &batch)
            }
        } else {
            for name in names {
                switch OSDName.parse(name) {
                case .failure(let error):
                    batch.status += "\(error.message)invalid osd id\(error.code)"
                    batch.error = .invalid
                case .success(let osd) where !next.exists(osd):
                    batch.status += "osd.\(osd) does not exist. "
                case .success(let osd): body(self, osd, &batch)
                }
            }
        }
        for osd in batch.edits.keys.sorted() { batch.edits[osd]?() }
        if !batch.logLines.isEmpty {
            ifKept {
                [context, lines = batch.logLines, client = "Client \(call.session.authName) "] in
                for line in lines {
                    context.scheduler.runOrPostpone { context.clusterLog(.info, client + line) }
                }
            }
        }
        let reply = CommandReply(code: -(batch.error?.rawValue ?? 0), status: batch.status)
        return batch.changes ? .propose(reply) : .reply(reply)
    }

    private func markDown(_ osd: Int32, _ batch: inout Batch) {
        if next.isDown(osd) {
            if batch.isVerbose { batch.status += "osd.\(osd) is already down. " }
        } else {
            batch.edits[osd] = { draft.toggle(osd, .up) }
            batch.status += "marked down osd.\(osd). "
            batch.changes = true
        }
        guard batch.isDefinitelyDead else { return }
        let epoch = next.epoch
        var changes = false
        draft.withXInfo(of: osd, in: next) {
            changes = $0.deadEpoch < epoch
            $0.deadEpoch = epoch
        }
        batch.changes = batch.changes || changes
    }

    private func markOut(_ osd: Int32, _ batch: inout Batch) {
        guard !next.isOut(osd) else {
            if batch.isVerbose { batch.status += "osd.\(osd) is already out. " }
            return
        }
        batch.edits[osd] = { draft.markOut(osd, in: next) }
        batch.status += "marked out osd.\(osd). "
        batch.changes = true
        var line = "marked osd.\(osd) out"
        if next.isUp(osd) {
            line += ", while it was still marked up"
        } else {
            let span = service.timeouts.downTime(of: osd)
            line += ", after it was down for \(span.components.seconds) seconds"
        }
        batch.logLines.append(line)
    }

    private func markIn(_ osd: Int32, _ batch: inout Batch) {
        guard next.isOut(osd) else {
            if batch.isVerbose { batch.status += "osd.\(osd) is already in. " }
            return
        }
        let old = next.osdXInfos[Int(osd)].oldWeight
        batch.edits[osd] = {
            draft.setWeight(of: osd, to: old > 0 ? old : OSDWeight.in)
            if old > 0 { draft.withXInfo(of: osd, in: next) { $0.oldWeight = 0 } }
        }
        batch.status += "marked in osd.\(osd). "
        batch.changes = true
    }

    private func remove(_ osd: Int32, _ batch: inout Batch) {
        if !next.isUp(osd) {
            batch.edits[osd] = { _ = removeFromMap(osd) }
            batch.status += batch.changes ? ", osd.\(osd)" : "removed osd.\(osd)"
            batch.changes = true
            batch.error = nil
        } else {
            batch.status += batch.changes ? ", " : ""
            batch.status += "osd.\(osd) is still up; must be down before removal. "
            batch.error = .busy
        }
    }

    private func stop(_ osd: Int32, _ batch: inout Batch) {
        guard !next.state(of: osd).contains(.stop) else {
            if batch.isVerbose { batch.status += "osd.\(osd) is already stopped. " }
            return
        }
        if next.isDown(osd) {
            batch.edits[osd] = { draft.toggle(osd, .stop) }
            batch.status += "stop down osd.\(osd). "
        } else {
            batch.edits[osd] = { draft.toggle(osd, [.up, .stop]) }
            batch.status += "stop osd.\(osd). "
        }
        batch.changes = true
    }

    // MARK: Weights

    private func weightArguments(_ call: CommandCall) throws -> (osd: Int32, weight: Double, fixed: UInt32) {
        let osd = try call.requiredOSD()
        let weight = try call.arguments.requiredFloat("weight")
        let fixed = (Double(OSDWeight.in) * weight).rounded(.towardZero)
        guard fixed >= 0 else { throw CommandError(.invalid, "weight must be >= 0") }
        guard next.exists(osd) else { throw CommandError(.noEntry, "osd.\(osd) does not exist") }
        return (osd, weight, UInt32(exactly: fixed) ?? .max)
    }

    private func setPrimaryAffinity(_ call: CommandCall) throws -> RequestOutcome {
        try requireFirefly(for: "primary-affinity")
        let (osd, weight, fixed) = try weightArguments(call)
        draft.setPrimaryAffinity(of: osd, to: fixed)
        // Ceph means to print hexadecimal, but prints two flags of its streams (8 and 2) around the number.
        return .propose(
            "set osd.\(osd) primary-affinity to \(CephNumber.general(weight)) (8\(fixed)2)")
    }

    /// Sets several weights from a text such as `{'0': '65536', …}`.
    private func reweightMany(_ call: CommandCall) throws -> RequestOutcome {
        let text = try call.arguments.required("weights")
        func failure(_ number: ErrorNumber) -> CommandError {
            CommandError(number, "unable to parse 'weights' value '\(text)'")
        }
        let json = text.map { $0 == "'" ? "\"" : String($0) }.joined()
        guard let weights = try? CommandJSON.values(in: json.cephBytes) else { throw failure(.invalid) }
        var parsed: [Int32: UInt32] = [:]
        for (name, value) in weights.sorted(by: { $0.key < $1.key }) {
            guard let osd = Int32(name) else { throw failure(.invalid) }
            guard next.exists(osd) else { throw failure(.noEntry) }
            guard case .string(let digits) = value, let weight = UInt32(digits) else {
                throw failure(.invalid)
            }
            parsed[osd] = weight
        }
        for (osd, weight) in parsed {
            draft.setWeight(of: osd, to: weight)
        }
        return .propose("")
    }
}
