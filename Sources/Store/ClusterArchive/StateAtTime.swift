import CephEncoding
import CephTypes
import MonitorStore

extension Segment {
    /// The store after the last commit that `isWanted` accepts. All later commits must be rejected, and all
    /// earlier ones accepted.
    package func store(upTo isWanted: (RecordIndexEntry) -> Bool = { _ in true }) throws -> ArchivedStore {
        try contents.store(upTo: isWanted)
    }

    /// A store with every version of every service in the segment, including trimmed versions, and with the
    /// newest value of all other keys.
    ///
    /// - Parameter prefixes: the store prefixes to leave out.
    package func everyVersion(without prefixes: Set<String>) throws -> ArchivedStore {
        try ArchivedStore.everyVersion(in: contents, without: prefixes)
    }

    /// The full copy with which the segment begins.
    func copy() throws -> ArchivedStore { try store(upTo: { _ in false }) }
}

extension PartContents {
    /// The store after the full copy and the commits that `isWanted` accepts.
    func store(upTo isWanted: (RecordIndexEntry) -> Bool = { _ in true }) throws -> ArchivedStore {
        var search = NewestValues()
        // The newest write to a key wins, so records are visited from newest to oldest.
        for (number, part) in parts.enumerated().reversed() {
            let entries = try part.entries
            var offset = part.header.contentSize
            for entry in entries.reversed() {
                offset -= UInt64(entry.size)
                guard part.header.kind == .copy || isWanted(entry) else { continue }
                search.visit(entry, part: number, offset: offset)
            }
        }
        search.locations[BackupFile.completed.combined] = nil
        return ArchivedStore(self, search.locations.compactMapValues(\.self))
    }
}

extension ArchivedStore {
    /// - Parameter isWanted: selects records by the number of their part and their index entry.
    static func everyVersion(
        in contents: PartContents, without prefixes: Set<String>,
        where isWanted: (Int, RecordIndexEntry) -> Bool = { _, _ in true }
    ) throws -> ArchivedStore {
        var search = NewestValues()
        search.keepsVersions = true
        search.ignored = prefixes
        for (number, part) in contents.parts.enumerated().reversed() {
            var offset = part.header.contentSize
            for entry in try part.entries.reversed() {
                offset -= UInt64(entry.size)
                guard isWanted(number, entry) else { continue }
                search.visit(entry, part: number, offset: offset)
            }
        }
        return ArchivedStore(contents, search.locations.compactMapValues(\.self))
    }
}

/// Finds the newest value of each key, from the newest record to the oldest.
private struct NewestValues {
    /// The location of each key's value; nil for an erased key.
    var locations: [[UInt8]: ArchivedStore.Location?] = [:]
    /// Whether to ignore the erasure of versions by trimming.
    var keepsVersions = false
    var ignored: Set<String> = []
    private var erased: [String: ErasedRanges] = [:]

    mutating func visit(_ entry: RecordIndexEntry, part: Int, offset: UInt64) {
        for (number, operation) in entry.operations.enumerated().reversed() {
            switch operation {
            case .put(let key, _):
                let combined = key.combined
                guard !ignored.contains(key.prefix), locations[combined] == nil else { continue }
                let isErased = erased[key.prefix]?.contains(key.key.cephBytes) ?? false
                locations[combined] = .some(
                    isErased
                        ? nil
                        : ArchivedStore.Location(
                            part: UInt32(part), offset: UInt32(clamping: offset), size: entry.size,
                            operation: UInt32(number)))
            case .erase(let key):
                if keepsVersions && Self.isVersion(key) { continue }
                if locations[key.combined] == nil { locations[key.combined] = .some(nil) }
            case .eraseRange(let prefix, let start, let end):
                if !keepsVersions {
                    erased[prefix, default: ErasedRanges()].add(start.cephBytes, end.cephBytes)
                }
            case .compact: break
            }
        }
    }

    /// Whether a key holds a version, such as `19`, `full_19` or `config-history/5/…`.
    private static func isVersion(_ key: StoreKey) -> Bool {
        guard key.prefix != StorePrefix.configKeys else { return key.key.hasPrefix("config-history/") }
        return key.key.utf8.first.map { (0x30...0x39).contains($0) } ?? false
            || key.key.hasPrefix(StoreKeyName.fullStem)
    }
}
