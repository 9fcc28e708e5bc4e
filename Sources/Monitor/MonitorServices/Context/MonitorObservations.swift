import CephCommon
import ConsensusTypes

/// The facts about a monitor and its peers that no map holds.
package protocol MonitorObservations {
    /// The health checks of this monitor's disk and sessions.
    var memberChecks: HealthCheckMap { get }
    /// On the leader: the health checks of the members' clocks, disks and stores.
    var leaderChecks: HealthCheckMap { get }

    /// The known reason why a running monitor is out of the quorum.
    func fault(of name: String) -> QuorumFault?
    /// The pairs of ranks that cannot reach each other.
    func separatedPairs(without down: Set<Int32>) -> [(Int32, Int32)]
    /// The rank of a session's peer; nil if it is not a monitor of the monmap.
    func rank(of session: Session) -> Int?
    /// Writes the output of `mon_status`.
    func dumpStatus(to formatter: inout CephFormatter)
}
