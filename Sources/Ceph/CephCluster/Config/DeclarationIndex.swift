/// Finds the lines of one option in the tables in `Options/`, without parsing the other options.
struct DeclarationIndex {
    /// An option that Ceph removed and later restored has two declarations.
    private var declarations: [String: [Substring.UTF8View]] = [:]

    init(_ tables: [String]) {
        for table in tables {
            var rest = table[...].utf8
            while !rest.isEmpty {
                let declaration = Self.firstDeclaration(in: rest)
                let name = String(decoding: declaration.prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)
                declarations[name, default: []].append(declaration)
                rest = rest[declaration.endIndex...]
            }
        }
    }

    /// The line that declares an option, followed by its descriptions and its changes in later releases.
    func lines(of name: String) -> String? {
        declarations[name].map { String(decoding: $0.joined(), as: UTF8.self) }
    }

    /// A declaration ends before the next line that begins with neither a space nor a plus sign.
    private static func firstDeclaration(in text: Substring.UTF8View) -> Substring.UTF8View {
        var rest = text
        repeat {
            rest = rest.drop { $0 != UInt8(ascii: "\n") }.dropFirst()
        } while rest.first == UInt8(ascii: " ") || rest.first == UInt8(ascii: "+")
        return text[..<rest.startIndex]
    }
}
