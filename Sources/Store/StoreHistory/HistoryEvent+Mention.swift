extension HistoryEvent {
    /// The event with only the changes that concern a pool; nil if there are none. Changes and audited commands
    /// both quote the pool's name.
    package func about(pool: String) -> HistoryEvent? {
        only { $0.contains("'\(pool)'") || $0.contains("\"\(pool)\"") }
    }

    /// The event with only the changes that an entity made, or that affect its key or capabilities; nil if
    /// there are none.
    /// - Parameter entity: `client.nova`, `osd.1`
    package func about(entity: String) -> HistoryEvent? { only { Self.mentions(entity, in: $0) } }

    private func only(_ isWanted: (String) -> Bool) -> HistoryEvent? {
        let wanted = changes.filter(isWanted)
        return wanted.isEmpty ? nil : with(changes: wanted)
    }

    /// Whether a text contains a name as a complete word: `osd.12` does not contain `osd.1`.
    private static func mentions(_ name: String, in text: String) -> Bool {
        var rest = text[...]
        var before: Character?
        while let found = rest.firstRange(of: name) {
            let left =
                found.lowerBound == rest.startIndex ? before : rest[rest.index(before: found.lowerBound)]
            let right = rest[found.upperBound...].first
            if !isPartOfName(left), !isPartOfName(right) { return true }
            before = rest[rest.index(before: found.upperBound)]
            rest = rest[found.upperBound...]
        }
        return false
    }

    private static func isPartOfName(_ character: Character?) -> Bool {
        character.map { $0.isLetter || $0.isNumber || "_-.".contains($0) } ?? false
    }
}
