/// Walks a snapshot in ascending order of keys; deleted and overwritten entries are hidden.
///
/// A new cursor is not positioned: call `seekToFirst` or `seek` first. After a method throws, the cursor is
/// invalid again. A cursor keeps the data that it reads alive, and is for one thread at a time.
@safe public final class DatabaseCursor {
    private var visible: VisibleCursor

    /// The current entry, as the pointers that callers borrow.
    private var lent = unsafe LentEntry()

    /// Whether the cursor is at an entry.
    public private(set) var isValid = false

    init(
        _ sources: [EntrySource], lastSequence: UInt64, _ deletedRangeSource: DeletedRangeSource,
        before limit: [UInt8]? = nil
    ) {
        visible = VisibleCursor(sources, lastSequence: lastSequence, deletedRangeSource, before: limit)
    }

    /// Moves to the first key of the store.
    public func seekToFirst() throws { try move { try $0.seek(nil) } }

    /// Moves to the first key that is equal to or greater than `key`.
    public func seek(_ key: [UInt8]) throws {
        try move { try $0.seek(InternalKey(userKey: key, trailer: .max)) }
    }

    /// Moves to the next key; does nothing if the cursor is invalid.
    public func next() throws { try move { try $0.next() } }

    /// Calls `body` with the current key's bytes, which are not copied and are valid only during the call.
    /// The buffer is empty if the cursor is invalid. `body` must not move the cursor.
    public func withKey<R>(_ body: (UnsafeRawBufferPointer) throws -> R) rethrows -> R {
        try unsafe body(lent.key)
    }

    /// Calls `body` with the current value's bytes, which are not copied and are valid only during the call.
    /// The buffer is empty if the cursor is invalid. `body` must not move the cursor.
    public func withValue<R>(_ body: (UnsafeRawBufferPointer) throws -> R) rethrows -> R {
        try unsafe body(lent.value)
    }

    /// Calls `body` with the current key, trailer (sequence number and kind, as in `InternalKeyView`) and
    /// value, for writing them to another table. Does nothing if the cursor is invalid.
    package func withEntry(_ body: (UnsafeRawBufferPointer, UInt64, UnsafeRawBufferPointer) throws -> Void)
        rethrows
    {
        guard isValid else { return }
        try unsafe body(lent.key, lent.trailer, lent.value)
    }

    /// Moves the cursor and renews `lent`. The pointers are sound because `visible` owns their bytes, and changes only here.
    @inline(__always)
    private func move(_ step: (inout VisibleCursor) throws -> Void) throws {
        let entry: LentEntry?
        do {
            unsafe entry = try visible.lendEntry(after: step)
        } catch {
            unsafe lend(nil)
            throw error
        }
        unsafe lend(entry)
    }

    @inline(__always)
    private func lend(_ entry: LentEntry?) {
        isValid = unsafe entry != nil
        unsafe lent = entry ?? LentEntry()
    }
}

/// Pointers to exactly the key and the value of a cursor's entry. They are valid until the cursor moves.
@unsafe struct LentEntry {
    var key = unsafe UnsafeRawBufferPointer(start: nil, count: 0)
    var trailer: UInt64 = 0
    var value = unsafe UnsafeRawBufferPointer(start: nil, count: 0)
}
