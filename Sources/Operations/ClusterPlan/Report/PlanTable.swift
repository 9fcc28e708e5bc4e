import ByteText
import CephCommon
import CephTypes

/// A table of a report, for both the text and the HTML page.
struct PlanTable {
    let headings: [String]
    /// The first of the columns that are aligned to the right.
    let numbersFrom: Int
    var rows: [[String]] = []

    /// The table as text; empty if it has no rows.
    var lines: [String] {
        guard !rows.isEmpty else { return [] }
        return TextTable.lines(
            [headings] + rows.map { $0.map(\.onOneLine) },
            alignment: headings.indices.map { $0 < numbersFrom ? .left : .right })
    }

    func limited(to limit: Int) -> PlanTable {
        guard rows.count > limit else { return self }
        return PlanTable(
            headings: headings, numbersFrom: numbersFrom,
            rows: rows.prefix(limit) + [["(\(rows.count - limit) more)"]])
    }
}

extension Movement {
    /// The totals, such as `12 PGs, 3.40k objects, 13 GiB, 4.2% of all data`.
    var summary: String {
        guard pgs > 0 else { return "none" }
        let sizes =
            basis == .unknown
            ? "" : ", \(CephUnits.count(size.objects.asCount)) objects, \(size.bytes.asBytes)"
        return counted(pgs, "PG") + sizes
            + ", \(fraction.asPercent) of all \(hasBytes ? "data" : "PG copies")"
            + (basis == .poolTotals ? " (estimated)" : "")
    }

    var poolTable: PlanTable {
        var table = PlanTable(headings: ["POOL", "PGS", "OBJECTS", "BYTES", "PG_NUM"], numbersFrom: 1)
        table.rows = pools.map { pool in
            [
                pool.name, "\(pool.pgs)", known(CephUnits.count(pool.size.objects.asCount)),
                known(pool.size.bytes.asBytes),
                change("\(pool.pgNum.before)", "\(pool.pgNum.after)"),
            ]
        }
        return table
    }

    /// The running OSDs that gain the most, and those that lose the most.
    func osdTable(limit: Int) -> PlanTable {
        func net(_ osd: OSD) -> (Double, Int) { (osd.netGain, osd.sums.pgsAfter - osd.sums.pgsBefore) }
        let sorted = osds.filter(\.isUp).sorted { net($0) > net($1) }
        let chosen =
            sorted.filter { net($0) > (0, 0) }.prefix(limit)
            + sorted.filter { net($0) < (0, 0) }.suffix(limit)
        var table = PlanTable(headings: ["OSD", "HOST", "GAINS", "LOSES", "FILL", "PGS"], numbersFrom: 2)
        table.rows = chosen.map { osd in
            [
                "osd.\(osd.id)", osd.host, known(osd.sums.gained.asBytes), known(osd.sums.lost.asBytes),
                osd.fill.map { change($0.before.asPercent, $0.after.asPercent) } ?? "?",
                change("\(osd.sums.pgsBefore)", "\(osd.sums.pgsAfter)"),
            ]
        }
        return table
    }

    private func known(_ text: String) -> String { basis == .unknown ? "?" : text }

    private func change(_ old: String, _ new: String) -> String { old == new ? new : "\(old) -> \(new)" }
}

extension PlanReport {
    var movementSummary: String {
        guard let movement else { return "" }
        if risks.contains(where: { $0.code == "AUTOSCALER_MAY_ACT" }) {
            return "\(movement.summary), until the autoscaler acts"
        }
        return movement.summary
            + (risks.contains { $0.onlyAfter != nil } ? ", between the first and the last map" : "")
    }
}
