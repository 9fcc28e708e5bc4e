import Monitor
import NIOCore

extension MonitorDaemon {
    /// The timer ends when the caller releases the result. Must be called on the loop.
    func scheduleBackups(of monitor: Monitor) -> BackupSchedule? {
        guard let environment else { return nil }
        let schedule = BackupSchedule(
            monitor: monitor, store: daemonStore.database, dataDirectory: configuration.dataDirectory,
            runner: BackupRunner(log: log, failingTasks: environment.failingTasks))
        let tick = NIOLoopBound({ [weak schedule] in schedule?.tick() != nil }, eventLoop: loop)
        loop.scheduleRepeatedTask(initialDelay: .seconds(1), delay: .seconds(1)) { task in
            if !tick.value() { task.cancel() }
        }
        return schedule
    }
}
