import CephCluster
import CephCommands
import CephCommon
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Runs all services without consensus, access checks or forwarding.
final class StubMonitor: SteppedMonitor {
    let steppedEnvironment: SteppedEnvironment
    let member: SoleMember
    let scheduler: StubScheduler
    let commits: DirectCommits
    private var logSequence: UInt64 = 0
    private lazy var requests = StubRequests(services, scheduler, steppedEnvironment)
    private(set) lazy var services: ServiceSet = ServiceSet(
        context: ServiceContext(
            environment: steppedEnvironment, settings: member, quorum: member, paxos: commits,
            scheduler: scheduler, emit: carryOut),
        sessions: member, observations: member)

    var name: String { member.name }
    var version: ProgramVersion { member.version }
    var options: MonitorOptions { member.options }
    var tunables: MonitorTunables { member.tunables }
    var sessions: [Session] { member.inOrder }
    var osdMap: OSDMap { services.osdMaps.committed }
    var monmap: MonMap {
        get { member.monmap }
        set { member.monmap = newValue }
    }

    private init(_ environment: SteppedEnvironment, _ options: MonitorOptions) throws {
        steppedEnvironment = environment
        member = try SoleMember(environment, options: options)
        scheduler = StubScheduler(environment)
        commits = DirectCommits(environment, scheduler)
        commits.onCommit = refresh
    }

    static func started(in environment: SteppedEnvironment, options: MonitorOptions = MonitorOptions()) throws
        -> StubMonitor
    {
        let monitor = try StubMonitor(environment, options)
        try monitor.services.load()
        monitor.member.state = .leader
        monitor.turn(monitor.services.activate)
        monitor.scheduleTick()
        try environment.completeWrites()
        return monitor
    }

    func shutDown() { (member.state, scheduler.isStopped) = (.shutdown, true) }
    func turn(_ body: () -> Void) { scheduler.turn(body) }
    func sessionOpened(_ session: Session) { member.inOrder.append(session) }

    func deliver(_ message: MessageEnvelope, on connection: ConnectionID) {
        guard let session = member[connection] else {
            preconditionFailure("the test has not opened \(connection)")
        }
        requests.dispatch(Request(message, session: session, received: steppedEnvironment.monotonicTime))
    }

    func execute(
        _ arguments: CommandArguments, input: ByteBuffer = ByteBuffer(), session: Session,
        done: @escaping (CommandReply) -> Void
    ) {
        guard let request = Request(arguments, input: input, session: session, done: done) else {
            return done(CommandReply(CommandError(.invalid, "no service has this command")))
        }
        requests.dispatch(request)
    }

    func clusterLog(_ priority: ClogType, channel: String = LogChannel.cluster, _ text: String) {
        logSequence += 1
        let entry = LogEntry(
            stamp: steppedEnvironment.now, sequence: logSequence, priority: priority, message: text,
            channel: channel)
        services.log.append([entry])
    }

    private func scheduleTick() {
        _ = scheduler.schedule(after: tunables.tickInterval) { [self] in
            services.tick()
            scheduleTick()
        }
    }

    private func refresh(_ value: StoreTransaction) {
        var changes = CommittedChanges()
        do { try changes.note(value, countersOf: Set(services.all.map(\.name))) } catch {
            Issue.record(error)
        }
        #expect(services.refresh(changes))
    }

    private func proposeDueServices() {
        guard commits.state == .active else {
            return commits.waitForActive { _ in self.carryOut(.proposalDue) }
        }
        let due = services.all.filter(\.mayPropose)
        guard due.allSatisfy({ $0.prepareToEncode() }) else { return }
        do {
            let proposals = try due.map { try $0.encodeProposal(checkingCountersOf: []) }
            for (service, changes) in zip(due, proposals) { service.propose(changes) }
        } catch { Issue.record(error) }
    }

    private func carryOut(_ effect: ServiceEffect) {
        let environment = steppedEnvironment
        switch effect {
        case .reply(let body, let request): requests.reply(body, to: request)
        case .commandReply(let reply, let request): requests.reply(reply, to: request)
        case .endWithoutReply(let request): _ = request.claimReply()
        case .redispatch(let request): requests.redispatch(request)
        case .resubmit(let message, let connection): deliver(message, on: connection)
        case .push(let body, let session): environment.send(MessageEnvelope(body), on: session.connection)
        case .close(let session): environment.close(session.connection)
        case .proposalDue: scheduler.atEndOfTurn(.encode, proposeDueServices)
        case .writeLocally(let transaction): environment.submit(transaction, sync: false) { _ in }
        case .writeFile(let name, let text): environment.writeFile(name, text)
        case .writeLogFile(let entries): environment.writeClusterLog(entries)
        case .clusterLog(let priority, let channel, let text): clusterLog(priority, channel: channel, text)
        case .fail(let reason): environment.shutDown(reason)
        case .monMapCommitted(let map): monmap = map
        case .optionsCommitted(let values): _ = member.options.setMonValues(values)
        case .healthProposed(let checks, let service): services.health.logTransition(to: checks, of: service)
        case .authenticated, .joined, .keysCommitted, .mgrMapPublished: break
        case .leaveMapsToPeon, .sendToLeader: Issue.record("a sole monitor has no peer for \(effect)")
        }
    }
}
