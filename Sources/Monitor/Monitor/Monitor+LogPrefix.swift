import CephCluster
import Consensus
import ConsensusTypes

extension Monitor {
    /// Returns a prefix with the monitor's name, rank and state, such as `mon.a@0(leader) e3 `.
    package func logPrefix(for subsystem: LogSubsystem) -> String {
        let base = "mon.\(name)@\(rank)(\(state.rawValue))"
        switch subsystem {
        case .mon: return "\(base) e\(monmap.epoch) "
        case .paxos:
            return
                "\(base).paxos(\(paxos.state.rawValue) c \(paxos.firstCommitted)..\(paxos.lastCommitted)) "
        case .auth: return "\(base).auth "
        case .none: return ""
        }
    }
}
