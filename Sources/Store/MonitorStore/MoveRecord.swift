import ByteText
import DatabaseReader
import SystemSupport

/// A line at the end of `CURRENT` which says that the store is in another directory, and that the files next to it are incomplete.
///
/// Both engines refuse such a `CURRENT`, so no program can commit to a store that is away, not even `ceph-mon`. The line also fits
/// into the file's existing block, which is the only place that can be written on a full disk.
package struct MoveRecord: Sendable {
    /// The start of the name of a directory that `compact --scratch` creates.
    package static let scratchPrefix = "monstore-compact"
    /// The ends of the names of the databases that ``StoreExchange`` installs.
    private static let newSuffixes = [".converting", ".incoming"]
    private static let opening = Array("monstore-tool compact finishes the move from ".utf8)

    private let database: String
    /// The path as it is recorded. It is relative for a neighbor, because a container sees the data directory elsewhere.
    private let recorded: String

    /// The directory with the complete database.
    package var source: String { recorded.hasPrefix("/") ? recorded : "\(database)/\(recorded)" }
    private var path: String { "\(database)/CURRENT" }

    /// - Parameter source: an absolute path, or one relative to `database`.
    init(in database: String, source: String) {
        self.database = database
        recorded = source
    }

    /// Reads the record; nil if the database has none.
    package init?(in database: String) {
        guard let bytes = Self.contents(in: database), let found = bytes.firstRange(of: Self.opening),
            bytes.last == UInt8(ascii: "\n")
        else { return nil }
        self.init(in: database, source: String(cephBytes: bytes[found.upperBound...].dropLast()))
        // Root copies and deletes the source, and the monitor's user can write this file.
        guard Self.isScratchCopy(source) || Self.newSuffixes.contains(where: source.hasSuffix) else {
            return nil
        }
    }

    static func isScratchCopy(_ path: String) -> Bool {
        path.split(separator: "/").dropLast().last?.hasPrefix(scratchPrefix + ".") == true
    }

    private static func contents(in database: String) -> [UInt8]? {
        let path = "\(database)/CURRENT"
        return FileSystem.isRegularFile(path) ? contentsIfReadable(of: path, limit: 8192) : nil
    }

    /// Refuses a database whose store is away.
    static func refuse(_ database: String) throws {
        guard let record = MoveRecord(in: database) else { return }
        try StoreHolder.refuse(database)
        throw StoreError(.notAStore, record.description)
    }

    /// Fails unless ``write()`` will find space. The file keeps its contents.
    static func requireSpace(in database: String) throws(SystemError) {
        let path = "\(database)/CURRENT"
        let contents = contents(in: database) ?? []
        let probe = "\(path).new"
        defer { try? FileSystem.remove(probe) }
        do {
            try FileSystem.write(contents, to: probe, mode: 0o600)
            try FileSystem.sync(probe)
        } catch {
            try overwrite(path, with: contents, after: error)
        }
    }

    /// Makes the record durable.
    func write() throws {
        let old = Self.contents(in: database) ?? []
        let kept = old[..<(old.firstRange(of: Self.opening)?.lowerBound ?? old.endIndex)]
        let new = Array(kept) + Self.opening + recorded.cephBytes + [UInt8(ascii: "\n")]
        do {
            try StoreAccess(ofDatabase: database).replace(path, with: new)
        } catch let error as SystemError {
            try Self.overwrite(path, with: new, after: error)
        }
    }

    /// Writes into a file's existing blocks, if `error` was a lack of space for a new file.
    private static func overwrite(_ path: String, with bytes: [UInt8], after error: SystemError)
        throws(SystemError)
    {
        // A second name, as in a backup by `cp -al`, would get the record too.
        let status = try FileStatus(notFollowing: path)
        guard [.noSpace, .diskQuotaExceeded].contains(error.code), status.isRegularFile, status.linkCount == 1
        else {
            throw error
        }
        let file = try OpenFile(updating: path, creatingWith: nil)
        do {
            try file.write(bytes)
            try file.sync()
        } catch {
            try? file.truncate(to: status.size)
            throw error
        }
    }
}

extension MoveRecord: CustomStringConvertible {
    /// Says where the store is, and how to get it back.
    package var description: String {
        let state = "the store of \(database) is in \(source), because its move was interrupted"
        let command = "'monstore-tool \(Escape.shellWord(database)) compact'"
        do {
            _ = try FileStatus(of: "\(source)/CURRENT")
        } catch  where error.code == .permissionDenied {
            return "\(state), and this user may not read that directory. Keep it, and run \(command) as root"
        } catch {
            return
                "\(state), and that directory cannot be read here. Mount it, or go where it is visible, and run "
                + "\(command). If it is lost, redeploy this monitor; without a quorum, run 'monstore-tool recover --dry-run'"
        }
        return "\(state). Keep that directory, and finish the move with \(command)"
    }
}
