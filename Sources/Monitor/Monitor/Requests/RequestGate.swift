import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices

/// The single path by which a message or command reaches its service and its reply reaches the sender.
///
/// A request that has to wait or be forwarded later takes this path again from the start. It is still
/// executed only once (``RequestForwarder/answerIfApplied(_:)``) and gets only one reply (``Monitor/finish(_:)``).
///
/// A waiting request is dropped when its client disconnects, as in Ceph. The client may have resent it to
/// another monitor, and a late second run could undo newer changes.
final class RequestGate: MonitorComponent {
    unowned let monitor: Monitor
    /// The request whose handler is running.
    private(set) var currentRequest: Request?
    /// Bounded by the senders' budgets (``MemoryBudget``). Each tick drops the requests of closed sessions.
    private var waitingForQuorum = Waiters()

    init(monitor: Monitor) { self.monitor = monitor }

    /// Whether a peon sent a forwarded request, or its own log lines, in an earlier election epoch. It resends both itself.
    func isStale(_ request: Request) -> Bool {
        guard request.epoch != monitor.electionEpoch else { return false }
        if request.session.proxy != nil { return true }
        return request.session.monitorPeer != nil && request.message.body is MLog
    }

    func wakeQuorumWaiters(_ reason: WakeReason) {
        for waiter in waitingForQuorum.takeAll() { waiter(reason) }
    }

    /// Hands a request to a service as soon as the service can handle it.
    /// - Parameters:
    ///   - version: the service's version that the sender has seen; the reply never comes from an older one.
    ///   - read: replies from committed state, on any quorum member; returns nil if a change is needed.
    ///   - change: changes the pending state, on the leader.
    func pass(
        _ request: Request, to service: any PaxosService, version: UInt64 = 0,
        read: () throws -> RequestOutcome?, change: () throws -> RequestOutcome = { .replied }
    ) {
        if let command = request.command { monitor.turns.begin(.command(command.arguments.prefix)) }
        settle(request, service) {
            // Only the leader times beacons, and a slow commit must not hold them up on the way.
            if monitor.isPeon, request.isBeacon { return .forward }
            request.readTicket = paxos.reads.ticket(
                renewing: request.readTicket, needsMajority: request.needsCurrentState)
            // The commit of a write confirms the quorum by itself.
            let isWrite = request.command?.command.kind == .write && monitor.isLeader
            guard let ticket = request.readTicket, isWrite ? paxos.isReadable() : paxos.reads.admits(ticket)
            else {
                paxos.reads.wait(for: request.readTicket) { [self] reason in
                    if reason != .cancelled { monitor.redispatch(request) }
                }
                return .later
            }
            guard service.hasCommitted(version) else {
                return service.isBehind(request, version) ?? .retry(.whenReadable(service, version))
            }
            if let outcome = try read() { return outcome }
            if monitor.forwarder.answerIfApplied(request) { return .replied }
            guard monitor.isLeader else { return .forward }
            guard service.isWriteable else { return .retry(.whenWriteable(service)) }
            return try confirming(request, ticket) {
                try service.mayChange(request) ? service.change(request, change) : .later
            }
        }
    }

    /// Hands a command that writes to its service, after the earlier writes of its session.
    func pass(write request: Request, to service: any PaxosService, change: () throws -> RequestOutcome) {
        guard monitor.writeQueues.admits(request) else {
            // With tickets from now, the queued writes share one confirmation of the quorum.
            request.readTicket = paxos.reads.ticket(renewing: request.readTicket)
            return
        }
        // Only the leader decides on a write, so a peon need not read anything first.
        if monitor.forwarder.mayForwardAtOnce(request) { return settle(request) { .forward } }
        pass(request, to: service, read: { nil }, change: change)
    }

    /// Holds back the reply of a write that commits nothing, because that reply is a read.
    private func confirming(_ request: Request, _ ticket: ReadTicket, _ handle: () throws -> RequestOutcome)
        throws -> RequestOutcome
    {
        guard !paxos.reads.admits(ticket) else { return try handle() }
        let reply: CommandReply
        do {
            let outcome = try handle()
            guard case .reply(let immediate) = outcome else { return outcome }
            reply = immediate
        } catch let refusal as CommandError {
            reply = CommandReply(refusal)
        }
        paxos.reads.wait(for: ticket) { [self] reason in
            if reason == .ready { monitor.reply(to: request, reply) }
            if reason == .again { monitor.redispatch(request) }
        }
        return .later
    }

