/// The keys from `start` up to and not including `end`.
package struct KeyRange: Equatable, Sendable {
    package let start: [UInt8]
    /// Nil for the end of the store.
    package let end: [UInt8]?

    package static let all = KeyRange(start: [], end: nil)

    package init(start: [UInt8], end: [UInt8]?) {
        self.start = start
        self.end = end
    }

    /// Divides the range before each of `keys` that lies inside it.
    package func split(at keys: [[UInt8]]) -> [KeyRange] {
        let inner = Set(keys).filter(isInside).sorted { $0.lexicographicallyPrecedes($1) }
        let ends: [[UInt8]?] = inner + [end]
        return zip([start] + inner, ends).map { KeyRange(start: $0, end: $1) }
    }

    private func isInside(_ key: [UInt8]) -> Bool {
        start.lexicographicallyPrecedes(key) && end.map(key.lexicographicallyPrecedes) ?? true
    }
}

extension DatabaseSnapshot {
    /// Returns keys that divide the store into parts for several threads. Each key is the first of a table, and the
    /// tables that begin in one part have at least `bytes`.
    package func splitKeys(every bytes: Int) -> [[UInt8]] {
        let inOrder = tables.joined().map(\.meta).sorted { $0.smallest.compare($1.smallest) < 0 }
        var keys: [[UInt8]] = []
        var size = 0
        for table in inOrder {
            if size >= bytes {
                keys.append(table.smallest.userKey)
                size = 0
            }
            size += table.size
        }
        return keys
    }
}
