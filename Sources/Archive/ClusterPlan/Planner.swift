import CephEncoding
import CephTypes
import Monitor

/// Runs a plan's commands on a sandboxed monitor, and compares the cluster's state before and after them.
package struct Planner {
    private let source: PlanSource
    private let sandbox: MonitorSandbox
    private var steps: [PlanStep] = []
    private var notes: [String] = []
    /// The PGs that commands replace with empty ones. The maps do not show that.
    private var recreatedPGs: [String] = []

    /// - Throws: ``PlanError``, or the errors of a corrupt store.
    package static func plan(_ request: PlanRequest, on source: PlanSource) throws -> PlanReport {
        var planner = try Planner(source)
        let before = planner.sandbox.state
        try planner.run(request)
        return try planner.report(from: before, to: planner.sandbox.state)
    }

    private init(_ source: PlanSource) throws {
        self.source = source
        do {
            sandbox = try MonitorSandbox(
                store: source.store, now: source.now, options: source.options, clients: source.clients ?? [])
        } catch MonitorSandbox.Failure.invalidOption(let name, let value) {
            throw PlanError(
                usage:
                    "invalid --\(name)=\(value): the cluster's release does not accept this option or value")
        }
    }

    // MARK: Running

    private var hasStopped: Bool { steps.last.map { $0.verdict.stopsPlan || $0.verdict == .notRun } ?? false }

    private mutating func run(_ request: PlanRequest) throws {
        let matcher = sandbox.matcher
        for command in request.commands {
            let epoch = sandbox.osdMap.epoch
            let (verdict, message) = hasStopped ? (.notRun, "") : try outcome(of: command, matcher)
            var step = PlanStep(command: command.text, line: command.line, verdict: verdict, message: message)
            step.changedNothing =
                verdict == .accepted && command.words.first == "osd" && sandbox.osdMap.epoch == epoch
            steps.append(step)
        }
        guard !request.failures.isEmpty else { return }
        let text = request.failures.map { "--fail \($0.type) \($0.name)" }.joined(separator: " ")
        let (verdict, message): (PlanStep.Verdict, String) =
            hasStopped ? (.notRun, "") : (.simulated, try OSDFailure(request.failures, sandbox).simulate())
        steps.append(PlanStep(command: text, line: nil, verdict: verdict, message: message))
        notes.append("Not modelled: the monitors, managers and MDS daemons that fail together with the OSDs.")
    }

    private mutating func outcome(
        of command: PlannedCommand, _ matcher: CommandLineMatcher
    ) throws -> (PlanStep.Verdict, String) {
        if command.words.first == "tell" || command.words.first == "daemon" {
            return (
                .unsupported, "'\(command.words[0])' goes to a daemon; only monitor commands can be planned"
            )
        }
        do {
            let arguments = try (source.commands ?? matcher).match(command.words).asRelayedByManager
            if let obstacle = obstacle(to: arguments) { return obstacle }
            for part in StatePart.allCases where part.isUsed(by: arguments.prefix) {
                guard let reason = source.missing[part] else { continue }
                notes.append("Could not read \(part.name) (\(reason)), so changes to them are not listed.")
            }
            let reply = try sandbox.run(arguments, input: command.input)
            // The output is dropped: it may hold keys, either real ones or ones that will never exist.
            guard reply.code == 0 else { throw CommandError(code: reply.code, status: reply.status) }
            if arguments.prefix == "osd down" {
                notes.append("Not modelled: a running OSD boots again after 'osd down'.")
            }
            if arguments.prefix == "osd force-create-pg" {
                recreatedPGs.append(try arguments.required("pgid"))
            }
            return (.accepted, reply.status)
        } catch let error as CommandError {
            if source.commands == nil, error.status.hasPrefix("no valid command found") {
                notes.append("Commands of manager modules, such as orch and balancer, cannot be planned.")
            }
            return (.refused(code: error.code), "Error \(error.name): \(error.status)")
        } catch MonitorSandbox.Failure.noReply {
            return (.unsupported, "the monitor waits for other daemons before it replies")
        }
    }

    /// The outcome of a command that the sandbox must not run; nil for all others.
    private func obstacle(to arguments: CommandArguments) -> (PlanStep.Verdict, String)? {
        let prefix = arguments.prefix
        guard !CommandArguments.relayed.contains(prefix) else {
            return (
                .unsupported, "the manager first checks 'osd safe-to-destroy'; add --force to plan the rest"
            )
        }
        guard !arguments.has("target") else {
            return (.unsupported, "the manager handles '\(prefix)'; only monitor commands can be planned")
        }
        guard let command = sandbox.commands[prefix] else {
            return (.unsupported, "this version does not implement '\(prefix)'")
        }
        if command.flags.contains(.obsolete) { return nil }
        guard command.changesSomething else { return (.readOnly, "") }
        guard command.changesMaps else {
            return (.unsupported, "'\(prefix)' acts on a monitor process and changes no map")
        }
        for part in StatePart.allCases where part.isRequired(by: prefix) {
            guard let reason = source.missing[part] else { continue }
            return (.unsupported, "cannot plan '\(prefix)' without \(part.name): \(reason)")
        }
        return nil
    }

    // MARK: Comparing

    private func report(from before: SandboxState, to after: SandboxState) throws -> PlanReport {
        let values = try sandbox.changedConfigKeys()
        var report = PlanReport(fsid: before.monMap.fsid, epoch: before.osdMap.epoch, steps: steps)
        let usage = ClusterUsage(of: before.osdMap, statistics: source.statistics, digest: before.digest)
        var notes = notes
        let hasNewMap = before.osdMap.epoch != after.osdMap.epoch
        if hasNewMap || after.pgLimit != before.pgLimit {
            let movement = try Movement(from: before.osdMap, to: after.osdMap, usage)
            if hasNewMap { report.movement = movement }
            report.risks = PlacementRisks(movement, before: before, after: after).all
            notes += movement.notes
            if !movement.remaps.isEmpty, steps.count(where: { $0.verdict == .accepted }) > 1 {
                notes.append(
                    "Only the first and the last map are compared. OSDs may move or delete data in between.")
            }
        }
        let health = HealthChanges(from: before.health, to: after.health)
        report.risks += [PlanRisk("PG_RECREATED", recreatedPGs, "PG", "recreated without data")].compactMap(
            \.self)
        report.risks += RemovalRisks(before: before, after: after, configKeys: values, usage).all
        report.risks += PoolRisks(before: before.osdMap, after: after.osdMap, usage).all
        report.risks += AccessRisks(before: before, after: after, clients: source.clients ?? []).all
        report.risks += health.raised
        report.clearedChecks = health.cleared
        report.changes = MapChange.all(from: before, to: after, configKeys: values)
        var seen: Set<String> = []
        report.notes = (source.notes + notes).filter { seen.insert($0).inserted }
        return report
    }
}

extension CommandArguments {
    /// The manager commands that only make a safety check, and then send `PREFIX-actual` to the monitors.
    fileprivate static let relayed = ["osd purge", "osd destroy"]

    /// The command that reaches the monitors if the manager's safety check is overridden; otherwise this command.
    fileprivate var asRelayedByManager: CommandArguments {
        get throws {
            guard Self.relayed.contains(prefix), try bool("force") || bool("yes_i_really_mean_it"),
                let id = self["id"]
            else { return self }
            return CommandArguments(
                prefix: "\(prefix)-actual", ["id": id, "yes_i_really_mean_it": .bool(true)])
        }
    }
}
