/// A reusable buffer over part of a file. Sequential reads trigger readahead of up to `maximumReadahead`
/// bytes; random reads fetch only what they request.
final class ReadWindow {
    /// 256 KiB: large enough for the cost of a system call to vanish, small enough for the cache.
    static let usualReadahead = 256 << 10

    private let maximumReadahead: Int
    private var buffer = ByteBuffer()
    private var file: ReadOnlyFile?
    /// No byte at or after this offset is read.
    private var limit = 0
    private var start = 0
    private var expected = 0
    private var readahead = 0

    init(maximumReadahead: Int = ReadWindow.usualReadahead) {
        self.maximumReadahead = maximumReadahead
    }

    /// Switches to another file, of which only the first `limit` bytes are read. A read at offset 0 counts as
    /// sequential with the reads so far.
    func attach(_ file: ReadOnlyFile, limit: Int) {
        self.file = file
        self.limit = limit
        start = 0
        buffer.truncate(to: 0)
        expected = 0
    }

    /// Returns `length` bytes at `offset`. The caller has checked that they lie before the limit. The memory is reused
    /// if the previous result has been released.
    func bytes(at offset: Int, count length: Int) throws -> ByteBuffer {
        let isContinuation = offset == expected
        expected = offset + length
        if offset < start || offset + length > start + buffer.count {
            readahead = isContinuation ? min(max(readahead * 4, 16 << 10), maximumReadahead) : 0
            try fill(from: offset, count: min(max(length, readahead), limit - offset))
        }
        return buffer[offset - start..<offset - start + length]
    }

    private func fill(from offset: Int, count wanted: Int) throws {
        guard let file else { return }
        buffer.truncate(to: 0)
        try file.read(count: wanted, at: offset, appendingTo: &buffer)
        start = offset
    }
}
