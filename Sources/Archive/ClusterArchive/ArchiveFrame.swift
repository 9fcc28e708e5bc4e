import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// A frame of an archive's file: a head that tells what it has, and the records, compressed.
///
/// The head is a skippable frame of Zstandard. So `zstd -d` makes a backup of a segment, which every version of the tools
/// reads.
struct FrameHead: Equatable {
    /// What the records of a frame are.
    enum Kind: UInt8 {
        /// Parts of a whole copy.
        case copy = 0
        /// Commits, each a record.
        case commits = 1
        /// What several commits together came to.
        case sums = 2
        /// What happened, as text.
        case events = 3
    }

    var kind: Kind
    /// The first and the last Paxos version of the records; 0 for parts of a copy.
    var versions: ClosedRange<UInt64>
    var times: ClosedRange<UTime>
    /// Checksum of the last version's value, by which a cluster that went another way is known.
    var lastChecksum: UInt32
    /// Bytes of all records.
    var contentSize: UInt64
    /// Bytes after the head.
    var bodySize: UInt64
    var bodyChecksum: UInt32
    /// The number of the key that body and notes are sealed with; 0 where they are not.
    var key: UInt32
    /// ``RecordNote``s, compressed.
    var notes: ByteBuffer
    var notesSize: UInt64

    /// Of a skippable frame (RFC 8878), with a last digit of our own.
    static let magic: UInt32 = 0x184d_2a5b
    /// Magic number and length.
    static let prefixSize = 8
    /// A head of more is damaged: it has no values.
    static let largest = 1 << 28

    /// The size at which a writer starts a new frame. Readers and writers hold whole frames, so this bounds their memory.
    static let contentLimit = 32 << 20
    /// The length of the versioned envelope at the start of a head.
    static let envelopeSize = 6

    /// Whether the length in a prefix matches the length in the envelope that follows it.
    static func isConsistent(size: Int, envelope: ByteBuffer) -> Bool {
        envelope.getInteger(at: envelope.readerIndex + 2, endianness: .little, as: UInt32.self)
            .map { Int($0) + envelopeSize + 4 == size } ?? true
    }

    /// The head with its prefix and checksum.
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

    /// How many bytes follow a prefix; nil for anything else than the prefix of a head.
    static func size(afterPrefix prefix: ByteBuffer) -> Int? {
        guard prefix.getInteger(at: prefix.readerIndex, endianness: .little, as: UInt32.self) == magic,
            let size = prefix.getInteger(at: prefix.readerIndex + 4, endianness: .little, as: UInt32.self),
            size > 4, size <= largest
        else { return nil }
        return Int(size)
    }

    /// - Parameter bytes: what follows the prefix.
    /// - Returns: nil where the checksum is wrong.
    static func decode(_ bytes: ByteBuffer, named name: String) throws -> FrameHead? {
        let end = bytes.readerIndex + bytes.readableBytes - 4
        guard bytes.readableBytes > 4,
            let content = bytes.getSlice(at: bytes.readerIndex, length: bytes.readableBytes - 4),
            bytes.getInteger(at: end, endianness: .little, as: UInt32.self)
                == CRC32C.checksum(content, seed: magic)
        else { return nil }
        return try CephDecoder.decode(FrameHead.self, from: content, named: name)
    }

    func readNotes(_ keys: ArchiveKeys) throws -> [RecordNote] {
        let bytes = try Zstandard.expand(keys.open(notes, key), size: Int(clamping: notesSize))
        let records = try CephDecoder.decode([RecordNote].self, from: bytes, named: "notes")
        guard records.reduce(0, { $0 + UInt64($1.size) }) == contentSize else {
            throw StoreError(.corruption, "the index of a frame does not match its records")
        }
        return records
    }
}

extension FrameHead: CephCodable {
    init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "frame") { _, body in
            let code = try body.decode("kind", as: UInt8.self)
            guard let kind = Kind(rawValue: code) else {
                throw body.failure("a frame of kind \(code), which a newer monctl has written")
            }
            let versions = try body.range("versions", of: UInt64.self)
            let times = try body.range("times", of: UTime.self)
            return FrameHead(
                kind: kind, versions: versions, times: times, lastChecksum: try body.decode("lastChecksum"),
                contentSize: try body.decode("contentSize"), bodySize: try body.decode("bodySize"),
                bodyChecksum: try body.decode("bodyChecksum"), key: try body.decode("key"),
                notes: try body.decode("notes"),
                notesSize: try body.decode("notesSize"))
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
            body.encode(notes)
            body.integer(notesSize)
        }
    }
}

extension CephDecoder {
    fileprivate mutating func range<T: CephDecodable & Comparable>(
        _ name: StaticString, of type: T.Type
    ) throws -> ClosedRange<T> {
        let (first, last) = (try decode(name, as: type), try decode(name, as: type))
        guard first <= last else { throw failure("\(name) that end before they begin") }
        return first...last
    }
}

/// A frame on its way into a file.
struct NewFrame {
    let head: FrameHead
    /// Head and body.
    let bytes: ByteBuffer

    /// - Parameters:
    ///   - records: at least one, in order.
    ///   - level: of the compression.
    ///   - key: the number of the key to seal it with.
    init(
        _ kind: FrameHead.Kind, _ records: [ArchivedRecord], level: Int32, _ keys: ArchiveKeys, _ key: UInt32
    ) throws {
        var content = ByteBuffer()
        content.reserveCapacity(records.reduce(0) { $0 + $1.bytes.readableBytes })
        for record in records { content.writeImmutableBuffer(record.bytes) }
        try self.init(kind, content, notes: records.map(\.note), level: level, keys, key)
    }

    init(
        _ kind: FrameHead.Kind, _ content: ByteBuffer, notes: [RecordNote] = [], level: Int32,
        _ keys: ArchiveKeys, _ key: UInt32
    ) throws {
        let encodedNotes = CephEncoder.encode(notes)
        let body = try keys.seal(Zstandard.compress(content, level: level), key)
        let versions = notes.map(\.version)
        let times = notes.map(\.time)
        head = FrameHead(
            kind: kind, versions: (versions.min() ?? 0)...(versions.max() ?? 0),
            times: (times.min() ?? .zero)...(times.max() ?? .zero),
            lastChecksum: notes.last?.checksum ?? 0, contentSize: UInt64(content.readableBytes),
            bodySize: UInt64(body.readableBytes), bodyChecksum: CRC32C.checksum(body, seed: 0), key: key,
            notes: try keys.seal(Zstandard.compress(encodedNotes, level: level), key),
            notesSize: UInt64(encodedNotes.readableBytes))
        var bytes = head.encoded()
        bytes.writeImmutableBuffer(body)
        self.bytes = bytes
    }
}
