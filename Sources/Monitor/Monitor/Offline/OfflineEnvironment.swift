import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import StoreModel

/// An inert environment: the store is read-only, no time passes, and there are no peers. It is used to answer
/// queries from the store of a stopped monitor.
package final class OfflineEnvironment: Environment {
    package let store: any KeyValueReader
    package let now: UTime
    private let hostMetadata: DaemonMetadata
    /// The reason why the monitor has shut down, if it has.
    package private(set) var failure: String?

    /// - Parameters:
    ///   - now: the time for which the monitor answers; ages are counted from it.
    ///   - metadata: the metadata of the monitor's host, from the store.
    package init(store: any KeyValueReader, now: UTime, metadata: DaemonMetadata = DaemonMetadata()) {
        self.store = store
        self.now = now
        hostMetadata = metadata
    }

    package var monotonicTime: Duration { .zero }
    package func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID { TimerID(0) }
    package func cancel(_ timer: TimerID) {}
    package func randomBytes(_ count: Int) -> [UInt8] { [UInt8](repeating: 0, count: max(0, count)) }

    /// Drops all changes.
    package func submit(
        _ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void
    ) {}
    package func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {}
    package func dataStatistics() -> DataStats { DataStats() }

    package func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {}
    package func send(_ message: MessageEnvelope, on connection: ConnectionID) {}
    package func close(_ connection: ConnectionID) {}
    package func probe(
        _ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void
    ) {}

    package func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {}
    package func writeClusterLog(_ entries: [LogEntry]) {}
    package func metadata() -> DaemonMetadata { hostMetadata }
    package func shutDown(_ reason: String) { failure = reason }
}
