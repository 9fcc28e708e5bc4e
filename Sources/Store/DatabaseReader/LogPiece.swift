/// A physical record of a log, as its header describes it. The payload may be incomplete.
struct LogPiece {
    static let headerSize = 7
    /// The size of a header that includes the log's number, as in recycled logs.
    static let numberedHeaderSize = 11

    enum Kind {
        case full, first, middle, last
        /// A RocksDB record that states how the following records are compressed.
        case compression
        /// A RocksDB record that states that keys end with timestamps.
        case timestamps
        /// A record that a reader may skip.
        case ignorable
    }

    let type: UInt8
    /// The kind of record; nil for an unknown type.
    let kind: Kind?
    /// The bytes from the header on. They may end before the payload does, or after it.
    private let start: ByteBuffer
    /// The size of the payload according to the header.
    let length: Int
    /// Whether the header includes the log's number.
    let isNumbered: Bool

    /// Reads a header of at least `headerSize` bytes. `isOfLog` is false for a MANIFEST, which has fewer
    /// types.
    /// - Parameters:
    ///   - type: a type to use instead of the stored one, which may be corrupt.
    ///   - length: a length to use instead of the stored one.
    init(_ start: ByteBuffer, isOfLog: Bool, type: UInt8? = nil, length: Int? = nil) {
        self.start = start
        self.length = length ?? Int(start[4]) | Int(start[5]) << 8
        let type = type ?? start[6]
        self.type = type
        isNumbered = isOfLog && [5, 6, 7, 8, 11, 131].contains(type)
        kind =
            switch type {
            case 1: .full
            case 2: .first
            case 3: .middle
            case 4: .last
            case 5 where isOfLog: .full
            case 6 where isOfLog: .first
            case 7 where isOfLog: .middle
            case 8 where isOfLog: .last
            case 9 where isOfLog: .compression
            case 10 where isOfLog, 11 where isOfLog: .timestamps
            case 128... where isOfLog: .ignorable
            default: nil
            }
    }

    /// Whether type and length are zero, as in block padding and preallocated space.
    var isZero: Bool { type == 0 && length == 0 }
    /// Whether the payload belongs to a write batch or a version edit.
    var isData: Bool {
        switch kind {
        case .full, .first, .middle, .last: true
        case .compression, .timestamps, .ignorable, nil: false
        }
    }
    var size: Int { payloadStart + length }
    private var payloadStart: Int { isNumbered ? Self.numberedHeaderSize : Self.headerSize }

    /// Whether the header carries the number of `log`. Only `available` bytes of the record may be read.
    func isOf(_ log: UInt64?, available: Int) -> Bool {
        guard let log, isNumbered, available >= Self.numberedHeaderSize else { return false }
        return start.span.fixed32(at: Self.headerSize) == UInt32(truncatingIfNeeded: log)
    }

    /// The payload of a piece that is complete.
    var payload: ByteBuffer { start[payloadStart..<size] }

    /// Whether the piece is complete and its checksum matches.
    func isIntact(available: Int) -> Bool {
        kind != nil && size <= available && problem(space: available, available: available) == nil
    }

    /// All available bytes after the header, regardless of the stored length.
    func rest(available: Int) -> ByteBuffer {
        start[min(payloadStart, available)..<available]
    }

    /// Explains why the piece is invalid; nil if it is valid, or merely truncated after `available` bytes.
    /// `space` is the space left in its block.
    func problem(space: Int, available: Int) -> String? {
        guard size <= space else { return "record of \(length) bytes extends past the end of its block" }
        guard size <= available else { return nil }
        let stored = Checksum.unmask(start.span.fixed32(at: 0))
        let computed = Checksum.crc32c(type, start.span.extracting(Self.headerSize..<size))
        guard stored != computed else { return nil }
        return "record checksum mismatch (stored \(hexadecimal(stored)), computed \(hexadecimal(computed)))"
    }
}
