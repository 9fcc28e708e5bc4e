import NIOCore
import NIOPosix

/// Writes the settings that a self-repair will need, one version after the other and off the monitor's thread. It is used only on the loop.
final class RepairSettingsSaver {
    private let files: RepairFiles
    private let log: FileLog
    private var saved: RepairFiles.Settings?
    private var lastWrite: EventLoopFuture<Void>

    init(files: RepairFiles, log: FileLog, on loop: any EventLoop) {
        (self.files, self.log, lastWrite) = (files, log, loop.makeSucceededVoidFuture())
    }

    /// - Returns: a future for the end of this write and all earlier ones. A failure is logged.
    func save(_ settings: RepairFiles.Settings?) -> EventLoopFuture<Void> {
        guard let settings, settings != saved else { return lastWrite }
        saved = settings
        lastWrite = lastWrite.flatMapWithEventLoop { [files, log] _, loop in
            NIOThreadPool.singleton.runIfActive(eventLoop: loop) { try files.save(settings) }.recover {
                log.note("cannot save the monmap for self-repair in \(files.directory): \($0)", level: -1)
            }
        }
        return lastWrite
    }
}
