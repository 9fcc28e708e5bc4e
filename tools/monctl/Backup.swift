import ArgumentParser
import CephEncoding
import CephTypes
import Messenger
import Monitor
import MonitorStore
import NIOPosix
import StoreAnalysis

/// `monctl backup --to FILE`: the whole store of a live cluster.
struct Backup: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "monctl backup", abstract: "Copies the whole store of a live cluster into one file.",
        discussion: """
            Requires the mon. key (--keyring /var/lib/ceph/mon/ceph-NAME/keyring). The file contains every key of the \
            cluster, so keep it safe. 'monstore-tool FILE' reads it (summary, ask, history, rescue --old).

            If FILE is a backup already, the commits since then are appended. When that is not possible, or the file has \
            grown large, a full copy replaces it and the old file becomes FILE.previous.
            """)

    @Option(help: "The backup file to create or update.")
    var to: String

    func run(_ cluster: MonClientConfiguration) async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        do {
            print(try await copy(cluster, group))
        } catch {
            try? await group.shutdownGracefully()
            throw error
        }
        try await group.shutdownGracefully()
    }

    private func copy(_ cluster: MonClientConfiguration, _ group: MultiThreadedEventLoopGroup) async throws
        -> String
    {
        // Opening fails for anything other than a backup, which is then left alone.
        let old = BackupFile.isFile(to) ? try BackupStore(path: to) : nil
        if let warning = old?.warning { AnswerOutput.note(warning) }
        if let old, old.isWorthContinuing, let summary = try await update(old, cluster, group) {
            return summary
        }
        let writer = try BackupWriter(new: to)
        let fsid = old.flatMap { try? MonMap.stored(in: $0).fsid }
        let result = try await StoreDownload.run(cluster, group, after: nil) { part in
            for case .put(let key, let value) in part.operations
            where key.prefix == "monmap" && UInt64(key.key) != nil {
                if let fsid, try MonMap.decode(from: value).fsid != fsid { throw otherCluster }
            }
            try writer.append(part)
        }
        guard let result else { throw SyncSession.Failure(description: "no monitor provided a copy") }
        try writer.finish()
        let kept = writer.kept.map { "; the previous backup is \($0)" } ?? ""
        return
            "\(to): the whole store at Paxos version \(result.version), \(CephUnits.bytes(UInt64(result.bytes)))\(kept)"
    }

    private var otherCluster: ValidationError {
        ValidationError(
            "\(to) is a backup of another cluster, or this cluster was recovered since; use a new file")
    }

    /// Appends the commits since a backup.
    /// - Returns: nil if no monitor has them any more.
    private func update(
        _ old: BackupStore, _ cluster: MonClientConfiguration, _ group: MultiThreadedEventLoopGroup
    ) async throws -> String? {
        let known = max(1, try old.version("paxos", "last_committed") ?? 0)
        var writer: BackupWriter?
        var last = known
        // The last known commit is fetched again, to verify that the cluster's history continues the backup's.
        let result = try await StoreDownload.run(cluster, group, after: known - 1) { commit in
            guard case .put(let key, let value)? = commit.operations.first, let version = UInt64(key.key)
            else { return }
            if version == known {
                guard try old.value(of: key) == value else { throw otherCluster }
                if writer == nil { writer = try BackupWriter(continuing: old) }
            } else if version > last {
                // A second monitor repeats the commits that a failed one has sent.
                try writer?.append(commit)
                last = version
            }
        }
        try writer?.finish()
        guard result != nil else { return nil }
        guard writer != nil else { throw otherCluster }
        return "\(to): \(last - known) commits added, now at Paxos version \(last)"
    }
}
