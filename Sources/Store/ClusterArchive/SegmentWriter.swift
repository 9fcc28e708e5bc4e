import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// Adds commits to a segment.
///
/// Each batch is durable at once, in a small frame of the segment's tail. From time to time the tail is compressed into the
/// segment as one frame: consecutive maps differ little, so this takes a fraction of the space.
final class SegmentWriter {
    /// The tail is compressed when it fills a frame, or at this age in seconds.
    private static let maxTailAge: UInt32 = 3600

    let name: SegmentName
    /// Nil if the segment file is corrupt. It is then left as it is, and commits stay in the tail.
    private let segment: AppendedFile?
    /// The last Paxos version in the segment file.
    private var moved: UInt64
    private var tail: AppendedFile
    private let keys: ArchiveKeys
    /// The number of the key that encrypts new frames; 0 for none.
    private let key: UInt32
    /// The size of the tail, and the time of its first commit.
    private var waiting = (bytes: 0, records: 0, since: UTime.zero)
    private var nextCompression = UTime.zero
    /// The corruption that was found on opening, for the operator.
    private(set) var warnings: [String] = []

    /// Whether the segment file is intact.
    var isIntact: Bool { segment != nil }

    /// Continues a segment after its last usable commit.
    init(_ name: SegmentName, _ keys: ArchiveKeys, _ key: UInt32) throws {
        (self.name, self.keys, self.key) = (name, keys, key)
        guard let file = try SegmentFile.open(name.path, keys) else {
            throw StoreError(.inputOutput, "\(name.path) is missing")
        }
        moved = file.frames.last?.header.versions.upperBound ?? 0
        segment = file.corruption == nil ? try AppendedFile(name.path) : nil
        if let corruption = file.corruption { warnings.append("\(corruption); starting a new segment") }
        var frames: [SegmentFile.Frame] = []
        if let old = try SegmentFile.open(name.tailPath, keys) {
            let found = old.frames(after: moved)
            frames = found.frames
            if let loss = found.loss {
                let kept = try Self.replace(old, of: name, keeping: frames)
                warnings.append("\(loss); the file was kept as \(kept)")
            }
        }
        tail = try AppendedFile(name.tailPath)
        try name.syncDirectory()
        for frame in frames { count(frame.header) }
    }

    /// Replaces a corrupt tail with its usable frames.
    /// - Returns: the new name of the old file.
    private static func replace(
        _ tail: SegmentFile, of name: SegmentName, keeping frames: [SegmentFile.Frame]
    ) throws -> String {
        let new = try AppendedFile(tail.path + ".part", isTemporary: true)
        var bytes = ByteBuffer()
        for frame in frames {
            bytes.writeImmutableBuffer(try tail.bytes(of: frame))
            guard bytes.readableBytes >= FrameHeader.contentLimit else { continue }
            try new.append(bytes)
            bytes.clear()
        }
        try new.append(bytes)
        let kept = StoreExchange.freeName(tail.path + ".corrupt")
        try translated { try FileSystem.rename(tail.path, to: kept) }
        try new.move(to: tail.path)
        return kept
    }

    private func count(_ header: FrameHeader) {
        if waiting.records == 0 { waiting.since = header.times.lowerBound }
        waiting.bytes += Int(clamping: header.contentSize)
        waiting.records += Int(clamping: header.versions.upperBound - header.versions.lowerBound + 1)
    }

    /// Returns once the records are durable.
    func append(_ records: [ArchivedRecord]) throws {
        let frame = try NewFrame(.commits, records, level: 1, keys, key)
        try tail.grow(by: frame.bytes)
        count(frame.header)
        let now = frame.header.times.upperBound
        let age = now.seconds - min(waiting.since.seconds, now.seconds)
        guard waiting.bytes >= FrameHeader.contentLimit || age >= Self.maxTailAge, now >= nextCompression
        else { return }
        do {
            try compressTail()
        } catch {
            // The records are durable in the tail. Retry in a minute, when a full disk may have free space
            // again.
            nextCompression = UTime(seconds: now.seconds).adding(60)
        }
    }

    /// Moves the tail's records into the segment file, compressed together. An interruption can leave them in
    /// both files, and readers then skip the duplicates.
    func compressTail() throws {
        guard let segment, waiting.records > 0, let file = try SegmentFile.open(name.tailPath, keys) else {
            return
        }
        let (frames, loss) = file.frames(after: moved)
        if let loss { throw StoreError(.corruption, loss) }
        var rest = frames[...]
        while let first = rest.first {
            let limit = max(UInt64(FrameHeader.contentLimit), first.header.contentSize)
            var size: UInt64 = 0
            let readable = rest.prefix { frame in
                size += frame.header.contentSize
                return size <= limit && file.canRead(frame)
            }
            if readable.isEmpty {
                // The frame was encrypted before a restart, with a key that only the recipients have.
                try segment.append(file.bytes(of: first))
            } else {
                let records = try readable.flatMap { try $0.records(in: file) }
                try segment.append(NewFrame(.commits, records, level: 3, keys, key).bytes)
            }
            moved = (readable.last ?? first).header.versions.upperBound
            rest.removeFirst(max(1, readable.count))
        }
        // Readers of the old tail can continue, because the new one is a different file.
        let empty = try AppendedFile(name.tailPath + ".part", isTemporary: true)
        try empty.move(to: name.tailPath)
        tail = empty
        waiting = (0, 0, .zero)
        try name.syncDirectory()
    }
}

/// Writes a new segment from a full copy. The file has a temporary name until the copy is complete.
package final class SegmentBuilder {
    let name: SegmentName
    private let file: AppendedFile
    private let copy: CopyWriter
    private var isComplete = false

    /// - Parameter time: the time of the copy.
    init(_ name: SegmentName, time: UTime, _ keys: ArchiveKeys, _ key: UInt32) throws {
        self.name = name
        file = try AppendedFile(name.unfinishedPath, isTemporary: true)
        copy = CopyWriter(time: time, keys, key, frameSize: FrameHeader.contentLimit, write: file.grow)
    }

    deinit { if !isComplete { try? FileSystem.remove(name.unfinishedPath) } }

    /// Adds a chunk of the copy.
    package func append(_ transaction: StoreTransaction) throws { try copy.append(transaction) }

    /// The cluster's fsid; nil for a copy without a monmap.
    var cluster: String? { get throws { try copy.cluster } }

    /// Completes the copy, and renames the file to its final name.
    /// - Parameter version: the last Paxos version that the copy has.
    func finish(version: UInt64, time: UTime) throws -> ArchiveMark {
        let mark = try copy.finish(version: version, time: time)
        try file.move(to: name.path)
        isComplete = true
        try name.syncDirectory()
        return mark
    }
}
