import CephCluster
import FoundationEssentials
import NIOCore

extension CommandLineMatcher {
    /// Creates a matcher from a cluster's reply to `get_command_descriptions`.
    /// - Throws: `DecodingError`
    package init(describedBy answer: ByteBuffer) throws {
        try self.init(describedBy: answer, startingWith: "")
    }

    /// Matches one command line against a cluster's reply to `get_command_descriptions`.
    ///
    /// Only the commands that start with its first word are decoded, unless a mismatch has to be explained.
    /// - Throws: `DecodingError`, or ``CommandError`` if no command fits.
    package static func match(_ typed: [String], describedBy answer: ByteBuffer) throws -> CommandArguments {
        let start = typed.first?.split(separator: " ").first ?? ""
        return try (try? Self(describedBy: answer, startingWith: String(start)).match(typed))
            ?? Self(describedBy: answer).match(typed)
    }

    private init(describedBy answer: ByteBuffer, startingWith start: String) throws {
        let described = try JSONDecoder().decode(
            DescribedCommands.self, from: Data(answer.readableBytesView), configuration: start
        ).commands
        // Sort the keys numerically (cmd999 before cmd1000), because the order breaks ties between matches.
        let sorted = described.sorted { ($0.key.utf8.count, $0.key) < ($1.key.utf8.count, $1.key) }
        self.init(
            sorted.map { _, command in
                CommandDescription(
                    signature: command.sig.map(\.text).joined(separator: " "), help: command.help ?? "",
                    module: command.module ?? "", requiredPermissions: command.perm ?? "",
                    flags: CommandDescription.Flags(rawValue: command.flags ?? 0))
            })
    }
}

/// The commands whose signatures start with a given text, by their keys in the reply.
private struct DescribedCommands: DecodableWithConfiguration {
    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    private(set) var commands: [String: DescribedCommand] = [:]

    init(from decoder: any Decoder, configuration start: String) throws {
        let all = try decoder.container(keyedBy: Key.self)
        for key in all.allKeys {
            if !start.isEmpty {
                var signature = try all.nestedContainer(keyedBy: Key.self, forKey: key)
                    .nestedUnkeyedContainer(forKey: Key(stringValue: "sig"))
                guard try signature.decode(DescribedCommand.Part.self).text.hasPrefix(start) else { continue }
            }
            commands[key.stringValue] = try all.decode(DescribedCommand.self, forKey: key)
        }
    }
}

private struct DescribedCommand: Decodable {
    var sig: [Part]
    var help: String?
    var module: String?
    var perm: String?
    var flags: UInt64?

    /// A word, or a parameter with its attributes.
    struct Part: Decodable {
        /// The part in the grammar of ``CommandSignature``.
        let text: String

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            if let word = try? value.decode(String.self) {
                text = word
            } else {
                let attributes = try value.decode([String: Attribute].self)
                text = attributes.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value.text)" }
                    .joined(separator: ",")
            }
        }
    }

    /// An attribute's value as text. Ceph sends strings up to release 17, and also booleans and numbers
    /// since.
    struct Attribute: Decodable {
        let text: String

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            if let flag = try? value.decode(Bool.self) {
                text = flag ? "true" : "false"
            } else if let number = try? value.decode(Int64.self) {
                text = String(number)
            } else {
                text = try value.decode(String.self)
            }
        }
    }
}
