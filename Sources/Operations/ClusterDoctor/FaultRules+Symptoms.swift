import ConsensusTypes
import Messenger

/// The rules for abnormal observations that no cause explains. They blame no side.
extension FaultRules {
    /// - Parameter causes: the findings of all other rules.
    func symptoms(besides causes: [QuorumFinding]) -> [QuorumFinding] {
        // A fault of no single monitor, such as a lost majority, explains the absence of each.
        let isGeneral = isCutOff || causes.contains { $0.monitor == nil && $0.cause.keepsMonitorsOut }
        let explained = Set(causes.filter(\.cause.keepsMonitorsOut).compactMap(\.monitor))
        let unexplained = monitors.indices.filter { !explained.contains($0) && isAbsent(monitors[$0]) }
        let absences = isGeneral ? [] : absences(of: unexplained, hasOtherCauses: !explained.isEmpty)
        return absences
            + [election, refusedKey(besides: causes), failedCommand(besides: causes)].compactMap(\.self)
    }

    /// Whether a member, or a running monitor that wants to become one, is not in the quorum.
    private func isAbsent(_ monitor: ObservedMonitor) -> Bool {
        let isRunning = monitor.local?.isRunning == true || monitor.report.status != nil
        guard isRunning || cluster.isMember(monitor) else { return false }
        return !cluster.isInQuorum(monitor) || monitor.report.status?.isInQuorum == false
    }

    private func absences(of absent: [Int], hasOtherCauses: Bool) -> [QuorumFinding] {
        if let quorum = cluster.quorum, !absent.isEmpty {
            let members = quorum.members.map { "mon.\($0.name)" }.joined(separator: ", ")
            return absent.map {
                QuorumFinding(
                    .outOfQuorum, "\(activity(of: monitors[$0])), and the quorum is \(members)", monitor: $0)
            }
        }
        guard !absent.isEmpty || !cluster.hasFullQuorum && !hasOtherCauses else { return [] }
        let evidence = ["no monitor reports a full quorum"] + absent.map { activity(of: monitors[$0]) }
        let summary =
            monitors.contains { $0.report.status != nil }
            ? "the cluster \(Cause.noQuorum.text)"
            : "no monitor has reported its state, so the quorum is unknown"
        return [QuorumFinding(.noQuorum, evidence.joined(separator: "; "), summary: summary)]
    }

    private func activity(of monitor: ObservedMonitor) -> String {
        monitor.state.map { "\(monitor.title) is in the state '\($0.rawValue)'" }
            ?? "\(monitor.title) reports no state"
    }

    /// An election that ended between the two looks. Frequent elections stall clients, although each look may find a full quorum.
    private var election: QuorumFinding? {
        guard cluster.hasFullQuorum else { return nil }
        for monitor in monitors where cluster.isInQuorum(monitor) {
            guard let old = monitor.earlier.status?.electionEpoch,
                let new = monitor.report.status?.electionEpoch,
                old != new
            else { continue }
            return QuorumFinding(
                .election, "the election epoch of \(monitor.title) went from \(old) to \(new) within seconds",
                summary: "the cluster \(Cause.election.text)")
        }
        return nil
    }

    private func refusedKey(besides causes: [QuorumFinding]) -> QuorumFinding? {
        let refusing = monitors.filter { $0.acceptsKey == false && cluster.isInQuorum($0) }
        let isExplained = causes.contains { [.wrongKey, .otherCluster, .retired].contains($0.cause) }
        guard !refusing.isEmpty, !isExplained else { return nil }
        return QuorumFinding(
            .keyRefused, "it is refused by \(refusing.map(\.title).joined(separator: " and "))")
    }

    /// Without a quorum, every command fails.
    private func failedCommand(besides causes: [QuorumFinding]) -> QuorumFinding? {
        guard login.hasFailed, cluster.quorum != nil, !causes.contains(where: \.cause.explainsClient) else {
            return nil
        }
        if case .failed(let evidence) = login { return QuorumFinding(.commandFailed, evidence) }
        return QuorumFinding(
            .commandFailed, "the monitors have a quorum, but \(host.client.name) gets no reply")
    }

    /// The errors among the monitors' health checks.
    var healthErrors: [QuorumFinding] {
        (health?.checks ?? []).filter(\.check.isError).map { code, check in
            var finding = QuorumFinding(
                .healthError, "'ceph health detail' has the error \(code)", summary: check.summary.message)
            finding.details = check.details
            return finding
        }
    }
}
