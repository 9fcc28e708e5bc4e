import CephEncoding
import MonitorStore
import NIOCore
import SystemPackage
import SystemSupport

/// Reads the frames of a segment, of its tail, or of a snapshot.
final class SegmentFile {
    struct Frame {
        let header: FrameHeader
        /// The offset of the body in the file.
        let bodyOffset: Int
    }

    /// The point at which a file stops being readable.
    struct Corruption: CustomStringConvertible {
        let path: String
        let offset: Int
        let reason: String

        var description: String { "\(path), byte \(offset): \(reason)" }
    }

    let path: String
    /// The frames before ``corruption``, in file order.
    private(set) var frames: [Frame] = []
    /// The total size of ``frames``.
    private(set) var size = 0
    /// Nil if the file consists of complete frames only.
    private(set) var corruption: Corruption?
    private let file: OpenFile
    private let keys: ArchiveKeys

    /// - Parameter verifying: whether to verify the checksums of bodies too, which reads the entire file.
    /// - Returns: nil if there is no such file.
    static func open(_ path: String, _ keys: ArchiveKeys, verifying: Bool = true) throws -> SegmentFile? {
        let file: SegmentFile
        do throws(SystemError) {
            file = SegmentFile(try OpenFile(reading: path), keys)
        } catch {
            guard error.code == .noSuchFileOrDirectory else { throw StoreError(error) }
            return nil
        }
        try file.scan(verifying: verifying)
        return file
    }

    init(_ file: consuming OpenFile, _ keys: ArchiveKeys) {
        path = file.path
        self.file = file
        self.keys = keys
    }

    private func scan(verifying: Bool) throws {
        let total = try translated { try file.status().size }
        while size < total {
            do {
                let frame = try frame(at: size, total: total)
                if verifying { _ = try body(of: frame) }
                frames.append(frame)
                size = frame.bodyOffset + Int(frame.header.bodySize)
            } catch let error as BadFrame {
                corruption = Corruption(path: path, offset: size, reason: error.reason)
                return
            }
        }
    }

    /// Finds every frame with an intact header in a range of the file. Bodies are not verified.
    /// - Returns: the start of each run of bytes that belongs to no such frame.
    func scanPastCorruption(in range: Range<Int>) throws -> [Corruption] {
        var skipped: [Corruption] = []
        var offset = range.lowerBound
        var isSkipping = false
        while offset < range.upperBound {
            do {
                let frame = try frame(at: offset, total: range.upperBound)
                frames.append(frame)
                offset = frame.bodyOffset + Int(frame.header.bodySize)
                isSkipping = false
            } catch let error as BadFrame {
                if !isSkipping {
                    skipped.append(Corruption(path: path, offset: offset, reason: error.reason))
                }
                isSkipping = true
                offset = try nextMagic(in: (offset + 1)..<range.upperBound)
            }
        }
        return skipped
    }

    /// The offset of the first magic number of a frame in a range, or else the range's end.
    private func nextMagic(in range: Range<Int>) throws -> Int {
        let magic = Array(ByteBuffer(integer: FrameHeader.magic, endianness: .little).readableBytesView)
        let step = 64 << 10
        for start in stride(from: range.lowerBound, to: range.upperBound, by: step) {
            let block = try file.readBuffer(min(step + magic.count - 1, range.upperBound - start), at: start)
            if let found = Array(block.readableBytesView).firstRange(of: magic) {
                return start + found.lowerBound
            }
        }
        return range.upperBound
    }

    private struct BadFrame: Error {
        static let incomplete = BadFrame(reason: "the file ends in the middle of a frame")
        let reason: String
    }

    private func frame(at offset: Int, total: Int) throws -> Frame {
        let start = offset + FrameHeader.prefixSize
        guard start + FrameHeader.envelopeSize <= total else { throw BadFrame.incomplete }
        guard
            let size = FrameHeader.size(afterPrefix: try file.readBuffer(FrameHeader.prefixSize, at: offset)),
            FrameHeader.isConsistent(
                size: size, envelope: try file.readBuffer(FrameHeader.envelopeSize, at: start))
        else { throw BadFrame(reason: "invalid frame header") }
        guard size <= total - start else { throw BadFrame.incomplete }
        guard
            let header = try FrameHeader.decode(
                file.readBuffer(size, at: start), named: "\(path), byte \(offset)")
        else {
            throw BadFrame(reason: "checksum mismatch in a frame header")
        }
        guard header.bodySize <= total - start - size else { throw BadFrame.incomplete }
        return Frame(header: header, bodyOffset: start + size)
    }

    private func body(of frame: Frame) throws -> ByteBuffer {
        let body = try file.readBuffer(Int(frame.header.bodySize), at: frame.bodyOffset)
        guard CRC32C.checksum(body, seed: 0) == frame.header.bodyChecksum else {
            throw BadFrame(reason: "checksum mismatch in a frame body")
        }
        return body
    }

    func verifiedBody(of frame: Frame) throws -> ByteBuffer {
        do {
            return try body(of: frame)
        } catch let error as BadFrame {
            throw StoreError(.corruption, "\(path), byte \(frame.bodyOffset): \(error.reason)")
        }
    }

    /// The concatenated records of a frame, decrypted and decompressed.
    func content(of frame: Frame, reusing spare: consuming ByteBuffer = ByteBuffer()) throws -> ByteBuffer {
        try Zstandard.expand(
            keys.open(verifiedBody(of: frame), frame.header.key),
            size: Int(clamping: frame.header.contentSize), reusing: spare)
    }

    func entries(of frame: Frame) throws -> [RecordIndexEntry] { try frame.header.readIndex(keys) }

    /// Whether this process can decrypt a frame.
    func canRead(_ frame: Frame) -> Bool { keys.canOpen(frame.header.key) }

    /// The bytes of a frame as they are stored.
    func bytes(of frame: Frame) throws -> ByteBuffer {
        var bytes = frame.header.encoded()
        var body = try verifiedBody(of: frame)
        bytes.writeBuffer(&body)
        return bytes
    }
}

extension SegmentFile.Frame {
    /// The records with their index entries.
    func records(in file: SegmentFile) throws -> [ArchivedRecord] {
        var content = try file.content(of: self)
        return try file.entries(of: self).map { entry in
            guard let bytes = content.readSlice(length: Int(entry.size)) else {
                throw StoreError(
                    .corruption, "\(file.path), byte \(bodyOffset): the frame is shorter than its index")
            }
            return ArchivedRecord(entry: entry, bytes: bytes)
        }
    }
}
