import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import SystemSupport

/// Adds a snapshot to a ``SnapshotSeries``.
///
/// The snapshot is written as `FILE.part`, synced, and read back. Only then does the previous one get its dated name, the
/// new one become `FILE`, and old ones expire. A run that fails or is killed therefore costs no snapshot, unless it has lacked space
/// (``BackupSpace``).
package final class BackupWriter {
    /// The points between which a run changes the disk.
    enum Step: CaseIterable { case written, synced, kept, installed, durable, removed }

    package struct Result {
        package let label: SnapshotLabel
        /// The size of the snapshot in bytes.
        package let size: Int
        /// The old snapshots that were deleted.
        package var removed: [String] = []
        package var warnings: [String] = []
    }

    private let series: SnapshotSeries
    private let encryption: SnapshotWriter.Encryption?
    private let unfinished: Unfinished
    private let snapshot: SnapshotWriter
    /// Called after each step, for tests.
    var afterStep: (Step) throws -> Void = { _ in }

    /// Starts a snapshot. Only the owner may read it, because it contains all keys of the cluster.
    /// - Parameters:
    ///   - path: a backup, or an unused name.
    ///   - warn: is told of each snapshot that is deleted for lack of space.
    package init(
        path: String, _ encryption: SnapshotWriter.Encryption? = nil, time: UTime,
        warn: @escaping (String) -> Void = { _ in }
    ) throws {
        let path = try translated { try WriteTarget.replaceable(path) }
        unfinished = try Unfinished(for: path)
        series = try SnapshotSeries(path)
        self.encryption = encryption
        guard series.current != nil || (try? FileStatus(of: path))?.size ?? 0 == 0 else {
            throw StoreError(.notAStore, "cannot replace \(path): it is not a backup; choose another file")
        }
        let labels = series.snapshots.compactMap(\.label)
        guard encryption != nil || labels.first?.isEncrypted != true else {
            throw StoreError(
                .unsupported,
                "\(path) is encrypted; pass --archive-key or --recipient, or choose another file")
        }
        snapshot = try SnapshotWriter(
            to: unfinished.output, encryption, time: time, number: (labels.map(\.number).max() ?? 0) &+ 1,
            after: labels.first(where: \.isFinal))
        // The first label is not counted, so that a run that reaches no monitor deletes nothing.
        unfinished.output.space = BackupSpace(for: series, warn: warn)
    }

    /// Adds a chunk of the copy.
    package func append(_ transaction: StoreTransaction) throws { try snapshot.append(transaction) }

    /// Completes and verifies the snapshot, makes it the newest of the series, and deletes the expired ones.
    /// - Parameter version: the last Paxos version that the copy has.
    package func finish(version: UInt64, time: UTime, keeping policy: RetentionPolicy = .snapshots) throws
        -> Result
    {
        let label = try snapshot.finish(version: version, time: time)
        if let fsid = earlierCluster, fsid != label.fsid {
            throw StoreError(
                .notAStore,
                "cannot replace \(series.path): it is a backup of another cluster (\(fsid)); use a new file")
        }
        try requireProgress(label)
        try afterStep(.written)
        try translated { try unfinished.output.file.sync() }
        try afterStep(.synced)
        try verify()
        let kept = try series.current.map(keep)
        try afterStep(.kept)
        try unfinished.move(to: series.path)
        try afterStep(.installed)
        try syncDirectory()
        try afterStep(.durable)
        var result = Result(label: label, size: snapshot.size)
        result.warnings = kept.map { warnings(about: $0, replacedBy: label) } ?? []
        result.removed = unfinished.output.space?.removed ?? []
        try thinOut(policy, &result)
        return result
    }

    /// A monitor that has long been down still provides its store, and nobody contradicts it once the others are lost.
    private func requireProgress(_ new: SnapshotLabel) throws {
        guard let old = series.current?.label, new.isBehind(old), SnapshotFile.isIntact(series.path) else {
            return
        }
        throw StoreError(
            .notAStore,
            "cannot replace \(series.path), which has Paxos version \(old.version): the monitor's store is older, and ends at \(new.version). "
                + "If the other monitors are lost, recover from this backup; if the cluster was set back on purpose, rename the backup"
        )
    }

    /// The fsid of the backup that is being replaced; nil if it is unreadable, which must not prevent a new one.
    private var earlierCluster: String? {
        guard let current = series.current else { return nil }
        if let label = current.label { return label.isFinal ? label.fsid : nil }
        guard let old = try? BackupStore(path: current.path),
            let epoch = try? old.version(.lastCommitted(StorePrefix.monMap)),
            let map = try? old.value(of: StoreKey(StorePrefix.monMap, "\(epoch)"))
        else { return nil }
        return try? "\(MonMap.decode(from: map).fsid)"
    }

    private func verify() throws {
        unfinished.output.file.dropCachedPages()
        guard let written = try SnapshotFile(path: unfinished.output.file.path, keys: { _ in snapshot.keys })
        else {
            throw StoreError(
                .corruption, "\(unfinished.output.file.path) does not read back as it was written")
        }
        try written.verify()
    }

    /// Gives the newest snapshot its dated name, durably.
    /// - Returns: that name.
    private func keep(_ current: SnapshotSeries.Snapshot) throws -> String {
        let identity = try translated { try FileStatus(of: current.path).identity }
        var attempt = 1
        var name: String { SnapshotSeries.datedName(of: current.path, time: current.time, attempt: attempt) }
        while let other = try? FileStatus(notFollowing: name), other.identity != identity { attempt += 1 }
        // Without hard links, as on FAT and some network file systems, FILE is missing for a moment.
        if !FileSystem.exists(name), (try? FileSystem.hardLink(current.path, as: name)) == nil {
            try translated { try FileSystem.rename(current.path, to: name) }
        }
        try syncDirectory()
        return name
    }

    private func syncDirectory() throws {
        try translated { try FileSystem.syncDirectory(FileSystem.parent(of: series.path)) }
    }

    private func warnings(about kept: String, replacedBy new: SnapshotLabel) -> [String] {
        guard let old = series.current?.label, old.isFinal else {
            return [
                "\(kept) has no readable date, because it has backup version 1 or is corrupt, so it never expires; delete it when it is too old"
            ]
        }
        var warnings: [String] = []
        if old.history != new.history {
            warnings.append(
                "the monitor's store does not continue \(kept), as after a recovery or an offline edit, so that snapshot "
                    + "never expires")
        }
        if new.isEncrypted, !old.isEncrypted {
            warnings.append("\(kept) and the snapshots before it are not encrypted")
        } else if case .passphrase(let secret) = encryption, (try? secret.open(old.sealedKey)) == nil {
            warnings.append("the --archive-key file does not open \(kept); keep the earlier key too")
        }
        return warnings
    }

    private func thinOut(_ policy: RetentionPolicy, _ result: inout Result) throws {
        for path in policy.expired(in: try SnapshotSeries(series.path)) {
            do throws(SystemError) {
                try FileSystem.remove(path)
                result.removed.append(path)
            } catch {
                result.warnings.append("\(error)")
            }
            try afterStep(.removed)
        }
    }
}

/// The file `FILE.part`. Its lock excludes other runs, and it is removed unless it becomes `FILE`.
private final class Unfinished {
    let output: SnapshotWriter.Output
    private var isMoved = false

    init(for backup: String) throws {
        let path = "\(backup).part"
        guard (try? FileStatus(notFollowing: path))?.isRegularFile != false else {
            throw StoreError(.inputOutput, "cannot write \(path): it is not a regular file; remove it")
        }
        let file = try translated { try OpenFile(updating: path, creatingWith: 0o600) }
        guard file.tryLock(), let status = try? file.status(),
            status.identity == (try? FileStatus(notFollowing: path).identity)
        else { throw StoreError(.locked, "\(backup): another backup to this file is running") }
        try translated { try file.truncate(to: 0) }
        // A file that was already there may have any mode. Some file systems have no modes.
        try? file.setMode(0o600)
        output = SnapshotWriter.Output(file)
    }

    deinit {
        if !isMoved { try? FileSystem.remove(output.file.path) }
        output.file.unlock()
    }

    func move(to path: String) throws {
        try translated { try FileSystem.rename(output.file.path, to: path) }
        isMoved = true
    }
}
