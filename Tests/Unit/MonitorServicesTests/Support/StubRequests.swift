import CephCommands
import CephEncoding
import CephMessages
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

/// Passes requests to the services, and acts on their outcomes.
final class StubRequests {
    private let services: ServiceSet
    private let scheduler: StubScheduler
    private let environment: SteppedEnvironment

    init(_ services: ServiceSet, _ scheduler: StubScheduler, _ environment: SteppedEnvironment) {
        (self.services, self.scheduler, self.environment) = (services, scheduler, environment)
        scheduler.onResume = { request, outcome in self.settle(request, nil) { try outcome.get() } }
    }

    func redispatch(_ request: Request) { scheduler.retry { self.dispatch(request) } }

    func dispatch(_ request: Request) {
        scheduler.turn {
            if let arguments = request.command?.arguments, let command = Request.commands[arguments.prefix],
                let service = command.service(services)
            {
                let call = CommandCall(context: services.context, arguments: arguments, request: request)
                let run = { try command.handler(self.services, call) }
                settle(request, service) { try command.kind == .read ? run() : change(service, request, run) }
            } else if let service = services.all.first(where: { $0.handles(request.message.body) }) {
                settle(request, service) { try handleMessage(request, service) }
            } else if let message = request.message.body as? MMonSubscribe {
                for (name, item) in message.what {
                    request.session.subscribe(
                        to: name, Subscription(next: item.start, isOneTime: item.isOneTime))
                }
                for service in services.all { service.checkSubscriptions(of: request.session) }
            } else {
                Issue.record("no service handles \(request.message)")
            }
        }
    }

    func reply(_ body: any CephMessage, to request: Request) {
        guard request.claimReply() else { return }
        let message = MessageEnvelope(body, tid: request.message.tid)
        if let local = request.localReply { return local(message) }
        environment.send(message, on: request.session.connection)
    }

    func reply(_ answer: CommandReply, to request: Request) {
        guard request.command != nil else { return }
        reply(
            MMonCommandAck(
                result: answer.code, resultString: answer.status, command: [], data: answer.output),
            to: request)
    }

    private func handleMessage(_ request: Request, _ service: any PaxosService) throws -> RequestOutcome {
        let version = (request.message.body as? any PaxosServiceMessage)?.paxos.version ?? 0
        guard service.hasCommitted(version) else {
            return service.isBehind(request, version) ?? .retry(.whenReadable(service, version))
        }
        return try service.preprocess(request)
            ? .replied : change(service, request) { try service.prepare(request) }
    }

    private func change(
        _ service: any PaxosService, _ request: Request, _ handler: () throws -> RequestOutcome
    ) throws -> RequestOutcome {
        guard service.isWriteable else { return .retry(.whenWriteable(service)) }
        return try service.mayChange(request) ? service.change(request, handler) : .later
    }

    private func settle(
        _ request: Request, _ service: (any PaxosService)?, _ handle: () throws -> RequestOutcome
    ) {
        scheduler.currentRequest = request
        defer { scheduler.currentRequest = nil }
        func propose(now: Bool, then finish: @escaping () throws -> Void) {
            service?.whenCommitted { _ in #expect(throws: Never.self) { try finish() } }
            if now { service?.proposeNow() } else { service?.proposeWhenDue() }
        }
        do {
            switch try handle() {
            case .replied, .later: break
            case .reply(let answer): reply(answer, to: request)
            case .propose(let answer, let now): propose(now: now) { self.reply(answer, to: request) }
            case .changed(let now, let then): propose(now: now) { try then?() }
            case .retry(let event): throw event
            case .forward: Issue.record("the leader cannot forward \(request.message)")
            }
        } catch Retry.whenCommitted {
            propose(now: false) { self.redispatch(request) }
        } catch Retry.whenReadable(let name, let version) {
            services.all.first { $0.name == name }?.whenReadable(version) { _ in self.redispatch(request) }
        } catch Retry.whenWriteable(let name) {
            services.all.first { $0.name == name }?.whenWriteable { _ in self.redispatch(request) }
        } catch {
            reply(CommandReply(error as? CommandError ?? CommandError(.input, "\(error)")), to: request)
        }
    }
}

extension Request {
    fileprivate static let commands = Dictionary(ServiceSet.commands.map { ($0.prefix, $0) }) { first, _ in
        first
    }

    /// A request for a service's command; nil if no service has it.
    convenience init?(
        _ arguments: CommandArguments, input: ByteBuffer = ByteBuffer(), session: Session,
        done: @escaping (CommandReply) -> Void
    ) {
        guard let command = Self.commands[arguments.prefix] else { return nil }
        var message = MMonCommand()
        message.data = input
        self.init(MessageEnvelope(message), session: session, received: .zero) { reply in
            guard let ack = reply.body as? MMonCommandAck else { return }
            done(CommandReply(code: ack.result, status: ack.resultString, output: ack.data))
        }
        self.command = (command, arguments)
    }
}
