import ArgumentParser
import ClusterRecovery
import SystemSupport

extension RecoveryContext {
    /// The context that the global options select. It prints messages on stderr.
    static func standard(_ settings: StoreSettings) -> RecoveryContext {
        var context = RecoveryContext(report: { Terminal.note($0) })
        context.willCheck = { Terminal.progress("checking \($0)") }
        context.storeOptions = settings.options
        context.newEngine = settings.engineOfNew
        context.openArchive = settings.archives.archive
        context.archivedState = { try settings.archives.open($0) }
        context.backupOpener = { try settings.snapshots.open($0, salvaging: true) }
        return context
    }
}

extension Deployment: ExpressibleByArgument {}
