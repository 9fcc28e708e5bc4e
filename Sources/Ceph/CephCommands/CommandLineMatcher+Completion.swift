import CephCluster

/// Shell completion of monitor commands.
extension CommandLineMatcher {
    /// The words that may follow `words`: further words of commands, and the choices of their parameters.
    package func nextWords(after words: [String]) -> [String] {
        Set(offered.flatMap { $0.nextWords(after: words) }).sorted()
    }

    /// The flags of the commands that `words` begin with, such as `--yes-i-really-mean-it`.
    package func flags(after words: [String]) -> [String] {
        let typed = offered.filter { words.starts(with: $0.prefix.split(separator: " ").map(String.init)) }
        return Set(typed.flatMap(\.parameters).filter { $0.type == "CephBool" }.map(\.usage)).sorted()
    }

    private var offered: [CommandSignature] {
        commands.filter { $0.flags.isDisjoint(with: [.obsolete, .hidden]) }
            .map { CommandSignature($0.signature) }
    }
}

extension CommandSignature {
    fileprivate func nextWords(after words: [String]) -> [String] {
        guard words.count < parts.count else { return [] }
        for (word, part) in zip(words, parts) where !part.choices.isEmpty && !part.choices.contains(word) {
            return []
        }
        return parts[words.count].choices
    }
}

extension CommandSignature.Part {
    /// The words that may stand for this part; empty if any value may.
    fileprivate var choices: [String] {
        switch self {
        case .word(let word): [word]
        case .parameter(let parameter): parameter.choices
        }
    }
}
