import CephCluster
import FoundationEssentials
import NIOCore

extension CommandLineMatcher {
    /// Creates a matcher from a cluster's reply to `get_command_descriptions`.
    /// - Throws: `DecodingError`
    package init(describedBy answer: ByteBuffer) throws {
        try self.init(describedBy: Data(answer.readableBytesView))
    }

    /// Matches one command line against a cluster's reply to `get_command_descriptions`.
    ///
    /// Only the descriptions that contain its first word are decoded, unless a mismatch has to be explained.
    /// - Throws: `DecodingError`, or ``CommandError`` if no command fits.
    package static func match(_ typed: [String], describedBy answer: ByteBuffer) throws -> CommandArguments {
        let start = typed.first?.split(separator: " ").first ?? ""
        let related = JSONFilter.object(answer.readableBytesUInt8Span, withStringsStarting: Array(start.utf8))
        return try (try? Self(describedBy: Data(related)).match(typed))
            ?? Self(describedBy: answer).match(typed)
    }

    private init(describedBy json: Data) throws {
        let described = try JSONDecoder().decode([String: DescribedCommand].self, from: json)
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
