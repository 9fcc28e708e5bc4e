import ByteText
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Monitor
import StoreContents

/// A command line without its secrets, because reports are shared. A word is shown only if its meaning is known.
struct MaskedCommand {
    let text: String
    /// The words that `text` omits.
    private let hidden: [String]

    /// - Parameter arguments: the typed arguments; nil if the line is not understood.
    init(_ command: PlannedCommand, _ arguments: CommandArguments?) {
        let words = command.words
        switch (command.kind, arguments) {
        case (.event, _), (.unknownEvent, _): self.init(words, hiding: [])
        case (.shell, _), (.bare, _), (.idle, _):
            // The first word may be an assignment to a variable.
            self.init(leading: words.prefix(1).map { String($0.prefix { $0 != "=" }) }, of: words)
        case (.ceph, nil): self.init(leading: Self.commandWords(in: words), of: words)
        case (.ceph, let arguments?):
            // The whole command may be quoted as one word.
            let words = (words.first ?? "").split(separator: " ").map(String.init) + words.dropFirst()
            self.init(words, hiding: Self.secrets(in: arguments))
        }
    }

    private init(_ words: [String], hiding secrets: [String]) {
        hidden = secrets
        text = words.map { word in
            if secrets.contains(word) { return SecretText.mask }
            if word.hasPrefix("--"), let sign = word.firstIndex(of: "="),
                secrets.contains(String(word[sign...].dropFirst()))
            {
                return Escape.shellWord(String(word[...sign])) + SecretText.mask
            }
            return Escape.shellWord(SecretText.maskingURLs(in: word))
        }.joined(separator: " ")
    }

    private init(leading: [String], of words: [String]) {
        hidden = Array(words.dropFirst(leading.count))
        text = (leading.map(Escape.shellWord) + (leading == words ? [] : ["…"])).joined(separator: " ")
    }

    /// Masks the hidden words in a message about the command, which may quote them.
    func masking(_ message: String) -> String {
        hidden.filter { !$0.isEmpty }.sorted { $0.count > $1.count }
            .reduce(SecretText.maskingURLs(in: message)) {
                Self.masking(SecretText.maskingURLs(in: $1), in: $0)
            }
    }

    /// Masks a word, except where it is part of a longer one.
    private static func masking(_ word: String, in message: String) -> String {
        func continuesWord(_ character: Character?) -> Bool {
            character.map { $0.isLetter || $0.isNumber } ?? false
        }
        var (result, rest) = ("", Substring(message))
        while let found = rest.firstRange(of: word) {
            result += rest[..<found.lowerBound]
            rest = rest[found.upperBound...]
            result += continuesWord(result.last) || continuesWord(rest.first) ? word : SecretText.mask
        }
        return result + rest
    }

    private static func secrets(in arguments: CommandArguments) -> [String] {
        let names: [String] =
            switch arguments.prefix {
            case "config-key set", "config-key put": ["val"]
            case "config set": secretsOfOption(arguments["name"]?.text ?? "")
            default: arguments.values.keys.filter { SecretText.isSecret($0) }
            }
        return names.compactMap { arguments[$0]?.text }
    }

    /// The name of an option tells whether its value is secret. An unknown name may itself be a misplaced value.
    private static func secretsOfOption(_ name: String) -> [String] {
        let isKnown =
            name.hasPrefix("mgr/")
            || ConfigOptionTable.option(named: name.replacing(" ", with: "_").replacing("-", with: "_"))
                != nil
        if SecretText.isSecret(option: name), !name.contains("=") { return ["value"] }
        return isKnown ? [] : ["name", "value"]
    }

    /// The leading words that a known command starts with. The commands of manager modules are unknown, and
    /// have at least two words.
    private static func commandWords(in words: [String]) -> [String] {
        let plain = words.prefix { !$0.isEmpty && $0.allSatisfy { $0.isLowercase || $0 == "-" || $0 == "_" } }
        let known = prefixes.map { zip($0, plain).prefix { $0 == $1 }.count }.max() ?? 0
        return Array(plain.prefix(max(known, 2)))
    }

    private static let prefixes = CommandTable.all[.newest].map {
        CommandSignature($0.signature).prefix.split(separator: " ").map(String.init)
    }
}
