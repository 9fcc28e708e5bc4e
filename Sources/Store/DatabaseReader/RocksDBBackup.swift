import SystemSupport

/// One backup in a directory of RocksDB's backup engine, such as the `mon_backup_path` of Ceph 21.
///
/// The text file `meta/N` lists the files of backup N with their checksums. Backups share their tables, under longer names. The
/// library can only restore a backup, which needs as much free space as the store, so the files are read where they are.
package struct RocksDBBackup: Sendable {
    package struct File: Sendable {
        /// The path inside the backup directory.
        package let path: String
        let checksum: UInt32
    }

    /// The file `meta/N`, which ``DatabaseSnapshot`` accepts in place of a database directory.
    package let path: String
    /// The time of the backup, in seconds since 1970.
    package let seconds: UInt32
    /// The files by the names that they have in a database.
    package let files: [String: File]

    private static let largestList = 16 << 20
    private static let chunkSize = 1 << 20

    /// The backup directory.
    package var directory: String { Self.directory(ofList: path) }

    /// The monitor's keyring at the time of the backup. It may be missing.
    package var keyring: String { "\(directory)/keyring.\(number)" }

    /// The N of `meta/N`.
    package var number: UInt32 { UInt32(Self.name(of: path)) ?? 0 }

    /// The bytes of all files, including those that other backups share.
    package var size: UInt64 {
        files.values.reduce(0) { $0 + UInt64((try? FileStatus(of: "\(directory)/\($1.path)").size) ?? 0) }
    }

    /// Reads the list of a backup's files.
    /// - Parameter given: the file `meta/N`, or a backup directory for its newest backup.
    package init(_ given: String) throws {
        guard let path = try Self.isList(given) ? given : Self.lists(in: given).first else {
            throw DatabaseReaderError(.notADatabase, file: given, reason: "the directory has no backups")
        }
        let text = String(decoding: try FileSystem.contents(of: path, limit: Self.largestList), as: UTF8.self)
        guard !text.hasPrefix("schema_version ") else {
            throw DatabaseReaderError(
                .unsupported, file: path,
                reason: "Ceph does not write backups of this schema version; restore it with `ldb restore`")
        }
        // The time, the last sequence number, the application's note, the number of files, and the files.
        let lines = text.split(separator: "\n").filter { !$0.hasPrefix("metadata ") }
        let files = Dictionary(lines.dropFirst(3).compactMap(Self.parse(file:))) { first, _ in first }
        guard lines.count > 3, let seconds = UInt32(lines[0]), Int(lines[2]) == files.count else {
            throw DatabaseReaderError(
                .corruption, file: path, reason: "the list of the backup's files is corrupt")
        }
        (self.path, self.seconds, self.files) = (path, seconds, files)
    }

    /// Parses `shared_checksum/000014_sABC_936170.sst crc32 1289416405`, which describes `000014.sst`.
    private static func parse(file line: Substring) -> (name: String, file: File)? {
        let words = line.split(separator: " ")
        guard words.count == 3, words[1] == "crc32", let checksum = UInt32(words[2]) else { return nil }
        let parts = words[0].split(separator: "/", omittingEmptySubsequences: false)
        guard let area = parts.first, ["private", "shared", "shared_checksum"].contains(area),
            !parts.contains(".."), var name = parts.last
        else { return nil }
        if area == "shared_checksum", let suffix = name.split(separator: ".").last {
            name = "\(name.prefix { $0 != "_" }).\(suffix)"
        }
        return (String(name), File(path: String(words[0]), checksum: checksum))
    }

    /// Reads all files, and fails for one that `ceph-mon --restore-backup` would refuse. A log that was cut short has no
    /// other sign of that.
    package func verify() throws {
        let opened = try OpenDirectory(path: directory)
        var buffer = ByteBuffer()
        try buffer.reserve(Self.chunkSize, for: path)
        for listed in files.values.sorted(by: { $0.path < $1.path }) {
            guard let file = try opened.openIfPresent(listed.path) else {
                throw DatabaseReaderError(
                    .missingFile, file: opened.displayName(of: listed.path), reason: "no such file")
            }
            var state = UInt32.max
            for offset in stride(from: 0, to: file.status.size, by: Self.chunkSize) {
                let count = min(Self.chunkSize, file.status.size - offset)
                buffer.truncate(to: 0)
                try file.read(count: count, at: offset, appendingTo: &buffer)
                state = Checksum.extend(state, with: buffer.span)
            }
            guard ~state == listed.checksum else {
                throw DatabaseReaderError(.corruption, file: file.displayName, reason: "checksum mismatch")
            }
        }
    }

    // MARK: Paths

    /// Whether a path is a backup directory, or the file `meta/N` in one.
    package static func isBackup(_ path: String) -> Bool { isList(path) || isDirectory(path) }

    /// The files `meta/N` of a backup directory, newest first. As in Ceph, the numbers decide, because clocks may be wrong.
    package static func lists(in directory: String) throws -> [String] {
        let numbers = try FileSystem.names(in: "\(directory)/meta").compactMap { UInt32($0) }
        let start = directory.hasSuffix("/") ? directory : directory + "/"
        return numbers.sorted(by: >).map { "\(start)meta/\($0)" }
    }

    package static func isList(_ path: String) -> Bool {
        guard UInt32(name(of: path)) != nil, FileSystem.isRegularFile(path) else { return false }
        return name(of: FileSystem.parent(of: FileSystem.absolute(path))) == "meta"
            && isDirectory(directory(ofList: path))
    }

    private static func isDirectory(_ path: String) -> Bool {
        FileSystem.isDirectory("\(path)/meta") && FileSystem.isDirectory("\(path)/private")
    }

    package static func directory(ofList path: String) -> String {
        let parts = path.split(separator: "/")
        let isNamed = parts.count > 2 && parts[parts.count - 2] == "meta"
        return FileSystem.parent(of: FileSystem.parent(of: isNamed ? path : FileSystem.absolute(path)))
    }

    private static func name(of path: String) -> Substring { path.split(separator: "/").last ?? "" }
}
