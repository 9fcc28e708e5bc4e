import CephCluster
import Glibc
import NIOCore
import NIOPosix

extension MonitorDaemon {
    /// Updates the time of `heartbeat_file` for a watchdog. The timer is on the monitor's loop, so the updates stop if
    /// the monitor hangs.
    func touchHeartbeatFile(_ options: MonitorOptions, reportingTo tasks: FailingTasks) {
        let path = options.string(.heartbeat_file)
        let interval: Int32 = options.int(.heartbeat_interval)
        guard !path.isEmpty, interval > 0 else { return }
        loop.scheduleRepeatedAsyncTask(initialDelay: .zero, delay: .seconds(Int64(interval))) {
            [loop] _ in
            NIOThreadPool.singleton.runIfActive(eventLoop: loop) {
                if utimes(path, nil) != 0 { try Files.write("", toPublic: path) }
                tasks.succeeded(.touchingHeartbeatFile)
            }.recover {
                tasks.failed(.touchingHeartbeatFile, "\($0); correct heartbeat_file, or its permissions")
            }
        }
    }
}
