/// One word of a Ceph-style command line, split into an option's name and its attached value
/// (src/common/ceph_argparse.cc). The caller decides which names exist.
package struct OptionWord {
    /// The word as typed, up to the first `=`.
    package let spelling: String
    /// The text after the first `=`; nil if the word has none.
    package let attachedValue: String?

    package init(_ word: String) {
        let separator = word.firstIndex(of: "=")
        spelling = String(word[..<(separator ?? word.endIndex)])
        attachedValue = separator.map { String(word[$0...].dropFirst()) }
    }

    /// Whether the word begins with two dashes.
    package var isLong: Bool { spelling.hasPrefix("--") }

    /// `mon_host` for both `--mon-host` and `--mon_host`. A short option keeps its dash: `-m`.
    package var name: String { isLong ? String(spelling.dropFirst(2).replacing("-", with: "_")) : spelling }

    /// Returns the attached value, or else takes the next word; nil if there is neither.
    package func takeValue(from rest: inout ArraySlice<String>) -> String? {
        attachedValue ?? rest.popFirst()
    }

    /// Returns the value of a boolean option, which is `true` by default. The next word is taken only if it is a
    /// boolean.
    package func takeSwitchValue(from rest: inout ArraySlice<String>) -> String {
        if let attachedValue { return attachedValue }
        guard let next = rest.first, Self.truth(of: next) != nil else { return "true" }
        return rest.removeFirst()
    }

    /// The meaning of a boolean option's value; nil if the value is not `true`, `false`, `1` or `0`.
    package static func truth(of value: String) -> Bool? {
        switch value {
        case "true", "1": true
        case "false", "0": false
        default: nil
        }
    }
}
