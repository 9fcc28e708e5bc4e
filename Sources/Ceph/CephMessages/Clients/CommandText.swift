import FoundationEssentials

/// Redacts commands for logs and traces.
enum CommandText {
    /// Returns a replacement such as `[{prefix=config set, name=…}]` for a command that may contain a secret,
    /// or nil for any other command.
    static func redacted(_ command: [String]) -> String? {
        // A substring check spares most commands the JSON parsing.
        guard command.contains(where: { $0.contains("config") }),
            let fields = try? JSONDecoder().decode(Fields.self, from: Data(command.joined().utf8))
        else { return nil }
        switch fields.prefix {
        case "config set": return "[{prefix=config set, name=\(fields.name)}]"
        case "config-key set": return "[{prefix=config-key set, key=\(fields.key)}]"
        default: return nil
        }
    }

    /// The fields of a command that are safe to log. A name or key that is not a string is logged as empty.
    private struct Fields: Decodable {
        let prefix: String
        let name: String
        let key: String

        private enum Keys: String, CodingKey { case prefix, name, key }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Keys.self)
            prefix = try fields.decode(String.self, forKey: .prefix)
            name = (try? fields.decode(String.self, forKey: .name)) ?? ""
            key = (try? fields.decode(String.self, forKey: .key)) ?? ""
        }
    }
}
