import CephEncoding
import CephTypes
import MonitorStore
import NIOCore
import SystemSupport

#if canImport(Glibc)
    import Glibc
#endif

/// A complete store in one file, as `monctl backup` writes it.
///
/// The file is a list of encoded transactions, which rebuild the store when they are applied in order: Ceph's
/// trace format, so
/// `replay-trace` reads it too. Each record has a checksum in its envelope, after the fields that Ceph knows. Later commits
/// follow at the end, one record for each Paxos version. Every prefix of the file that contains the initial
/// copy is therefore the store as it was at some version.
public enum BackupFile {
    /// Precedes the checksum, so that records without a checksum can be recognized.
    private static let mark: UInt32 = 0x7362_636d
    private static let headerSize = 6
    private static let tailSize = 8

    /// The key that marks the initial copy as complete. Monitors do not use this prefix.
    package static let completed = StoreKey("backup", "complete")

    /// Encodes a transaction as a record.
    public static func encode(_ transaction: StoreTransaction) -> ByteBuffer {
        var bytes = transaction.encoded()
        let length = bytes.getInteger(at: bytes.readerIndex + 2, endianness: .little, as: UInt32.self) ?? 0
        bytes.setInteger(length &+ UInt32(tailSize), at: bytes.readerIndex + 2, endianness: .little)
        let checksum = CRC32C.checksum(bytes, seed: mark)
        bytes.writeInteger(mark, endianness: .little)
        bytes.writeInteger(checksum, endianness: .little)
        return bytes
    }

    /// Checks a record and decodes it.
    package static func decode(_ record: ByteBuffer, named name: String) throws -> StoreTransaction {
        let end = record.readerIndex + record.readableBytes
        guard record.readableBytes > headerSize + tailSize,
            record.getInteger(at: end - 8, endianness: .little, as: UInt32.self) == mark,
            let checksum = record.getInteger(at: end - 4, endianness: .little, as: UInt32.self),
            let content = record.getSlice(at: record.readerIndex, length: record.readableBytes - tailSize),
            CRC32C.checksum(content, seed: mark) == checksum
        else { throw StoreError(.corruption, "\(name): checksum mismatch; the backup is corrupt") }
        return try CephDecoder.decode(StoreTransaction.self, from: record, named: name)
    }

    /// The size of the record that begins with these bytes.
    static func size(ofRecord header: ByteBuffer) -> Int? {
        header.getInteger(at: header.readerIndex + 2, endianness: .little, as: UInt32.self)
            .map { headerSize + Int($0) }
    }

    /// Whether a file begins with a record of a backup.
    public static func isBackup(_ path: String) -> Bool {
        guard isFile(path), let file = fopen(path, "r") else { return false }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: headerSize)
        guard fread(&bytes, 1, headerSize, file) == headerSize,
            let size = size(ofRecord: ByteBuffer(bytes: bytes)), size > headerSize + tailSize,
            fseek(file, size - tailSize, SEEK_SET) == 0, fread(&bytes, 1, 4, file) == 4
        else { return false }
        return ByteBuffer(bytes: bytes).getInteger(at: 0, endianness: .little, as: UInt32.self) == mark
    }

    /// Whether a path can be a backup: a file, not a data directory.
    public static func isFile(_ path: String) -> Bool {
        FileSystem.isRegularFile(path)
    }
}

/// Writes a new backup, which has a temporary name until it is complete, or appends commits to an existing backup.
public final class BackupWriter {
    private let path: String
    private let temporary: String?
    /// Whether this writer has locked the temporary file and has not completed it.
    private var isUnfinished = false
    private let file: Int32
    /// The new path of the backup that this one has replaced.
    public private(set) var kept: String?

    /// Starts a new backup. Only the owner may read it, because it contains all keys of the cluster.
    public init(new path: String) throws {
        self.path = path
        let temporary = "\(path).part"
        file = open(temporary, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw Self.failure("create", temporary) }
        self.temporary = temporary
        try lock(temporary)
        isUnfinished = true
        guard ftruncate(file, 0) == 0 else { throw Self.failure("truncate", temporary) }
    }

    /// Continues a backup after its last complete record. Any bytes after that record are saved in `PATH.corrupt-N` first.
    public init(continuing backup: BackupStore) throws {
        path = backup.path
        temporary = nil
        file = open(path, O_WRONLY | O_CLOEXEC)
        guard file >= 0 else { throw Self.failure("open", path) }
        try lock(path)
        guard lseek(file, 0, SEEK_END) == backup.fileSize else {
            throw StoreError(.locked, "\(path) was changed by another backup; try again")
        }
        if backup.fileSize > backup.size {
            try backup.saveUnreadBytes(to: StoreExchange.freeName("\(path).corrupt"))
        }
        guard ftruncate(file, off_t(backup.size)) == 0, lseek(file, 0, SEEK_END) >= 0 else {
            throw Self.failure("truncate", path)
        }
    }

    deinit {
        if isUnfinished, let temporary { try? FileSystem.remove(temporary) }
        close(file)
    }

    /// Locks the file against other writers, and verifies that it still has this name.
    private func lock(_ name: String) throws {
        guard flock(file, LOCK_EX | LOCK_NB) == 0, let opened = try? FileStatus(of: file, named: name),
            let named = try? FileStatus(of: name), opened.identity.inode == named.identity.inode
        else { throw StoreError(.locked, "\(path): another backup to this file is running") }
    }

    public func append(_ transaction: StoreTransaction) throws {
        let record = BackupFile.encode(transaction)
        var done = 0
        while done < record.readableBytes {
            let count = record.withUnsafeReadableBytes { bytes in
                write(file, bytes.baseAddress.map { $0 + done }, bytes.count - done)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw Self.failure("write", path) }
            done += count
        }
    }

    /// Makes everything durable. A new backup is then renamed to its final path.
    public func finish() throws {
        if temporary != nil {
            var note = StoreTransaction()
            note.put(BackupFile.completed.prefix, BackupFile.completed.key, version: 1)
            try append(note)
        }
        guard fsync(file) == 0 else { throw Self.failure("sync", path) }
        guard let temporary else { return }
        if BackupFile.isFile(path) {
            // One generation is kept. A file with bytes that are not understood is never rotated away.
            let isIntact = (try? BackupStore(path: path)).map { $0.warning == nil } ?? false
            let old = isIntact ? "\(path).previous" : StoreExchange.freeName("\(path).corrupt")
            if isIntact { try? FileSystem.remove(old) }
            try translated { try FileSystem.hardLink(path, as: old) }
            kept = old
        }
        try translated { try FileSystem.rename(temporary, to: path) }
        isUnfinished = false
        try translated { try FileSystem.syncDirectory(FileSystem.parent(of: path)) }
    }

    private static func failure(_ action: String, _ path: String) -> StoreError {
        StoreError(SystemError(action, path, .last))
    }
}
