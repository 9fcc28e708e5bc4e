import MonitorStore
import SystemSupport

/// Reads the frames of a snapshot. A corrupt frame does not hide the frames after it.
struct SnapshotFile {
    let label: SnapshotLabel
    /// The frames whose headers are intact.
    let parts: [Segment.Part]
    /// Why frames are missing from ``parts``, so that their keys are unknown; nil if none is.
    let loss: String?
    private let file: SegmentFile

    /// - Parameter keys: returns the keys for the snapshot's label.
    /// - Returns: nil for a file without an intact label.
    /// - Throws: ``StoreError`` for a snapshot that was never completed.
    init?(path: String, keys: (SnapshotLabel) -> ArchiveKeys) throws {
        let opened = try translated { try OpenFile(reading: path) }
        guard let (label, range) = try SnapshotLabel.read(from: opened) else { return nil }
        let file = SegmentFile(opened, keys(label))
        let skipped = try file.scanPastCorruption(in: range)
        let lost: SegmentFile.Corruption?
        if label.isFinal {
            let unexplained = SegmentFile.Corruption(path: path, offset: 0, reason: "frames are missing")
            lost = file.frames.count == label.frameCount ? nil : skipped.last ?? unexplained
        } else if let last = file.frames.last, last.header.versions.upperBound > 0 {
            lost = skipped.first { $0.offset < last.bodyOffset }
        } else {
            throw StoreError(
                .notAStore, "\(path) is not a complete backup of a monitor's store: its end is missing")
        }
        self.label = label
        self.file = file
        parts = file.frames.map { Segment.Part(file: file, frame: $0) }
        loss = lost?.description
        hasStrayBytes = !skipped.isEmpty || !label.isFinal
    }

    /// Whether some bytes are neither a label nor a frame, or the last label is missing.
    let hasStrayBytes: Bool

    /// Reads every frame, without decrypting it.
    /// - Returns: the reason for each part whose checksum does not match, by its index.
    func corruptParts() throws -> [Int: String] {
        var reasons: [Int: String] = [:]
        for (index, part) in parts.enumerated() {
            do {
                _ = try file.verifiedBody(of: part.frame)
            } catch let error as StoreError where error.kind == .corruption {
                reasons[index] = error.description
            }
        }
        return reasons
    }

    /// Whether a snapshot matches all its checksums. This needs no key.
    static func isIntact(_ path: String) -> Bool {
        guard let snapshot = try? SnapshotFile(path: path, keys: { _ in ArchiveKeys(path, nil) }) else {
            return false
        }
        return snapshot.loss == nil && !snapshot.hasStrayBytes && (try? snapshot.corruptParts()) == [:]
    }

    /// Decrypts, decompresses and decodes every record.
    func verify() throws {
        guard loss == nil, !hasStrayBytes else {
            throw StoreError(.corruption, loss ?? "\(file.path) has a corrupt label")
        }
        for part in parts {
            for record in try part.frame.records(in: file) {
                _ = try BackupFile.decode(record.bytes, named: "\(file.path), byte \(part.frame.bodyOffset)")
            }
        }
    }
}
