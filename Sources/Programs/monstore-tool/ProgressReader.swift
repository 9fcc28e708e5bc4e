import MonitorStore
import NIOCore
import SystemSupport

/// A reader that shows on the terminal how many values have been read.
final class ProgressReader: KeyValueReader {
    private let store: any KeyValueReader
    private let work: String
    private var count = 0

    /// - Parameter work: the label of the progress line, such as `check`.
    init(_ store: any KeyValueReader, work: String) {
        self.store = store
        self.work = work
    }

    /// Wraps the store if progress is shown; otherwise returns the store itself.
    static func wrapping(_ store: any KeyValueReader, work: String) -> any KeyValueReader {
        Terminal.showsProgress ? ProgressReader(store, work: work) : store
    }

    fileprivate func tick() {
        count += 1
        if count % 1024 == 0 { Terminal.progress("\(work): \(count) values read") }
    }

    func value(of key: StoreKey) throws -> ByteBuffer? {
        tick()
        return try store.value(of: key)
    }

    func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64 {
        try store.approximateSize(from: from, to: to)
    }

    func makeCursor() throws -> any StoreCursor { Cursor(try store.makeCursor(), self) }

    private final class Cursor: StoreCursor {
        private let cursor: any StoreCursor
        private let owner: ProgressReader

        init(_ cursor: any StoreCursor, _ owner: ProgressReader) {
            self.cursor = cursor
            self.owner = owner
        }

        var isValid: Bool { cursor.isValid }
        var rawKey: UnsafeRawBufferPointer { cursor.rawKey }
        var rawValue: UnsafeRawBufferPointer { cursor.rawValue }
        func seekToFirst() throws { try cursor.seekToFirst() }
        func seek(_ key: [UInt8]) throws { try cursor.seek(key) }
        func next() throws {
            owner.tick()
            try cursor.next()
        }
    }
}
