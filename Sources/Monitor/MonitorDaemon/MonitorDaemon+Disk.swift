import CephCluster
import Consensus
import Monitor
import MonitorStore
import NIOCore
import NIOPosix
import SystemPackage
import SystemSupport

/// Monitoring the free space of the store's disk.
extension MonitorDaemon {
    /// Checks the disk every second, because a monitor can write tens of megabytes in that time. The check
    /// runs on another thread, because some file systems are slow to allocate the reserve.
    func watchDisk() {
        let watch = DiskWatch(directory: configuration.dataDirectory)
        let compactions = daemonStore.database.counters.compactionSpace
        let wasShort = NIOLoopBoundBox.makeBoxSendingValue(false, eventLoop: loop)
        loop.scheduleRepeatedAsyncTask(initialDelay: .zero, delay: .seconds(1)) { [weak self, loop] task in
            guard let self, let monitor else {
                task.cancel()
                return loop.makeSucceededVoidFuture()
            }
            let isShort = compactions.isShort
            if isShort, !wasShort.value {
                note("a compaction has stopped for lack of space; commits continue. \(fullDiskAdvice)")
            }
            wasShort.value = isShort
            // A size of 0 releases the reserve, which compactions need more.
            let size: UInt64 = isShort ? 0 : monitor.options.int(.mon_data_reserve)
            let warning: Int = monitor.options.int(.mon_data_avail_warn)
            return NIOThreadPool.singleton.runIfActive(eventLoop: loop) {
                watch.check(size: size, warning: warning)
            }
            .map { [weak self] line in if let line { self?.note(line) } }
        }
    }

    /// Ends this run of the daemon. A full disk is not a crash, and has its own exit status.
    /// - Parameter failure: nil for a clean stop.
    func end(because failure: String?) {
        guard let failure, environment?.writeError?.isOutOfSpace == true else {
            return ended.succeed(failure)
        }
        ended.fail(UsageError("\(failure). \(fullDiskAdvice)", status: Errno.noSpace.rawValue))
    }

    private var fullDiskAdvice: String {
        StoreAdvice(directory: configuration.dataDirectory).fullDisk(with: monitor?.member.storeFault.error)
    }
}
