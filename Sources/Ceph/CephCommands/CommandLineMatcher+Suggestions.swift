import CephCluster

/// Suggestions for mistyped or incomplete commands.
extension CommandLineMatcher {
    /// The error message for words that match no command, with a suggestion if there is one.
    func complaint(about words: [String]) -> String {
        let typed = words.joined(separator: " ")
        if ofOthers.contains(where: { $0.isBegin(of: typed) }) {
            return "'\(typed)' is answered by the cluster's manager, not by a monitor: use 'ceph'"
        }
        let longer = beginning(with: typed)
        if !longer.isEmpty {
            let shown = longer.prefix(12).joined(separator: ", ")
            return "'\(typed)' is incomplete; possible completions: \(shown)\(longer.count > 12 ? ", …" : "")"
        }
        return "no valid command found" + (nearest(to: words).asSuggestion().map { "; \($0)" } ?? "")
    }

    /// The usage and description of each command that begins with these words; of all commands if there are
    /// no words.
    package func help(on words: [String]) -> String {
        let typed = words.joined(separator: " ")
        let shown = commands.filter { command in
            command.flags.isDisjoint(with: [.obsolete, .hidden]) && !command.help.isEmpty
                && (words.isEmpty || typed.isBegin(of: CommandSignature.prefix(of: command.signature)))
        }
        return shown.map { command in
            let signature = CommandSignature(command.signature)
            let lists = signature.parameters.filter(\.hasManyChoices).map {
                "    \($0.usage): \($0.choices.joined(separator: ", "))\n"
            }
            return "\(signature.usage)\n    \(command.help)\n\(lists.joined())"
        }.joined()
    }

    /// The sorted prefixes of the commands that begin with the typed words.
    private func beginning(with typed: String) -> [String] {
        guard !typed.isEmpty else { return [] }
        return Set(commands.map { CommandSignature.prefix(of: $0.signature) })
            .filter { typed.isBegin(of: $0) }.sorted()
    }

    /// The commands at the smallest edit distance, if that distance is small. Trailing arguments are ignored.
    private func nearest(to words: [String]) -> [String] {
        let prefixes = commands.filter { !$0.flags.contains(.obsolete) }
            .map { CommandSignature.prefix(of: $0.signature) }
        return prefixes.withFewestErrors { prefix in
            words.prefix(prefix.split(separator: " ").count).joined(separator: " ").typingErrors(in: prefix)
        }
    }
}

extension CommandSignature {
    /// `osd pool create <pool> [<pg_num>] …`
    var usage: String {
        parts.map { part in
            switch part {
            case .word(let word): word
            case .parameter(let parameter): parameter.isRequired ? parameter.usage : "[\(parameter.usage)]"
            }
        }.joined(separator: " ")
    }
}

extension CommandParameter {
    /// Whether there are too many choices to list in a usage line.
    var hasManyChoices: Bool { choices.count > 8 }

    var usage: String {
        switch type {
        case "CephBool": "--\(name.replacing("_", with: "-"))"
        case "CephChoices" where !hasManyChoices: choices.joined(separator: "|")
        default: isList ? "<\(name)>…" : "<\(name)>"
        }
    }
}

extension [String] {
    /// A question such as `did you mean 'noout' or 'noup'?`, with the words that are nearest to `typed`.
    /// - Returns: nil if no word is near enough for a typo.
    package func suggestion(for typed: String, quote: String = "'") -> String? {
        withFewestErrors { typed.typingErrors(in: $0) }.asSuggestion(quote: quote)
    }

    fileprivate func withFewestErrors(_ errors: (String) -> Int?) -> [String] {
        let counted = compactMap { word in errors(word).map { (errors: $0, word: word) } }
        let fewest = counted.map(\.errors).min()
        return Set(counted.filter { $0.errors == fewest }.map(\.word)).sorted()
    }

    fileprivate func asSuggestion(quote: String = "'") -> String? {
        guard !isEmpty else { return nil }
        return "did you mean " + prefix(4).map { quote + $0 + quote }.joined(separator: " or ") + "?"
    }
}

extension String {
    /// Whether `other` equals this string or continues it with further words.
    fileprivate func isBegin(of other: String) -> Bool { other == self || other.hasPrefix(self + " ") }

    /// The edit distance to `word`; nil if it is too large for a typo.
    fileprivate func typingErrors(in word: String) -> Int? {
        // A long string is not a typo, and computing its distance would be slow.
        guard utf8.count < 64 else { return nil }
        let distance = editDistance(to: word)
        return distance * 3 <= word.utf8.count ? distance : nil
    }

    /// The number of letters to insert, remove or replace (Levenshtein).
    func editDistance(to other: String) -> Int {
        let (from, to) = (Array(utf8), Array(other.utf8))
        var row = Array(0...to.count)
        for (line, letter) in from.enumerated() {
            var diagonal = row[0]
            row[0] = line + 1
            for (column, wanted) in to.enumerated() {
                let replaced = diagonal + (letter == wanted ? 0 : 1)
                diagonal = row[column + 1]
                row[column + 1] = Swift.min(replaced, row[column] + 1, diagonal + 1)
            }
        }
        return row[to.count]
    }
}
