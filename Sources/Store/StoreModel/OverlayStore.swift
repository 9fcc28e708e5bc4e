import CephEncoding
import NIOCore

/// A store that keeps its changes in memory, on top of another store that it only reads.
package final class OverlayStore: KeyValueStore {
    package let base: any KeyValueReader
    private let written = MemoryStore()
    /// The keys that were put or erased. They hide the base's values.
    private var hidden: Set<[UInt8]> = []

    package init(over base: any KeyValueReader) { self.base = base }

    /// The keys under a prefix that were put or erased, in order.
    package func changedKeys(of prefix: String) -> [StoreKey] {
        let start = StoreKey.range(of: prefix).from
        return hidden.filter { $0.starts(with: start) }.sorted { $0.lexicographicallyPrecedes($1) }
            .map { $0.withUnsafeBytes(StoreKey.init(combined:)) }
    }

    package func value(of key: StoreKey) throws -> ByteBuffer? {
        hidden.contains(key.combined) ? written.value(of: key) : try base.value(of: key)
    }

    package func write(_ batch: borrowing WriteBatch, sync: Bool) {
        for operation in batch.operations {
            switch operation {
            case .put(let key, _), .erase(let key): hidden.insert(key)
            }
        }
        written.write(batch, sync: sync)
    }

    /// Does nothing, because the base must stay unchanged.
    package func compact(from: [UInt8]?, to: [UInt8]?) {}

    package func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64 {
        try base.approximateSize(from: from, to: to) &+ written.approximateSize(from: from, to: to)
    }

    package func makeCursor() throws -> any StoreCursor {
        Cursor(base: try base.makeCursor(), written: written.makeCursor(), hidden: hidden)
    }

    /// Merges two cursors. No key is in both, because every written key is hidden in the base.
    private final class Cursor: StoreCursor {
        private let base: any StoreCursor
        private let written: any StoreCursor
        private let hidden: Set<[UInt8]>

        init(base: any StoreCursor, written: any StoreCursor, hidden: Set<[UInt8]>) {
            self.base = base
            self.written = written
            self.hidden = hidden
        }

        private var first: any StoreCursor {
            guard base.isValid, written.isValid else { return base.isValid ? base : written }
            return base.rawKey.lexicographicallyPrecedes(written.rawKey) ? base : written
        }

        var isValid: Bool { base.isValid || written.isValid }
        var rawKey: UnsafeRawBufferPointer { first.rawKey }
        var rawValue: UnsafeRawBufferPointer { first.rawValue }

        func seekToFirst() throws { try seek([]) }

        func seek(_ key: [UInt8]) throws {
            try base.seek(key)
            try written.seek(key)
            try skipHidden()
        }

        func next() throws {
            try first.next()
            try skipHidden()
        }

        private func skipHidden() throws {
            while base.isValid, hidden.contains(Array(base.rawKey)) { try base.next() }
        }
    }
}
