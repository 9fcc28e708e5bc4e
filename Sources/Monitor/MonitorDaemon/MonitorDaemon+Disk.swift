import Monitor
import NIOCore
import NIOPosix
import SystemSupport

/// Monitoring the free space of the store's disk.
extension MonitorDaemon {
    /// Checks the disk every second, because a monitor can write tens of megabytes in that time. The check
    /// runs on another thread, because some file systems are slow to allocate the reserve.
    func watchDisk() {
        let watch = DiskWatch(directory: configuration.dataDirectory)
        loop.scheduleRepeatedAsyncTask(initialDelay: .zero, delay: .seconds(1)) { [weak self, loop] task in
            guard let monitor = self?.monitor else {
                task.cancel()
                return loop.makeSucceededVoidFuture()
            }
            let size: UInt64 = monitor.options.int(.mon_data_reserve)
            let warning: Int = monitor.options.int(.mon_data_avail_warn)
            let check = NIOThreadPool.singleton.runIfActive(eventLoop: loop) {
                watch.check(size: size, warning: warning)
            }
            return check.map { [weak self] outcome in
                switch outcome {
                case .enough: break
                case .notice(let line): self?.note(line)
                case .full(let reason):
                    task.cancel()
                    self?.ended.fail(UsageError(reason, status: Errno.noSpace.rawValue))
                }
            }
        }
    }
}
