import MonitorStore
import NIOCore
import SystemSupport

/// A file that grows by complete frames. A failed append is rolled back.
final class AppendedFile {
    private(set) var path: String
    private(set) var size: Int
    private let file: OpenFile

    /// Opens or creates a file.
    /// - Parameter isTemporary: whether to discard its contents, as for a `.part` file of an interrupted writer.
    init(_ path: String, isTemporary: Bool = false) throws {
        let file = try translated { try OpenFile(updating: path, creatingWith: 0o600) }
        size = try translated {
            if isTemporary { try file.truncate(to: 0) }
            return try file.status().size
        }
        self.path = path
        self.file = file
    }

    /// Returns once the bytes are durable.
    func append(_ bytes: ByteBuffer) throws {
        do {
            try file.writeBuffer(bytes, at: size)
            try translated { try file.syncData() }
        } catch {
            try? file.truncate(to: size)
            throw error
        }
        size += bytes.readableBytes
    }

    /// Appends new data, unless the space is needed for a monitor. Compression and thinning use ``append(_:)``, because they
    /// free space.
    func grow(by bytes: ByteBuffer) throws {
        try SpareSpace(in: FileSystem.parent(of: path)).require(bytes.readableBytes)
        try append(bytes)
    }

    /// Renames the file, replacing any other of that name. The caller syncs the directory.
    func move(to newPath: String) throws {
        try translated { try FileSystem.rename(path, to: newPath) }
        path = newPath
    }
}
