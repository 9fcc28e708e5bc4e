import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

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

    private init(_ file: consuming OpenFile, _ keys: ArchiveKeys) {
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
