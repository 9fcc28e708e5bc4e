import CephMessages
import CephTypes

/// The single path by which a message or command reaches its service and its reply reaches the sender.
///
/// A request that has to wait or be forwarded later takes this path again from the start. It is still
/// executed only once (``RequestForwarder/answerIfApplied(_:)``) and gets only one reply (`Request.claimReply`).
final class RequestGate: MonitorComponent {
    unowned let monitor: Monitor
    /// The request whose handler is running.
    private(set) var currentRequest: Request?
    private var waitingForQuorum = Waiters()

    init(monitor: Monitor) { self.monitor = monitor }

    /// Whether a request was forwarded in an earlier election epoch. The peon resends such requests itself.
    func isStale(_ request: Request) -> Bool {
        request.session.proxy != nil && request.epoch != monitor.electionEpoch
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
            guard service.isReadable(version) else {
                return service.isBehind(request, version) ?? .retry(.whenReadable(service, version))
            }
            if let outcome = try read() { return outcome }
            if monitor.forwarder.answerIfApplied(request) { return .replied }
            guard monitor.isLeader else { return .forward }
            guard service.isWriteable else { return .retry(.whenWriteable(service)) }
            guard try service.mayChange(request) else { return .later }
            return try service.change(request, change)
        }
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
            case .changed(let now, let then): propose(request, service, now: now, then)
            case .propose(let answer, let now):
                propose(request, service, answer, now: now) { [self] in
                    AuditLog(monitor: monitor).finished(request)
                    if request.hasReplyInValue { _ = request.claimReply() }
                    monitor.reply(to: request, answer)
                }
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
    /// - Parameter done: sends the reply after the commit.
    private func propose(
        _ request: Request, _ service: (any PaxosService)?, _ answer: CommandReply? = nil, now: Bool,
        _ done: (() throws -> Void)?
    ) {
        guard let service else { return }
        service.note(request, answer)
        let finish = { [self] in
            do { try done?() } catch { refuse(request, error) }
            monitor.endWithoutReply(request)
        }
        service.whenCommitted { [self] reason in
            switch reason {
            case .ready where request.session.name.type == .osd || service is OSDMapService:
                monitor.turns.runOrPostpone(finish)
            case .ready: finish()
            case .again: monitor.redispatch(request)
            case .cancelled: break
            }
        }
        if now { service.proposeNow() } else { service.proposeWhenDue() }
    }

    private func retry(_ request: Request, _ time: Retry, _ service: (any PaxosService)?) {
        let again: Waiters.Action = { [self] reason in if reason != .cancelled { monitor.redispatch(request) }
        }
        func named(_ name: String) -> (any PaxosService)? {
            service?.name == name ? service : monitor.services.first { $0.name == name }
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
