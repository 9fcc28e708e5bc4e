/// A map that keeps only the values that were used last. It is meant for about a hundred entries.
struct RecentlyUsed<Key: Hashable, Value> {
    private struct Entry {
        let value: Value
        let bytes: Int
        var lastUse: UInt64
    }

    private let mostEntries: Int
    private let mostBytes: Int
    private var entries: [Key: Entry] = [:]
    private var bytes = 0
    private var clock: UInt64 = 0

    init(mostEntries: Int, mostBytes: Int = .max) {
        self.mostEntries = mostEntries
        self.mostBytes = mostBytes
    }

    mutating func value(for key: Key) -> Value? {
        clock += 1
        entries[key]?.lastUse = clock
        return entries[key]?.value
    }

    /// Adds a value, unless the key has one or the value alone exceeds the limit.
    mutating func insert(_ value: Value, for key: Key, bytes size: Int = 0) {
        guard entries[key] == nil, size <= mostBytes else { return }
        while entries.count >= mostEntries || bytes > mostBytes - size {
            guard let oldest = entries.min(by: { $0.value.lastUse < $1.value.lastUse }) else { return }
            entries[oldest.key] = nil
            bytes -= oldest.value.bytes
        }
        clock += 1
        entries[key] = Entry(value: value, bytes: size, lastUse: clock)
        bytes += size
    }
}
