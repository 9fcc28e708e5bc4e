import CephEncoding
import MonitorStore
import NIOCore

/// Identifies a commit in an archive.
package struct ArchiveMark: Equatable, Sendable {
    package var version: UInt64
    package var time: UTime
    /// The checksum of the Paxos value.
    package var checksum: UInt32
}

/// A full copy of the store, and the commits after it.
package final class Segment {
    struct Part {
        let file: SegmentFile
        let frame: SegmentFile.Frame
        var header: FrameHeader { frame.header }
        var entries: [RecordIndexEntry] { get throws { try file.entries(of: frame) } }
    }

    package let name: SegmentName
    /// The frames of the copy, followed by the frames of commits.
    var parts: [Part] { contents.parts }
    let contents: PartContents
    /// The state of the full copy.
    package let first: ArchiveMark
    package let last: ArchiveMark
    /// Why commits after ``last`` may be missing; nil if both files are intact.
    let loss: String?

    /// Opens the longest run of consecutive commits that follows the copy.
    /// - Parameter verifying: false reads frame headers only, which is enough to find a time.
    /// - Throws: ``StoreError`` of kind `corruption` if the copy is incomplete.
    init(_ name: SegmentName, _ keys: ArchiveKeys, verifying: Bool = true) throws {
        self.name = name
        // The tail is opened first, so that commits that a writer moves to the segment meanwhile are seen at least once.
        let tail = try SegmentFile.open(name.tailPath, keys, verifying: verifying)
        guard let segment = try SegmentFile.open(name.path, keys, verifying: verifying) else {
            throw StoreError(tail == nil ? .inputOutput : .corruption, "\(name.path) is missing")
        }
        var parts = segment.frames.map { Part(file: segment, frame: $0) }
        guard let copy = parts.last(where: { $0.header.kind == .copy }), copy.header.versions.upperBound > 0
        else {
            throw StoreError(
                .corruption, segment.corruption?.description ?? "\(name.path) ends within its full copy")
        }
        var loss = segment.corruption?.description
        if let tail {
            let (frames, gap) = tail.frames(after: (parts.last ?? copy).header.versions.upperBound)
            parts += frames.map { Part(file: tail, frame: $0) }
            // A write to the segment that was interrupted loses nothing: the tail still has its commits.
            loss = frames.isEmpty ? loss ?? gap : gap
        }
        self.loss = loss
        contents = PartContents(parts)
        first = ArchiveMark(of: copy.header)
        last = ArchiveMark(of: (parts.last ?? copy).header)
    }

    /// Whether this process can decrypt every frame.
    var isReadable: Bool { parts.allSatisfy { $0.file.canRead($0.frame) } }

    /// Calls `body` with the index entry of each commit after the copy, in order.
    func forEachCommit(_ body: (RecordIndexEntry) throws -> Void) throws {
        var last: UInt64 = 0
        for part in parts where part.header.kind != .copy {
            for entry in try part.entries where entry.version > last {
                try body(entry)
                last = entry.version
            }
        }
    }
}

extension SegmentFile {
    /// The frames of a tail that continue from a Paxos version without a gap, and why any others are unusable.
    func frames(after version: UInt64) -> (frames: [Frame], loss: String?) {
        var usable: [Frame] = []
        var last = version
        for frame in frames where frame.header.versions.upperBound > version {
            let first = frame.header.versions.lowerBound
            guard first == last &+ 1 else {
                return (
                    usable,
                    "\(path) continues at Paxos version \(first), but the commits before it end at \(last)"
                )
            }
            usable.append(frame)
            last = frame.header.versions.upperBound
        }
        return (usable, corruption?.description)
    }
}

extension ArchiveMark {
    /// - Parameter commit: a transaction that begins with its Paxos value.
    package init(_ commit: StoreTransaction, version: UInt64, time: UTime) {
        self.init(of: RecordIndexEntry(version: version, time: time, size: 0, commit))
    }

    init(of entry: RecordIndexEntry) {
        self.init(version: entry.version, time: entry.time, checksum: entry.checksum)
    }

    init(of header: FrameHeader) {
        self.init(
            version: header.versions.upperBound, time: header.times.upperBound, checksum: header.lastChecksum)
    }
}
