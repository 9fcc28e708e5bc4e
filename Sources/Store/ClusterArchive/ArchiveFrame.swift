import CephEncoding
import MonitorStore
import NIOCore

/// The header of a frame. An archive's files consist of frames, each with a header and compressed records.
///
/// The header is a skippable Zstandard frame. `zstd -d` therefore turns a segment into a backup, which every
/// version of the tools can read.
struct FrameHeader: Equatable {
    /// The type of a frame's records.
    enum Kind: UInt8 {
        /// Chunks of a full copy.
        case copy = 0
        /// Commits, one per record.
        case commits = 1
        /// Merged commits, which have the net effect of up to an hour.
        case merged = 2
        /// History events as lines of text.
        case events = 3
    }

    var kind: Kind
    /// The first and the last Paxos version of the records; 0 for parts of a copy.
    var versions: ClosedRange<UInt64>
    var times: ClosedRange<UTime>
    /// The checksum of the last Paxos value. It reveals a cluster whose history has diverged.
    var lastChecksum: UInt32
    /// The uncompressed size of the records.
    var contentSize: UInt64
    /// The size of the body, which follows the header.
    var bodySize: UInt64
    var bodyChecksum: UInt32
    /// The number of the key that encrypts the body and the index; 0 if they are not encrypted.
    var key: UInt32
    /// The compressed index: a ``RecordIndexEntry`` for each record.
    var entries: ByteBuffer
    var indexSize: UInt64

    /// One of the 16 magic numbers that RFC 8878 reserves for skippable frames.
    static let magic: UInt32 = 0x184d_2a5b
    /// The size of the magic number and the length field.
    static let prefixSize = 8
    /// A larger header is corrupt, because the index contains no values.
    static let largest = 1 << 28

    /// The size at which a writer starts a new frame. Readers and writers hold entire frames in memory, so
    /// this bounds their memory use.
    static let contentLimit = 16 << 20
    /// The length of the versioned envelope at the start of a header.
    static let envelopeSize = 6

    /// Whether the length in a prefix matches the length in the envelope that follows it.
    static func isConsistent(size: Int, envelope: ByteBuffer) -> Bool {
        envelope.getInteger(at: envelope.readerIndex + 2, endianness: .little, as: UInt32.self)
            .map { Int($0) + envelopeSize + 4 == size } ?? true
    }

    /// The header with its prefix and checksum.
    func encoded() -> ByteBuffer {
        var encoder = CephEncoder()
        encoder.encode(self)
        let content = encoder.buffer
        var bytes = ByteBuffer()
        bytes.writeInteger(Self.magic, endianness: .little)
        bytes.writeInteger(UInt32(content.readableBytes + 4), endianness: .little)
        bytes.writeImmutableBuffer(content)
        bytes.writeInteger(CRC32C.checksum(content, seed: Self.magic), endianness: .little)
        return bytes
    }

    /// The number of header bytes after a prefix; nil if the prefix is invalid.
    static func size(afterPrefix prefix: ByteBuffer) -> Int? {
        guard prefix.getInteger(at: prefix.readerIndex, endianness: .little, as: UInt32.self) == magic,
            let size = prefix.getInteger(at: prefix.readerIndex + 4, endianness: .little, as: UInt32.self),
            size > 4, size <= largest
        else { return nil }
        return Int(size)
    }

    /// - Parameter bytes: the header after its prefix.
    /// - Returns: nil if the checksum does not match.
    static func decode(_ bytes: ByteBuffer, named name: String) throws -> FrameHeader? {
        let end = bytes.readerIndex + bytes.readableBytes - 4
        guard bytes.readableBytes > 4,
            let content = bytes.getSlice(at: bytes.readerIndex, length: bytes.readableBytes - 4),
            bytes.getInteger(at: end, endianness: .little, as: UInt32.self)
                == CRC32C.checksum(content, seed: magic)
        else { return nil }
        return try CephDecoder.decode(FrameHeader.self, from: content, named: name)
    }

