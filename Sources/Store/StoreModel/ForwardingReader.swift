import NIOCore

/// A store that leaves all reading to another one.
package protocol ForwardingReader: KeyValueReader {
    var contents: any KeyValueReader { get }
}

extension ForwardingReader {
    package func value(of key: StoreKey) throws -> ByteBuffer? { try contents.value(of: key) }
    package func makeCursor() throws -> any StoreCursor { try contents.makeCursor() }

    package func makeCursor(before limit: [UInt8]) throws -> any StoreCursor {
        try contents.makeCursor(before: limit)
    }

    package func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64 {
        try contents.approximateSize(from: from, to: to)
    }
}
