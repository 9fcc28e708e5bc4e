/// Walks a block of a table (LevelDB doc/table_format.md): entries whose keys share a prefix with
/// the one before, then the offsets of the entries ("restarts") that share nothing, then their
/// count. An entry is three 32-bit varints (bytes of the key that are shared, bytes that are not,
/// bytes of the value), the rest of the key, and the value. All keys are internal keys. A table's index is read
/// with an `IndexBlockCursor`.
final class BlockCursor {
    /// Storage for the current entry, owned by the cursor that uses this block cursor.
    private let entry: UnsafeMutablePointer<CurrentEntry>
    private let keyBuffer = ByteBuffer()
    private var keyCount = 0

    /// The block's bytes, and its location for error messages.
    private var base: UnsafePointer<UInt8>
    private var file = ""
    private(set) var blockOffset = 0
    /// The offset at which the entries end and the restart array begins.
    private var entriesEnd = 0
    private var restartCount = 0
    private var nextEntry = 0
    /// The global sequence number of an ingested table, whose entries store 0, shifted into trailer position.
    /// It is 0 for other tables.
    private var commonSequence: UInt64 = 0

    /// Creates a cursor that stores its current entry in `storage`, which must outlive the cursor.
    init(storage: UnsafeMutablePointer<CurrentEntry>) {
        base = UnsafePointer(keyBuffer.base)
        entry = storage
    }

    private var isValid: Bool { entry.pointee.isValid }

    /// Switches to another block and leaves the cursor invalid. The block's bytes must not move while the
    /// cursor uses them.
    func attach(
        _ block: UnsafeBufferPointer<UInt8>, file: String, blockOffset: Int, commonSequence: UInt64 = 0
    ) throws {
        entry.pointee.isValid = false
        self.file = file
        self.blockOffset = blockOffset
        self.commonSequence = commonSequence << 8
        do {
            let form = try BlockLayout(block)
            base = block.baseAddress ?? base
            restartCount = form.restartCount
            entriesEnd = form.entriesEnd
        } catch let malformed as BlockLayout.Malformed {
            throw DatabaseReaderError(
                malformed.kind, file: file, offset: blockOffset, reason: malformed.reason)
        }
        nextEntry = entriesEnd
    }

    func seekToFirst() throws {
        nextEntry = 0
        keyCount = 0
        try next()
    }

    /// Moves to the first entry whose key is not before `target`.
    func seek(_ target: InternalKeyView) throws {
        var low = 0
        var high = restartCount - 1
        while low < high {
            let middle = low + (high - low + 1) / 2
            if try restartKey(middle).compare(target) < 0 { low = middle } else { high = middle - 1 }
        }
        nextEntry = restartCount > 0 ? try restartOffset(low) : entriesEnd
        keyCount = 0
        repeat { try next() } while isValid && entry.pointee.key.compare(target) < 0
    }

    /// Moves to the next entry. After the last one the cursor becomes invalid.
    func next() throws {
        guard nextEntry < entriesEnd else {
            entry.pointee.isValid = false
            return
        }
        guard let header = EntryHeader(base + nextEntry, end: base + entriesEnd),
            header.shared <= keyCount, header.shared + header.unshared >= 8
        else {
            entry.pointee.isValid = false
            throw corruption("malformed entry at \(nextEntry) bytes into the block")
        }
        keyCount = header.shared + header.unshared
        if keyCount > keyBuffer.capacity {
            try keyBuffer.reserve(keyCount, keeping: header.shared, for: file)
        }
        let key = keyBuffer.base
        (key + header.shared).update(from: header.rest, count: header.unshared)
        var internalKey = InternalKeyView(encoded: UnsafePointer(key), count: keyCount)
        internalKey.trailer |= commonSequence
        entry.pointee.key = internalKey
        let valueStart = header.rest + header.unshared
        entry.pointee.value = UnsafeBufferPointer(start: valueStart, count: header.valueCount)
        entry.pointee.isValid = true
        nextEntry = valueStart + header.valueCount - base
    }

    private func restartOffset(_ index: Int) throws -> Int {
        let offset = Int(loadFixed32(base + (entriesEnd + index * 4)))
        guard offset <= entriesEnd, offset < entriesEnd || entriesEnd == 0 else {
            throw corruption("restart \(index) points outside of the block's entries")
        }
        return offset
    }

    private func restartKey(_ index: Int) throws -> InternalKeyView {
        let entry = base + (try restartOffset(index))
        guard let header = EntryHeader(entry, end: base + entriesEnd), header.shared == 0,
            header.unshared >= 8
        else { throw corruption("restart \(index) points to a malformed entry") }
        var key = InternalKeyView(encoded: header.rest, count: header.unshared)
        key.trailer |= commonSequence
        return key
    }

    private func corruption(_ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file, offset: blockOffset, reason: reason)
    }
}
