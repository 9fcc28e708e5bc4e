import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// Turns a full copy of a store into frames, for a segment or a snapshot.
final class CopyWriter {
    private let time: UTime
    private let keys: ArchiveKeys
    private let key: UInt32
    private let frameSize: Int
    private let write: (ByteBuffer) throws -> Void
    private var waiting: [ArchivedRecord] = []
    private var bytes = 0
    /// The newest monmap in the copy.
    private var monMap: (version: UInt64, value: ByteBuffer)?
    private(set) var checksums = VersionChecksums()
    private(set) var frameCount: UInt64 = 0

    /// - Parameters:
    ///   - time: the time at which the copy begins.
    ///   - key: the number of the encryption key; 0 for none.
    ///   - frameSize: the uncompressed size at which a frame is written.
    ///   - write: receives each frame.
    init(
        time: UTime, _ keys: ArchiveKeys, _ key: UInt32, frameSize: Int,
        write: @escaping (ByteBuffer) throws -> Void
    ) {
        self.time = time
        self.keys = keys
        self.key = key
        self.frameSize = frameSize
        self.write = write
    }

    /// Adds a chunk of the copy.
    func append(_ transaction: StoreTransaction) throws {
        for case .put(let key, let value) in transaction.operations {
            checksums.add(key, value)
            guard key.prefix == StorePrefix.monMap, let version = UInt64(key.key) else { continue }
            if version > monMap?.version ?? 0 { monMap = (version, value) }
        }
        let record = ArchivedRecord(transaction, version: 0, time: time)
        waiting.append(record)
        bytes += record.bytes.readableBytes
        if bytes >= frameSize { try flush() }
    }

    private func flush() throws {
        guard !waiting.isEmpty else { return }
        try write(NewFrame(.copy, waiting, level: 3, keys, key).bytes)
        frameCount += 1
        waiting = []
        bytes = 0
    }

    /// The cluster's fsid; nil for a copy without a monmap.
    var cluster: String? {
        get throws { try monMap.map { "\(try MonMap.decode(from: $0.value).fsid)" } }
    }

    /// Writes the last frame, which marks the copy as complete.
    /// - Parameter version: the last Paxos version that the copy has.
    func finish(version: UInt64, time: UTime) throws -> ArchiveMark {
        var end = StoreTransaction()
        end.put(BackupFile.completed.prefix, BackupFile.completed.key, version: 1)
        var record = ArchivedRecord(end, version: version, time: time)
        record.entry.checksum = checksums[StorePrefix.paxos, version] ?? 0
        // The header of the last frame dates the copy, and the clock may have been corrected since the copy began.
        for index in waiting.indices { waiting[index].entry.time = time }
        waiting.append(record)
        try flush()
        return ArchiveMark(version: version, time: time, checksum: record.entry.checksum)
    }
}
