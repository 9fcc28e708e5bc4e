import Testing

@testable import DatabaseReader

extension ByteBuffer {
    init(_ bytes: [UInt8]) throws {
        self.init()
        try append(bytes.span, for: "test")
    }
}

/// The ownership rules that keep spans of a buffer valid.
@Suite struct ByteBufferTests {
    @Test func `a slice keeps its bytes when its buffer is refilled and released`() throws {
        var buffer = try ByteBuffer([1, 2, 3, 4])
        let slice = buffer[1..<3]
        try buffer.replace(after: 0, with: 0..<4, of: ByteBuffer([9, 9, 9, 9]), for: "test")
        buffer = ByteBuffer()
        let bytes = Array(copying: slice.span)
        #expect(bytes == [2, 3])
    }

    @Test func `appending to a slice does not change its buffer`() throws {
        let buffer = try ByteBuffer([1, 2, 3, 4])
        let zeroed = try buffer.zeroing(1..<3, for: "test")
        let original = Array(copying: buffer.span)
        let copy = Array(copying: zeroed.span)
        #expect(original == [1, 2, 3, 4])
        #expect(copy == [1, 0, 0, 4])
    }

    @Test func `truncating never exposes unwritten bytes`() throws {
        var buffer = try ByteBuffer([1, 2])
        buffer.truncate(to: 10)
        #expect(buffer.count == 2)
    }

    @Test func `a size that cannot be allocated is an error`() {
        var buffer = ByteBuffer()
        let error = #expect(throws: DatabaseReaderError.self) { try buffer.reserve(1 << 60, for: "table") }
        #expect(error?.kind == .unreadable)
    }
}
