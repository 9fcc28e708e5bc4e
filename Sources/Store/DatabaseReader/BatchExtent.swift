/// The length of a write batch as derived from its own operations, for a record whose checksum is wrong or
/// cannot be computed.
///
/// Any client that can store a value can make it look like a log record. Bytes inside a batch are therefore
/// never taken for the next record.
struct BatchExtent {
    enum End: Equatable {
        /// All operations are present, and the batch has this many bytes.
        case complete(Int)
        /// The data ends inside an operation. The batch has at least `needs` bytes, and exactly that many if
        /// `isLast`.
        case cutOff(needs: Int, isLast: Bool)
        case unknown
    }

    private(set) var end: End
    /// The number of bytes up to the end of the last complete operation, and whether no operation is missing.
    private(set) var covered = 0
    private(set) var isComplete = false

    init(_ bytes: Span<UInt8>) {
        guard bytes.count >= WriteBatchReplay.headerSize else {
            end = .cutOff(needs: WriteBatchReplay.headerSize, isLast: false)
            return
        }
        let count = bytes.fixed32(at: 8)
        var reader = ByteReader(bytes, from: WriteBatchReplay.headerSize)
        end = .unknown
        var found: UInt32 = 0
        while found < count {
            guard let type = reader.byte() else {
                end = .cutOff(needs: bytes.count + 1, isLast: false)
                return
            }
            guard let operation = BatchOperation(type: type) else { return }
            if operation.entry != nil { found += 1 }
            if let early = Self.end(of: operation, &reader, size: bytes.count, isLast: found == count) {
                end = early
                return
            }
            covered = bytes.count - reader.remaining
        }
        isComplete = count > 0
        // The operation count excludes annotations, so one may still follow.
        let following = reader.byte().flatMap(BatchOperation.init)
        let isNote = following.map { $0.entry == nil } ?? false
        if isComplete, !isNote { end = .complete(covered) }
    }

    /// Skips an operation's bytes.
    /// - Returns: nil if the operation is complete; otherwise what is known about the batch's end.
    private static func end(
        of operation: BatchOperation, _ reader: inout ByteReader, size: Int, isLast: Bool
    ) -> End? {
        if operation.hasColumnFamily, reader.varint32() == nil { return endOfNumber(reader, size) }
        for isValue in [false, true] where isValue ? operation.hasValue : operation.hasKey {
            guard let length = reader.varint32() else { return endOfNumber(reader, size) }
            guard reader.skip(Int(length)) == nil else { continue }
            return .cutOff(
                needs: size - reader.remaining + Int(length),
                isLast: isLast && (isValue || !operation.hasValue))
        }
        return nil
    }

    private static func endOfNumber(_ reader: ByteReader, _ size: Int) -> End {
        reader.remaining == 0 ? .cutOff(needs: size + 1, isLast: false) : .unknown
    }

    /// Returns the extent with all sizes measured from `count` bytes into the batch.
    func dropping(_ count: Int) -> BatchExtent {
        var extent = self
        extent.covered = max(0, covered - count)
        extent.end =
            switch end {
            case .complete(let size): size < count ? .unknown : .complete(size - count)
            case .cutOff(let needs, let isLast): .cutOff(needs: needs - count, isLast: isLast)
            case .unknown: .unknown
            }
        return extent
    }
}
