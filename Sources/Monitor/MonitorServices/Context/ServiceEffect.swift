import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel

/// An action outside a service, which the monitor carries out for it.
package enum ServiceEffect {
    // MARK: Requests and sessions

    case reply(any CephMessage, to: Request)
    case commandReply(CommandReply, to: Request)
    case endWithoutReply(Request)
    /// The peon that forwarded the request sends the osdmaps from this epoch on.
    case leaveMapsToPeon(Request, from: UInt32)
    /// A request that the service has held back starts again.
    case redispatch(Request)
    /// A message is handled again, as if it had just arrived.
    case resubmit(MessageEnvelope, on: ConnectionID)
    /// A message that is not a reply, such as a map update.
    case push(any CephMessage, to: Session)
    case sendToLeader(any CephMessage)
    case close(Session)
    /// A client has authenticated through messages.
    case authenticated(Session, monMapEpoch: UInt32)

    // MARK: Writes

    /// A service has changes to encode at the end of this turn.
    case proposalDue
    /// A write to this monitor's store alone, without Paxos.
    case writeLocally(StoreTransaction)
    case writeFile(name: String, text: String)
    /// Committed lines go to the cluster log's file.
    case writeLogFile([LogEntry])
    case clusterLog(ClogType, channel: String, String)
    /// Memory and store may be inconsistent, so the monitor must shut down.
    case fail(String)

    // MARK: New state

    case monMapCommitted(MonMap)
    /// This monitor is in the quorum of a cluster that has a committed monmap.
    case joined
    /// The configuration database has these options for this monitor.
    case optionsCommitted(CephMap<String, String>)
    case keysCommitted
    case mgrMapPublished
    case healthProposed(HealthCheckMap, service: String)
}
