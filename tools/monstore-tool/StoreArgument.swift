import ArgumentParser
import CephEncoding
import ClusterArchive
import FoundationEssentials
import Glibc
import MonitorStore
import StoreAnalysis

/// The store that a command works on.
struct StoreArgument: ParsableArguments {
    @Argument(
        help: "a monitor's data directory, its store.db, a backup or an archive", completion: .directory)
    var path: String
    // These two may stand anywhere, so `CephArguments` takes them, and they are here for the help.
    @Option(
        help: ArgumentHelp(
            "the time in an archive: '2026-12-22 14:05', 'yesterday 18:00', 2h", valueName: "time"))
    private var at: String?
    @Option(
        help: ArgumentHelp("the passphrase or private key of an encrypted archive", valueName: "file"),
        completion: .file())
    private var archiveKey: String?

    /// The data folder. A backup has none.
    var directory: MonitorDirectory {
        get throws {
            guard !isBackup else {
                throw ToolError(
                    status: 64,
                    description:
                        "\(path) is \(isArchive ? "an archive" : "a backup"), which commands that read take for a "
                        + "store; this makes a store of it: monstore-tool NEW rescue --old \(ShellWord.quoted(path))"
                )
            }
            return try MonitorDirectory(path: path)
        }
    }

    /// Whether this is no monitor's folder but a copy in another form, which every command that only reads takes for a store.
    var isBackup: Bool { BackupFile.isBackup(path) || isArchive }

    /// Whether this is what `monctl follow` writes.
    var isArchive: Bool { Archive.isArchive(path) }

    /// The store as it is now, or an archive's state of the time that was asked for. Nothing in its folder is touched.
    func openForReading() throws -> any KeyValueReader {
        if isArchive { return try ArchiveMoment.open(path) }
        try ArchiveMoment.refuse(for: path)
        return try isBackup ? Self.openBackup(path) : SnapshotStore(path: directory.database)
    }

    private static func openBackup(_ path: String) throws -> BackupStore {
        let backup = try BackupStore(path: path)
        if let warning = backup.warning { Terminal.note(warning) }
        return backup
    }

    /// The release in whose forms the cluster's monitors write.
    var level: CephRelease {
        get throws {
            guard isBackup else { return try directory.level }
            return max(try openForReading().minMonRelease(), .pacific)
        }
    }

    /// The store for looking at: where its files are damaged or missing, a copy of what can be read.
    /// - Returns: also a line about the damage.
    func openRemains(_ scratch: ScratchFolder) throws -> (
        store: any KeyValueReader, damage: String?
    ) {
        if isBackup { return (try openForReading(), nil) }
        let directory = try directory
        do {
            let store = try openForReading()
            try store.forEach { _, _, _ in true }
            return (store, nil)
        } catch let error as StoreError where directory.canBeSalvaged(after: error) {
            let copy = try SalvagedCopy(of: directory.database, at: scratch.newPath())
            return (
                copy.store,
                "damaged: \(error.description). This is of what can be read; `monstore-tool \(path) check` tells all, "
                    + "`repair` fixes what can be fixed"
            )
        }
    }

    /// A store that may be damaged, or a backup.
    /// - Parameters:
    ///   - name: what a person calls it, if not by its path.
    ///   - scratch: a path for the readable part of a damaged one; nothing is there yet.
    static func source(at path: String, named name: String? = nil, scratch: String) throws -> StoreSource {
        let name = name ?? path
        if Archive.isArchive(path) { return try StoreSource(name: name, ArchiveMoment.open(path)) }
        if BackupFile.isFile(path) { return try StoreSource(name: name, openBackup(path)) }
        return try StoreSource.open(name: name, MonitorDirectory(path: path), scratch: scratch)
    }

    /// Gives the room back that a monitor keeps aside on a disk that fills up, if less than `bytes` are left there.
    func makeRoom(for bytes: UInt64) throws {
        guard let folder = try directory.path else { return }
        let reserve = DiskReserve(directory: folder)
        if reserve.release(ifLeft: bytes) {
            Terminal.note("the disk is nearly full: using the space reserved in \(reserve.path)")
        }
    }

    /// The store, locked for changes.
    func openForWriting() throws -> any DatabaseStore {
        try makeRoom(for: 128 << 20)
        return try directory.open(options: StoreSettings.shared.options)
    }

    /// The database's files, or the backup.
    func filesAndSizes() throws -> [(name: String, size: UInt64)] {
        guard isBackup else { return try Self.filesAndSizes(of: directory.database) }
        if isArchive { return try Self.filesAndSizes(of: path) }
        return [(path, UInt64(try BackupStore(path: path).size))]
    }

    /// The size of all files of the database.
    func sizeOnDisk() throws -> UInt64 { try filesAndSizes().reduce(0) { $0 + $1.size } }

    static func size(of folder: String) throws -> UInt64 {
        try filesAndSizes(of: folder).reduce(0) { $0 + $1.size }
    }

    static func filesAndSizes(of folder: String) throws -> [(name: String, size: UInt64)] {
        try FileManager.default.contentsOfDirectory(atPath: folder).sorted().compactMap { name in
            var status = stat()
            // A running monitor removes files at any time.
            guard stat("\(folder)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
                return nil
            }
            return (name, UInt64(max(0, status.st_size)))
        }
    }
}

/// A prefix or key as ceph-kvstore-tool takes and shows them: `%2b` for a byte outside of letters, digits
/// and `-_.~/` (src/common/url_escape.cc).
enum URLEscape {
    static func escape(_ bytes: some Sequence<UInt8>, into output: inout Output) throws {
        for byte in bytes {
            if isPlain(byte) {
                output.write(byte: byte)
            } else {
                output.write(byte: UInt8(ascii: "%"))
                output.write(byte: digits[Int(byte >> 4)])
                output.write(byte: digits[Int(byte & 15)])
            }
        }
    }

    static func escape(_ text: String) -> String {
        text.cephBytes.map { byte in
            isPlain(byte)
                ? String(Unicode.Scalar(byte))
                : "%" + String(Unicode.Scalar(digits[Int(byte >> 4)]))
                    + String(Unicode.Scalar(digits[Int(byte & 15)]))
        }.joined()
    }

    static func unescape(_ text: String) throws -> String {
        var bytes: [UInt8] = []
        var rest = Substring(text)
        while let character = rest.first {
            guard character == "%" else {
                bytes.append(contentsOf: String(character).cephBytes)
                rest = rest.dropFirst()
                continue
            }
            let pair = rest.dropFirst().prefix(2)
            guard pair.count == 2, pair.allSatisfy(\.isHexDigit), let byte = UInt8(pair, radix: 16) else {
                throw ValidationError("'\(text)': a % must be followed by two hexadecimal digits")
            }
            bytes.append(byte)
            rest = rest.dropFirst(3)
        }
        return String(cephBytes: bytes)
    }

    private static let digits = Array("0123456789abcdef".utf8)

    private static func isPlain(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: "."),
            UInt8(ascii: "~"), UInt8(ascii: "/"):
            true
        default: false
        }
    }
}
