/// Walks a snapshot in ascending order of keys; deleted and overwritten entries are hidden.
///
/// A new cursor is not positioned: call `seekToFirst` or `seek` first. After a method throws, the cursor is
/// invalid again. A cursor keeps the data that it reads alive, and is for one thread at a time.
public final class DatabaseCursor {
    private let merged: MergingCursor
    private let lastSequence: UInt64
    private let limit: [UInt8]?
    private let deletedRangeSource: DeletedRangeSource
    /// The deleted ranges; nil if there are none or the cursor has not been positioned yet.
    private var deletedRanges: DeletedRanges?
    /// The last key that was returned or found deleted. Its older entries are skipped.
    private let passed = ByteBuffer()
    private var passedCount = 0
    private var hasPassed = false

    /// Whether the cursor is at an entry.
    public private(set) var isValid = false

    init(
        _ children: [InternalCursor], lastSequence: UInt64, _ deletedRangeSource: DeletedRangeSource,
        before limit: [UInt8]? = nil
    ) {
        self.limit = limit
        merged = MergingCursor(children)
        self.deletedRangeSource = deletedRangeSource
        self.lastSequence = lastSequence
    }

    /// Moves to the first key of the store.
    public func seekToFirst() throws {
        hasPassed = false
        try settle {
            deletedRanges = try deletedRangeSource.ranges()
            try merged.seekToFirst()
        }
    }

    /// Moves to the first key that is equal to or greater than `key`.
    public func seek(_ key: [UInt8]) throws {
        hasPassed = false
        try withBytes(of: key) { start in
            let target = InternalKeyView(userKey: start, userCount: key.count, trailer: .max)
            try settle {
                deletedRanges = try deletedRangeSource.ranges()
                try merged.seek(target)
            }
        }
    }

    /// Moves to the next key; does nothing if the cursor is invalid.
    public func next() throws {
        guard isValid, let top = merged.top else { return }
        try settle {
            try pass(top.pointee.key)
            try merged.next()
        }
    }

    /// Calls `body` with the current key's bytes, which are not copied and are valid only during the call.
    /// The buffer is empty if the cursor is invalid.
    public func withKey<R>(_ body: (UnsafeRawBufferPointer) throws -> R) rethrows -> R {
        try body(current.map { UnsafeRawBufferPointer($0.pointee.key.userBytes) } ?? Self.noBytes)
    }

    /// Calls `body` with the current value's bytes, which are not copied and are valid only during the call.
    /// The buffer is empty if the cursor is invalid.
    public func withValue<R>(_ body: (UnsafeRawBufferPointer) throws -> R) rethrows -> R {
        try body(current.map { UnsafeRawBufferPointer($0.pointee.value) } ?? Self.noBytes)
    }

    /// Calls `body` with the current key, trailer (sequence number and kind, as in `InternalKeyView`) and
    /// value, for writing them to another table. Does nothing if the cursor is invalid.
    package func withEntry(_ body: (UnsafeRawBufferPointer, UInt64, UnsafeRawBufferPointer) throws -> Void)
        rethrows
    {
        guard let entry = current else { return }
        try body(
            UnsafeRawBufferPointer(entry.pointee.key.userBytes), entry.pointee.key.trailer,
            UnsafeRawBufferPointer(entry.pointee.value))
    }

    private static var noBytes: UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(start: nil, count: 0)
    }

    private var current: UnsafeMutablePointer<CurrentEntry>? { isValid ? merged.top : nil }

    /// Runs `move`, then advances to the first visible entry from there.
    private func settle(after move: () throws -> Void) throws {
        isValid = false
        do {
            try move()
            isValid = try findVisible()
        } catch {
            merged.invalidate()
            throw error
        }
    }

    private func findVisible() throws -> Bool {
        while let top = merged.top {
            let key = top.pointee.key
            if let limit, !key.userBytes.lexicographicallyPrecedes(limit) { return false }
            if try !isPassed(key), key.trailer >> 8 <= lastSequence {
                let isGone = deletedRanges.map { $0.hide(key) } ?? false
                if try !isGone && InternalCursor.isValue(key, at: merged.location) { return true }
                try pass(key)
            }
            try merged.next()
        }
        return false
    }

    private func isPassed(_ key: InternalKeyView) throws -> Bool {
        guard hasPassed else { return false }
        let order = compareBytes(
            key.userKey, key.userCount, UnsafePointer(passed.base), passedCount)
        guard order >= 0 else { throw corruption("keys out of order") }
        return order == 0
    }

    private func pass(_ key: InternalKeyView) throws {
        if key.userCount > passed.capacity {
            try passed.reserve(key.userCount, keeping: 0, for: "cursor")
        }
        passed.base.update(from: key.userKey, count: key.userCount)
        passedCount = key.userCount
        hasPassed = true
    }

    private func corruption(_ reason: String) -> DatabaseReaderError {
        let location = merged.location
        return DatabaseReaderError(
            .corruption, file: location.file, offset: location.offset, reason: reason)
    }
}
