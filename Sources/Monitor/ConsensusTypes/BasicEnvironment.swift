import CephEncoding
import StoreModel

/// The clocks, the store's contents, randomness and the debug log. Nothing here changes the cluster.
package protocol BasicEnvironment: AnyObject {
    /// The wall clock: for times that are shown or stored, and for leases, never to measure how long
    /// something took.
    var now: UTime { get }
    /// A monotonic clock. In the daemon, it starts with the process.
    var monotonicTime: Duration { get }
    /// The store's contents: all transactions whose completion was called, and perhaps some that are still in
    /// progress.
    var store: any KeyValueReader { get }

    /// Returns `count` unpredictable bytes. The simulator derives them from its seed.
    func randomBytes(_ count: Int) -> [UInt8]
    /// Writes a line to the monitor's own log. `level` is one of Ceph's debug levels (0 always, 20
    /// everything).
    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String)
}

/// The part of the monitor that a log line comes from (src/common/subsys.h).
package enum LogSubsystem: String, Sendable {
    case mon
    case paxos
    case auth
    case none
}
