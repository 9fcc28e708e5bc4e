import CephEncoding

/// Formats a report for a terminal. Long lists are cut, so that a typical report fits on one screen.
struct PlanText {
    let report: PlanReport

    private static let listLimit = 8
    private static let lineLimit = 160

    var text: String {
        let sections = [
            [report.headline], steps, risks, section("Not judged", report.notJudged.map(cut)), movement,
            changes, section("Notes", report.notes),
        ].filter {
            !$0.isEmpty
        }
        return sections.map { $0.map { $0.onOneLine + "\n" }.joined() }.joined(separator: "\n")
    }

    private func section(_ title: String, _ lines: [String]) -> [String] {
        lines.isEmpty ? [] : [title] + lines.map { "  " + $0 }
    }

    private var steps: [String] {
        let isLong = report.steps.count > Self.listLimit
        let shown = report.steps.filter {
            !isLong || $0.verdict.isRefusal || $0.verdict.isUnknown || $0.verdict == .simulated
                || $0.changedNothing
        }
        func summary(_ verdict: PlanStep.Verdict) -> [String] {
            let count = report.steps.count { $0.verdict == verdict }
            return isLong && count > 0 ? ["\(verdict.name): \(counted(count, "command"))"] : []
        }
        let lines = shown.flatMap { step in
            ["\(step.verdict.name): \(step.title)"]
                + step.message.byteLines.map {
                    "  " + (step.verdict.isRefusal || step.verdict == .notJudged ? $0 : cut($0))
                }
        }
        return summary(.accepted) + summary(.readOnly) + summary(.skipped) + lines + summary(.notRun)
    }

    private var risks: [String] {
        var table = PlanTable(headings: ["", "", ""], numbersFrom: 3)
        table.rows = report.risks.map { [$0.severity.name, $0.code, $0.text] }
        let cleared =
            report.clearedChecks.isEmpty
            ? [] : ["Health checks that clear: " + report.clearedChecks.joined(separator: ", ")]
        guard report.risks.isEmpty else { return section("Risks", Array(table.lines.dropFirst())) + cleared }
        return (report.result == .noRisk ? ["No risks found."] : []) + cleared
    }

    private var movement: [String] {
        guard let movement = report.movement else { return [] }
        let pools = movement.poolTable.limited(to: Self.listLimit)
        let osds = movement.osdTable(limit: Self.listLimit / 2)
        let lines = pools.lines + (pools.rows.isEmpty || osds.rows.isEmpty ? [] : [""]) + osds.lines
        return ["Data movement: \(report.movementSummary)"] + lines.map { $0.isEmpty ? "" : "  " + $0 }
    }

    private var changes: [String] {
        let more = report.changes.count - Self.listLimit
        return section(
            "Changes",
            report.changes.prefix(Self.listLimit).map { cut("\($0.map): \($0.difference)") }
                + (more > 0 ? ["… and \(more) more; -f json and --html list all"] : []))
    }

    private func cut(_ text: some StringProtocol) -> String {
        let trimmed = String(text.reversed().drop { $0 == " " }.reversed())
        return trimmed.count > Self.lineLimit ? trimmed.prefix(Self.lineLimit - 1) + "…" : trimmed
    }
}
