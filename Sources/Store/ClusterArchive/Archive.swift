import ByteText
import CephEncoding
import MonitorStore
import NIOCore
import StoreContents
import SystemSupport
import ToolAdvice

/// A directory of segments, which hold every state of a cluster's monitors since `monctl follow` started.
///
/// A segment is a copy of the store followed by commits, so it is a backup by itself, and the daily copy
/// bounds the work to reconstruct a state. Frame headers list the keys that their records change, so the
/// headers alone define the store at any time. The rest of a header is never encrypted, so that a follower
/// without the decryption key can resume.
package final class Archive {
    package let path: String
    /// The segments that still have states, oldest first.
    package private(set) var segments: [SegmentName]
    /// All segments, including expired ones of which only the events file is left.
    private(set) var allSegments: [SegmentName]
    let keys: ArchiveKeys
    /// The segment that was read last. Consecutive queries usually share it.
    private var recent: Segment?
    /// The first and last states of complete segments, by segment number.
    private var ends: [Int: (first: ArchiveMark, last: ArchiveMark)] = [:]

    /// The name of the file that identifies an archive. It holds the format and the cluster's fsid.
    private static let markerFile = "archive"
    private static let format = "swift-ceph-mon archive 1"

    package static func isArchive(_ path: String) -> Bool {
        (try? text(of: "\(path)/\(markerFile)"))?.hasPrefix("swift-ceph-mon archive ") ?? false
    }

    /// - Parameter secret: the key of an encrypted archive.
    /// - Throws: ``StoreError`` if the directory is not an archive, or has a newer format.
    package init(path: String, secret: ArchiveKeys.Secret? = nil) throws {
        self.path = path
        keys = ArchiveKeys(path, secret)
        guard let text = try? Self.text(of: "\(path)/\(Self.markerFile)") else {
            throw StoreError(.notAStore, "\(path) is not an archive")
        }
        guard text.split(separator: "\n").first.map(String.init) == Self.format else {
            throw StoreError(
                .unsupported, "\(path) has an unknown archive format; use a newer monstore-tool")
        }
        (segments, allSegments) = try Self.segments(in: path)
    }

    /// Lists the segments again, to see new commits and segments.
    package func refresh() throws {
        if let recent, recent.name == segments.last { self.recent = nil }
        (segments, allSegments) = try Self.segments(in: path)
    }

    /// The first and the last state of a segment.
    func ends(of name: SegmentName) throws -> (first: ArchiveMark, last: ArchiveMark) {
        if let known = ends[name.number] { return known }
        let segment = try recent?.name == name ? sharedSegment(name) : segment(name, verifying: false)
        if name != segments.last { ends[name.number] = (segment.first, segment.last) }
        return (segment.first, segment.last)
    }

    /// The result of reading a segment; nil if the segment is corrupt.
    func unlessCorrupt<T>(_ read: @autoclosure () throws -> T, report: (String) -> Void = { _ in }) throws
        -> T?
    {
        do {
            return try read()
        } catch let error as StoreError where error.kind == .corruption {
            report(error.description)
            return nil
        }
    }

    private func sharedSegment(_ name: SegmentName) throws -> Segment {
        if let recent, recent.name == name { return recent }
        let segment = try segment(name)
        recent = segment
        return segment
    }

    private static func segments(in path: String) throws -> (withStates: [SegmentName], all: [SegmentName]) {
        var (found, withEvents): ([SegmentName], [SegmentName]) = ([], [])
        for name in try translated({ try FileSystem.names(in: path) }) {
            // A tail without its segment file is listed too, so that readers report the loss.
            if let segment = SegmentName(directory: path, file: name, suffix: SegmentName.suffix)
                ?? SegmentName(directory: path, file: name, suffix: SegmentName.tailSuffix)
            {
                if !found.contains(segment) { found.append(segment) }
            } else if let segment = SegmentName(directory: path, file: name, suffix: SegmentName.eventsSuffix)
            {
                withEvents.append(segment)
            }
        }
        let all = found + withEvents.filter { !found.contains($0) }
        return (found.sorted { $0.number < $1.number }, all.sorted { $0.number < $1.number })
    }

    private static func text(of path: String) throws -> String {
        String(decoding: try translated { try OpenFile(reading: path).read(upTo: 256) }, as: UTF8.self)
    }

    /// Creates an empty archive.
    /// - Parameter path: a directory that is empty or does not exist.
    static func create(_ path: String) throws {
        if !FileSystem.exists(path) {
            try translated { try FileSystem.makeDirectory(path, mode: 0o700) }
            // Without read access to the parent, the new entry becomes durable with the file system's next commit.
            try? FileSystem.syncDirectory("\(path)/..")
        }
        for name in try translated({ try FileSystem.names(in: path) }) {
            guard name.hasPrefix(".") || ["lost+found", "\(markerFile).part"].contains(name) else {
                throw StoreError(.notAStore, "\(path) is not empty and not an archive; use a new directory")
            }
        }
        try write("\(format)\n", path)
    }

    /// Records the cluster's fsid, or verifies it if the archive already has one.
    static func recordOrVerify(cluster fsid: String, in path: String) throws {
        let lines = try text(of: "\(path)/\(markerFile)").split(separator: "\n").map(String.init)
        guard lines.count > 1 else { return try write("\(format)\nfsid \(fsid)\n", path) }
        guard lines[1] == "fsid \(fsid)" else {
            throw StoreError(
                .notAStore,
                "\(path) is the archive of another cluster (\(lines[1])), but the monitors have fsid \(fsid); use a new directory"
            )
        }
    }

    private static func write(_ text: String, _ path: String) throws {
        let file = try AppendedFile("\(path)/\(markerFile).part", isTemporary: true)
        try file.append(ByteBuffer(cephText: text))
        try file.move(to: "\(path)/\(markerFile)")
    }
}

