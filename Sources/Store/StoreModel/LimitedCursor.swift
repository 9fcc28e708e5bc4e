/// A cursor that ends before a key.
package final class LimitedCursor: StoreCursor {
    private let cursor: any StoreCursor
    private let limit: [UInt8]

    package init(_ cursor: any StoreCursor, before limit: [UInt8]) {
        self.cursor = cursor
        self.limit = limit
    }

    package var isValid: Bool { cursor.isValid && cursor.rawKey.lexicographicallyPrecedes(limit) }
    package var rawKey: UnsafeRawBufferPointer { cursor.rawKey }
    package var rawValue: UnsafeRawBufferPointer { cursor.rawValue }
    package func seekToFirst() throws { try cursor.seekToFirst() }
    package func seek(_ key: [UInt8]) throws { try cursor.seek(key) }
    package func next() throws { if isValid { try cursor.next() } }
}
