import Glibc

/// Finds the lines of one option in the tables in `Options/`, without parsing the other options.
///
/// Every program builds the index, and most look up only a few names. It therefore consists of offsets, and has no keys.
struct DeclarationIndex {
    private struct Declaration {
        let table: Int
        let nameLength: Int
        let bytes: Range<Int>
    }

    private let tables: [String]
    private var declarations: [Declaration] = []

    init(_ tables: [String]) {
        self.tables = tables
        for (number, var table) in tables.enumerated() {
            table.withUTF8 { addDeclarations(in: $0, table: number) }
        }
    }

    /// The line that declares an option, followed by its descriptions and its changes in later releases. An option that
    /// Ceph removed and later restored has two declarations.
    func lines(of name: String) -> String? {
        var name = name
        var lines = ""
        name.withUTF8 { name in
            for declaration in declarations where declaration.nameLength == name.count {
                var table = tables[declaration.table]
                table.withUTF8 { text in
                    let bytes = UnsafeBufferPointer(rebasing: text[declaration.bytes])
                    if bytes.starts(with: name) { lines += String(decoding: bytes, as: UTF8.self) }
                }
            }
        }
        return lines.isEmpty ? nil : lines
    }

    /// A line that begins with a space or a plus sign continues the declaration before it.
    private mutating func addDeclarations(in text: UnsafeBufferPointer<UInt8>, table: Int) {
        var start = 0
        while start < text.count {
            var end = start
            repeat {
                end = min(Self.offset(of: "\n", in: text, from: end) + 1, text.count)
            } while end < text.count && (text[end] == UInt8(ascii: " ") || text[end] == UInt8(ascii: "+"))
            let nameLength = Self.offset(of: " ", in: text, from: start) - start
            declarations.append(Declaration(table: table, nameLength: nameLength, bytes: start..<end))
            start = end
        }
    }

    /// - Returns: the text's length if the rest does not contain the character.
    private static func offset(
        of character: Unicode.Scalar, in text: UnsafeBufferPointer<UInt8>, from start: Int
    ) -> Int {
        guard let base = text.baseAddress,
            let found = memchr(base + start, Int32(character.value), text.count - start)
        else { return text.count }
        return UnsafeRawPointer(found) - UnsafeRawPointer(base)
    }
}
