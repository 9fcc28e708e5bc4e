import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import NIOCore
import StoreModel

/// A monitor's access to the outside world. The daemon, the simulator and offline queries each have their own
/// implementation. All calls and callbacks happen on the one thread (or in the one turn) that owns the
/// monitor.
package protocol Environment: ConsensusEnvironment {

    /// `mon_data`, for the commands that health checks advise.
    var dataDirectory: String { get }
    /// For how long compactions have been stopping for lack of space; nil if none has recently.
    var compactionShortage: Duration? { get }
    /// The tasks of this process whose last attempt has failed, each with its cause and its fix.
    var impairments: [String] { get }
    /// The paths of the corrupt stores that self-repair has replaced and kept.
    func corruptStores() -> [String]

    /// Closes a connection.
    func close(_ connection: ConnectionID)
    /// Reports that a connection's peer has authenticated through messages (msgr v1).
    func didAuthenticate(_ connection: ConnectionID)
    /// The time since the last keepalive from a connection's peer; nil if unknown.
    func silence(of connection: ConnectionID) -> Duration?
    /// The size of the messages that wait to be sent to clients and daemons.
    var unsentBytes: Int { get }

    /// Connects to the active manager, for ``sendToManager(_:)`` from now on. Messages from there go to
    /// `Monitor.receiveFromManager`, and the connection's end is reported to
    /// `Monitor.managerConnectionBroke`, neither from within this call.
    func connectToManager(_ addresses: EntityAddressVector)
    /// Sends a message to the active manager. If it cannot be delivered, it is lost and the connection is
    /// reported as broken.
    func sendToManager(_ message: MessageEnvelope)
    /// Closes the connection to the manager without reporting it as broken.
    func disconnectFromManager()

    /// Writes committed lines of the cluster log to its file and to syslog.
    func writeClusterLog(_ entries: [LogEntry])
    /// Sends an entry that this monitor has just created to the destinations of the `clog_to_…` options.
    func writeOwnLogEntry(_ entry: LogEntry)
    /// Writes a small file in the data directory, such as `min_mon_release`, which is read at the next start.
    func writeFile(_ name: String, _ text: String)
    /// Replaces the entry of `mon.` in the data directory's keyring file.
    func saveInKeyring(_ entry: EntityAuth)
    /// The metadata of this process and its host, for `ceph mon metadata`.
    func metadata() -> DaemonMetadata

    /// Stops listening at the addresses that the monitor had before it moved (`Monitor.formerAddresses`).
    func leaveFormerAddresses()
    /// Stops reconnecting to unreachable monitors, except those at the `known` addresses.
    func giveUpMonitors(except known: Set<EntityAddressVector>)
}

extension Environment {

    // For environments without managers.
    package func connectToManager(_ addresses: EntityAddressVector) {}
    package func sendToManager(_ message: MessageEnvelope) {}
    package func disconnectFromManager() {}

    package func leaveFormerAddresses() {}
    package func giveUpMonitors(except known: Set<EntityAddressVector>) {}
    package func writeOwnLogEntry(_ entry: LogEntry) {}
    package func writeFile(_ name: String, _ text: String) {}
    package func saveInKeyring(_ entry: EntityAuth) {}
    package func didAuthenticate(_ connection: ConnectionID) {}
    package func silence(of connection: ConnectionID) -> Duration? { nil }
    package var unsentBytes: Int { 0 }

    package var dataDirectory: String { "DIR" }
    package var compactionShortage: Duration? { nil }
    package var impairments: [String] { [] }
    package func corruptStores() -> [String] { [] }
}
