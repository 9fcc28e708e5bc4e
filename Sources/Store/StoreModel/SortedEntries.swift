import CephEncoding
import NIOCore

/// A store that holds its sorted keys in memory, and reads values on demand.
package protocol SortedEntries: KeyValueReader {
    var entryCount: Int { get }
    /// The combined key at an index.
    func entryKey(at index: Int) -> [UInt8]
    func entryValue(at index: Int) throws -> ByteBuffer
}

extension SortedEntries {
    /// The index of a key, or the index at which it would be inserted.
    package func position(of key: [UInt8]) -> Int {
        var (low, high) = (0, entryCount)
        while low < high {
            let middle = (low + high) / 2
            if entryKey(at: middle).lexicographicallyPrecedes(key) { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// The implementation of `value(of:)` for conforming types.
    package func storedValue(of key: StoreKey) throws -> ByteBuffer? {
        let combined = key.combined
        let index = position(of: combined)
        guard index < entryCount, entryKey(at: index) == combined else { return nil }
        return try entryValue(at: index)
    }
}

extension KeyValueReader {
    /// Calls `body` with each combined key that begins with `start`, in order. A backup or an archive reads no value for this.
    package func forEachKey(beginningWith start: [UInt8], _ body: (UnsafeRawBufferPointer) -> Void) throws {
        if let wrapper = self as? any ForwardingReader {
            return try wrapper.contents.forEachKey(beginningWith: start, body)
        }
        if let entries = self as? any SortedEntries {
            for index in entries.position(of: start)..<entries.entryCount {
                let key = entries.entryKey(at: index)
                guard key.starts(with: start) else { return }
                key.withUnsafeBytes(body)
            }
            return
        }
        let cursor = try makeCursor(beginningWith: start)
        while cursor.isValid {
            body(cursor.rawKey)
            try cursor.next()
        }
    }
}

package final class SortedEntriesCursor: StoreCursor {
    private let store: any SortedEntries
    private var index: Int
    private var key = UnsafeMutableRawBufferPointer.allocate(byteCount: 0, alignment: 8)
    private var value = UnsafeMutableRawBufferPointer.allocate(byteCount: 0, alignment: 8)

    package init(_ store: any SortedEntries) {
        self.store = store
        index = store.entryCount
    }

    deinit {
        key.deallocate()
        value.deallocate()
    }

    package var isValid: Bool { index < store.entryCount }
    package var rawKey: UnsafeRawBufferPointer { UnsafeRawBufferPointer(key) }
    package var rawValue: UnsafeRawBufferPointer { UnsafeRawBufferPointer(value) }

    package func seekToFirst() throws { try go(to: 0) }
    package func seek(_ key: [UInt8]) throws { try go(to: store.position(of: key)) }
    package func next() throws { try go(to: min(index + 1, store.entryCount)) }

    private func go(to index: Int) throws {
        self.index = index
        guard isValid else { return }
        store.entryKey(at: index).withUnsafeBytes { Self.copy($0, to: &key) }
        try store.entryValue(at: index).withUnsafeReadableBytes { Self.copy($0, to: &value) }
    }

    private static func copy(_ bytes: UnsafeRawBufferPointer, to storage: inout UnsafeMutableRawBufferPointer)
    {
        storage.deallocate()
        storage = .allocate(byteCount: bytes.count, alignment: 8)
        storage.copyMemory(from: bytes)
    }
}
