import ByteText
import CephEncoding

/// Formats a report as one HTML page without scripts or external resources.
struct PlanPage {
    let report: PlanReport

    var html: String {
        """
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <title>Plan: \(report.headline)</title><style>\(Self.style)</style></head><body>
        <h1>Plan: <span class="\(report.notJudged.isEmpty ? report.result : .risk)">\(report.headline)</span></h1>
        <p>Cluster \(report.fsid), osdmap e\(report.epoch). Nothing was changed.</p>
        \(steps)\(risks)\(list("Not judged", report.notJudged))\(movement)\(list("Changes", report.changes.map { "\($0.map): \($0.difference)" }, style: "code"))
        \(list("Notes", report.notes))</body></html>

        """
    }

    private var steps: String {
        var rows = PlanTable(headings: ["LINE", "COMMAND", "VERDICT", "MESSAGE"], numbersFrom: 4)
        rows.rows = report.steps.map {
            [$0.line.map(String.init) ?? "", $0.command, $0.verdict.name, $0.message]
        }
        return table(rows)
    }

    private var risks: String {
        var rows = PlanTable(headings: ["SEVERITY", "CODE", "RISK"], numbersFrom: 3)
        rows.rows = report.risks.map { [$0.severity.name, $0.code, $0.text] }
        let none = report.result == .noRisk ? "None found" : "Unknown"
        return "<h2>Risks</h2>\n" + (rows.rows.isEmpty ? "<p>\(none).</p>\n" : table(rows))
            + list("Health checks that clear", report.clearedChecks)
    }

    private var movement: String {
        guard let movement = report.movement else { return "" }
        return "<h2>Data movement: \(report.movementSummary)</h2>\n" + table(movement.poolTable)
            + hosts(movement)
            + table(movement.osdTable(limit: 20))
    }

    /// Two bars for each host: its fill before and after the plan, or its number of PGs if sizes are unknown.
    private func hosts(_ movement: Movement) -> String {
        let hosts = Dictionary(grouping: movement.osds, by: \.host).sorted { $0.key < $1.key }
        let mostPGs =
            hosts.map { _, osds in osds.reduce(0) { $0 + max($1.sums.pgsBefore, $1.sums.pgsAfter) } }.max()
            ?? 0
        let rows = hosts.map { name, osds -> String in
            let bars = movement.basis == .unknown ? pgBars(osds, most: mostPGs) : fillBars(osds)
            let down = osds.count { !$0.isUp }
            let note = down == 0 ? "" : "<br><small class=\"refused\">\(counted(down, "OSD")) down</small>"
            return "<tr><td>\(Escape.html(name))\(note)</td><td class=\"bars\">\(bars)</td></tr>\n"
        }
        return
            "<h3>\(movement.basis == .unknown ? "PGs" : "Fill") by host</h3>\n<table>\(rows.joined())</table>\n"
    }

    /// The second bar covers only the OSDs that are up afterwards.
    private func fillBars(_ osds: [Movement.OSD]) -> String {
        [("before", osds), ("after", osds.filter(\.isUp))].map { when, osds in
            let spaces = osds.compactMap(\.space)
            let capacity = spaces.reduce(0) { $0 + $1.capacity }
            guard capacity > 0 else { return bar(when, 0, osds.isEmpty ? "down" : "unknown") }
            let used = spaces.reduce(0) { $0 + (when == "before" ? $1.before : $1.after) }
            return bar(
                when, used / capacity,
                "\((used / capacity).asPercent), \(used.asBytes) of \(capacity.asBytes)")
        }.joined()
    }

    private func pgBars(_ osds: [Movement.OSD], most: Int) -> String {
        let counts = [
            ("before", osds.reduce(0) { $0 + $1.sums.pgsBefore }),
            ("after", osds.reduce(0) { $0 + $1.sums.pgsAfter }),
        ]
        return counts.map { bar($0, Double($1) / Double(max(1, most)), counted($1, "PG")) }.joined()
    }

    private func bar(_ when: String, _ fraction: Double, _ label: String) -> String {
        "<div class=\"row\"><span class=\"track\"><span class=\"\(when)\" style=\"width:\(min(fraction, 1).asPercent)\">"
            + "</span></span>\(when): \(label)</div>"
    }

    private func table(_ table: PlanTable) -> String {
        func row(_ cells: [String], _ tag: String) -> String {
            let items = cells.enumerated().map {
                "<\(tag)\($0 < table.numbersFrom ? "" : " class=\"number\"")>\(Escape.html($1))</\(tag)>"
            }
            return "<tr>\(items.joined())</tr>\n"
        }
        guard !table.rows.isEmpty else { return "" }
        let rows = row(table.headings, "th") + table.rows.map { row($0, "td") }.joined()
        return "<div class=\"scroll\"><table>\(rows)</table></div>\n"
    }

    private func list(_ title: String, _ items: [String], style: String = "text") -> String {
        guard !items.isEmpty else { return "" }
        return
            "<h2>\(title)</h2>\n<ul class=\"\(style)\">\(items.map { "<li>\(Escape.html($0))</li>\n" }.joined())</ul>\n"
    }

    private static let style = """
        :root{color-scheme:light dark}
        body{font:15px/1.45 system-ui,sans-serif;max-width:62rem;margin:2rem auto;padding:0 1rem;overflow-wrap:break-word}
        h2{font-size:1.15rem;margin-top:1.8rem}h3{font-size:1rem}
        table{border-collapse:collapse;margin:.8rem 0}
        th{font-size:.75rem;text-align:left;opacity:.7}
        td,th{padding:.25rem 1.2rem .25rem 0;border-bottom:1px solid #8883;vertical-align:top}
        .number{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}
        .noRisk{color:#2a9d55}.risk{color:#c77700}.refused{color:#d8433b}
        .row{display:flex;gap:.7rem;align-items:center;font-size:.85rem}
        .track{flex:none;width:min(26rem,40vw);height:.7rem;background:#8882}
        .track span{display:block;height:100%}.before{background:#8a94a3}.after{background:#2f7de1}
        .code{font:13px/1.5 ui-monospace,monospace;overflow-wrap:anywhere}
        .scroll{overflow-x:auto}
        @media(max-width:40rem){body{font-size:13px;margin:1rem auto;padding:0 .6rem}h1{font-size:1.4rem}
        td,th{padding-right:.5rem}th{font-size:.65rem}th.number{white-space:normal}
        td:last-child:not(.number){overflow-wrap:anywhere;min-width:7rem}.row{flex-wrap:wrap;gap:0 .7rem}.track{width:100%}}
        """
}
