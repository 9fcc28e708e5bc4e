import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// Describes a snapshot, which is a backup of version 2: a label, the frames of a full copy, and a second label.
///
/// Labels are never encrypted, so that a host without the decryption key can thin out snapshots. Both have the encrypted
/// key, so that no single fault costs the whole file. Each is a skippable Zstandard frame: the magic number, the length,
/// the fields, their CRC-32C, and the label's total size, by which the second label is found from the end of the file.
package struct SnapshotLabel: Equatable, Sendable {
    /// When the copy began. In the second label, when it ended.
    package var time: UTime
    /// Orders the snapshots of one file, whatever the clock has done.
    var number: UInt64
    /// The encrypted key of the frames; empty if they are not encrypted.
    var sealedKey: ByteBuffer

    // The other fields are known only at the end, and are empty in the first label.

    package var fsid = ""
    /// The last Paxos version.
    package var version: UInt64 = 0
    var frameCount: UInt64 = 0
    /// The number of the first snapshot since the cluster's last recovery or offline edit.
    var history: UInt64 = 0
    var marks: [VersionChecksums.Mark] = []
    /// See ``VersionChecksums/edit``.
    var edit: UInt32 = 0

    package var isEncrypted: Bool { sealedKey.readableBytes > 0 }
    /// Whether this is the label at the end of a snapshot.
    package var isFinal: Bool { frameCount > 0 }

    /// Whether this snapshot has fewer commits, and nothing that is newer. After a recovery or a rebuild, the Paxos version may be
    /// lower too, but the monmap or the osdmap soon has a higher epoch.
    func isBehind(_ other: SnapshotLabel) -> Bool {
        version < other.version
            && marks.allSatisfy { own in
                other.marks.contains { $0.service == own.service && $0.version >= own.version }
            }
    }
}

extension SnapshotLabel {
    private static let magic = BackupFile.snapshotMagic
    /// The size of the magic number and the length, and also of the checksum and the total size.
    private static let marginSize = 8
    /// A larger label is corrupt. The key for thousands of recipients would fit.
    private static let largest = 4 << 20

    func framed() -> ByteBuffer {
        let content = CephEncoder.encode(self)
        var bytes = ByteBuffer()
        bytes.writeInteger(Self.magic, endianness: .little)
        bytes.writeInteger(UInt32(clamping: content.readableBytes + Self.marginSize), endianness: .little)
        bytes.writeImmutableBuffer(content)
        bytes.writeInteger(CRC32C.checksum(content, seed: Self.magic), endianness: .little)
        bytes.writeInteger(UInt32(clamping: bytes.readableBytes + 4), endianness: .little)
        return bytes
    }

    /// Reads the labels of a file.
    /// - Returns: the last intact label, and the part of the file that is not an intact label; nil if neither is intact.
    static func read(from file: borrowing OpenFile) throws -> (label: SnapshotLabel, frames: Range<Int>)? {
        let total = try translated { try file.status().size }
        guard total > 2 * marginSize else { return nil }
        let firstSize = try integer(in: file, at: 4) + marginSize
        let lastSize = try integer(in: file, at: total - 4)
        let first = firstSize <= total ? try decode(file, 0..<firstSize) : nil
        let start = first == nil ? 0 : firstSize
        if lastSize <= total - start, let last = try decode(file, (total - lastSize)..<total) {
            return (last, start..<(total - lastSize))
        }
        return first.map { ($0, start..<total) }
    }

    private static func integer(in file: borrowing OpenFile, at offset: Int) throws -> Int {
        Int(try file.readBuffer(4, at: offset).getInteger(at: 0, endianness: .little, as: UInt32.self) ?? 0)
    }

    private static func decode(_ file: borrowing OpenFile, _ range: Range<Int>) throws -> SnapshotLabel? {
        guard range.count > 2 * marginSize, range.count <= largest else { return nil }
        let content = try file.readBuffer(range.count - 2 * marginSize, at: range.lowerBound + marginSize)
        guard try integer(in: file, at: range.lowerBound) == magic,
            try integer(in: file, at: range.lowerBound + 4) == range.count - marginSize,
            try integer(in: file, at: range.upperBound - 4) == range.count,
            try integer(in: file, at: range.upperBound - marginSize) == CRC32C.checksum(content, seed: magic)
        else { return nil }
        return try CephDecoder.decode(SnapshotLabel.self, from: content, named: "the label of \(file.path)")
    }
}

extension SnapshotLabel: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2, named: "snapshot") { _, body in
            SnapshotLabel(
                time: try body.decode("time"), number: try body.decode("number"),
                sealedKey: try body.decode("key"), fsid: try body.decode("fsid"),
                version: try body.decode("version"), frameCount: try body.decode("frames"),
                history: try body.decode("history"), marks: try body.decode("marks"),
                edit: try body.decode("edit"))
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(2, compatible: 2) { body in
            body.encode(time)
            body.integer(number)
            body.encode(sealedKey)
            body.encode(fsid)
            body.integer(version)
            body.integer(frameCount)
            body.integer(history)
            body.encode(marks)
            body.integer(edit)
        }
    }
}
