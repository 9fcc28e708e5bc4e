import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport
import ToolAdvice

/// Appends to an archive. A lock on the directory excludes other writers.
package final class ArchiveWriter {
    package let path: String
    /// The newest commit that is durable; nil for a new archive.
    package private(set) var last: ArchiveMark?
    /// When the newest segment's copy was made.
    package private(set) var copied: UTime?
    /// The corruption that was found on opening, for the operator.
    package private(set) var warnings: [String] = []
    private var segment: SegmentWriter?
    private var number: Int
    private let keys: ArchiveKeys
    /// The number of the key that encrypts new frames; 0 for none.
    private let key: UInt32
    /// The directory, which is locked while it is open.
    private let lock: OpenFile

    /// Opens an archive to continue it, or creates one.
    /// - Parameters:
    ///   - secret: decrypts an existing archive, or encrypts a new one.
    ///   - recipients: the certificates for which a new archive is encrypted. Without a secret, this writer
    ///     cannot read existing frames, and creates a new key.
    package init(path: String, secret: ArchiveKeys.Secret? = nil, recipients: [[UInt8]] = []) throws {
        self.path = path
        if !Archive.isArchive(path) { try Archive.create(path) }
        let directory = try translated { try OpenFile(directory: path) }
        guard directory.tryLock() else {
            throw StoreError(.locked, "cannot open \(path): another '\(ToolCommand.follow)' is writing to it")
        }
        lock = directory
        let archive = try Archive(path: path)
        keys = ArchiveKeys(path, secret)
        key = try Self.key(keys, of: archive, secret, recipients)
        number = archive.allSegments.last?.number ?? 0
        Self.removeUnfinishedCopies(in: path, after: number)
        guard let name = archive.allSegments.last else { return }
        do {
            guard archive.segments.last == name else {
                throw StoreError(.corruption, "\(name.path) is missing")
            }
            let found = try Segment(name, keys)
            segment = try SegmentWriter(name, keys, key)
            (last, copied, warnings) = (found.last, found.first.time, segment?.warnings ?? [])
        } catch let error as StoreError where error.kind == .corruption {
            warnings = ["\(error); starting a new segment"]
        }
    }

    deinit { lock.unlock() }

    /// Removes the partial copies of killed writers. Each has its own name, so they would pile up.
    private static func removeUnfinishedCopies(in path: String, after number: Int) {
        for file in (try? FileSystem.names(in: path)) ?? [] {
            guard let name = SegmentName(directory: path, file: file, suffix: ".part"),
                name.text.hasSuffix("Z"), name.number > number
            else { continue }
            try? FileSystem.remove(name.unfinishedPath)
        }
    }

    /// Whether the newest segment is missing or corrupt, so that a full copy is due.
    package var needsCopy: Bool { segment?.isIntact != true }

    /// Chooses or creates the key for new frames. A key that opens only as an earlier version read the key file is retired.
    private static func key(
        _ keys: ArchiveKeys, of archive: Archive, _ secret: ArchiveKeys.Secret?, _ recipients: [[UInt8]]
    ) throws -> UInt32 {
        let newest = keys.newest
        let used = archive.segments.reversed().lazy.compactMap {
            (try? archive.segment($0, verifying: false))?.parts.last?.header.key
        }.first
        // Continuing would write plaintext, or reuse the number of the lost key.
        if let used, used > newest {
            throw StoreError(
                .corruption,
                "\(archive.path)/key-\(newest + 1) is missing; restore it, or start a new archive in another directory"
            )
        }
        if newest == 0 {
            guard secret != nil || !recipients.isEmpty else { return 0 }
            guard archive.segments.isEmpty else {
                throw StoreError(
                    .unsupported,
                    "\(archive.path) is not encrypted; use a new directory for an encrypted archive")
            }
        } else if keys.opensUnderPresentRule(newest) {
            // An earlier version may have accepted a file that is no secret.
            if secret?.isPrivateKey == true || (try? secret?.lock()) != nil { return newest }
        } else if recipients.isEmpty, !keys.canOpen(newest) {
            throw StoreError(
                .unsupported,
                "\(archive.path) is encrypted; pass its passphrase with --archive-key, or use --recipient")
        }
        return try keys.make(for: recipients)
    }

    /// Returns once the commits are durable.
    /// - Parameter commits: the commits after ``last``, in order. Each begins with its Paxos value.
    package func append(_ commits: [(version: UInt64, time: UTime, transaction: StoreTransaction)]) throws {
        guard !commits.isEmpty else { return }
        guard let segment else { throw StoreError(.inputOutput, "\(path) has no open segment") }
        let records = commits.map { ArchivedRecord($0.transaction, version: $0.version, time: $0.time) }
        try segment.append(records)
        if let entry = records.last?.entry {
            last = ArchiveMark(of: entry)
        }
    }

    /// Starts a new segment, which begins with a full copy of the store.
    package func beginCopy(at time: UTime) throws -> SegmentBuilder {
        try SegmentBuilder(
            SegmentName(directory: path, number: number + 1, time: time), time: time, keys, key)
    }

    /// Completes a copy. Further commits are appended to its segment.
    /// - Throws: ``StoreError`` if a write fails, or if the copy is of another cluster.
    package func finish(_ copy: SegmentBuilder, version: UInt64, time: UTime) throws {
        if let cluster = try copy.cluster { try Archive.recordOrVerify(cluster: cluster, in: path) }
        // A tail that cannot be compressed stays readable, and must not block the new segment.
        try? segment?.compressTail()
        last = try copy.finish(version: version, time: time)
        copied = time
        number += 1
        segment = nil
        segment = try SegmentWriter(copy.name, keys, key)
    }
}