    /// Runs a handler and acts on its outcome: replies, forwards, retries or proposes.
    func settle(
        _ request: Request, _ service: (any PaxosService)? = nil, _ handle: () throws -> RequestOutcome
    ) {
        guard monitor.state != .shutdown, !request.hasReply, !isStale(request) else { return }
        let outer = currentRequest
        currentRequest = request
        defer { currentRequest = outer }
        do {
            switch try handle() {
            case .replied: monitor.endWithoutReply(request)
            case .later: break
            case .reply(let answer): monitor.reply(to: request, answer)
            case .forward: monitor.forwarder.forward(request)
            case .retry(let time): retry(request, time, service)
            case .changed(let now, let then): propose(request, service, now: now, then: then)
            case .propose(let answer, let now): propose(request, service, answer, now: now)
            }
        } catch let time as Retry {
            retry(request, time, service)
        } catch {
            refuse(request, error)
        }
    }

    /// Rejects a request. A command gets the error as its reply; any other message ends without a reply.
    func refuse(_ request: Request, _ error: any Error) {
        let refusal = error as? CommandError ?? CommandError(.input, "\(error)")
        environment.log(
            10, .mon,
            "\(request.message.logged) of \(request.session.name) is refused: \(refusal.name) \(refusal.status)"
        )
        if !(error is CommandError) { environment.log(0, .mon, "\(request.message): \(error)") }
        if request.message.body is MMonCommand {
            monitor.reply(to: request, CommandReply(refusal))
        } else {
            monitor.endWithoutReply(request)
        }
    }

    /// Proposes a service's pending change, and finishes the request once it is committed.
    /// - Parameters:
    ///   - answer: the reply to a command.
    ///   - done: replies to any other message.
    private func propose(
        _ request: Request, _ service: (any PaxosService)?, _ answer: CommandReply? = nil, now: Bool,
        then done: (() throws -> Void)? = nil
    ) {
        guard let service else { return }
        monitor.writeQueues.remove(request)
        // In a quorum of one there is no peon that could retry the request, so no mark is needed.
        if monitor.quorum.count > 1, let mark = monitor.forwarder.mark(for: request, answer) {
            service.add(mark)
        }
        service.whenCommitted { [self] reason in
            switch reason {
            case .ready where request.session.name.type == .osd || service is OSDMapService:
                monitor.turns.runOrPostpone { self.finishCommitted(request, answer, done) }
            case .ready: finishCommitted(request, answer, done)
            case .again: monitor.redispatch(request)
            case .cancelled: break
            }
        }
        if now { service.proposeNow() } else { service.proposeWhenDue() }
    }

    private func finishCommitted(_ request: Request, _ answer: CommandReply?, _ done: (() throws -> Void)?) {
        if let answer {
            AuditLog(monitor: monitor).finished(request)
            if request.hasReplyInValue { monitor.finish(request) }
            monitor.reply(to: request, answer)
        }
        do { try done?() } catch { refuse(request, error) }
        monitor.endWithoutReply(request)
    }

    private func retry(_ request: Request, _ time: Retry, _ service: (any PaxosService)?) {
        let again: Waiters.Action = { [self] reason in
            if reason != .cancelled { monitor.redispatch(request) }
        }
        func named(_ name: String) -> (any PaxosService)? {
            service?.name == name ? service : monitor.services.all.first { $0.name == name }
        }
        environment.log(10, .mon, "\(request.message.logged) of \(request.session.name) waits: \(time)")
        switch time {
        case .whenInQuorum: waitingForQuorum.add(again)
        case .whenReadable(let name, let version): named(name)?.whenReadable(version, again)
        case .whenWriteable(let name): named(name)?.whenWriteable(again)
        case .whenCommitted:
            service?.whenCommitted(again)
            service?.proposeWhenDue()
        }
    }
}

extension Request {
    /// Whether the sender takes the reply for the newest state. The reports of OSDs and monitors name the version that they need.
    fileprivate var needsCurrentState: Bool {
        if command != nil || message.body.messageType == MMonGetVersion.type { return true }
        return session.name.type != .osd && session.name.type != .mon
    }

    fileprivate var isBeacon: Bool {
        command == nil
            && [MMDSBeacon.type, MMgrBeacon.type, MNVMeofGwBeacon.type].contains(message.body.messageType)
    }
}
