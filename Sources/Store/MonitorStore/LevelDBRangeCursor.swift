import StoreModel

/// A cursor of LevelDB that ends before a key, and survives an unreadable block beyond that key.
///
/// LevelDB has no such limit. It searches on for the next live key, skips an unreadable block on its way, and does not
/// report where that block was. From then on a ``SnapshotStore``, which stops at the limit, must confirm every entry.
final class LevelDBRangeCursor: StoreCursor {
    private let cursor: LimitedCursor
    private let path: String
    private let limit: [UInt8]
    /// The position, as a number of steps after the last seek.
    private var start: [UInt8] = []
    private var steps = 0
    private var witness: (any StoreCursor)?

    init(_ cursor: any StoreCursor, before limit: [UInt8], in path: String) {
        self.cursor = LimitedCursor(cursor, before: limit)
        self.limit = limit
        self.path = path
    }

    var isValid: Bool { cursor.isValid }
    var rawKey: UnsafeRawBufferPointer { cursor.rawKey }
    var rawValue: UnsafeRawBufferPointer { cursor.rawValue }

    func seekToFirst() throws { try seek([]) }

    func seek(_ key: [UInt8]) throws {
        start = key
        steps = 0
        witness = nil
        try confirming { try cursor.seek(key) }
    }

    func next() throws {
        guard isValid else { return }
        steps += 1
        try witness?.next()
        try confirming { try cursor.next() }
    }

    private func confirming(_ move: () throws -> Void) throws {
        do {
            try move()
        } catch let error as StoreError where error.isUnreadableBlock {
            if witness == nil { witness = try? makeWitness() }
            guard let witness, agrees(with: witness) else { throw error }
        }
    }

    private func makeWitness() throws -> any StoreCursor {
        let witness = try SnapshotStore(path: path).makeCursor(before: limit)
        try witness.seek(start)
        for _ in 0..<steps { try witness.next() }
        return witness
    }

    private func agrees(with witness: any StoreCursor) -> Bool {
        guard isValid, witness.isValid else { return isValid == witness.isValid }
        return rawKey.elementsEqual(witness.rawKey) && rawValue.elementsEqual(witness.rawValue)
    }
}
