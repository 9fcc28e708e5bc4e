import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// The ages, in seconds, up to which an archive keeps states, or a backup its snapshots. Events are kept forever.
package struct RetentionPolicy: Equatable, Sendable {
    /// Every state is kept up to this age.
    package var all: UInt32 = 7 * 86400
    /// One state per hour is kept up to this age.
    package var hourly: UInt32 = 30 * 86400
    /// One state per day is kept up to this age.
    package var daily: UInt32 = 366 * 86400

    package init() {}

    enum Resolution {
        case all, hourly, daily, nothing

        /// Whether one state may stand for the states of both times.
        func merges(_ one: UTime, with other: UTime) -> Bool {
            switch self {
            case .all: false
            case .hourly: one.seconds / 3600 == other.seconds / 3600
            case .daily: one.seconds / 86400 == other.seconds / 86400
            case .nothing: true
            }
        }
    }

    func resolution(atAge age: UInt32) -> Resolution {
        age <= all
            ? .all : age <= max(all, hourly) ? .hourly : age <= max(all, hourly, daily) ? .daily : .nothing
    }

    /// Counts the age of a full copy, by going back from each copy to the one before it.
    struct Age {
        /// Copies are normally at most a day apart. A longer step means downtime or a clock jump, and counts this much only.
        private static let longestStep: UInt32 = 2 * 86400

        private(set) var seconds: UInt32 = 0
        private var time: UInt32

        init(at now: UTime) { time = now.seconds }

        mutating func goBack(to earlier: UTime) {
            let step = min(time - min(earlier.seconds, time), Self.longestStep)
            seconds = UInt32(clamping: UInt64(seconds) + UInt64(step))
            time = earlier.seconds
        }
    }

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
        var age = Age(at: now)
        var isNewest = true
        for name in archive.segments.reversed() {
            guard let start = try archive.unlessCorrupt(archive.ends(of: name))?.first.time else { continue }
            if !isNewest { ages.append((name, age.seconds)) }
            isNewest = false
            age.goBack(to: start)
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
                    RetentionPolicy.Resolution.hourly.merges($0.entry.time, with: record.entry.time)
                }
                if isSameHour == false || size >= FrameHeader.contentLimit { try flush() }
                hour.append(record)
                size += record.bytes.readableBytes
            }
        }
        try flush()
    }
}
