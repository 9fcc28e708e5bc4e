import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import MonitorStore

/// The calls that tie one particular service to the rest of the monitor.
package protocol MonitorHooks: AnyObject {
    // MARK: Monmap and configuration

    /// Switches to a committed monmap, which may end the quorum.
    func adopt(_ monmap: MonMap)
    func markJoined()
    func chooseVersion()
    func putNewFingerprint(into transaction: inout StoreTransaction)
    /// - Returns: the options whose effective value changed.
    func applyCentralOptions(_ values: CephMap<String, String>) -> Set<String>

    // MARK: Auth

    func keysChanged()
    func sessionAuthenticated(_ session: Session, withMonMap epoch: UInt32)
    func hasFault(_ fault: InjectedFault) -> Bool

    // MARK: OSD map

    var operations: OperationTracker { get }
    /// Handles a message again, as if it had just arrived.
    func resubmit(_ message: MessageEnvelope, on connection: ConnectionID)
    /// - Returns: whether the peon that forwarded the request will send the maps.
    func leaveMapsToPeon(for request: Request, from epoch: UInt32) -> Bool

    // MARK: Manager and health

    func mgrMapChanged()
    func dumpStatus(to formatter: inout CephFormatter)
    var hasNewerDaemons: Bool { get }
    /// The pairs of ranks that cannot reach each other.
    func separatedPairs(without down: Set<Int32>) -> [(Int32, Int32)]
    func checkClocks(_ next: inout HealthCheckMap)
    func checkAbsences(_ next: inout HealthCheckMap)
    func checkScrub(_ next: inout HealthCheckMap)
    func checkSessions(_ next: inout HealthCheckMap)
}
