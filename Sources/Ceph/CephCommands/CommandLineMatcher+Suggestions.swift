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
        guard let near = nearest(to: words) else { return "no valid command found" }
        return "no valid command found; did you mean '\(near)'?"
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

    /// The command at the smallest edit distance, if that distance is small. Trailing arguments are ignored.
    private func nearest(to words: [String]) -> String? {
        var best: (distance: Int, prefix: String)?
        for command in commands where !command.flags.contains(.obsolete) {
            let prefix = CommandSignature.prefix(of: command.signature)
            let typed = words.prefix(prefix.split(separator: " ").count).joined(separator: " ")
            if let distance = typed.typingErrors(in: prefix), distance < best?.distance ?? .max {
                best = (distance, prefix)
            }
        }
        return best?.prefix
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
    /// The word at the smallest edit distance from `typed`, if that distance is small.
    package func nearest(to typed: String) -> String? {
        compactMap { word in typed.typingErrors(in: word).map { (errors: $0, word: word) } }
            .min { $0.errors < $1.errors }?.word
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
