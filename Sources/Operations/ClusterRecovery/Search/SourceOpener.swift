import ClusterArchive
import MonitorStore
import StoreCheck

/// Checks and opens stores, backups and archives, each only once. Of a corrupt store, it opens a copy of the readable data.
package final class SourceOpener {
    let context: RecoveryContext
    /// Holds the salvaged copies, so the opener must outlive its sources.
    let scratch: ScratchDirectory
    private var opened: [String: Result<StoreSource, any Error>] = [:]

    package init(_ context: RecoveryContext, scratch: ScratchDirectory) {
        self.context = context
        self.scratch = scratch
    }

    /// - Parameter name: the name to show in place of the path.
    package func source(at path: String, named name: String? = nil) throws -> StoreSource {
        let result = opened[path] ?? Result { try open(path, named: name ?? path) }
        opened[path] = result
        do {
            return try result.get()
        } catch let error as StoreError {
            let name = name ?? path
            throw error.description.hasPrefix(name) ? error : StoreError(error.kind, "\(name): \(error)")
        }
    }

    private func open(_ path: String, named name: String) throws -> StoreSource {
        let start = CheckReport.start
        context.willCheck(name)
        if Archive.isArchive(path) {
            return try .open(
                name: name, backup: context.archivedState(path), files: context.openArchive(path).check(),
                start: start)
        }
        if BackupFile.isFile(path) || BackupStore.canOpen(path) {
            let backup = try context.openBackup(path)
            return try .open(
                name: name, backup: backup, files: backup.findings, gaps: backup.gaps,
                mayBeOld: { _ in backup.mayHaveOldValues }, start: start)
        }
        let directory = try MonitorDirectory(path: path)
        return try .open(name: name, directory, start: start) {
            try scratch.newPath(forCopyOf: directory.database)
        }
    }
}
