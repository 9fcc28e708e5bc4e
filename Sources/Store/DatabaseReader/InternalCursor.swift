/// The entry that an internal cursor is at; borrowed until the cursor moves.
struct CurrentEntry {
    var isValid = false
    var key: InternalKeyView
    var value = UnsafeBufferPointer<UInt8>(start: nil, count: 0)

    /// Allocates storage for an entry, initially invalid.
    static func makeStorage() -> UnsafeMutablePointer<CurrentEntry> {
        let storage = UnsafeMutablePointer<CurrentEntry>.allocate(capacity: 1)
        // An empty key still needs a non-nil address, so it borrows the allocation's own.
        let somewhere = UnsafeRawPointer(storage).assumingMemoryBound(to: UInt8.self)
        let key = InternalKeyView(userKey: somewhere, userCount: 0, trailer: 0)
        storage.initialize(to: CurrentEntry(key: key))
        return storage
    }
}

/// Walks entries in the order of internal keys. The current entry is at a fixed address, not in properties:
/// the merge reads it several times in each step, and a pointer avoids reference counting.
class InternalCursor {
    final let entry: UnsafeMutablePointer<CurrentEntry>

    /// Takes ownership of storage from `CurrentEntry.makeStorage`.
    init(storage: UnsafeMutablePointer<CurrentEntry>) {
        entry = storage
    }

    deinit { entry.deallocate() }

    final var isValid: Bool {
        @inline(__always) get { entry.pointee.isValid }
        @inline(__always) set { entry.pointee.isValid = newValue }
    }
    final var key: InternalKeyView {
        @inline(__always) get { entry.pointee.key }
        @inline(__always) set { entry.pointee.key = newValue }
    }
    final var value: UnsafeBufferPointer<UInt8> {
        @inline(__always) get { entry.pointee.value }
        @inline(__always) set { entry.pointee.value = newValue }
    }

    /// Where the current entry comes from, for messages.
    var location: (file: String, offset: Int?) { ("", nil) }

    func seekToFirst() throws {}

    /// Moves to the first entry at or after `target`.
    func seek(_ target: InternalKeyView) throws {}

    /// Moves to the next entry. The cursor must be valid.
    func next() throws {}
}
