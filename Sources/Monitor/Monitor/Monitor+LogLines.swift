import CephEncoding
import CephTypes

/// Prefixes for the daemon's log, and log lines about forming a quorum.
extension Monitor {
    /// Returns a prefix with the monitor's name, rank and state, such as `mon.a@0(leader) e3 `.
    public func logPrefix(for part: LogSubsystem) -> String {
        let itself = "mon.\(name)@\(rank)(\(state.rawValue))"
        switch part {
        case .mon: return "\(itself) e\(monmap.epoch) "
        case .paxos:
            return
                "\(itself).paxos(\(paxos.state.rawValue) c \(paxos.firstCommitted)..\(paxos.lastCommitted)) "
        case .auth: return "\(itself).auth "
        case .none: return ""
        }
    }

    /// Logs a line when probing begins, and another every 30 seconds while there is no quorum.
    func logProbing(from earlier: State) {
        let now = environment.monotonicTime
        guard earlier == .probing else {
            saidNoQuorum = now
            let others = monmap.ranks.filter { $0 != name }
            guard !others.isEmpty else { return }
            return environment.log(
                0, .mon, "looking for a quorum: asking mon.\(others.joined(separator: ", mon."))")
        }
        guard let last = saidNoQuorum, now - last >= .seconds(30) else { return }
        saidNoQuorum = now
        if let whyNoQuorum { environment.log(0, .mon, whyNoQuorum) }
    }

    /// Logs a peon's new quorum. The leader reports its quorum in the cluster log instead.
    func logQuorum() {
        let leading = monmap.name(ofRank: leader) ?? "?"
        environment.log(
            0, .mon,
            "mon.\(leading) leads, mons \(quorumNames.joined(separator: ",")) in quorum, election epoch \(electionEpoch)"
        )
    }

    private static func list(_ names: [String]) -> String {
        names.isEmpty ? "nobody" : names.map { "mon.\($0)" }.joined(separator: ", ")
    }
}
