import CephEncoding
import NIOCore

/// The reading side of a store. It never changes what it reads.
public protocol KeyValueReader: AnyObject {
    /// The value of a key, or nil if there is none.
    /// - Throws: ``StoreError``, as every method of a store.
    func value(of key: StoreKey) throws -> ByteBuffer?

    /// A cursor over the store as it is now; later writes are not seen through it.
    func makeCursor() throws -> any StoreCursor

    /// A cursor that ends before `limit`, a combined key. It does not search the erased keys that follow, so a corrupt
    /// block among them is no error.
    func makeCursor(before limit: [UInt8]) throws -> any StoreCursor

    /// About how many bytes the keys from `from` (included) to `to` (excluded) take on disk.
    func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64
}

/// Iterates over keys in database order, which is the byte order of the combined key (prefix, zero byte,
/// key).
public protocol StoreCursor: AnyObject {
    /// Whether the cursor is positioned at a key. A new cursor is not.
    var isValid: Bool { get }
    /// Goes to the first key of the store.
    func seekToFirst() throws
    /// Goes to the first key that is not before `key` (a combined key).
    func seek(_ key: [UInt8]) throws
    /// Moves to the next key. After the last key, the cursor becomes invalid.
    func next() throws
    /// The combined key. The view is valid until the cursor moves.
    var rawKey: UnsafeRawBufferPointer { get }
    /// The value. The view is valid until the cursor moves.
    var rawValue: UnsafeRawBufferPointer { get }
}

/// A store that can also be written. One task at a time owns it.
public protocol KeyValueStore: KeyValueReader {
    /// Applies all of a batch or nothing of it.
    /// - Parameters:
    ///   - batch: the operations, in this order.
    ///   - sync: whether it must be on the disk before this returns.
    func write(_ batch: borrowing WriteBatch, sync: Bool) throws

    /// Frees the space of overwritten and erased values in a range of combined keys; nil leaves an end open.
    func compact(from: [UInt8]?, to: [UInt8]?) throws
}

/// Puts and erasures that belong together, in order.
public struct WriteBatch {
    /// A put or an erasure. Keys are combined keys: prefix, zero byte, key.
    public enum Operation {
        /// Gives a key a value, whether or not it has one.
        case put(key: [UInt8], value: ByteBuffer)
        /// Erases a key. An absent one is not an error.
        case erase(key: [UInt8])
    }

    /// The operations, in the order in which they are applied.
    public private(set) var operations: [Operation] = []
    /// Bytes of all keys and values.
    public private(set) var size = 0

    /// An empty batch.
    public init() {}

    /// Adds a put.
    /// - Parameters:
    ///   - key: a combined key (prefix, zero byte, key).
    ///   - value: a buffer whose readable bytes are the value.
    public mutating func put(_ key: [UInt8], _ value: ByteBuffer) {
        operations.append(.put(key: key, value: value))
        size += key.count + value.readableBytes
    }

    /// Adds a put for a ``StoreKey``.
    public mutating func put(_ key: StoreKey, _ value: ByteBuffer) {
        put(key.combined, value)
    }

    /// Adds an erasure.
    /// - Parameter key: a combined key (prefix, zero byte, key).
    public mutating func erase(_ key: [UInt8]) {
        operations.append(.erase(key: key))
        size += key.count
    }
}

extension KeyValueReader {
    /// Hides the keys from `limit` on, for a store that cannot limit its search.
    public func makeCursor(before limit: [UInt8]) throws -> any StoreCursor {
        LimitedCursor(try makeCursor(), before: limit)
    }

    /// A cursor over the combined keys that begin with `start`, positioned at the first of them.
    package func makeCursor(beginningWith start: [UInt8]) throws -> any StoreCursor {
        let last = start.lastIndex { $0 != .max }
        let cursor = try last.map { try makeCursor(before: start[..<$0] + [start[$0] + 1]) } ?? makeCursor()
        try start.isEmpty ? cursor.seekToFirst() : cursor.seek(start)
        return cursor
    }

    /// A version number: eight bytes, little-endian; nil if the key is absent.
    /// - Throws: ``StoreError``, or `CephDecodingError` if the value is not a number.
    public func version(_ prefix: String, _ key: String) throws -> UInt64? {
        try version(StoreKey(prefix, key))
    }

    package func version(_ key: StoreKey) throws -> UInt64? {
        guard let value = try value(of: key) else { return nil }
        return try CephDecoder.decode(UInt64.self, from: value, named: key.description)
    }

    /// Whether any key has this prefix.
    public func contains(prefix: String) throws -> Bool {
        try makeCursor(beginningWith: StoreKey.range(of: prefix).from).isValid
    }

    /// Calls `body` with every key, or every key of one prefix, in order.
    /// - Parameters:
    ///   - prefix: nil walks over the whole store.
    ///   - body: gets prefix, key and value as views that are valid during the call; false ends the walk.
    public func forEach(
        prefix: String? = nil,
        _ body: (UnsafeRawBufferPointer, UnsafeRawBufferPointer, UnsafeRawBufferPointer) throws -> Bool
    ) throws {
        let cursor = try makeCursor(beginningWith: prefix.map { StoreKey.range(of: $0).from } ?? [])
        while cursor.isValid {
            let (prefix, key) = StoreKey.split(cursor.rawKey)
            guard try body(prefix, key, cursor.rawValue) else { return }
            try cursor.next()
        }
    }

    /// Returns the keys under a prefix in order, without the prefix.
    public func keys(of prefix: String) throws -> [String] {
        var keys: [String] = []
        try forEach(prefix: prefix) { _, key, _ in
            keys.append(String(cephBytes: key))
            return true
        }
        return keys
    }
}
