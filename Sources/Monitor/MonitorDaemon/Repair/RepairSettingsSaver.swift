import NIOCore
import NIOPosix

/// Writes the settings that a self-repair will need, one version after the other and off the monitor's thread. It is used only on the loop.
final class RepairSettingsSaver {
    private let files: RepairFiles
    private let tasks: FailingTasks
    private var saved: RepairFiles.Settings?
    private var lastWrite: EventLoopFuture<Void>

    init(files: RepairFiles, reportingTo tasks: FailingTasks, on loop: any EventLoop) {
        self.files = files
        self.tasks = tasks
        lastWrite = loop.makeSucceededVoidFuture()
    }

    /// - Returns: a future for the end of this write and all earlier ones. After a failure, the next call writes again.
    func save(_ settings: RepairFiles.Settings?) -> EventLoopFuture<Void> {
        guard let settings, settings != saved || tasks.isFailing(.savingRepairSettings) else {
            return lastWrite
        }
        saved = settings
        lastWrite = lastWrite.flatMapWithEventLoop { [files, tasks] _, loop in
            NIOThreadPool.singleton.runIfActive(eventLoop: loop) {
                try files.save(settings)
                tasks.succeeded(.savingRepairSettings)
            }.recover {
                tasks.failed(
                    .savingRepairSettings,
                    "cannot save the monmap for self-repair in \(files.directory): \($0); check that directory's space and owner"
                )
            }
        }
        return lastWrite
    }
}
