import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import StoreModel

/// Connects the services to a monitor: passes them its commits and ticks, and carries out their effects.
final class ServiceHost: MonitorComponent {
    unowned let monitor: Monitor
    private(set) lazy var context = ServiceContext(
        environment: environment, settings: monitor, quorum: MonitorQuorum(monitor: monitor), paxos: paxos,
        scheduler: monitor.turns,
        emit: { [unowned self] in carryOut($0) })
    /// Whether the commit that is being read ends the quorum, because the monmap has changed.
    private var mustBootstrap = false
    private var isTickDue = false

    init(monitor: Monitor) { self.monitor = monitor }

    func makeServices(adding more: [any PaxosService]) -> ServiceSet {
        ServiceSet(
            context: context, sessions: monitor.sessionTable, observations: MonitorHealth(monitor: monitor),
            more: more)
    }

    func refresh(_ changes: CommittedChanges) -> RefreshResult {
        mustBootstrap = false
        guard monitor.services.refresh(changes) else { return .failed }
        return mustBootstrap ? .mustBootstrap : .done
    }

    /// A tick that falls into an election runs after it. Elections that recur at the tick interval would otherwise prevent every tick.
    func tickWhenActive() {
        isTickDue = !monitor.isInQuorum || paxos.state == .recovering
        if !isTickDue { monitor.services.tick() }
    }

    func runMissedTick() { if isTickDue { tickWhenActive() } }

    private func carryOut(_ effect: ServiceEffect) {
        switch effect {
        case .reply(let body, let request): monitor.reply(to: request, body)
        case .commandReply(let reply, let request): monitor.reply(to: request, reply)
        case .endWithoutReply(let request): monitor.endWithoutReply(request)
        case .leaveMapsToPeon(let request, let epoch):
            monitor.forwarder.leaveMapsToPeon(for: request, from: epoch)
        case .redispatch(let request): monitor.redispatch(request)
        case .resubmit(let message, let connection): monitor.receive(message, on: connection)
        case .push(let body, let session):
            environment.send(
                MessageEnvelope(body, source: EntityName(.mon, Int64(monitor.rank))), on: session.connection)
        case .sendToLeader(let message): monitor.member.send(message, toRank: monitor.leader)
        case .close(let session): monitor.end(session)
        case .authenticated(let session, let epoch):
            monitor.sessionTable.authenticated(session, withMonMap: epoch)
        case .proposalDue: monitor.proposer.proposeDueServices()
        case .writeLocally(let transaction): write(transaction)
        case .writeFile(let name, let text): environment.writeFile(name, text)
        case .writeLogFile(let entries): environment.writeClusterLog(entries)
        case .clusterLog(let priority, let channel, let text):
            monitor.clusterLog(priority, channel: channel, text)
        case .fail(let reason): monitor.fail(reason)
        case .monMapCommitted(let map): if monitor.member.adopt(map) { mustBootstrap = true }
        case .joined: if !monitor.hasEverJoined { monitor.member.markJoined() }
        case .optionsCommitted(let values): monitor.applyCentralOptions(values)
        case .keysCommitted:
            if monitor.keyKeeper.keysCommitted() { mustBootstrap = true }
            monitor.sessionTable.keysChanged()
        case .mgrMapPublished: monitor.manager.mapChanged()
        case .healthProposed(let checks, let service):
            monitor.services.health.logTransition(to: checks, of: service)
        }
    }

    private func write(_ transaction: StoreTransaction) {
        environment.submit(transaction, sync: false) { [monitor] error in
            if let error { monitor.fail("the store cannot be written: \(error)") }
        }
    }
}
