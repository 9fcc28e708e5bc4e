import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import StoreModel

/// The environment of a ``MonitorSandbox``: writes stay in memory, messages are dropped, and time passes only on
/// request.
final class SandboxEnvironment: Environment {
    let overlay: OverlayStore
    var now: UTime
    private(set) var monotonicTime = Duration.zero
    /// The reason why the monitor has stopped.
    private(set) var failure: String?
    private var timers: [(id: TimerID, due: Duration, action: () -> Void)] = []
    private var timerCount: UInt64 = 0
    private var writes: [(transaction: StoreTransaction, completion: (StoreError?) -> Void)] = []

    init(store: any KeyValueReader, now: UTime) {
        overlay = OverlayStore(over: store)
        self.now = now
    }

    /// Completes the writes, and fires the timers that are due within `span`. The wall clock stands still.
    func run(for span: Duration) throws {
        let end = monotonicTime + span
        try completeWrites()
        while let next = timers.min(by: { $0.due < $1.due }), next.due <= end {
            cancel(next.id)
            monotonicTime = next.due
            next.action()
            try completeWrites()
        }
        monotonicTime = end
    }

    private func completeWrites() throws {
        while !writes.isEmpty {
            let write = writes.removeFirst()
            try overlay.apply(write.transaction)
            write.completion(nil)
        }
    }

    var store: any KeyValueReader { overlay }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        timerCount += 1
        // A periodic timer whose option is 0 would otherwise fire forever at one instant.
        timers.append((TimerID(timerCount), monotonicTime + max(delay, .milliseconds(1)), action))
        return TimerID(timerCount)
    }

    func cancel(_ timer: TimerID) { timers.removeAll { $0.id == timer } }
    func randomBytes(_ count: Int) -> [UInt8] { (0..<max(0, count)).map { _ in .random(in: 0...255) } }

    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void) {
        writes.append((transaction, completion))
    }

    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        writes.append((StoreTransaction(), completion))
    }

    func dataStatistics() -> DataStats { DataStats() }
    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {}
    func send(_ message: MessageEnvelope, on connection: ConnectionID) {}
    func close(_ connection: ConnectionID) {}
    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void) {}
    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {}
    func writeClusterLog(_ entries: [LogEntry]) {}
    func metadata() -> DaemonMetadata { DaemonMetadata() }
    func shutDown(_ reason: String) { failure = reason }
}
