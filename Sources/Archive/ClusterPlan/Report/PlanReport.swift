import CephEncoding
import CephTypes

/// The predicted effects of a plan.
package struct PlanReport: Sendable {
    /// The overall result. The raw value is the program's exit status.
    package enum Result: Int32, Sendable {
        case noRisk = 0
        case risk = 2
        case refused = 3

        var name: String {
            switch self {
            case .noRisk: "no risk"
            case .risk: "risk"
            case .refused: "refused"
            }
        }
    }

    let fsid: CephUUID
    /// The epoch of the OSD map that the plan starts from.
    let epoch: UInt32
    let steps: [PlanStep]
    /// The risks, the worst first.
    var risks: [PlanRisk] = []
    /// The codes of the health checks that clear.
    var clearedChecks: [String] = []
    /// Nil if the OSD map does not change.
    var movement: Movement?
    var changes: [MapChange] = []
    /// The gaps in the information and the limits of the prediction.
    var notes: [String] = []

    package var result: Result {
        steps.contains(where: \.verdict.stopsPlan) ? .refused : risks.isEmpty ? .noRisk : .risk
    }

    package func rendered(as format: PlanFormat) -> String {
        switch format {
        case .text: return PlanText(report: self).text
        case .html: return PlanPage(report: self).html
        case .structured(let style):
            var formatter = CephFormatter(style)
            formatter.dump("plan", self)
            return formatter.text + (style == .jsonPretty ? "" : "\n")
        }
    }
}

/// One command or failure of a plan, and the monitor's reply.
struct PlanStep: Sendable {
    enum Verdict: Equatable, Sendable {
        case accepted
        /// The monitor, or the parser of `ceph`, rejects the command with this negative error number.
        case refused(code: Int32)
        /// The effect of the command cannot be predicted.
        case unsupported
        case readOnly
        case simulated
        /// An earlier step has stopped the plan.
        case notRun

        var stopsPlan: Bool {
            if case .refused = self { true } else { self == .unsupported }
        }

        var name: String {
            switch self {
            case .accepted: "accepted"
            case .refused: "refused"
            case .unsupported: "unsupported"
            case .readOnly: "read-only"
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
}

/// A harmful consequence of a plan.
struct PlanRisk: Sendable {
    /// A name for scripts to match: one of `docs/plan.md`, or the code of a health check.
    let code: String
    let message: String
    /// The affected PGs, OSDs, pools or keys.
    var items: [String] = []
}

extension PlanRisk {
    /// A risk with a message such as `2 pools deleted: a, b`; nil if there are no items.
    init?(_ code: String, _ items: [String], _ noun: String, _ fate: String) {
        guard !items.isEmpty else { return nil }
        self.init(
            code: code, message: "\(counted(items.count, noun)) \(fate): \(abbreviated(items))", items: items)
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
