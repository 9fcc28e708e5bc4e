import CephCluster
import CephCommon
import CephEncoding
import Messenger
import MonitorStore
import NIOPosix
import StoreAnalysis

/// Creates or updates a backup file from the store of a running cluster.
package struct StoreBackup {
    /// The change that was made to the file.
    package enum Outcome {
        /// A full copy was written. `previous` is the new path of the backup that it replaced.
        case copied(version: UInt64, bytes: Int, previous: String?)
        /// Commits were appended to the existing backup.
        case appended(commits: UInt64, version: UInt64)
    }

    private let path: String
    private let cluster: MonClientConfiguration
    private let callbacks: ClientCallbacks

    /// - Parameter cluster: must have the `mon.` key.
    package init(path: String, of cluster: MonClientConfiguration, callbacks: ClientCallbacks) {
        (self.path, self.cluster, self.callbacks) = (path, cluster, callbacks)
    }

    /// - Throws: ``InvalidRequest`` if the file is a backup of another cluster.
    package func run() async throws -> Outcome {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let outcome: Outcome
        do {
            outcome = try await copy(group)
        } catch {
            try? await group.shutdownGracefully()
            throw error
        }
        try await group.shutdownGracefully()
        return outcome
    }

    private func copy(_ group: MultiThreadedEventLoopGroup) async throws -> Outcome {
        // Opening fails for anything other than a backup, which is then left alone.
        let old = BackupFile.isFile(path) ? try BackupStore(path: path) : nil
        if let warning = old?.warning { callbacks.report(warning) }
        if let old, old.isWorthContinuing, let outcome = try await update(old, group) {
            return outcome
        }
        let writer = try BackupWriter(new: path)
        // A corrupt backup must not prevent a new one.
        let fsid = try? old.flatMap(Self.fsid)
        let result = try await StoreDownload.run(cluster, group, after: nil, callbacks: callbacks) { part in
            for case .put(let key, let value) in part.operations
            where key.prefix == StorePrefix.monMap && UInt64(key.key) != nil {
                if let fsid, try MonMap.decode(from: value).fsid != fsid { throw otherCluster }
            }
            try writer.append(part)
        }
        guard let result else { throw SyncSession.Failure(description: "no monitor provided a copy") }
        try writer.finish()
        return .copied(version: result.version, bytes: result.bytes, previous: writer.kept)
    }

    private static func fsid(of backup: BackupStore) throws -> CephUUID? {
        guard let newest = try backup.value(of: .lastCommitted(StorePrefix.monMap)) else { return nil }
        let epoch = try CephDecoder.decode(UInt64.self, from: newest)
        return try backup.value(of: StoreKey(StorePrefix.monMap, "\(epoch)")).map {
            try MonMap.decode(from: $0).fsid
        }
    }

    private var otherCluster: InvalidRequest {
        InvalidRequest(
            "cannot update \(path): it is a backup of another cluster, or from before a recovery; use a new file"
        )
    }

    /// Appends the commits since a backup.
    /// - Returns: nil if they do not lead from the backup to the cluster's state, or no monitor has them any more.
    private func update(
        _ old: BackupStore, _ group: MultiThreadedEventLoopGroup
    ) async throws -> Outcome? {
        let known = max(1, try old.version(.lastCommitted(StorePrefix.paxos)) ?? 0)
        guard let monMap = try? MonMap(ofCopy: old) else { return nil }
        var writer: BackupWriter?
        var hasDiverged = false
        var last = known
        // The last known commit is fetched again, to verify that the cluster's history continues the backup's.
        let result = try await StoreDownload.run(
            cluster, group, after: (known - 1, monMap), callbacks: callbacks
        ) {
            commit in
            guard case .put(let key, let value)? = commit.operations.first, let version = UInt64(key.key),
                !hasDiverged
            else { return }
            if version == known {
                hasDiverged = try old.value(of: key) != value
                if writer == nil, !hasDiverged { writer = try BackupWriter(continuing: old) }
            } else if version > last {
                // After a switch to another monitor, commits up to `last` arrive again and are skipped.
                try writer?.append(commit)
                last = version
            }
        }
        try writer?.finish()
        guard result != nil, !hasDiverged else { return nil }
        guard writer != nil else { throw otherCluster }
        return .appended(commits: last - known, version: last)
    }
}
