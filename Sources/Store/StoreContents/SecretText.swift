import ByteText
import CephCluster

/// Masks secrets that the store contains, but that must not be shown.
package enum SecretText {
    package static let mask = "***"

    /// Whether an option's or a field's name says that its value is secret.
    package static func isSecret(_ name: String) -> Bool {
        // Ceph accepts spaces and dashes in the name of an option.
        let words = String(name.lowercased().map { $0 == " " || $0 == "-" ? "_" : $0 })
        return [
            "password", "passwd", "secret", "token", "private", "credential", "api_key", "access_key",
            "ssl_key", "encryption_key", "passphrase",
        ]
        .contains(where: words.contains) || isKey(words)
    }

    /// Whether a configuration option is secret. The option `key` holds a cephx key.
    package static func isSecret(option name: String) -> Bool { name == "key" || isSecret(name) }

    /// A configuration value as it may be shown.
    package static func shown(_ value: String, ofOption name: String) -> String {
        isSecret(option: name) ? mask : maskingURLs(in: value)
    }

    /// Masks the password in each `scheme://user:password@host`. People do not escape `@` or `/` in a
    /// password, so it extends to the last `@` of the word.
    package static func maskingURLs(in text: String) -> String {
        guard text.contains("@") else { return text }
        var (result, rest) = ("", Substring(text))
        while let scheme = rest.firstRange(of: "://") {
            result += rest[..<scheme.upperBound]
            let word = rest[scheme.upperBound...].prefix { !$0.isCephSpace && $0 != "\"" }
            rest = rest[word.endIndex...]
            if let at = word.lastIndex(of: "@"), let colon = word[..<at].firstIndex(of: ":") {
                result += word[...colon] + mask + word[at...]
            } else {
                result += word
            }
        }
        return result + rest
    }

    /// Whether a name ends in the word "key", unless the option is a number or a switch.
    private static func isKey(_ name: String) -> Bool {
        guard ["/key", "_key", "_keys", ".key"].contains(where: name.hasSuffix) else { return false }
        let option = name.split(separator: "/").last.flatMap { ConfigOptionTable.option(named: String($0)) }
        return option.map { $0.type == .str } ?? true
    }

    /// The audit log repeats commands as JSON. This removes values of `config-key` and of options with secret
    /// names, and keys that came with `auth import` and the like.
    package static func masked(command text: String) -> String {
        let text = maskingURLs(in: text)
        guard text.contains("cmd=") else { return text }
        var hidden = ["password", "secret", "secret_key", "access_key", "auth_data", "cephx_secret", "token"]
        if ["config-key", "_key\"", "/key\"", "\"key\","].contains(where: text.contains) || isSecret(text) {
            hidden += ["val", "value"]
        }
        return hidden.reduce(text) { masked(field: $1, in: $0) }
    }

    /// Replaces `"field": "…"`.
    private static func masked(field: String, in text: String) -> String {
        var result = ""
        var rest = Substring(text)
        let opening = "\"\(field)\""
        while let found = rest.firstRange(of: opening) {
            result += rest[..<found.upperBound]
            rest = rest[found.upperBound...]
            let blanks = rest.prefix { $0 == ":" || $0.isCephSpace }
            guard blanks.contains(":"), rest.dropFirst(blanks.count).first == "\"" else { continue }
            rest = rest.dropFirst(blanks.count + 1)
            skipString(&rest)
            result += "\(blanks)\"\(mask)\""
        }
        return result + rest
    }

    /// Skips the rest of a JSON string, with its closing quote.
    private static func skipString(_ rest: inout Substring) {
        while let character = rest.popFirst() {
            if character == "\"" { return }
            if character == "\\" { _ = rest.popFirst() }
        }
    }
}
