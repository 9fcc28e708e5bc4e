import ArgumentParser
import ClusterRecovery
import SystemSupport

extension RecoveryContext {
    /// The context that the global options select. It prints messages on stderr.
    static var standard: RecoveryContext {
        var context = RecoveryContext(report: { Terminal.note($0) })
        context.willCheck = { Terminal.progress("checking \($0)") }
        context.storeOptions = StoreSettings.shared.options
        context.newEngine = StoreSettings.shared.engineOfNew
        context.openArchive = ArchiveOptions.archive
        context.archivedState = { try ArchiveOptions.open($0) }
        context.backupOpener = { try SnapshotOptions.open($0, salvaging: true) }
        return context
    }
}

extension Deployment: ExpressibleByArgument {}
