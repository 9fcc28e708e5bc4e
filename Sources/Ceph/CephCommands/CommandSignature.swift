import CephCommon
import CephEncoding

/// A command's words and parameters in Ceph's descriptor grammar (src/common/cmdparse.cc), e.g.
/// `osd pool create name=pool,type=CephPoolname name=pg_num,type=CephInt,range=0,req=false`.
package struct CommandSignature: Sendable {
    /// A word, or a parameter with its attributes in the order in which they are shown.
    package enum Part: Sendable {
        case word(String)
        case parameter(CommandParameter)
    }

    /// The text of the declaration.
    package let text: String
    package let parts: [Part]
    /// The words before the first parameter, which clients send as `prefix`.
    package let prefix: String

    package init(_ text: String) {
        self.text = text
        parts = text.split(separator: " ").map { part in
            part.contains("=") ? .parameter(CommandParameter(part)) : .word(String(part))
        }
        prefix = Self.prefix(of: text)
    }

    /// The words before the first parameter of a signature.
    package static func prefix(of text: String) -> String {
        let bytes = text.utf8Span.span
        var end = 0
        for index in bytes.indices {
            if bytes[index] == UInt8(ascii: " ") { end = index }
            if bytes[index] == UInt8(ascii: "=") {
                return String(decoding: text.utf8.prefix(end), as: UTF8.self)
            }
        }
        return text
    }

    package var parameters: [CommandParameter] {
        parts.compactMap { if case .parameter(let parameter) = $0 { parameter } else { nil } }
    }

    /// `sig` of `get_command_descriptions` (`dump_cmd_to_json`).
    /// - Parameter peer: the features of the requesting client. Older clients crash on unknown attributes.
    package func dump(to formatter: inout CephFormatter, for peer: CephFeatures = .reef) {
        formatter.array("sig") { list in
            for part in parts {
                switch part {
                case .word(let word): list.string("word", word)
                case .parameter(let parameter):
                    list.object(parameter.name) { parameter.dump(to: &$0, for: peer) }
                }
            }
        }
    }
}

/// `name=…,type=…,…`
package struct CommandParameter: Sendable {
    /// Sorted by name, as Ceph shows them.
    package let attributes: [(name: String, value: String)]

    init(_ text: some StringProtocol) {
        // Values may contain commas: a piece without `=` belongs to the value before it.
        var pairs: [(name: String, value: String)] = []
        for piece in text.split(separator: ",", omittingEmptySubsequences: false) {
            if let separator = piece.firstIndex(of: "=") {
                pairs.append((String(piece[..<separator]), String(piece[piece.index(after: separator)...])))
            } else if !pairs.isEmpty {
                pairs[pairs.count - 1].value += ",\(piece)"
            }
        }
        attributes = pairs.sorted { $0.name < $1.name }
    }

    package subscript(attribute: String) -> String? { attributes.first { $0.name == attribute }?.value }

    package var name: String { self["name"] ?? "" }
    package var type: String { self["type"] ?? "CephString" }
    /// Whether the parameter is required. Any value of `req` other than `true` or `True` counts as false.
    package var isRequired: Bool { isTrue("req") }
    /// Whether the value may be given without the parameter's name.
    package var isPositional: Bool { isTrue("positional") }
    /// Whether the parameter takes any number of values.
    package var isList: Bool { self["n"] == "N" }
    /// The words that a `CephChoices` parameter accepts; empty for other types.
    package var choices: [String] { self["strings"].map { $0.split(separator: "|").map(String.init) } ?? [] }

    private func isTrue(_ attribute: String) -> Bool {
        self[attribute].map { ["true", "True"].contains($0) } ?? true
    }

    func dump(to formatter: inout CephFormatter, for peer: CephFeatures) {
        let isNew = formatter.release >= .quincy && peer.contains(.serverQuincy)
        for (name, value) in attributes(for: peer) {
            // These attributes are JSON booleans since release 17. Any other spelling counts as false.
            if isNew, name == "req" || name == "positional" {
                formatter.bool(name, value == "true" || value == "True")
            } else if name != "positional" || peer.contains(.serverQuincy) {
                formatter.string(name, value)
            }
        }
    }

    /// The attributes for a client. Before release 14 there was no `CephBool`, so a flag is described as a
    /// choice of one word.
    private func attributes(for peer: CephFeatures) -> [(name: String, value: String)] {
        guard type == "CephBool", !peer.contains(.serverNautilus) else { return attributes }
        let word = "--" + name.replacing("_", with: "-")
        let others = attributes.filter { $0.name != "type" && $0.name != "strings" }
        return (others + [("strings", word), ("type", "CephChoices")]).sorted { $0.name < $1.name }
    }
}
