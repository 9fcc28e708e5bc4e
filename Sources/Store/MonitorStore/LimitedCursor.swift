/// A cursor that ends before a key.
final class LimitedCursor: StoreCursor {
    private let cursor: any StoreCursor
    private let limit: [UInt8]

    init(_ cursor: any StoreCursor, before limit: [UInt8]) {
        self.cursor = cursor
        self.limit = limit
    }

    var isValid: Bool { cursor.isValid && cursor.rawKey.lexicographicallyPrecedes(limit) }
    var rawKey: UnsafeRawBufferPointer { cursor.rawKey }
    var rawValue: UnsafeRawBufferPointer { cursor.rawValue }
    func seekToFirst() throws { try cursor.seekToFirst() }
    func seek(_ key: [UInt8]) throws { try cursor.seek(key) }
    func next() throws { if isValid { try cursor.next() } }
}
