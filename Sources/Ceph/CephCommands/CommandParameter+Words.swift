import CephCommon
import CephEncoding

/// The error for a word that is not a valid value of a parameter.
struct InvalidWord: Error {
    let reason: String
    init(_ reason: String) { self.reason = reason }
}

// Validates typed words against a parameter's type and converts them to JSON values.
extension CommandParameter {
    /// The value of a word; several for a list, whose values may also be joined by commas.
    /// - Parameter isNamed: whether the word was given as `--name value`. A positional string is not split at
    ///   commas.
    /// - Throws: ``InvalidWord``
    func values(of word: String, isNamed: Bool = false) throws -> [CommandValue] {
        guard isList, isNamed || type != "CephString" else { return [try value(of: word)] }
        return try word.split(separator: ",", omittingEmptySubsequences: false).map {
            try value(of: String($0))
        }
    }

    private func value(of word: String) throws -> CommandValue {
        switch type {
        case "CephString": try checkLetters(of: word)
        case "CephInt":
            guard let value = Self.integer(word) else {
                throw InvalidWord("\(word) doesn't represent an int")
            }
            try check(Double(value), word)
            return .int(value)
        case "CephFloat":
            guard let value = Self.fraction(word) else {
                throw InvalidWord("\(word) doesn't represent a float")
            }
            try check(value, word)
            return .float(value)
        case "CephBool":
            switch word.lowercased() {
            case "true", "1": return .bool(true)
            case "false", "0": return .bool(false)
            default: throw InvalidWord("\(word) is neither true nor false")
            }
        case "CephChoices":
            guard !choices.contains(word) else { break }
            let near = choices.suggestion(for: word).map { "is unknown; \($0)" }
            throw InvalidWord("\(word) \(near ?? "is not one of \(choices.joined(separator: ", "))")")
        case "CephOsdName": return try osd(word)
        case "CephName": try checkName(word)
        case "CephPgid":
            let parts = word.split(separator: ".", maxSplits: 1)
            guard parts.count == 2, UInt64(parts[0]) != nil, UInt32(parts[1], radix: 16) != nil else {
                throw InvalidWord("\(word) is not a PG id, such as 2.1f")
            }
        case "CephIPAddr", "CephEntityAddr":
            guard EntityAddressVector(word) != nil || EntityAddress("[\(word)]") != nil else {
                throw InvalidWord("\(word) is not an IP address")
            }
        case "CephUUID":
            guard CephUUID(word) != nil else { throw InvalidWord("\(word) is not a uuid") }
        default: break
        }
        return .string(word)
    }

    private func osd(_ word: String) throws -> CommandValue {
        if word == "*" { return .string(word) }
        let number = word.hasPrefix("osd.") ? word.dropFirst(4) : word[...]
        guard let id = Int64(number), id >= 0 else { throw InvalidWord("\(word) is not an osd id") }
        return .int(id)
    }

    private func checkName(_ word: String) throws {
        if ["*", "mgr", "mon"].contains(word) { return }
        let parts = word.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, ["osd", "mon", "client", "mds", "mgr"].contains(parts[0]),
            parts[0] != "osd" || parts[1] == "*" || Int64(parts[1]) != nil
        else { throw InvalidWord("\(word) is not a daemon's name, such as osd.3 or mds.a") }
    }

    private func check(_ value: Double, _ word: String) throws {
        guard let range = self["range"] else { return }
        let bounds = range.split(separator: "|").compactMap { Double($0) }
        guard let least = bounds.first else { return }
        if value < least { throw InvalidWord("\(word) is less than \(least.shortText)") }
        if bounds.count > 1, value > bounds[1] {
            throw InvalidWord("\(word) is more than \(bounds[1].shortText)")
        }
    }

    /// `goodchars` is a class of characters as in a regular expression: `[A-Za-z0-9-_.]`.
    private func checkLetters(of word: String) throws {
        guard let allowed = self["goodchars"].flatMap(CharacterClass.init) else { return }
        let bad = word.unicodeScalars.filter { !allowed.contains($0) }
        guard bad.isEmpty else {
            throw InvalidWord(
                "\(word) has characters that <\(name)> may not have: \(String(String.UnicodeScalarView(bad)))"
            )
        }
    }

    /// Parses an integer as Python's `int(word, 0)` does: `0x10` and `1_000` are valid, `010` is not.
    private static func integer(_ word: String) -> Int64? {
        var digits = word[...]
        let isNegative = digits.hasPrefix("-")
        if isNegative || digits.hasPrefix("+") { digits.removeFirst() }
        var radix = 10
        for (prefix, base) in [("0x", 16), ("0o", 8), ("0b", 2)] where digits.lowercased().hasPrefix(prefix) {
            radix = base
            digits = digits.dropFirst(2)
        }
        guard let first = digits.utf8.first, first != UInt8(ascii: "-"), first != UInt8(ascii: "+") else {
            return nil
        }
        if radix == 10, first == UInt8(ascii: "0"), digits.contains(where: { $0 != "0" }) { return nil }
        return Int64((isNegative ? "-" : "") + digits.replacing("_", with: ""), radix: radix)
    }

    private static func fraction(_ word: String) -> Double? {
        // Swift would also accept hexadecimal floats.
        guard !word.lowercased().contains("x"), let value = Double(word), value.isFinite else { return nil }
        return value
    }
}

extension Double {
    fileprivate var shortText: String { CephNumber.general(self) }
}

/// `[A-Za-z0-9-_.]`
private struct CharacterClass {
    private var ranges: [ClosedRange<UInt32>] = []

    /// Fails for any other syntax. The parameter is then not checked here, and validation is left to the
    /// monitor.
    init?(_ text: String) {
        guard text.hasPrefix("["), text.hasSuffix("]"), !text.hasPrefix("[^"), !text.contains("\\") else {
            return nil
        }
        var rest = Array(text.unicodeScalars.map(\.value).dropFirst().dropLast())[...]
        let dash = UInt32(UInt8(ascii: "-"))
        while let first = rest.popFirst() {
            guard rest.count >= 2, rest.first == dash, let last = rest.dropFirst().first, first <= last else {
                ranges.append(first...first)
                continue
            }
            ranges.append(first...last)
            rest = rest.dropFirst(2)
        }
    }

    func contains(_ scalar: Unicode.Scalar) -> Bool { ranges.contains { $0.contains(scalar.value) } }
}
