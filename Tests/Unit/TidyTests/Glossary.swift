/// Words that stand in for a standard Ceph or Unix term. Operators search for the standard term, so text must use it.
enum Glossary {
    /// Each entry lists every inflection of a word or phrase. Words that also have a standard meaning, such as
    /// "level", "form" and "tell", cannot be checked mechanically and are not listed.
    static let entries: [(forms: [String], term: String)] = [
        (["folder", "folders"], "directory"),
        (["mend", "mends", "mended", "mending"], "repair"),
        (["stranger", "strangers", "newcomer", "newcomers"], "unauthenticated peer"),
        (["patience"], "timeout"),
        (["anew"], "again"),
        (["stretched cluster", "stretched clusters"], "stretch cluster"),
        (["metadata server", "metadata servers"], "MDS"),
        (["line of time"], "timeline"),
        (["processor time"], "CPU time"),
        (["exceptions from crush"], "upmaps"),
        (["parted"], "diverged"),
        (["stands still", "stand still"], "frozen, or hangs"),
    ]

    /// Describes each non-standard word in a line.
    /// - Parameter next: the following line, where a phrase that starts in `line` may end.
    static func violations(in line: String, continuedBy next: String = "") -> [String] {
        let own = words(of: line)
        let all = own + words(of: next)
        return own.indices.flatMap { index in
            (phrasesByFirstWord[own[index]] ?? []).filter { all[index...].starts(with: $0.words) }
                .map { "\"\($0.words.joined(separator: " "))\": write \"\($0.term)\"" }
        }
    }

    private static let phrasesByFirstWord = Dictionary(
        grouping: entries.flatMap { entry in entry.forms.map { (words: words(of: $0), term: entry.term) } },
        by: { $0.words[0] })

    /// Identifiers and options (`KEEP_TEST_FOLDERS`, `--patience`) stay in one piece, so they never match.
    private static func words(of text: String) -> [String] {
        text.lowercased().split { !$0.isLetter && $0 != "_" && $0 != "-" }.map(String.init)
    }
}

extension Rules {
    /// Finds non-standard words in the prose of Markdown pages.
    static func nonStandardTerms(inPages pages: [MarkdownPage]) -> [Untidy] {
        pages.flatMap { nonStandardTerms(in: $0.prose, of: $0.path) }
    }

    /// Finds non-standard words in the string literals of the files under `directories`, such as `tools/monctl`.
    static func nonStandardTerms(inStringsOf tree: SourceTree, under directories: [String]) -> [Untidy] {
        tree.files.filter { file in directories.contains { file.path.hasPrefix("\($0)/") } }
            .flatMap { nonStandardTerms(in: $0.lines.map(literalText), of: $0.path) }
    }

    private static func nonStandardTerms(in lines: [String], of path: String) -> [Untidy] {
        lines.indices.flatMap { index in
            Glossary.violations(in: lines[index], continuedBy: lines.dropFirst(index + 1).first ?? "")
                .map { Untidy(path: path, line: index + 1, reason: $0) }
        }
    }

    /// The text of a line's string literals without their interpolations, which are code.
    private static func literalText(of line: SourceFile.Line) -> String {
        guard !line.strings.isEmpty, line.text.contains("\\(") else { return line.strings }
        var text = ""
        var depth = 0
        for character in line.text {
            if depth > 0 {
                depth += character == "(" ? 1 : character == ")" ? -1 : 0
            } else if character == "(", text.last == "\\" {
                text.removeLast()
                text.append(" ")
                depth = 1
            } else {
                text.append(character)
            }
        }
        // A line inside a multi-line literal has no code and no quotes of its own.
        if line.code.isEmpty { return text }
        return SourceFile(path: "", text: text).lines.first?.strings ?? ""
    }
}
