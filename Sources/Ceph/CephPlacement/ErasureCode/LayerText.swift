import CephEncoding

/// The subset of JSON in which lrc profiles give their layers and steps: arrays, strings, numbers, and
/// objects with string values. As in Ceph, an array may have a trailing comma. A JSON reader would reject that, and would not
/// give the columns that Ceph's error messages have.
enum LayerText: Hashable {
    case list([LayerText])
    case text(String)
    case number(Int)
    case object(CephMap<String, String>)

    struct Failure: Error {
        var reason: String
        /// The column of the first invalid character, starting at 1.
        var column: Int
    }

    /// - Throws: ``Failure``
    init(parsing text: String) throws(Failure) {
        var reader = Reader(rest: Array(text.utf8)[...])
        self = try reader.value(depth: 0)
        guard reader.next == nil else { throw reader.failure("unexpected trailing text") }
    }

    private struct Reader {
        var rest: ArraySlice<UInt8>

        func failure(_ reason: String) -> Failure { Failure(reason: reason, column: rest.startIndex + 1) }

        /// The next character that is not white space.
        var next: UInt8? { rest.first { $0 > 0x20 } }

        mutating func take(_ character: Unicode.Scalar) -> Bool {
            guard next == UInt8(ascii: character) else { return false }
            rest = rest.drop { $0 <= 0x20 }.dropFirst()
            return true
        }

        mutating func value(depth: Int) throws(Failure) -> LayerText {
            guard depth < 8 else { throw failure("arrays are nested too deeply") }
            if take("[") {
                var items: [LayerText] = []
                while !take("]") {
                    items.append(try value(depth: depth + 1))
                    if !take(","), next != UInt8(ascii: "]") { throw failure("expected a comma") }
                }
                return .list(items)
            }
            if take("{") { return .object(try members()) }
            if take("\"") { return .text(try string()) }
            return .number(try number())
        }

        private mutating func members() throws(Failure) -> CephMap<String, String> {
            var members: CephMap<String, String> = [:]
            while !take("}") {
                guard take("\"") else { throw failure("expected a name") }
                let name = try string()
                guard take(":"), take("\"") else { throw failure("expected a string after \(name)") }
                members[name] = try string()
                if !take(","), next != UInt8(ascii: "}") { throw failure("expected a comma") }
            }
            return members
        }

        /// Parses the rest of a string. Escapes are not supported, because no profile needs them.
        private mutating func string() throws(Failure) -> String {
            guard let end = rest.firstIndex(of: UInt8(ascii: "\"")) else {
                throw failure("unterminated string")
            }
            let bytes = rest[..<end]
            guard !bytes.contains(UInt8(ascii: "\\")) else { throw failure("escapes are not supported") }
            rest = rest[(end + 1)...]
            return String(cephBytes: Array(bytes))
        }

        private mutating func number() throws(Failure) -> Int {
            let word = rest.drop { $0 <= 0x20 }.prefix {
                $0 == UInt8(ascii: "-") || (0x30...0x39).contains($0)
            }
            guard let number = Int(String(cephBytes: Array(word))) else { throw failure("not a value") }
            rest = rest[word.endIndex...]
            return number
        }
    }
}
