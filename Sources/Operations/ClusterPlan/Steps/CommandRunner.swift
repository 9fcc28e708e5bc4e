import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import NIOCore

/// Runs the commands of a plan on the sandboxed monitor.
struct CommandRunner {
    private let source: PlanSource
    private let sandbox: MonitorSandbox
    private let matcher: CommandLineMatcher
    private(set) var notes: [String] = []

    init(_ source: PlanSource, _ sandbox: MonitorSandbox) {
        (self.source, self.sandbox, matcher) = (source, sandbox, source.commands ?? sandbox.matcher)
    }

    /// - Returns: also the arguments, if the monitor has accepted the command.
    /// - Parameter unplanned: the title of an earlier step that could not be planned.
    mutating func run(_ command: PlannedCommand, after unplanned: String?) throws -> (
        step: PlanStep, accepted: CommandArguments?
    ) {
        let family = command.words.first ?? ""
        if family == "tell" || family == "daemon" {
            return (
                PlanStep(
                    command, .unsupported,
                    "'\(family)' goes to a daemon; only monitor commands can be planned"), nil
            )
        }
        if command.kind == .bare, !matcher.hasFamily(family) {
            return (PlanStep(command, .unsupported, "not a command of this cluster"), nil)
        }
        var known: CommandArguments?
        do {
            let typed = try matcher.match(command.words)
            known = Self.hasKnownSecrets(typed) ? typed : nil
            let arguments = try typed.asRelayedByManager
            if let (verdict, message) = obstacle(to: arguments) {
                return (PlanStep(command, verdict, message, arguments: known), nil)
            }
            return (try execute(arguments, of: command), arguments)
        } catch let error as CommandError
            where command.kind == .bare && error.status.hasPrefix("no valid command found")
        {
            // Programs such as `rbd` share their names with manager modules.
            return (PlanStep(command, .unsupported, "not a command of this cluster"), nil)
        } catch let error as CommandError {
            // Only these errors do not depend on what that step does to the cluster.
            if let unplanned, !["EINVAL", "EPERM", "EACCES"].contains(error.name) {
                let message =
                    "may depend on \(unplanned); describe it with '# plan: …'\nwithout it: Error \(error.name): \(error.status)"
                return (PlanStep(command, .unsupported, message, arguments: known), nil)
            }
            if source.commands == nil, error.status.hasPrefix("no valid command found") {
                notes.append("Commands of manager modules, such as orch and balancer, cannot be planned.")
            }
            return (
                PlanStep(
                    command, .refused(code: error.code), "Error \(error.name): \(error.status)",
                    arguments: known), nil
            )
        } catch MonitorSandbox.Failure.noReply {
            return (
                PlanStep(
                    command, .unsupported, "the monitor waits for other daemons before it replies",
                    arguments: known), nil
            )
        }
    }

    /// A step that an earlier one has prevented.
    func notRun(_ command: PlannedCommand) -> PlanStep {
        let typed = try? matcher.match(command.words)
        return PlanStep(command, .notRun, arguments: typed.flatMap { Self.hasKnownSecrets($0) ? $0 : nil })
    }

    /// Whether the parameters show which values are secret. A manager module may take a secret under any name,
    /// and `injectargs` takes free text.
    private static func hasKnownSecrets(_ arguments: CommandArguments) -> Bool {
        let family = arguments.prefix.prefix { $0 != " " }
        return arguments.has("target") ? ["osd", "pg", "balancer"].contains(family) : family != "injectargs"
    }

    private mutating func execute(_ arguments: CommandArguments, of command: PlannedCommand) throws
        -> PlanStep
    {
        for part in StatePart.allCases where part.isUsed(by: arguments.prefix) {
            guard let reason = source.missing[part] else { continue }
            notes.append("Could not read \(part.name) (\(reason)), so changes to them are not listed.")
        }
        let epoch = sandbox.osdMap.epoch
        let reply = try sandbox.run(arguments, input: compiled(command.input, for: arguments.prefix))
        // The output is dropped: it may hold keys, either real ones or ones that will never exist.
        guard reply.code >= 0 else { throw CommandError(code: reply.code, status: reply.status) }
        if arguments.prefix == "osd down" {
            notes.append("Not modelled: a running OSD boots again after 'osd down'.")
        }
        var step = PlanStep(command, .accepted, reply.status, arguments: arguments)
        step.coverage = try Coverage(of: arguments)
        if step.coverage == .notJudged, command.isAcknowledged { step.coverage = nil }
        step.changedNothing = arguments.prefix.hasPrefix("osd ") && sandbox.osdMap.epoch == epoch
        return step
    }

    /// Compiles a CRUSH map that is given as text. A binary map starts with a zero byte.
    private mutating func compiled(_ input: ByteBuffer, for prefix: String) throws -> ByteBuffer {
        guard ["osd setcrushmap", "osd crush set"].contains(prefix), input.readableBytesView.first ?? 0 != 0
        else { return input }
        notes.append("The CRUSH map is text; compile it with 'crushtool -c' before you run the command.")
        do {
            let text = String(cephBytes: SavedText.utf8(input.byteArray))
            return try CrushMap(text: text).encoded(features: sandbox.osdMap.encodingFeatures)
        } catch {
            throw CommandError(.invalid, "cannot compile the CRUSH map: \(error)")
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
        let isHarmless = Coverage(declaredFor: prefix) == .harmless
        guard !arguments.has("target") else {
            guard matcher.mayWrite(prefix) else { return (.readOnly, "") }
            if isHarmless { return (.skipped, "") }
            return (.unsupported, "the manager handles '\(prefix)'; only monitor commands can be planned")
        }
        guard let command = sandbox.commands[prefix] else {
            return (.unsupported, "this version does not implement '\(prefix)'")
        }
        if command.flags.contains(.obsolete) { return nil }
        guard command.changesSomething else { return (.readOnly, "") }
        guard command.changesMaps else {
            if isHarmless { return (.skipped, "") }
            return (.unsupported, "'\(prefix)' acts on a monitor process and changes no map")
        }
        for part in StatePart.allCases where part.isRequired(by: prefix) {
            guard let reason = source.missing[part] else { continue }
            return (.unsupported, "cannot plan '\(prefix)' without \(part.name): \(reason)")
        }
        return nil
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
