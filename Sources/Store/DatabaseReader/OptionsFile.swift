/// The file in which RocksDB records its options: "OPTIONS-000012", with lines like "wal_dir=/fast".
enum OptionsFile {
    private static let prefix = "OPTIONS-"
    private static let largest = 1 << 20

    /// Throws if the logs are kept in another directory. The newest changes would otherwise be missing
    /// without any sign.
    static func requireLogs(in directory: OpenDirectory, names: [String]) throws {
        // Numbers have leading zeros, so the last name is the newest file's.
        guard let name = names.filter({ $0.hasPrefix(prefix) }).max(),
            let file = try directory.openIfPresent(name)
        else { return }
        let buffer = try file.read(count: min(file.status.size, largest), at: 0)
        let text = buffer.span.text
        let logs = text.split(separator: "\n").lazy.map { $0.drop { $0 == " " } }.first {
            $0.hasPrefix("wal_dir=")
        }
        // Older versions record the store's own directory here. The store may have moved since, so only the
        // last path component is compared.
        guard let path = logs?.dropFirst("wal_dir=".count), !path.isEmpty,
            path.split(separator: "/").last.map(String.init) != directory.displayName
        else { return }
        throw DatabaseReaderError(
            .unsupported, file: file.displayName,
            reason: "the logs are in another directory (wal_dir=\(path)), which is not supported")
    }
}
