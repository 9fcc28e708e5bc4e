import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

#if canImport(Glibc)
    import Glibc
#endif

/// A whole store in one file, as `monctl backup` writes it.
///
/// The file is a list of encoded transactions, which make the store when they are applied in order: Ceph's trace format, so
/// `replay-trace` reads it too. Each record has a checksum in its envelope, after the fields that Ceph knows. Later commits
/// follow at the end, one record for each Paxos version. So every beginning of the file that contains the first copy is a
/// store as it was at some version.
public enum BackupFile {
    /// Before the checksum, so that records without one are recognized.
    private static let mark: UInt32 = 0x7362_636d
    private static let headerSize = 6
    private static let tailSize = 8

    /// Key of the note that the first copy is complete. Monitors write nothing under this prefix that they read.
    package static let completed = StoreKey("backup", "complete")

    /// The record of a transaction.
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

    /// Whether a path can be a backup: a file, not a data folder.
    public static func isFile(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    }
}

/// Writes a backup: a new one under another name until it is complete, later commits at the end of an old one.
public final class BackupWriter {
    private let path: String
    private let temporary: String?
    /// Whether the file under the other name is this writer's, and of no use yet.
    private var isUnfinished = false
    private let file: Int32
    /// Where the backup is that a new one has replaced.
    public private(set) var kept: String?

    /// A new backup. Only the owner may read it, because it has all keys of the cluster.
    public init(new path: String) throws {
        self.path = path
        let temporary = "\(path).part"
        file = open(temporary, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw Self.failure(temporary) }
        self.temporary = temporary
        try lock(temporary)
        isUnfinished = true
        guard ftruncate(file, 0) == 0 else { throw Self.failure(temporary) }
    }

    /// Continues a backup after its last complete record. Any bytes after that record are saved in `PATH.corrupt-N` first.
    public init(continuing backup: BackupStore) throws {
        path = backup.path
        temporary = nil
        file = open(path, O_WRONLY | O_CLOEXEC)
        guard file >= 0 else { throw Self.failure(path) }
        try lock(path)
        guard lseek(file, 0, SEEK_END) == backup.fileSize else {
            throw StoreError(.locked, "\(path) was changed by another backup; try again")
        }
        if backup.fileSize > backup.size {
            try backup.saveUnreadBytes(to: StoreExchange.freeName("\(path).corrupt"))
        }
        guard ftruncate(file, off_t(backup.size)) == 0, lseek(file, 0, SEEK_END) >= 0 else {
            throw Self.failure(path)
        }
    }

    deinit {
        if isUnfinished, let temporary { unlink(temporary) }
        close(file)
    }

    /// Keeps other writers away, and makes sure that the file still has this name.
    private func lock(_ name: String) throws {
        var (opened, named) = (stat(), stat())
        guard flock(file, LOCK_EX | LOCK_NB) == 0, fstat(file, &opened) == 0, stat(name, &named) == 0,
            opened.st_ino == named.st_ino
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
            guard count > 0 else { throw Self.failure(path) }
            done += count
        }
    }

    /// Makes everything durable. A new backup gets its name now.
    public func finish() throws {
        if temporary != nil {
            var note = StoreTransaction()
            note.put(BackupFile.completed.prefix, BackupFile.completed.key, version: 1)
            try append(note)
        }
        guard fsync(file) == 0 else { throw Self.failure(path) }
        guard let temporary else { return }
        if BackupFile.isFile(path) {
            // One generation is kept. A file with bytes that are not understood is never rotated away.
            let isIntact = (try? BackupStore(path: path)).map { $0.warning == nil } ?? false
            let old = isIntact ? "\(path).previous" : StoreExchange.freeName("\(path).corrupt")
            if isIntact { unlink(old) }
            guard link(path, old) == 0 else { throw Self.failure(old) }
            kept = old
        }
        guard rename(temporary, path) == 0 else { throw Self.failure(path) }
        isUnfinished = false
    }

    private static func failure(_ path: String) -> StoreError {
        StoreError(.inputOutput, "\(path): \(String(cString: strerror(errno)))")
    }
}
