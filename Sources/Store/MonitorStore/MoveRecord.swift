import ByteText
import DatabaseReader
import Glibc
import SystemPackage
import SystemSupport
import ToolAdvice

/// A line at the end of `CURRENT` which says that the store is in another directory, and that the files next to it are incomplete.
///
/// Both engines refuse such a `CURRENT`, so no program can commit to a store that is away, not even `ceph-mon`. The line also fits
/// into the file's existing block, which is the only place that can be written on a full disk.
package struct MoveRecord: Sendable {
    /// The start of the name of a directory that `compact --scratch` creates.
    package static let scratchPrefix = "monstore-compact"
    /// The ends of the names of the databases that ``StoreExchange`` installs.
    private static let newSuffixes = [".converting", ".incoming"]
    private static let opening = "monstore-tool compact finishes the move from "

    private let database: String
    private let line: [UInt8]

    /// The directory with the complete database; nil if the record is corrupt.
    package var source: String? {
        guard line.starts(with: Self.opening.utf8), line.last == UInt8(ascii: "\n") else { return nil }
        let path = Self.resolve(
            String(cephBytes: line.dropFirst(Self.opening.count).dropLast()), in: database)
        // Root copies and deletes the source, and the monitor's user can write this file.
        return Self.isScratchCopy(path) || Self.newSuffixes.contains(where: path.hasSuffix) ? path : nil
    }

    private var path: String { "\(database)/CURRENT" }

    /// - Parameter source: an absolute path, or one relative to `database`. A neighbor needs a relative path, because a container
    ///   sees the data directory elsewhere.
    init(in database: String, source: String) {
        self.database = database
        line = "\(Self.opening)\(source)\n".cephBytes
    }

    /// Reads the record; nil if the database has none. Either half of the line identifies it, because a corrupt record must not
    /// make the remaining files look like a store.
    package init?(in database: String) {
        let bytes = Self.contents(in: database) ?? []
        let marks = [Self.opening, Self.scratchPrefix] + Self.newSuffixes
        guard marks.contains(where: { bytes.contains($0.utf8) }) else { return nil }
        self.database = database
        line = Array(bytes[(bytes.firstRange(of: Self.opening.utf8)?.lowerBound ?? 0)...])
    }

    static func resolve(_ source: String, in database: String) -> String {
        source.hasPrefix("/") ? source : "\(database)/\(source)"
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
        if (try? StoreHolder.find(of: database))?.processID != getpid() { try StoreHolder.refuse(database) }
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
        let kept = old[..<(old.firstRange(of: Self.opening.utf8)?.lowerBound ?? old.endIndex)]
        let new = Array(kept) + line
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
        let command = "'\(ToolCommand.compact.on(database))'"
        guard let source else {
            return
                "\(path) has a corrupt record of an interrupted move: \"\(Escape.line(String(cephBytes: line)))\". The store is in the directory that it "
                + "names. Keep that directory, correct the last line to \"\(Self.opening)PATH\" with the path of its database, and run \(command)"
        }
        let state = "the store of \(database) is in \(Escape.line(source)), because its move was interrupted"
        do {
            _ = try FileStatus(of: "\(source)/CURRENT")
        } catch  where error.code == .permissionDenied {
            return "\(state), and this user may not read that directory. Keep it, and run \(command) as root"
        } catch {
            return
                "\(state), and that directory cannot be read here. Mount it, or go where it is visible, and run "
                + "\(command). If it is lost, redeploy this monitor; without a quorum, run '\(ToolCommand.planRecovery)'"
        }
        return "\(state). Keep that directory, and finish the move with \(command)"
    }
}
