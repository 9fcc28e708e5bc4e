import ByteText
import CephCommands
import FoundationEssentials

/// Parses key-value fields given as a JSON object of strings or as `key=value` words (`get_json_str_map`).
enum FieldText {
    /// - Parameter name: names the input in the error message.
    static func fields(in text: String, of name: String) throws(CommandError) -> [String: String] {
        let (bytes, decoder) = (Data(text.utf8), JSONDecoder())
        if let object = try? decoder.decode([String: String].self, from: bytes) {
            return Dictionary(object.map { (String(cephText: $0), String(cephText: $1)) }) { $1 }
        }
        guard (try? decoder.decode(AnyValue.self, from: bytes)) == nil else {
            throw CommandError(.invalid, "\(name) must be a JSON object of strings, or words key=value")
        }
        let words = text.split(whereSeparator: \.isCephSpace).map { word in
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            return (String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
        }
        return Dictionary(words) { _, last in last }
    }

    private struct AnyValue: Decodable {
        init(from decoder: any Decoder) {}
    }
}
