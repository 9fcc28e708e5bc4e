import CephCommon
import CephEncoding

/// The predicted effects of a plan.
package struct PlanReport: Sendable {
    /// The overall result.
    package enum Result: Sendable {
        /// Everything was judged, and has no risk.
        case noRisk
        /// The parts that were judged have no risk, but there are others.
        case notJudged
        case risk
        case refused

        var name: String {
            switch self {
            case .noRisk: "no risk"
            case .notJudged: "not judged"
            case .risk: "risk"
            case .refused: "refused"
            }
        }
    }

    let fsid: CephUUID
    /// The epoch of the OSD map that the plan starts from.
    let epoch: UInt32
    let steps: [PlanStep]
    let gate: Severity?
    /// The risks, the worst first.
    var risks: [PlanRisk] = []
    /// The checks that lacked information.
    var gaps: [String] = []
    /// Whether some I/O may be blocked without the plan.
    var mayBeBlockedAlready = false
    /// The codes of the health checks that clear.
    var clearedChecks: [String] = []
    /// Nil if the OSD map does not change.
    var movement: Movement?
    var changes: [MapChange] = []
    /// How many PGs were mapped to follow the movement from step to step, which is most of a plan's work.
    var mappedPGs = 0
    /// The gaps in the information and the limits of the prediction.
    var notes: [String] = []

    package var result: Result {
        if isRefused { return .refused }
        if !risks.isEmpty { return .risk }
        return notJudged.isEmpty ? .noRisk : .notJudged
    }

    /// The program's exit status, which is 0 only if everything was judged.
    package var exitStatus: Int32 {
        if isRefused || gate == nil && steps.contains(where: { $0.verdict == .unsupported }) { return 3 }
        let isBelowGate = risks.allSatisfy { $0.severity < gate ?? .notice }
        return notJudged.isEmpty && isBelowGate ? 0 : 2
    }

    private var isRefused: Bool { steps.contains(where: \.verdict.isRefusal) }

    /// The steps and the checks about which the report says nothing.
    var notJudged: [String] { steps.filter { $0.coverage == .notJudged }.map(\.title) + gaps }

    /// States whether I/O continues.
    var headline: String {
        let severity = risks.first?.severity
        if severity == .dataLoss { return "Data is lost, and I/O to that data stops." }
        if let condition = risks.first?.condition { return "I/O may stop, if \(condition)." }
        if severity == .outage { return "I/O stops for some or all clients." }
        if isRefused { return "Unknown whether I/O continues: a command is refused." }
        if !notJudged.isEmpty { return "Unknown whether I/O continues: parts of the plan are not judged." }
        let start = mayBeBlockedAlready ? "I/O that works now continues" : "I/O continues"
        return start + (severity == .degraded ? ", but the cluster is degraded." : ".")
    }

    package func rendered(as format: PlanFormat) -> String {
        switch format {
        case .text: return PlanText(report: self).text
        case .html: return PlanPage(report: self).html
        case .structured(let style):
            var formatter = CephFormatter.strict(style)
            formatter.dump("plan", self)
            return formatter.text + (style == .jsonPretty ? "" : "\n")
        }
    }
}

/// Returns `1 PG` or `2 PGs`.
func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }

extension Double {
    /// The nearest count. Negative and invalid values give 0.
    var asCount: UInt64 { self > 0 ? UInt64(Swift.min(rounded(), 0x1p63)) : 0 }
    var asBytes: String { CephUnits.bytes(asCount) }
    var asPercent: String { "\((self * 1000).asCount / 10).\((self * 1000).asCount % 10)%" }
}
