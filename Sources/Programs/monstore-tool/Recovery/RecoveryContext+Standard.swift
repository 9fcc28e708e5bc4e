import ArgumentParser
import ClusterRecovery
import SystemSupport

extension RecoveryContext {
    /// The context that the global options select. It prints messages on stderr.
    static var standard: RecoveryContext {
        var context = RecoveryContext(report: { line in
            Terminal.endProgress()
            Terminal.note(line)
        })
        context.watch = { ProgressReader.wrapping($0, work: "checking \($1)") }
        context.storeOptions = StoreSettings.shared.options
        context.newEngine = StoreSettings.shared.engineOfNew
        context.openArchive = ArchiveOptions.archive
        context.archivedState = { try ArchiveOptions.open($0) }
        context.backupOpener = { try SnapshotOptions.open($0, salvaging: true) }
        return context
    }
}

extension Deployment: ExpressibleByArgument {}
