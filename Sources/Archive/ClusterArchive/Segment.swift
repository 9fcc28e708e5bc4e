import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// A commit by which an archive knows where it is.
package struct ArchiveMark: Equatable, Sendable {
    package var version: UInt64
    package var time: UTime
    /// Of the version's Paxos value.
    package var checksum: UInt32
}

/// A copy of the whole store, and the commits after it.
package final class Segment {
    struct Part {
        let file: SegmentFile
        let frame: SegmentFile.Frame
        var head: FrameHead { frame.head }
        var notes: [RecordNote] { get throws { try file.notes(of: frame) } }
    }

    package let name: SegmentName
    /// The parts of the copy, and then commits, in order.
    var parts: [Part] { contents.parts }
    let contents: PartContents
    /// The copy.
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
        guard let copy = parts.last(where: { $0.head.kind == .copy }), copy.head.versions.upperBound > 0
        else {
            throw StoreError(
                .corruption, segment.damage?.description ?? "\(name.path) ends within its full copy")
        }
        var loss = segment.damage?.description
        if let tail {
            let (frames, gap) = tail.frames(after: (parts.last ?? copy).head.versions.upperBound)
            parts += frames.map { Part(file: tail, frame: $0) }
            // A write to the segment that was interrupted loses nothing: the tail still has its commits.
            loss = frames.isEmpty ? loss ?? gap : gap
        }
        self.loss = loss
        contents = PartContents(parts)
        first = ArchiveMark(of: copy.head)
        last = ArchiveMark(of: (parts.last ?? copy).head)
    }

    /// Whether this process has all its keys.
    var isReadable: Bool { parts.allSatisfy { $0.file.canRead($0.frame) } }

    /// When each version was committed.
    func notes(_ body: (RecordNote) throws -> Void) throws {
        var last: UInt64 = 0
        for part in parts where part.head.kind != .copy {
            for note in try part.notes where note.version > last {
                try body(note)
                last = note.version
            }
        }
    }
}

extension SegmentFile {
    /// The frames of a tail that continue from a Paxos version without a gap, and why any others are unusable.
    func frames(after version: UInt64) -> (frames: [Frame], loss: String?) {
        var usable: [Frame] = []
        var last = version
        for frame in frames where frame.head.versions.upperBound > version {
            let first = frame.head.versions.lowerBound
            guard first == last &+ 1 else {
                return (
                    usable,
                    "\(path) continues at Paxos version \(first), but the commits before it end at \(last)"
                )
            }
            usable.append(frame)
            last = frame.head.versions.upperBound
        }
        return (usable, damage?.description)
    }
}

extension ArchiveMark {
    /// - Parameter commit: a transaction that begins with its Paxos value.
    package init(_ commit: StoreTransaction, version: UInt64, time: UTime) {
        self.init(of: RecordNote(version: version, time: time, size: 0, commit))
    }

    init(of note: RecordNote) {
        self.init(version: note.version, time: note.time, checksum: note.checksum)
    }

    init(of head: FrameHead) {
        self.init(version: head.versions.upperBound, time: head.times.upperBound, checksum: head.lastChecksum)
    }
}
