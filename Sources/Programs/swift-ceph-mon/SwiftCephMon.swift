import Glibc
import MonitorDaemon
import Synchronization
import SystemSupport

/// The daemon, with `ceph-mon`'s command line.
@main
struct SwiftCephMon {
    static func main() {
        StandardStream.occupyClosed()
        processHeap.withLock { $0 = TCMallocHeap() }
        let arguments = Array(Invocation.arguments.dropFirst())
        // While there is one thread only.
        switch Launcher.prepare(arguments, environment: Invocation.environment) {
        case .ended(let code): exit(code)
        case .ready(let job):
            // A higher priority, which a task of the main thread has by default, is not for a user like ceph: each thread
            // would complain of it on standard error.
            Task.detached(priority: .medium) {
                let status = await Launcher.run(job)
                fflush(nil)
                // `exit` would run RocksDB's destructors, which wait for a compaction in progress.
                _exit(status)
            }
            // `dispatchMain` would exit this thread, for which a static program first sorts all its unwind tables.
            while true {
                sleep(5)
                // Otherwise resident memory stays at its peak. ceph-mon does this when it tunes its caches.
                TCMallocHeap().releaseFreeMemory()
            }
        }
    }
}
