import CephCommands
import Monitor

/// One command or failure of a plan, and the monitor's reply.
struct PlanStep: Sendable {
    enum Verdict: Equatable, Sendable {
        case accepted
        /// The monitor, or the parser of `ceph`, rejects the command with this negative error number.
        case refused(code: Int32)
        /// The effect of the command cannot be predicted.
        case unsupported
        /// The reply depends on an input that only the real monitor has.
        case notJudged
        case readOnly
        /// The step is harmless, and changes no map.
        case skipped
        case simulated
        /// An earlier step has stopped the plan.
        case notRun

        var isRefusal: Bool { if case .refused = self { true } else { false } }
        var isUnknown: Bool { self == .unsupported || self == .notJudged }

        var name: String {
            switch self {
            case .accepted: "accepted"
            case .refused: "refused"
            case .unsupported: "unsupported"
            case .notJudged: "not judged"
            case .readOnly: "read-only"
            case .skipped: "skipped"
            case .simulated: "simulated"
            case .notRun: "not run"
            }
        }
    }

    let command: String
    let line: Int?
    let verdict: Verdict
    let message: String
    /// Whether an accepted `osd` command left the OSD map as it was, which often means a mistyped name.
    var changedNothing = false
    /// Nil for a step that needs no checks of its own.
    var coverage: Coverage?

    /// - Parameters:
    ///   - arguments: the typed arguments, if the command is one whose secrets are known.
    ///   - canBeSkipped: whether a `# plan:` comment may stand in for a step that was not judged.
    init(
        _ planned: PlannedCommand, _ verdict: Verdict, _ message: String = "",
        arguments: CommandArguments? = nil, canBeSkipped: Bool = true
    ) {
        let masked = MaskedCommand(planned, arguments)
        command = masked.text
        line = planned.line
        let isForeign = verdict.isUnknown || message.contains("no valid command found")
        let isDescribed =
            isForeign && planned.isDescribedByEvent || verdict.isUnknown && planned.isAcknowledged
        let isSkipped = canBeSkipped && isDescribed
        self.verdict = isSkipped ? .skipped : verdict
        self.message = isSkipped ? "" : masked.masking(message)
        if self.verdict.isUnknown { coverage = .notJudged }
    }

    var title: String { (line.map { "line \($0): " } ?? "") + command }
}
