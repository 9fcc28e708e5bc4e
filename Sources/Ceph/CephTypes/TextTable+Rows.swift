import CephCommon

extension TextTable {
    /// Aligns rows without headings and without trailing spaces. Columns beyond `alignment` are aligned to the left.
    package static func lines(_ rows: [[String]], alignment: [Alignment]) -> [String] {
        var table = TextTable()
        table.countsCharacters = true
        for column in 0..<(rows.map(\.count).max() ?? 0) {
            table.column("", .left, alignment.dropFirst(column).first ?? .left)
        }
        for row in rows { table.row(row) }
        return table.description.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
            .dropLast().map { String($0.reversed().drop { $0 == " " }.reversed()) }
    }
}
