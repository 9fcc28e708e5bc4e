/// Walks entries in the order of internal keys.
///
/// The position is a value, apart from the object that supplies the entries. The merge reads it several times in each
/// step, and a value needs neither reference counting nor exclusivity checks at run time.
struct InternalCursor {
    private let source: EntrySource
    private(set) var entry = BlockCursor()

    /// The cursor's position among the children of a merge.
    let rank: Int

    init(_ source: EntrySource, rank: Int = 0) {
        self.source = source
        self.rank = rank
    }

    /// Where the current entry comes from, for messages.
    var location: (file: String, offset: Int?) { source.location(of: entry) }

    mutating func seekToFirst() throws { try source.seekToFirst(&entry) }

    /// Moves to the first entry at or after `target`.
    mutating func seek(_ target: InternalKey) throws { try source.seek(target, &entry) }

    /// Moves to the next entry. The cursor must be valid.
    @inline(__always)
    mutating func next() throws { try source.next(&entry) }

    mutating func invalidate() { entry.detach() }
}

/// Supplies the entries of one `InternalCursor`. The base class has no entries.
class EntrySource {
    func location(of entry: BlockCursor) -> (file: String, offset: Int?) { (entry.file, entry.blockOffset) }

    func seekToFirst(_ entry: inout BlockCursor) throws {}

    func seek(_ target: InternalKey, _ entry: inout BlockCursor) throws {}

    func next(_ entry: inout BlockCursor) throws {}
}
