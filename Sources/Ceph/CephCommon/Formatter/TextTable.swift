import CephEncoding

/// A table of plain text as Ceph prints it (src/common/TextTable.h): a line of headings, then the rows. Each
/// column is as wide as its widest cell, and two spaces separate columns.
public struct TextTable: Sendable {
    public enum Alignment: Sendable {
        case left
        case center
        case right
    }

    private struct Column: Sendable {
        let heading: String
        let headingAlignment: Alignment
        let alignment: Alignment
        var width: Int
    }

    private var columns: [Column] = []
    private var rows: [[String]] = []
    /// The spaces printed before every column.
    private let margin: String
    private let separator: String
    /// Ceph measures cells in bytes. This project's own reports measure them in characters.
    package var countsCharacters = false

    /// - Parameters:
    ///   - indent: the number of spaces before every column, not just the first.
    ///   - separator: the text between two columns.
    public init(indent: Int = 0, separator: String = "  ") {
        margin = String(repeating: " ", count: max(0, indent))
        self.separator = separator
    }

    /// Adds a column.
    public mutating func column(_ heading: String, _ headingAlignment: Alignment, _ alignment: Alignment) {
        columns.append(
            Column(
                heading: heading, headingAlignment: headingAlignment, alignment: alignment,
                width: length(of: heading)))
    }

    /// Adds a row. Missing cells are blank, and cells beyond the last column are dropped.
    public mutating func row(_ cells: [String]) {
        var cells = Array(cells.prefix(columns.count))
        cells += repeatElement("", count: columns.count - cells.count)
        for (index, cell) in cells.enumerated() {
            columns[index].width = max(columns[index].width, length(of: cell))
        }
        rows.append(cells)
    }

    private func length(of text: String) -> Int { countsCharacters ? text.count : text.cephBytes.count }

    private func pad(_ text: String, to width: Int, _ alignment: Alignment) -> String {
        let length = length(of: text)
        let missing = max(0, width - length)
        let left =
            switch alignment {
            case .left: 0
            // Ceph halves width and length separately, which rounds differently from halving their
            // difference.
            case .center: min(missing, width / 2 - length / 2)
            case .right: missing
            }
        return String(repeating: " ", count: left) + text + String(repeating: " ", count: missing - left)
    }
}

extension TextTable: CustomStringConvertible {
    /// The table as text. As in Ceph, every line ends with a newline and the last column is padded too.
    public var description: String {
        var text = line(columns.map { pad($0.heading, to: $0.width, $0.headingAlignment) })
        for row in rows {
            text += line(zip(row, columns).map { pad($0, to: $1.width, $1.alignment) })
        }
        return text
    }

    private func line(_ cells: [String]) -> String {
        cells.map { margin + $0 }.joined(separator: separator) + "\n"
    }
}

extension TextTable {
    /// A table whose columns are all aligned to the left.
    package init(headings: [String]) {
        self.init()
        for heading in headings { column(heading, .left, .left) }
    }
}
