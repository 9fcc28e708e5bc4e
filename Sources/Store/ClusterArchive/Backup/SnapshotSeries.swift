import CephEncoding
import DatabaseReader
import MonitorStore
import StoreContents
import StoreHistory
import SystemSupport

/// A backup file, and the earlier snapshots that lie next to it under names such as `FILE.2026-12-24T081452Z`.
package struct SnapshotSeries {
    package struct Snapshot: Sendable {
        package let path: String
        package let time: UTime
        /// Nil for a backup of version 1, and for a snapshot without an intact label.
        package let label: SnapshotLabel?

        /// - Parameter time: the time of a file without a label.
        fileprivate init(path: String, time: UTime) {
            self.path = path
            label = try? SnapshotLabel.read(from: OpenFile(reading: path))?.label
            self.time = label?.time ?? time
        }

        /// Reads the snapshot, and compares it with its checksums.
        package var isIntact: Bool {
            guard label == nil else { return SnapshotFile.isIntact(path) }
            return (try? BackupStore(path: path)).map { $0.warning == nil } ?? false
        }
    }

    /// The path of the newest snapshot, after any symlinks.
    package let path: String
    /// The snapshot at ``path``; nil if that is no backup.
    package let current: Snapshot?
    /// The snapshots with dated names, newest first, except those of another cluster than ``current``.
    package let earlier: [Snapshot]

    /// All snapshots, newest first.
    package var snapshots: [Snapshot] { (current.map { [$0] } ?? []) + earlier }

    /// The furthest of the snapshots that the current one is behind, as a copy of an outdated monitor is.
    package var displaced: Snapshot? {
        guard let label = current?.label else { return nil }
        let ahead = earlier.filter { $0.label.map(label.isBehind) ?? false }
        return ahead.max { $0.label?.version ?? 0 < $1.label?.version ?? 0 }
    }

    package init(_ file: String) throws {
        path = try translated { try WriteTarget.links(from: file).end }
        let status = try? FileStatus(of: path)
        let modified = UTime(seconds: UInt32(clamping: status?.modified.seconds ?? 0))
        current = BackupFile.isBackup(path) ? Snapshot(path: path, time: modified) : nil
        let fsid = current?.label?.fsid ?? ""
        earlier = try Self.datedFiles(of: path)
            .filter { candidate in
                // An interrupted run leaves the newest snapshot under both names.
                (try? FileStatus(of: candidate.path).identity) != status?.identity
                    && (fsid.isEmpty || ["", fsid].contains(candidate.label?.fsid ?? ""))
            }
            .sorted { ($0.label?.number ?? 0, $0.time) > ($1.label?.number ?? 0, $1.time) }
    }

    /// Also accepts the backups of `ceph-mon`, which only that program may add to or prune.
    package init(reading path: String) throws {
        guard RocksDBBackup.isBackup(path) else {
            try self.init(path)
            return
        }
        try self.init(upTo: translated { try RocksDBBackup(path) })
    }

    private init(upTo newest: RocksDBBackup) throws {
        func snapshot(_ backup: RocksDBBackup) -> Snapshot {
            Snapshot(path: backup.path, time: UTime(seconds: backup.seconds))
        }
        let lists = try translated { try RocksDBBackup.lists(in: newest.directory) }
        path = newest.path
        current = snapshot(newest)
        earlier = lists.compactMap { try? RocksDBBackup($0) }.filter { $0.number < newest.number }.map(
            snapshot)
    }

    private static func datedFiles(of path: String) throws -> [Snapshot] {
        let stem = path.utf8.split(separator: UInt8(ascii: "/")).last.map(Array.init) ?? []
        return try translated { try FileSystem.names(in: FileSystem.parent(of: path)) }.compactMap { name in
            guard let (file, time) = parse(datedName: name), file.utf8.elementsEqual(stem) else { return nil }
            let dated = path + String(decoding: name.utf8.dropFirst(stem.count), as: UTF8.self)
            guard (try? FileStatus(notFollowing: dated))?.isRegularFile == true, BackupFile.isBackup(dated)
            else { return nil }
            return Snapshot(path: dated, time: time)
        }
    }

    /// The newest snapshot that is not later than a time.
    package func snapshot(at time: UTime) throws -> Snapshot {
        // Names and messages have whole seconds, and each must select its own snapshot.
        if let found = snapshots.first(where: { $0.time.seconds <= time.seconds }) { return found }
        let first = snapshots.map(\.time).min().map { "; the oldest is of \($0.toTheSecond) UTC" } ?? ""
        throw StoreError(.notAStore, "\(path) has no snapshot from before \(time.toTheSecond) UTC\(first)")
    }

    /// The advice for a backup file that cannot be read; nil if no other snapshot is intact.
    package static func alternatives(to path: String) -> String? {
        let others = (try? SnapshotSeries(parse(datedName: path)?.file ?? path))?.snapshots.filter {
            $0.path != path
        }
        var intact: [String] = []
        for snapshot in others ?? [] where intact.count < 3 && snapshot.isIntact {
            intact.append(snapshot.path)
        }
        return intact.isEmpty
            ? nil : "the newest intact snapshots next to it are \(intact.joined(separator: ", "))"
    }

    /// Reduces the results of a search to what a recovery needs of each series: its newest snapshot and, if that is
    /// corrupt, the newest intact one. Paths that are no snapshots stay.
    package static func newest(among paths: [String]) -> [String] {
        var chosen: [String] = []
        var seen: Set<String> = []
        for path in paths {
            guard BackupFile.isBackup(path),
                let series = try? SnapshotSeries(parse(datedName: path)?.file ?? path),
                let newest = series.snapshots.first
            else {
                chosen.append(path)
                continue
            }
            guard !path.hasSuffix(".part"), seen.insert(series.path).inserted else { continue }
            let intact =
                series.earlier.isEmpty ? nil : series.snapshots.first { SnapshotFile.isIntact($0.path) }
            // A symlink keeps the name under which it was found.
            chosen.append(parse(datedName: path) == nil ? path : newest.path)
            if let intact, intact.path != newest.path { chosen.append(intact.path) }
        }
        return chosen
    }

    // MARK: Names

    /// - Parameter attempt: distinguishes snapshots of the same second, from 1.
    static func datedName(of path: String, time: UTime, attempt: Int = 1) -> String {
        "\(path).\(time.toTheSecond.filter { $0 != ":" })Z\(attempt > 1 ? "-\(attempt)" : "")"
    }

    /// Splits a dated name into the name of its backup file and its time; nil for any other name.
    package static func parse(datedName name: String) -> (file: String, time: UTime)? {
        guard let dot = name.utf8.lastIndex(of: UInt8(ascii: ".")) else { return nil }
        let file = String(name[..<dot])
        // 2026-12-24T081452Z-2
        let suffix = Array(name.utf8[dot...].dropFirst())
        guard suffix.count >= 18 else { return nil }
        let clock = [suffix[..<13], suffix[13..<15], suffix[15..<17]].joined(separator: ":".utf8)
        let attempt = Int(String(decoding: suffix.dropFirst(19), as: UTF8.self)) ?? 1
        guard let time = TypedTime(String(decoding: Array(clock), as: UTF8.self))?.start,
            datedName(of: file, time: time, attempt: attempt) == name
        else { return nil }
        return (file, time)
    }
}
