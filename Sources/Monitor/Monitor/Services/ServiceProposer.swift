import CephCluster
import CephCommands
import Consensus
import ConsensusTypes
import MonitorServices
import StoreModel

/// Turns the services' pending states into the next Paxos proposal.
///
/// Each proposal is first decoded as a member would decode it, because an undecodable committed value would
/// crash every monitor permanently. If that fails, unrelated services still commit, so that one broken
/// service cannot stop the rotation of keys.
final class ServiceProposer: MonitorComponent {
    unowned let monitor: Monitor
    /// Set while more messages are queued. Proposals wait until the flag is cleared, so that they share a
    /// round.
    var isGathering = false {
        didSet { if !isGathering { proposeGathered() } }
    }
    /// Whether a proposal is waiting for `isGathering` to be cleared.
    private var hasGathered = false

    init(monitor: Monitor) { self.monitor = monitor }

    /// Proposes the changes of all services that are due, when the requests of this turn are done.
    func proposeDueServices() { monitor.atEndOfTurn(.encode) { [self] in encodeDueServices() } }

    private func proposeGathered() {
        guard hasGathered else { return }
        hasGathered = false
        proposeDueServices()
    }

    private func encodeDueServices() {
        guard !isGathering else {
            hasGathered = true
            return
        }
        let due = monitor.services.all.filter { $0.mayPropose }
        guard monitor.isLeader, !due.isEmpty else { return }
        // Changes that arrive during the current round are proposed together in the next one.
        guard paxos.isActive else {
            return paxos.waitForActive { [self] reason in if reason == .ready { proposeDueServices() } }
        }
        // One request may have changed several services, so they all wait for the slowest.
        guard due.allSatisfy({ $0.prepareToEncode() }) else { return }
        var proposals: [(service: any PaxosService, changes: StoreTransaction)] = []
        for service in due where service.mayPropose {
            do {
                proposals.append(
                    (
                        service,
                        try service.encodeProposal(checkingCountersOf: monitor.member.prefixesWithCounters)
                    ))
                service.failingTasks[.proposing] = nil
            } catch let error as StoreError {
                return monitor.fail("service \(service.name) cannot read the store: \(error)")
            } catch {
                let rejected = reject(service, error)
                proposals.removeAll { proposal in rejected.contains { $0 === proposal.service } }
            }
        }
        for (service, changes) in proposals where monitor.state != .shutdown { service.propose(changes) }
    }

    /// Guards against bugs: discards a service's changes that cannot be committed, and all changes that must be committed with
    /// them. A single request is refused. Several requests are retried in one round each, so that only the request at fault is refused.
    /// - Returns: the services whose changes were discarded.
    private func reject(_ service: any PaxosService, _ error: any Error) -> [any PaxosService] {
        guard service.lastCommitted > 0 else {
            monitor.fail("service \(service.name) cannot create its initial state: \(error)")
            return monitor.services.all
        }
        let rejected = service.isJoint ? monitor.services.all.filter(\.isJoint) : [service]
        var seen: Set<ObjectIdentifier> = []
        let requests = rejected.flatMap(\.changers).filter { seen.insert(ObjectIdentifier($0)).inserted }
        let names = rejected.map(\.name).joined(separator: ", ")
        let report =
            "discarding the pending changes of \(names), because \(service.name) cannot be proposed: \(error)"
        environment.log(0, .mon, report)
        for request in requests {
            environment.log(
                0, .mon, "  \(request.session.authName) requested one of them: \(request.message)")
        }
        if requests.count == 1 {
            monitor.gate.refuse(
                requests[0],
                error as? CommandError
                    ?? CommandError(
                        .invalid, "refused, because the resulting map could not be decoded: \(error)"))
        }
        for service in rejected { service.forgetChanges(thenAlone: requests.count > 1 ? requests.count : 0) }
        // Changes without a request come from a tick, and the next tick makes them again.
        let isRepeated =
            requests.isEmpty && service.failingTasks.updateValue("\(error)", forKey: .proposing) != nil
        // The line would be the log service's next proposal, and could fail in the same way.
        if !isRepeated, service !== monitor.services.log { monitor.clusterLog(.error, report) }
        return rejected
    }
}
