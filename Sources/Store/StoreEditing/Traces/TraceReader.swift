import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport
import ToolAdvice

/// A file of encoded transactions, one after the other, as a monitor writes it
/// (`mon_debug_dump_transactions`).
package struct TraceReader: ~Copyable {
    private let file: OpenFile
    private let size: Int
    private var offset = 0
    /// For a spool that is replayed: the offsets of the transactions that are left, oldest first.
    private var spooled: [Int]?

    /// Reads the transactions in the order of the file.
    package init(path: String) throws {
        let status = try FileStatus(of: path)
        guard status.isRegularFile else {
            throw ToolError(.inputOutput, "cannot read \(path): not a regular file")
        }
        file = try OpenFile(reading: path)
        size = status.size
    }

    /// Reads the transactions in the order in which they must be applied. For an ``UndoSpool``, that is backwards.
    package static func replaying(_ path: String, note: (String) -> Void) throws -> TraceReader {
        var reader = try TraceReader(path: path)
        let header = try UndoSpool.header()
        let hasHeader = try reader.file.readBuffer(min(reader.size, header.readableBytes), at: 0) == header
        // The spools of earlier versions have no header.
        if hasHeader || path.hasSuffix(".trace.part") {
            reader.spooled = try reader.spooledOffsets(from: hasHeader ? header.readableBytes : 0, note: note)
        }
        return reader
    }

    /// The next transaction, or nil after the last one.
    package mutating func next() throws -> StoreTransaction? {
        guard let start = spooled == nil ? offset : spooled?.popLast(), start < size else { return nil }
        let bytes = try encodedTransaction(at: start)
        offset = start + bytes.readableBytes
        return try CephDecoder.decode(
            StoreTransaction.self, from: bytes, named: "\(file.path), transaction at byte \(start)")
    }

    /// Verifies a spool, and returns the offsets of its complete transactions.
    private func spooledOffsets(from first: Int, note: (String) -> Void) throws -> [Int] {
        // A command that was killed while it wrote a reverting transaction had not applied that change yet. But if
        // the file ends with a checksum, then a length beyond its end is corrupt.
        let tail = min(size, TraceChecksum.trailerSize)
        let mayBeTorn = !TraceChecksum.isPresent(in: try file.readBuffer(tail, at: size - tail))
        var (offsets, start) = ([Int](), first)
        while start < size {
            if mayBeTorn, try length(at: start) > size - start {
                note(
                    "Ignoring the incomplete transaction at byte \(start), whose change was not applied")
                break
            }
            offsets.append(start)
            start += try encodedTransaction(at: start).readableBytes
        }
        return offsets
    }

    /// The size of a transaction with its envelope. The file may end earlier.
    private func length(at start: Int) throws -> Int {
        let envelope = try file.readBuffer(min(TraceChecksum.envelopeSize, size - start), at: start)
        let length = envelope.getInteger(at: TraceChecksum.lengthOffset, endianness: .little, as: UInt32.self)
        return TraceChecksum.envelopeSize + Int(length ?? 0)
    }

    private func encodedTransaction(at start: Int) throws -> ByteBuffer {
        let length = try length(at: start)
        guard length <= size - start else {
            throw ToolError(
                .corrupt, "\(file.path) is truncated: the transaction at byte \(start) needs \(length) bytes")
        }
        let bytes = try file.readBuffer(length, at: start)
        if TraceChecksum.isWrong(in: bytes) {
            throw ToolError(
                .corrupt,
                "\(file.path) is corrupt: the transaction at byte \(start) has a wrong checksum; "
                    + "restore its keys from a backup or from another monitor")
        }
        return bytes
    }
}
