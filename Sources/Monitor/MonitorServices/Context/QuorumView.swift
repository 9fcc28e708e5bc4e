import CephCluster
import CephEncoding
import Consensus

/// The monitor's identity and the result of the last election, read-only.
package protocol QuorumView: AnyObject {
    var name: String { get }
    var rank: Int { get }
    var version: ProgramVersion { get }
    var monmap: MonMap { get }
    var state: MemberState { get }
    var isLeader: Bool { get }
    var isPeon: Bool { get }
    var isInQuorum: Bool { get }
    var isOutForTooLong: Bool { get }
    var quorum: Set<Int> { get }
    var quorumNames: [String] { get }
    var leader: Int { get }
    var electionEpoch: UInt32 { get }
    var quorumSince: Duration { get }
    /// The time that this monitor has spent running in a quorum.
    var quorumTime: Duration { get }
    /// On the leader: the earliest and latest time of day that the members' clocks support; nil until they are compared.
    var agreedTime: ClosedRange<UTime>? { get }
    var quorumConnectionFeatures: CephFeatures { get }
    var quorumMonFeatures: MonFeatures { get }
    var automaticFeatures: MonFeatures { get }
    var quorumMinRelease: CephRelease { get }
    var quorumReach: CephRelease { get }
    func rank(of session: Session) -> Int?
    func storedMonitorMetadata() throws -> MonitorMetadata
}
