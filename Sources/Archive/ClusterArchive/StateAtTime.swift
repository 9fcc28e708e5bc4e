import CephEncoding
import CephTypes
import MonitorStore
import StoreAnalysis

extension Segment {
    /// The store after the last commit that `isWanted` takes. Commits that it refuses must come after those that it takes.
    package func store(upTo isWanted: (RecordNote) -> Bool = { _ in true }) throws -> ArchivedStore {
        var search = NewestValues()
        // From the newest record to the oldest: the first word on a key is the last one that counts.
        for (number, part) in parts.enumerated().reversed() {
            let notes = try part.notes
            var offset = part.head.contentSize
            for note in notes.reversed() {
                offset -= UInt64(note.size)
                guard part.head.kind == .copy || isWanted(note) else { continue }
                search.take(note, part: number, offset: offset)
            }
        }
        search.places[BackupFile.completed.combined] = nil
        return ArchivedStore(contents, search.places.compactMapValues(\.self))
    }

    /// Every version of every service that the segment has seen, also those that are trimmed since, and the newest value of
    /// all other keys.
    ///
    /// - Parameter prefixes: what to leave out.
    package func everyVersion(without prefixes: Set<String>) throws -> ArchivedStore {
        try ArchivedStore.everyVersion(in: contents, without: prefixes)
    }

    /// The full copy with which the segment begins.
    func copy() throws -> ArchivedStore { try store(upTo: { _ in false }) }
}

extension ArchivedStore {
    /// - Parameter isWanted: selects records by the index of their part and their note.
    static func everyVersion(
        in contents: PartContents, without prefixes: Set<String>,
        where isWanted: (Int, RecordNote) -> Bool = { _, _ in true }
    ) throws -> ArchivedStore {
        var search = NewestValues()
        search.keepsVersions = true
        search.ignored = prefixes
        for (number, part) in contents.parts.enumerated().reversed() {
            var offset = part.head.contentSize
            for note in try part.notes.reversed() {
                offset -= UInt64(note.size)
                guard isWanted(number, note) else { continue }
                search.take(note, part: number, offset: offset)
            }
        }
        return ArchivedStore(contents, search.places.compactMapValues(\.self))
    }
}

/// Finds the newest value of each key, from the newest record to the oldest.
private struct NewestValues {
    /// Nil for a key that was erased.
    var places: [[UInt8]: ArchivedStore.Place?] = [:]
    /// Whether versions stay that were erased.
    var keepsVersions = false
    var ignored: Set<String> = []
    private var erased: [String: ErasedRanges] = [:]

    mutating func take(_ note: RecordNote, part: Int, offset: UInt64) {
        for (number, operation) in note.operations.enumerated().reversed() {
            switch operation {
            case .put(let key, _):
                let combined = key.combined
                guard !ignored.contains(key.prefix), places[combined] == nil else { continue }
                let isErased = erased[key.prefix]?.contains(key.key.cephBytes) ?? false
                places[combined] = .some(
                    isErased
                        ? nil
                        : ArchivedStore.Place(
                            part: UInt32(part), offset: UInt32(clamping: offset), size: note.size,
                            operation: UInt32(number)))
            case .erase(let key):
                if keepsVersions && Self.isVersion(key) { continue }
                if places[key.combined] == nil { places[key.combined] = .some(nil) }
            case .eraseRange(let prefix, let start, let end):
                if !keepsVersions {
                    erased[prefix, default: ErasedRanges()].add(start.cephBytes, end.cephBytes)
                }
            case .compact: break
            }
        }
    }

    /// `19`, `full_19`, `config-history/5/…`
    private static func isVersion(_ key: StoreKey) -> Bool {
        guard key.prefix != StoredValues.userPrefix else { return key.key.hasPrefix("config-history/") }
        return key.key.utf8.first.map { (0x30...0x39).contains($0) } ?? false || key.key.hasPrefix("full_")
    }
}