// MARK: Past states

extension Archive {
    /// The cluster's store at some time, with a warning if it may be inexact.
    package struct State {
        package let store: ArchivedStore
        /// The last commit that the state includes.
        package let mark: ArchiveMark
        /// The segment that holds the state.
        let segment: SegmentName
        /// Why the cluster may have been in a different state at the requested time; nil if this state is exact.
        package let warning: String?
        /// The unobserved time in which the requested time lies. The state's quorum and health are then only the last known.
        package let unobserved: UnobservedTime?
    }

    /// The state at a time, or the newest one. If corruption hides that state, the result is the last intact state before
    /// it, with a ``State/warning``.
    package func state(at time: UTime?) throws -> State {
        var next: ArchiveMark?
        var skipped: String?
        for name in segments.reversed() {
            guard let first = try unlessCorrupt(ends(of: name).first, report: { skipped = $0 }) else {
                continue
            }
            if let time, first.time > time {
                (next, skipped) = (first, nil)
            } else if let segment = try unlessCorrupt(sharedSegment(name), report: { skipped = $0 }) {
                return try state(at: time, in: segment, next: next, loss: segment.loss ?? skipped)
            }
        }
        if let skipped {
            throw StoreError(
                .corruption,
                "\(skipped); '\(ToolCommand.check.on(path))' lists the affected times")
        }
        guard let next, let time else {
            throw StoreError(
                .notAStore, "\(path) has no full copy yet; '\(ToolCommand.follow)' makes the first one")
        }
        throw StoreError(
            .notAStore, "\(path) begins at \(next.time.toTheSecond) UTC, after \(time.toTheSecond)")
    }

    /// - Parameters:
    ///   - next: the first state of the next readable segment.
    ///   - loss: the corruption between the end of the segment and `next`.
    private func state(at time: UTime?, in segment: Segment, next: ArchiveMark?, loss: String?) throws
        -> State
    {
        var mark = segment.last
        var following: ArchiveMark?
        if let time {
            mark = segment.first
            try segment.forEachCommit { entry in
                let found = ArchiveMark(of: entry)
                if entry.time <= time { mark = found } else { following = following ?? found }
            }
        }
        var warning = time.flatMap { Self.gapWarning(mark, following ?? next, at: $0) }
        if let loss, following == nil {
            let end = next.map { "\($0.time.toTheSecond) UTC" } ?? "the end of the archive"
            warning =
                "changes between \(mark.time.toTheSecond) UTC and \(end) cannot be read (\(loss)); "
                + "using the last intact state"
        }
        let store = try segment.store(upTo: { $0.version <= mark.version })
        var unobserved: UnobservedTime?
        if let time, time > mark.time {
            unobserved = UnobservedTime(from: mark.time, to: (following ?? next)?.time ?? time)
        }
        return State(
            store: store, mark: mark, segment: segment.name, warning: warning, unobserved: unobserved)
    }

    /// The last commit of the newest readable segment; nil if there is none.
    package var lastCommit: ArchiveMark? {
        get throws {
            for name in segments.reversed() {
                if let last = try unlessCorrupt(ends(of: name).last) { return last }
            }
            return nil
        }
    }

    /// Every commit that is stored individually, in order. Full copies are not included.
    package func commits() throws -> [ArchiveMark] {
        var commits: [ArchiveMark] = []
        for name in segments {
            try segment(name).forEachCommit { entry in
                if entry.version > commits.last?.version ?? 0 { commits.append(ArchiveMark(of: entry)) }
            }
        }
        return commits
    }

    func segment(_ name: SegmentName, verifying: Bool = true) throws -> Segment {
        try Segment(name, keys, verifying: verifying)
    }

    /// - Parameter next: the archive's next state after `mark`.
    private static func gapWarning(_ mark: ArchiveMark, _ next: ArchiveMark?, at time: UTime) -> String? {
        guard let next, time > mark.time else { return nil }
        let isSame = next.version == mark.version && next.checksum == mark.checksum
        guard !isSame, next.version != mark.version &+ 1 else { return nil }
        return
            "there is no state between \(mark.time.toTheSecond) and \(next.time.toTheSecond) UTC (old states were "
            + "thinned out, or no monitor was reachable); using the earlier one"
    }
}
