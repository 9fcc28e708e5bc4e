import MonitorStore
import NIOCore

#if canImport(Glibc)
    import Glibc
#endif

/// A file that grows by complete frames. A failed append is rolled back.
final class AppendedFile {
    private(set) var path: String
    private(set) var size: Int
    private let file: Int32

    /// Opens or creates a file.
    /// - Parameter isTemporary: whether to discard its contents, as for a `.part` file of an interrupted writer.
    init(_ path: String, isTemporary: Bool = false) throws {
        let file = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | (isTemporary ? O_TRUNC : 0), 0o600)
        guard file >= 0 else { throw ArchiveError.system(path) }
        (self.path, self.file, size) = (path, file, Int(lseek(file, 0, SEEK_END)))
    }

    deinit { close(file) }

    /// Returns once the bytes are durable.
    func append(_ bytes: ByteBuffer) throws {
        var done = 0
        while done < bytes.readableBytes {
            let count = bytes.withUnsafeReadableBytes { bytes in
                pwrite(file, bytes.baseAddress.map { $0 + done }, bytes.count - done, off_t(size + done))
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw rollBack() }
            done += count
        }
        guard fdatasync(file) == 0 else { throw rollBack() }
        size += bytes.readableBytes
    }

    /// Renames the file, replacing any other of that name.
    func move(to newPath: String) throws {
        guard rename(path, newPath) == 0 else { throw ArchiveError.system(newPath) }
        path = newPath
    }

    private func rollBack() -> StoreError {
        let error = ArchiveError.system(path)
        ftruncate(file, off_t(size))
        return error
    }
}
