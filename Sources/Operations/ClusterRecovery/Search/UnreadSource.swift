import CephEncoding
import ClusterArchive
import DatabaseReader
import MonitorStore
import StoreContents
import SystemSupport

/// A store, backup or archive that a recovery has seen, and that the operator has not named.
package struct UnreadSource {
    /// The argument that includes it.
    package let name: String
    /// Whether it may have commits of this cluster that no named source has.
    package let mayBeNewer: Bool
    let path: String

    /// - Parameters:
    ///   - kept: the stores that earlier recoveries have replaced.
    ///   - name: returns the name to show for a path.
    static func all(
        in found: HostSearch, kept: [String], _ context: RecoveryContext, name: (String) -> String
    )
        -> [UnreadSource]
    {
        // An operator who names a dated snapshot has chosen among its series.
        let series = found.stores.compactMap { SnapshotSeries.parse(datedName: $0)?.file }.map(identity)
        let named = found.stores.map(identity)
        let paths = (found.seen + kept).filter { path in
            !named.contains(identity(path))
                && !series.contains(identity(SnapshotSeries.parse(datedName: path)?.file ?? path))
        }
        guard !paths.isEmpty else { return [] }
        let read = found.stores.map { Position(of: $0, context) }
        let clusters = read.compactMap(\.cluster) + found.osds.compactMap(\.cluster)
        let newest = read.map(\.version).max() ?? 0
        return paths.map { path in
            let own = Position(of: path, context)
            let isForeign = own.cluster.map { !clusters.isEmpty && !clusters.contains($0) } ?? false
            return UnreadSource(name: name(path), mayBeNewer: !isForeign && own.version > newest, path: path)
        }
    }

    private static func identity(_ path: String) -> String { FileSystem.resolved(path) ?? path }
}

/// The cluster and the last Paxos version of a source, as far as they can be read without a check of its contents.
private struct Position {
    var cluster: String?
    /// A backup or an archive of an unknown version still has more than no store at all.
    var version: UInt64 = 1

    init(of path: String, _ context: RecoveryContext) {
        if Archive.isArchive(path) {
            version = (try? context.openArchive(path).lastCommit)?.version ?? version
        } else if BackupFile.isBackup(path) {
            guard let label = (try? SnapshotSeries(path))?.current?.label, label.isFinal else { return }
            cluster = label.fsid
            version = label.version
        } else {
            let database = (try? RocksDBBackup(path))?.path ?? (try? MonitorDirectory(path: path))?.database
            let profile = database.flatMap { try? SnapshotStore(path: $0) }.map { StoreProfile($0) }
            cluster = profile?.cluster?.description
            version = profile?.lastCommitted ?? 0
        }
    }
}
