import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import NIOCore

/// Runs the commands of a plan on the sandboxed monitor.
struct CommandRunner {
    private let source: PlanSource
    private let sandbox: MonitorSandbox
    private let matcher: CommandLineMatcher
    private(set) var notes: [String] = []
    /// The title of the first step that the real monitor may apply, and the sandbox has not.
    private var unapplied: String?
    /// The title of a step that may raise the release, which adds commands and arguments that `matcher` lacks.
    private var releaseChange: String?

    private var missing: MissingInputs { MissingInputs(source: source, sandbox: sandbox) }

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
        var isParsed = false
        do {
            let typed = try matcher.match(command.words)
            known = Self.hasKnownSecrets(typed) ? typed : nil
            isParsed = true
            let arguments = try typed.asRelayedByManager
            if let (verdict, message) = obstacle(to: arguments) {
                return (PlanStep(command, verdict, message, arguments: known), nil)
            }
            let result = try judge(arguments, of: command)
            if arguments.prefix == "mon feature set", result.step.verdict != .accepted {
                releaseChange = result.step.title
            }
            return result
        } catch let error as CommandError
            where command.kind == .bare && error.status.hasPrefix("no valid command found")
        {
            // Programs such as `rbd` share their names with manager modules.
            return (PlanStep(command, .unsupported, "not a command of this cluster"), nil)
        } catch let error as CommandError {
            if !isParsed, let input = missing.excusing(syntaxError: error) ?? releaseChange {
                return (unappliedStep(command, nil, Self.message(dependingOn: input, error)), nil)
            }
            // Only these errors do not depend on what that step does to the cluster.
            if let unplanned, !["EINVAL", "EPERM", "EACCES"].contains(error.name) {
                let message = Self.message(dependingOn: "\(unplanned); describe it with '# plan: …'", error)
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

    /// Executes a command, and withholds the verdict if the real monitor's may differ.
    /// - Throws: `CommandError` if the real monitor would refuse the command too.
    private mutating func judge(_ arguments: CommandArguments, of command: PlannedCommand) throws -> (
        step: PlanStep, accepted: CommandArguments?
    ) {
        if let input = missing.required(by: arguments.prefix) {
            return (
                unappliedStep(command, arguments, "cannot plan '\(arguments.prefix)' without \(input)"), nil
            )
        }
        let deciding = try missing.deciding(arguments, input: command.input)
        let input = try compiled(command.input, for: arguments.prefix)
        do {
            let step = try execute(arguments, input: input, of: command)
            guard let deciding, !command.isAcknowledged else { return (step, arguments) }
            let message = "depends on \(deciding)\nthe report assumes that the monitor accepts the command"
            return (PlanStep(command, .notJudged, message, arguments: arguments), arguments)
        } catch let error as CommandError {
            let cause = try deciding ?? missing.excusing(error, of: arguments, input: input) ?? unapplied
            guard let cause else { throw error }
            // With the missing input, this step could show a risk, which a comment must not hide.
            let step = unappliedStep(
                command, arguments, Self.message(dependingOn: cause, error), canBeSkipped: false)
            return (step, nil)
        }
    }

    private mutating func unappliedStep(
        _ command: PlannedCommand, _ arguments: CommandArguments?, _ message: String,
        canBeSkipped: Bool = true
    ) -> PlanStep {
        let step = PlanStep(command, .notJudged, message, arguments: arguments, canBeSkipped: canBeSkipped)
        unapplied = unapplied ?? step.title
        return step
    }

    private static func message(dependingOn input: String, _ error: CommandError) -> String {
        "may depend on \(input)\nwithout it: Error \(error.name): \(error.status)"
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

    private mutating func execute(
        _ arguments: CommandArguments, input: ByteBuffer, of command: PlannedCommand
    ) throws
        -> PlanStep
    {
        for part in StatePart.allCases where part.isUsed(by: arguments.prefix) {
            guard let reason = source.missing[part] else { continue }
            notes.append("Could not read \(part.name) (\(reason)), so changes to them are not listed.")
        }
        let epoch = sandbox.osdMap.epoch
        let reply = try sandbox.run(arguments, input: input)
        // The output is dropped: it may hold keys, either real ones or ones that will never exist.
        guard reply.code >= 0 else { throw CommandError(code: reply.code, status: reply.status) }
        if arguments.prefix == "osd down" {
            notes.append("Not modelled: a running OSD boots again after 'osd down'.")
        }
        // A rotation names the monitors outside the quorum, and the sandbox runs only one.
        let status = arguments.prefix == "auth rotate" ? "" : reply.status
        var step = PlanStep(command, .accepted, status, arguments: arguments)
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
