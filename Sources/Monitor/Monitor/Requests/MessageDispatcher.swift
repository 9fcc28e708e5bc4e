import CephAuth
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore

/// Checks that a sender may send a message, and passes the message to the component or service that handles it.
struct MessageDispatcher: MonitorComponent {
    let monitor: Monitor

    func receive(
        _ message: MessageEnvelope, on connection: ConnectionID, size: Int, holding reservation: AnyObject?
    ) {
        guard monitor.state != .shutdown else { return }
        monitor.turn {
            guard let session = monitor.sessions[connection] else {
                return environment.log(5, .mon, "dropping a message on a connection without a session")
            }
            session.timeout = environment.monotonicTime + monitor.tunables.sessionTimeout
            let request = Request(
                message, session: session, received: environment.monotonicTime, epoch: monitor.electionEpoch)
            request.reservation = reservation
            request.size = size
            environment.log(
                20, .mon, "<== \(session.name) \(session.addresses) \(message.logged), \(size) bytes")
            monitor.operations.begin(request)
            dispatch(request)
        }
    }

    func dispatch(_ request: Request) {
        if monitor.gate.isStale(request) { monitor.finish(request) }
        guard !request.hasReply else { return }
        // The client may have resent the request to another monitor long ago. Running it now could undo later
        // changes, so it is dropped, as in `PaxosService::dispatch`.
        guard !request.isAbandoned else {
            environment.log(
                10, .mon, "dropping \(request.message.logged): \(request.session.name) has disconnected")
            return monitor.endWithoutReply(request)
        }
        monitor.turns.begin(.message(type(of: request.message.body)))
        if request.command != nil { return CommandDispatcher(monitor: monitor).resume(request) }
        guard isAdmitted(request) else { return monitor.endWithoutReply(request) }
        guard !monitor.services.osdMaps.sites.isFromOtherSite(request.session) else {
            monitor.services.osdMaps.sites.endFromOtherSite(request.session)
            return monitor.endWithoutReply(request)
        }
        if mustReconnect(request) { return forceReconnect(of: request.session) }
        if mustSendAway(request) { return monitor.end(request.session) }
        // Every failed cast takes time, so commands and the messages that they cause are tested first.
        let body = request.message.body
        if let message = body.as(MMonCommand.self) {
            return CommandDispatcher(monitor: monitor).receive(message, request)
        }
        if let message = body.as(MForward.self) { return monitor.forwarder.receiveForward(message, request) }
        if let message = body.as(MRoute.self) { return monitor.forwarder.receiveRoute(message, request) }
        if let peer = request.session.monitorPeer, monitor.member.receive(body, from: peer) { return }
        if let service = monitor.services.all.first(where: { $0.handles(body) }) {
            return pass(request, to: service)
        }
        switch body {
        // The acknowledgement is not needed: a monitor finds its log lines in the commit.
        case is MLogAck: break
        case let message as MCommand: TellDispatcher(monitor: monitor).receive(message, request)
        case let message as MAuth:
            monitor.settle(request) { monitor.services.auth.authenticate(message, request) }
        case is MPing: StatusReport(monitor: monitor).replyToPing(request)
        case is MMonGetMap: monitor.services.monMaps.send(to: request.session)
        case let message as MMonSubscribe: MapRequests(monitor: monitor).subscribe(message, request)
        case let message as MMonGetVersion: MapRequests(monitor: monitor).replyWithVersion(message, request)
        default: environment.log(1, .mon, "no service handles \(type(of: body))")
        }
    }

    /// Whether the client may omit its old ticket when reconnecting. It must then reconnect at once, so that the problem
    /// shows early (`Monitor::dispatch_op`).
    private func mustReconnect(_ request: Request) -> Bool {
        guard let status = request.session.authentication.globalIDStatus, status == .newNotExposed,
            status.mustReconnect(under: monitor.services.auth.policy)
        else { return false }
        return !isAlwaysServed(request)
    }

    private func forceReconnect(of session: Session) {
        environment.log(
            5, .mon, "\(session.authName) may omit its old ticket when it reconnects; forcing it to reconnect"
        )
        monitor.end(session)
    }

    /// Whether a client must use another monitor, because this one has a slow disk or a wrong store.
    private func mustSendAway(_ request: Request) -> Bool {
        guard monitor.sessionTable.isSendingClientsAway, request.session.name.type != .mon, !request.isLocal,
            request.session.proxy == nil
        else { return false }
        return !isAlwaysServed(request)
    }

    /// Whether the message is one that a client needs to connect, or to run `ceph tell`.
    private func isAlwaysServed(_ request: Request) -> Bool {
        switch request.message.body {
        case is MMonGetMap, is MAuth, is MPing, is MCommand: true
        default: false
        }
    }

    private func pass(_ request: Request, to service: any PaxosService) {
        monitor.gate.pass(
            request, to: service, version: request.message.body.serviceVersion,
            read: { try service.preprocess(request) ? .replied : nil },
            change: { try service.prepare(request) })
    }

    // MARK: Access

    /// Whether the sender may send this message. Each message type declares its own rule (`CephMessage.access`).
    private func isAdmitted(_ request: Request) -> Bool {
        let kind = type(of: request.message.body)
        let session = request.session
        if maySend(kind, session) { return true }
        environment.log(
            1, .mon,
            "\(kind) of \(session.name) (\(session.authName)) dropped: the sender lacks permission")
        return false
    }

    /// Whether a session may send messages of a type. The sender's entity type and caps come from its key,
    /// never from its own claims or from a message header.
    func maySend(_ kind: any CephMessage.Type, _ session: Session) -> Bool {
        let access = kind.access
        if access.allowsUnauthenticated { return true }
        guard session.isAuthenticated, access.admits(session.name.type) else { return false }
        let hasCapability = access.service.isEmpty || session.isCapable(access.service, access.permissions)
        guard hasCapability else { return false }
        return !access.isForMembers || monitor.rank(of: session) != nil
    }
}