    func readIndex(_ keys: ArchiveKeys) throws -> [RecordIndexEntry] {
        let bytes = try Zstandard.expand(keys.open(entries, key), size: Int(clamping: indexSize))
        let records = try CephDecoder.decode([RecordIndexEntry].self, from: bytes, named: "index")
        guard records.reduce(0, { $0 + UInt64($1.size) }) == contentSize else {
            throw StoreError(.corruption, "the index of a frame does not match its records")
        }
        return records
    }
}

extension FrameHeader: CephCodable {
    init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "frame") { _, body in
            let code = try body.decode("kind", as: UInt8.self)
            guard let kind = Kind(rawValue: code) else {
                throw body.failure("unknown frame kind \(code); a newer monctl wrote this archive")
            }
            let versions = try body.range("versions", of: UInt64.self)
            let times = try body.range("times", of: UTime.self)
            return FrameHeader(
                kind: kind, versions: versions, times: times, lastChecksum: try body.decode("lastChecksum"),
                contentSize: try body.decode("contentSize"), bodySize: try body.decode("bodySize"),
                bodyChecksum: try body.decode("bodyChecksum"), key: try body.decode("key"),
                entries: try body.decode("index"),
                indexSize: try body.decode("indexSize"))
        }
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.integer(kind.rawValue)
            body.integer(versions.lowerBound)
            body.integer(versions.upperBound)
            body.encode(times.lowerBound)
            body.encode(times.upperBound)
            body.integer(lastChecksum)
            body.integer(contentSize)
            body.integer(bodySize)
            body.integer(bodyChecksum)
            body.integer(key)
            body.encode(entries)
            body.integer(indexSize)
        }
    }
}

extension CephDecoder {
    fileprivate mutating func range<T: CephDecodable & Comparable>(
        _ name: StaticString, of type: T.Type
    ) throws -> ClosedRange<T> {
        let (first, last) = (try decode(name, as: type), try decode(name, as: type))
        guard first <= last else { throw failure("the range of \(name) ends before it begins") }
        return first...last
    }
}

/// An encoded frame that is ready to be written.
struct NewFrame {
    let header: FrameHeader
    /// The header and the body.
    let bytes: ByteBuffer

    /// - Parameters:
    ///   - records: at least one, in order.
    ///   - level: the Zstandard compression level.
    ///   - key: the number of the encryption key; 0 for none.
    init(
        _ kind: FrameHeader.Kind, _ records: [ArchivedRecord], level: Int32, _ keys: ArchiveKeys,
        _ key: UInt32
    ) throws {
        var content = ByteBuffer()
        content.reserveCapacity(records.reduce(0) { $0 + $1.bytes.readableBytes })
        for record in records { content.writeImmutableBuffer(record.bytes) }
        try self.init(kind, content, entries: records.map(\.entry), level: level, keys, key)
    }

    init(
        _ kind: FrameHeader.Kind, _ content: ByteBuffer, entries: [RecordIndexEntry] = [], level: Int32,
        _ keys: ArchiveKeys, _ key: UInt32
    ) throws {
        let encodedIndex = CephEncoder.encode(entries)
        let body = try keys.seal(Zstandard.compress(content, level: level), key)
        let versions = entries.map(\.version)
        let times = entries.map(\.time)
        header = FrameHeader(
            kind: kind, versions: (versions.min() ?? 0)...(versions.max() ?? 0),
            times: (times.min() ?? .zero)...(times.max() ?? .zero),
            lastChecksum: entries.last?.checksum ?? 0, contentSize: UInt64(content.readableBytes),
            bodySize: UInt64(body.readableBytes), bodyChecksum: CRC32C.checksum(body, seed: 0), key: key,
            entries: try keys.seal(Zstandard.compress(encodedIndex, level: level), key),
            indexSize: UInt64(encodedIndex.readableBytes))
        var bytes = header.encoded()
        bytes.writeImmutableBuffer(body)
        self.bytes = bytes
    }
}
