import CephCluster
import CephEncoding
import ConsensusTypes
import Synchronization

/// The daemon's background tasks whose last attempt has failed. They are in `ceph health` until an attempt succeeds.
final class FailingTasks: Sendable {
    enum Task: Hashable {
        case backups(BackupRunner.Kind)
        case listening
        case movingStoreBack
        case savingRepairSettings
        case touchingHeartbeatFile
        /// Writing the named file in the data directory.
        case writing(String)
    }

    private let log: any DaemonLog
    private let failures = Mutex<[Task: String]>([:])

    init(log: any DaemonLog) { self.log = log }

    var descriptions: [String] { failures.withLock { $0.values.sorted() } }

    /// Records a failure, and logs it unless the previous attempt has failed in the same way.
    /// - Parameter description: starts with "cannot", and has the cause and the fix.
    func failed(_ task: Task, _ description: String) {
        let previous = failures.withLock { $0.updateValue(description, forKey: task) }
        if previous != description { log.write(-1, .none, description, at: UTime.now) }
    }

    func isFailing(_ task: Task) -> Bool { failures.withLock { $0[task] != nil } }

    func succeeded(_ task: Task) { failures.withLock { $0[task] = nil } }
}
