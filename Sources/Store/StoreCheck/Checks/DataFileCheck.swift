import CephCluster
import CephEncoding
import DatabaseReader
import MonitorStore
import NIOCore
import StoreContents
import ToolAdvice

/// A change to one of the metadata files in a data directory.
package struct FileRepair: Hashable, Sendable, CustomStringConvertible {
    /// The name of the file in the data directory.
    package let name: String
    /// The new contents of the file, a single line; nil removes the file.
    package let line: String?

    package var description: String { line.map { "set \(name) to \($0)" } ?? "remove \(name)" }
}

extension StoreChecker {
    /// The metadata files that ceph-mon reads from its data directory at startup.
    package struct SmallFiles: Sendable {
        /// The first line of `kv_backend`.
        package var backend: String?
        /// The first line of `min_mon_release`.
        package var minMonRelease: String?
        /// The engine that wrote the database, if its files show that.
        package private(set) var detectedEngine: StoreEngine?
        private var directory: MonitorDirectory?
        private var externalLogTo: [UInt8]?
        private var keyring: [UInt8]?

        package init(backend: String?, minMonRelease: String?) {
            self.backend = backend
            self.minMonRelease = minMonRelease
        }

        package init(_ directory: MonitorDirectory) {
            self.init(backend: directory.backend, minMonRelease: directory.minMonRelease)
            self.directory = directory
            guard let path = directory.path else { return }
            detectedEngine = Self.engine(of: directory.database)
            externalLogTo = contentsIfReadable(of: "\(path)/external_log_to", limit: 4096)
            keyring = contentsIfReadable(of: "\(path)/keyring", limit: 1 << 20)
        }

        /// Returns the changes to these files that ceph-mon needs in order to start on `store`.
        package func repairs(for store: any KeyValueReader) throws -> [FileRepair] {
            guard try NewerRelease.finding(in: store, files: self) == nil else { return [] }
            return fileFindings(release: try store.minMonRelease()).compactMap(\.fileRepair)
        }

        /// - Parameter release: `min_mon_release` of the newest monmap.
        func findings(release: CephRelease) -> [Finding] {
            fileFindings(release: release) + losses
        }

        /// The losses that only the directory shows, so that a copy of the keys hides them.
        package var losses: [Finding] { [lostLog, checkDroppedTables()].compactMap(\.self) }

        private func fileFindings(release: CephRelease) -> [Finding] {
            [checkBackend(), checkRelease(release), checkLogPosition(), checkKeyring()].compactMap(\.self)
        }

        /// The release in `min_mon_release`. Before Ceph 15, the file contains a number instead of a name.
        var release: CephRelease? {
            minMonRelease.flatMap { CephRelease(name: $0) ?? UInt8($0).map(CephRelease.init(rawValue:)) }
        }

        /// Only a file that is present counts as evidence, because a corrupt database may have lost any file.
        private static func engine(of database: String) -> StoreEngine? {
            let names = (try? namesOfFiles(in: database)) ?? []
            if names.contains(where: { $0 == "IDENTITY" || $0.hasPrefix("OPTIONS-") }) { return .rocksdb }
            return names.contains { $0.hasSuffix(".ldb") } ? .leveldb : nil
        }

        /// If `kv_backend` is missing or empty, ceph-mon 18.2 writes "leveldb" to it, and then aborts at every start.
        private func checkBackend() -> Finding? {
            let assumed = backend ?? StoreEngine.leveldb.rawValue
            if let engine = detectedEngine, engine.rawValue != assumed {
                let state =
                    backend.map { StoreEngine(rawValue: $0) == nil ? "is corrupt" : "names \($0)" }
                    ?? "is missing or empty"
                return Finding(
                    .error, "kv_backend",
                    "\(state), but store.db is a \(engine.name) database, so ceph-mon may fail to open it",
                    fix: .repairFile(FileRepair(name: "kv_backend", line: engine.rawValue)))
            }
            guard backend == nil else { return nil }
            return Finding(.info, "kv_backend", "is missing or empty; ceph-mon up to 18.2 assumes LevelDB")
        }

        /// ceph-mon refuses to start if it is more than two releases newer than this file says.
        private func checkRelease(_ current: CephRelease) -> Finding? {
            guard let minMonRelease else { return nil }
            guard let release else {
                return Finding(
                    .warning, "min_mon_release",
                    "names an unknown release: \(minMonRelease.debugDescription)",
                    fix: .advice("start the monitor, which rewrites the file"))
            }
            guard release != .unknown, current <= .newest, Int(release.rawValue) + 2 < Int(current.rawValue)
            else { return nil }
            return Finding(
                .error, "min_mon_release",
                "names \(release), but the monmap requires \(current), whose ceph-mon refuses to upgrade "
                    + "across more than two releases",
                fix: .repairFile(FileRepair(name: "min_mon_release", line: current.name)))
        }

        /// Without the file, ceph-mon assumes that its cluster log file is up to date, so removing it is safe.
        private func checkLogPosition() -> Finding? {
            guard let externalLogTo, !Self.startsWithNumber(externalLogTo) else { return nil }
            let state = externalLogTo.isEmpty ? "is empty" : "does not contain a version number"
            return Finding(
                .error, "external_log_to", "\(state), so ceph-mon 17 and later abort at startup",
                fix: .repairFile(FileRepair(name: "external_log_to", line: nil)))
        }

        /// Whether `std::stoull`, with which ceph-mon parses the file, accepts the bytes.
        private static func startsWithNumber(_ bytes: [UInt8]) -> Bool {
            var rest = bytes.drop { $0 == UInt8(ascii: " ") || (9...13).contains($0) }
            if rest.first == UInt8(ascii: "+") || rest.first == UInt8(ascii: "-") { rest = rest.dropFirst() }
            let digits = rest.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
            return UInt64(String(decoding: digits, as: UTF8.self)) != nil
        }

        /// The certain or possible loss of the last commits, of which an engine leaves no trace once it has opened the database.
        package var lostLog: Finding? {
            guard let directory else { return nil }
            let synced = directory.path.flatMap { SyncedWrites(in: $0, database: directory.database) }
            // Other checks report a database that cannot be opened.
            guard let files = try? SnapshotStore(path: directory.database).snapshot else { return nil }
            if !files.hasLostLog, let loss = synced?.loss(in: files) {
                let advice: Advice =
                    "start the monitor while the others have a quorum, and it copies their store; "
                    + "to accept the loss instead, remove \(SyncedWrites.fileName)"
                // The records after a hole can still be read.
                return Finding(
                    .error, SyncedWrites.fileName, loss, fix: files.hole == nil ? .advice(advice) : .salvage)
            }
            if files.hasOnlyObsoleteLogs {
                return Finding(
                    .warning, Self.database,
                    "the newest write-ahead log is absent: either it was deleted with the last commits, or the last start failed early",
                    fix: .advice(
                        "if a *.log file was deleted, put it back or use another monitor's store; otherwise start the monitor, "
                            + "or accept the doubt with `\(ToolCommand.repair)`"
                    ))
            }
            guard files.hasLostLog else { return nil }
            return Finding(
                .error, Self.database, "the write-ahead log is missing, and with it the last commits",
                fix: .advice(
                    "put the deleted *.log file back, or replace this monitor; if no other has an intact "
                        + "store, run `\(ToolCommand.recover)`, or accept the loss with `\(ToolCommand.repair)`"
                ))
        }

        /// The location of the findings about a missing log.
        static let database = "store.db"

        /// The directory into which the repair functions of both engines move the tables that they give up.
        static let droppedTables = "store.db/lost"

        private func checkDroppedTables() -> Finding? {
            guard let directory, let names = try? namesOfFiles(in: "\(directory.database)/lost"),
                let table = names.filter({ $0.hasSuffix(".sst") || $0.hasSuffix(".ldb") }).min()
            else { return nil }
            return Finding(
                .warning, Self.droppedTables,
                "Ceph's destructive-repair has dropped \(table), so any key may be missing or outdated",
                fix: .advice(
                    "let `\(ToolCommand.recover)` combine this store with another monitor's or a backup; "
                        + "or accept the loss by moving \(Self.droppedTables) away"))
        }

        private func checkKeyring() -> Finding? {
            guard directory?.path != nil else { return nil }
            let advice: Advice = "copy the keyring file from another monitor's data directory"
            guard let keyring else {
                // A cluster without cephx has no keyring, and the store does not record whether cephx is enabled.
                return Finding(
                    .info, "keyring", "is missing or unreadable; with cephx, ceph-mon needs its mon. key",
                    fix: .advice(advice))
            }
            // The parser's error is not shown, because it may quote a key.
            guard let parsed = try? KeyRing(bytes: ByteBuffer(bytes: keyring)) else {
                return Finding(
                    .error, "keyring", "cannot be parsed; with cephx, ceph-mon needs its mon. key to start",
                    fix: .advice(advice))
            }
            guard parsed.keys[AuthEntityName(.mon)] == nil else { return nil }
            return Finding(
                .warning, "keyring", "has no mon. key, with which monitors authenticate to each other",
                fix: .advice(advice))
        }
    }
}
