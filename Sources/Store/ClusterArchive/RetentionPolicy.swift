import CephEncoding
import MonitorStore
import StoreAnalysis
import SystemSupport

/// The ages, in seconds, up to which an archive keeps states. Events are kept forever.
package struct RetentionPolicy: Equatable, Sendable {
    /// Every state is kept up to this age.
    package var all: UInt32 = 7 * 86400
    /// One state per hour is kept up to this age.
    package var hourly: UInt32 = 30 * 86400
    /// One state per day is kept up to this age.
    package var daily: UInt32 = 366 * 86400

    package init() {}

    private enum Resolution { case all, hourly, daily, nothing }

    private func resolution(atAge age: UInt32) -> Resolution {
        age <= all
            ? .all : age <= max(all, hourly) ? .hourly : age <= max(all, hourly, daily) ? .daily : .nothing
    }

    /// A segment normally covers a day. A longer one means downtime or a clock jump, and ages the others by this much only.
    private static let longestSegment: UInt32 = 2 * 86400

    /// Extracts the events of complete segments, and thins out old segments. A writer may continue meanwhile, because it
    /// only touches the newest segment.
    ///
    /// Segments that are corrupt, or encrypted with a key that this process lacks, are left unchanged.
    package func apply(to path: String, secret: ArchiveKeys.Secret?, now: UTime) throws {
        let archive = try Archive(path: path, secret: secret)
        let segments = try ages(in: archive, now: now)
        // Events come first, because extracting them compares a segment with the one before it.
        for (name, _) in segments where !FileSystem.exists(name.eventsPath) {
            if let segment = try Self.intact(name, in: archive) { try EventsFile.write(segment, in: archive) }
        }
        for (name, age) in segments {
            let resolution = resolution(atAge: age)
            guard try needsChange(name, to: resolution, in: archive),
                let segment = try Self.intact(name, in: archive),
                try archive.unlessCorrupt(EventsFile(name, archive.keys)) ?? nil != nil
            else { continue }
            if resolution == .nothing {
                for path in [name.tailPath, name.path] where FileSystem.exists(path) {
                    try FileSystem.remove(path)
                }
            } else {
                try segment.thinOut(archive.keys, keepingHours: resolution == .hourly)
            }
        }
    }

    /// The segments before the newest readable one, oldest first, each with the time since it ended.
    private func ages(in archive: Archive, now: UTime) throws -> [(name: SegmentName, age: UInt32)] {
        var ages: [(name: SegmentName, age: UInt32)] = []
        var (end, age): (UInt32, UInt32?) = (now.seconds, nil)
        for name in archive.segments.reversed() {
            guard let start = try archive.unlessCorrupt(archive.ends(of: name))?.first.time.seconds else {
                continue
            }
            if let age { ages.append((name, age)) }
            age = UInt32(clamping: UInt64(age ?? 0) + UInt64(min(end - min(start, end), Self.longestSegment)))
            end = start
        }
        return ages.reversed()
    }

    private func needsChange(_ name: SegmentName, to resolution: Resolution, in archive: Archive) throws
        -> Bool
    {
        guard resolution != .all, resolution != .nothing else { return resolution == .nothing }
        return try archive.segment(name, verifying: false).parts.contains {
            $0.header.kind == .commits || resolution == .daily && $0.header.kind == .merged
        }
    }

    /// Opens a segment; nil if any part of it is corrupt or cannot be decrypted.
    private static func intact(_ name: SegmentName, in archive: Archive) throws -> Segment? {
        guard let segment = try archive.unlessCorrupt(archive.segment(name)), segment.isReadable,
            segment.loss == nil, segment.parts.allSatisfy({ $0.file.corruption == nil })
        else { return nil }
        return segment
    }
}

extension Segment {
    /// Rewrites the segment with its full copy and, optionally, the net effect of each hour's commits.
    fileprivate func thinOut(_ keys: ArchiveKeys, keepingHours: Bool) throws {
        let file = try AppendedFile(name.unfinishedPath, isTemporary: true)
        defer { try? FileSystem.remove(name.unfinishedPath) }
        for part in parts where part.header.kind == .copy { try file.append(part.file.bytes(of: part.frame)) }
        if keepingHours { try appendHours(to: file, keys) }
        try file.move(to: name.path)
        try? FileSystem.remove(name.tailPath)
        try name.syncDirectory()
    }

    /// An hour with more than a frame of commits is merged in several parts, to bound memory use.
    private func appendHours(to file: AppendedFile, _ keys: ArchiveKeys) throws {
        let key = parts.map(\.header.key).max() ?? 0
        var (hour, size): ([ArchivedRecord], Int) = ([], 0)
        func flush() throws {
            if let merged = try MergedCommits.record(of: hour) {
                try file.append(NewFrame(.merged, [merged], level: 9, keys, key).bytes)
            }
            (hour, size) = ([], 0)
        }
        for part in parts where part.header.kind != .copy {
            for record in try part.frame.records(in: part.file) {
                let isSameHour = hour.last.map {
                    $0.entry.time.seconds / 3600 == record.entry.time.seconds / 3600
                }
                if isSameHour == false || size >= FrameHeader.contentLimit { try flush() }
                hour.append(record)
                size += record.bytes.readableBytes
            }
        }
        try flush()
    }
}
