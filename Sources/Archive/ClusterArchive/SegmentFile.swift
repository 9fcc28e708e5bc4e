import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

#if canImport(Glibc)
    import Glibc
#endif

/// Reads the frames of a segment, or of its tail.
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
    private let file: Int32
    private let keys: ArchiveKeys

    /// - Parameter verifying: whether to verify the checksums of bodies too, which reads the entire file.
    /// - Returns: nil if there is no such file.
    static func open(_ path: String, _ keys: ArchiveKeys, verifying: Bool = true) throws -> SegmentFile? {
        let descriptor = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        if descriptor < 0, errno == ENOENT { return nil }
        guard descriptor >= 0 else { throw ArchiveError.system(path) }
        let file = SegmentFile(path, descriptor, keys)
        try file.scan(verifying: verifying)
        return file
    }

    private init(_ path: String, _ file: Int32, _ keys: ArchiveKeys) {
        (self.path, self.file, self.keys) = (path, file, keys)
    }

    deinit { close(file) }

    private func scan(verifying: Bool) throws {
        var status = stat()
        guard fstat(file, &status) == 0 else { throw ArchiveError.system(path) }
        let total = Int(status.st_size)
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

    private struct BadFrame: Error {
        static let incomplete = BadFrame(reason: "the file ends in the middle of a frame")
        let reason: String
    }

    private func frame(at offset: Int, total: Int) throws -> Frame {
        let start = offset + FrameHeader.prefixSize
        guard start + FrameHeader.envelopeSize <= total else { throw BadFrame.incomplete }
        guard let size = FrameHeader.size(afterPrefix: try read(FrameHeader.prefixSize, at: offset)),
            FrameHeader.isConsistent(size: size, envelope: try read(FrameHeader.envelopeSize, at: start))
        else { throw BadFrame(reason: "invalid frame header") }
        guard size <= total - start else { throw BadFrame.incomplete }
        guard let header = try FrameHeader.decode(read(size, at: start), named: "\(path), byte \(offset)")
        else {
            throw BadFrame(reason: "checksum mismatch in a frame header")
        }
        guard header.bodySize <= total - start - size else { throw BadFrame.incomplete }
        return Frame(header: header, bodyOffset: start + size)
    }

    private func body(of frame: Frame) throws -> ByteBuffer {
        let body = try read(Int(frame.header.bodySize), at: frame.bodyOffset)
        guard CRC32C.checksum(body, seed: 0) == frame.header.bodyChecksum else {
            throw BadFrame(reason: "checksum mismatch in a frame body")
        }
        return body
    }

    private func verifiedBody(of frame: Frame) throws -> ByteBuffer {
        do {
            return try body(of: frame)
        } catch let error as BadFrame {
            throw StoreError(.corruption, "\(path), byte \(frame.bodyOffset): \(error.reason)")
        }
    }

    /// The concatenated records of a frame, decrypted and decompressed.
    func content(of frame: Frame) throws -> ByteBuffer {
        try Zstandard.expand(
            keys.open(verifiedBody(of: frame), frame.header.key),
            size: Int(clamping: frame.header.contentSize))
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

    private func read(_ count: Int, at offset: Int) throws -> ByteBuffer {
        var buffer = ByteBuffer()
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { space in
            var done = 0
            while done < count {
                let got = pread(file, space.baseAddress.map { $0 + done }, count - done, off_t(offset + done))
                if got < 0, errno == EINTR { continue }
                guard got > 0 else { break }
                done += got
            }
            return done
        }
        guard buffer.readableBytes == count else {
            throw StoreError(.inputOutput, "cannot read \(path) at byte \(offset)")
        }
        return buffer
    }
}

enum ArchiveError {
    /// An I/O error with the path and the text of `errno`.
    static func system(_ path: String, _ code: Int32 = errno) -> StoreError {
        StoreError(.inputOutput, "\(path): \(String(cString: strerror(code)))")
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
