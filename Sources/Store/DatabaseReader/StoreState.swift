/// The MANIFEST's name and status, compared to detect changes in a store's set of files. Every such change
/// appends to the MANIFEST or replaces it.
struct StoreState: Equatable {
    /// The size limit for CURRENT. The names that LevelDB writes there have about 20 bytes.
    private static let longestCurrent = 1024
    /// The bytes that RocksDB's encryption puts before the contents of every file.
    private static let encryptedHeader = 4096

    let manifestName: String
    /// The MANIFEST's status; nil if the file does not exist, or no longer does.
    let manifest: FileState?

    init(of directory: OpenDirectory) throws {
        guard let file = try directory.openIfPresent(FileNames.current) else {
            throw DatabaseReaderError(
                .notADatabase, file: directory.displayName, reason: "no \(FileNames.current) file in it")
        }
        manifestName = try Self.readName(file)
        manifest = try directory.status(of: manifestName)
    }

    /// CURRENT holds the MANIFEST's name and a newline.
    private static func readName(_ file: ReadOnlyFile) throws -> String {
        let size = file.status.size
        guard size <= encryptedHeader || size > encryptedHeader + longestCurrent else {
            throw DatabaseReaderError(
                .unsupported, file: file.displayName,
                reason: "\(size) bytes long, as in a store that RocksDB encrypts, which is not supported")
        }
        guard size > 0, size <= longestCurrent else { throw corruption(file, "\(size) bytes long") }
        let buffer = try file.read(count: size, at: 0)
        let bytes = Array(copying: buffer.span)
        guard bytes.last == UInt8(ascii: "\n") else { throw corruption(file, "does not end with a newline") }
        let name = String(decoding: bytes.dropLast(), as: UTF8.self)
        guard FileNames.isManifest(name) else { throw corruption(file, "does not name a MANIFEST") }
        return name
    }

    private static func corruption(_ file: ReadOnlyFile, _ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file.displayName, reason: reason)
    }
}
