/// A set of erased key ranges. Adjacent ranges are merged, so repeated trimming leaves only a few.
struct ErasedRanges {
    private var ranges: [(start: [UInt8], end: [UInt8])] = []

    mutating func add(_ start: [UInt8], _ end: [UInt8]) {
        var (start, end) = (start, end)
        ranges.removeAll { old in
            guard !old.end.lexicographicallyPrecedes(start), !end.lexicographicallyPrecedes(old.start) else {
                return false
            }
            if old.start.lexicographicallyPrecedes(start) { start = old.start }
            if end.lexicographicallyPrecedes(old.end) { end = old.end }
            return true
        }
        ranges.append((start, end))
    }

    /// Whether a key is in any range. Ranges exclude their end.
    func contains(_ key: [UInt8]) -> Bool {
        ranges.contains { !key.lexicographicallyPrecedes($0.start) && key.lexicographicallyPrecedes($0.end) }
    }
}
