/// The last bytes of a table.
struct TableFooter {
    private static let sizeOfLevelDB = 48
    private static let magicOfLevelDB: UInt64 = 0xdb47_7524_8b80_fb57
    private static let sizeOfRocksDB = 53
    private static let magicOfRocksDB: UInt64 = 0x88e2_41b7_85f4_cff7
    private static let newestFormat: UInt32 = 7
    /// Takes the place of the older formats' block handles, and is not a valid handle itself.
    private static let extendedMagic: UInt32 = 0x007a_003e

    let start: Int
    /// The table format version: 0 for LevelDB and for early RocksDB.
    let format: UInt32
    let checksum: BlockChecksum
    let metaindex: BlockHandle
    /// The index block; nil since format 6, which lists it in the metaindex.
    let index: BlockHandle?

    init(_ file: ReadOnlyFile, size: Int) throws {
        func failure(_ kind: DatabaseReaderError.Kind, _ start: Int?, _ reason: String) -> DatabaseReaderError
        {
            DatabaseReaderError(kind, file: file.displayName, offset: start, reason: reason)
        }
        guard size >= Self.sizeOfLevelDB else {
            throw failure(.corruption, nil, "table of \(size) bytes, shorter than a footer")
        }
        let count = min(size, Self.sizeOfRocksDB)
        let buffer = try file.read(count: count, at: size - count)
        let bytes = buffer.span
        let magic = bytes.fixed64(at: count - 8)
        let fields: Int
        if magic == Self.magicOfLevelDB {
            start = size - Self.sizeOfLevelDB
            format = 0
            checksum = .ofLevelDB
            fields = count - Self.sizeOfLevelDB
        } else if magic == Self.magicOfRocksDB, count == Self.sizeOfRocksDB {
            start = size - count
            format = bytes.fixed32(at: count - 12)
            fields = 1
            // Older footers have no checksum, so only this number tells a newer format from a flipped bit.
            guard format < 6 || bytes.fixed32(at: fields) == Self.extendedMagic else {
                throw failure(
                    .corruption, start, "footer of format \(format) without its second magic number")
            }
            guard format <= Self.newestFormat else {
                throw failure(
                    .unsupported, start,
                    "table of format \(format), but the newest supported format is \(Self.newestFormat)")
            }
            guard let kind = BlockChecksum.Kind(rawValue: bytes[0]) else {
                throw failure(
                    format < 6 ? .corruption : .unsupported, start,
                    "table with checksums of unknown kind \(bytes[0])")
            }
            if format >= 6 {
                checksum = BlockChecksum(kind: kind, context: bytes.fixed32(at: fields + 8))
                let metaindexSize = Int(bytes.fixed32(at: fields + 12))
                let stored = bytes.fixed32(at: fields + 4)
                // The checksum field counts as zeros when the footer's checksum is computed.
                let covered = try buffer.zeroing(5..<9, for: file.displayName)
                guard
                    kind == .none || checksum.compute(covered.span, at: start) == stored
                else {
                    throw failure(.corruption, start, "footer checksum mismatch")
                }
                // RocksDB reserves these bytes for features that a reader must understand.
                guard bytes.fixed64(at: fields + 32) == 0 else {
                    throw failure(.unsupported, start, "table with a feature of a newer RocksDB")
                }
                guard
                    let metaindex = BlockHandle(
                        offset: start - BlockHandle.trailerSize - metaindexSize, size: metaindexSize,
                        limit: start)
                else { throw failure(.corruption, start, "footer with a metaindex outside of the table") }
                self.metaindex = metaindex
                index = nil
                return
            }
            checksum = BlockChecksum(kind: kind, context: 0)
        } else {
            throw failure(.corruption, size - Self.sizeOfLevelDB, "not a table: bad magic number")
        }
        var reader = ByteReader(bytes.extracting(fields..<fields + 40))
        guard let metaindex = BlockHandle(&reader, limit: start),
            let index = BlockHandle(&reader, limit: start)
        else { throw failure(.corruption, start, "footer with block handles outside of the table") }
        self.metaindex = metaindex
        self.index = index
    }
}
