import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// Dispatching incoming messages and sending replies.
extension Monitor {
    /// Handles a message from a connection. The environment must open a session first
    /// (``sessionOpened(_:)``).
    /// - Parameters:
    ///   - size: the size of the message in bytes.
    ///   - reservation: the message's share of the receive budgets, held until the request is finished.
    public func receive(
        _ message: MessageEnvelope, on connection: ConnectionID, size: Int = 0,
        holding reservation: AnyObject? = nil
    ) {
        guard state != .shutdown else { return }
        turn {
            guard let session = sessions[connection] else {
                return environment.log(5, .mon, "a message on a connection without session, dropped")
            }
            session.timeout = environment.monotonicTime + tunables.sessionTimeout
            let request = Request(
                message, session: session, received: environment.monotonicTime, epoch: electionEpoch)
            request.reservation = reservation
            request.size = size
            environment.log(
                20, .mon, "<== \(session.name) \(session.addresses) \(message.logged), \(size) bytes")
            operations.begin(request)
            dispatch(request)
        }
    }

    func dispatch(_ request: Request) {
        guard !isStale(request), !request.isAnswered else { return }
        if request.command != nil { return resumeCommand(request) }
        guard isAdmitted(request) else { return endWithoutReply(request) }
        guard !isFromOtherSite(request.session) else {
            endFromOtherSite(request.session)
            return endWithoutReply(request)
        }
        if mustReconnect(request) { return }
        // Every failed cast takes time, so commands and the messages that they cause are tested first.
        let body = request.message.body
        if let message = body.as(MMonCommand.self) { return receiveCommand(message, request) }
        if let message = body.as(MForward.self) { return receiveForward(message, request) }
        if let message = body.as(MRoute.self) { return receiveRoute(message, request) }
        if let message = body.as(MMonPaxos.self) { return receivePaxos(message, request) }
        if dispatchOfMonitor(request) { return }
        switch request.message.body {
        case let message as MCommand: receiveTell(message, request)
        case let message as MAuth:
            settle(request) { service(AuthService.self).authenticate(message, request) }
        case is MPing: answerPing(request)
        case is MMonGetMap: sendMonMap(to: request.session)
        case let message as MMonSubscribe: subscribe(message, request)
        case let message as MMonGetVersion: answerVersion(message, request)
        default: dispatchToService(request)
        }
    }

    /// Forces an immediate reconnect of a client that may omit its old ticket when reconnecting, so that the
    /// problem shows early (`Monitor::dispatch_op`).
    private func mustReconnect(_ request: Request) -> Bool {
        let session = request.session
        guard let status = session.authentication.session?.globalIDStatus,
            status.mustReconnect(under: service(AuthService.self).policy)
        else { return false }
        switch request.message.body {
        case is MMonGetMap, is MAuth, is MPing, is MCommand: return false
        default: break
        }
        environment.log(
            5, .mon, "\(session.authName) may omit its old ticket when it reconnects; forcing it to reconnect"
        )
        end(session)
        return true
    }

    /// Whether a request was forwarded in an earlier election epoch. The peon resends such requests itself.
    func isStale(_ request: Request) -> Bool {
        request.session.proxy != nil && request.epoch != electionEpoch
    }

    /// Handles the less frequent messages between monitors, which `isAdmitted` accepts only from monitors.
    /// Returns false for any other message.
    private func dispatchOfMonitor(_ request: Request) -> Bool {
        switch request.message.body {
        case let message as MMonProbe: handleProbe(message, request)
        case let message as MMonElection: receiveElection(message, request)
        case let message as MMonSync: sync.handle(message, request.session)
        case let message as MMonGetVersionReply: rebuild?.take(message, from: request.session)
        case let message as MTimeCheck2:
            if let sender = rank(of: request.session) { timeCheck.handle(message, from: sender) }
        case let message as MMonScrub:
            if let sender = rank(of: request.session) { scrub.handle(message, from: sender) }
        case let message as MMonPing:
            if let sender = rank(of: request.session) { elector.handlePing(message, from: sender) }
        // The acknowledgement is not needed: a monitor resends its log entries until it sees them committed.
        case is MLogAck: break
        default: return false
        }
        return true
    }

    private func receivePaxos(_ message: MMonPaxos, _ request: Request) {
        guard state != .synchronizing, let sender = rank(of: request.session) else { return }
        if message.op == .begin, hasFault(.acceptLowerNumber) {
            return paxos.handle(message, from: sender)
        }
        if message.epoch > electionEpoch, isInQuorum {
            environment.log(5, .mon, "a peer is in a later election epoch, bootstrapping")
            return bootstrap()
        }
        guard isInQuorum, message.epoch == electionEpoch, !isBootstrapDue, !isElectionDue else { return }
        paxos.hears(message, from: sender)
        paxos.handle(message, from: sender)
    }

    private func receiveElection(_ message: MMonElection, _ request: Request) {
        guard state != .probing, state != .synchronizing, state != .initializing else { return }
        paxos.whenQuiet { [self] in
            guard state != .probing, state != .shutdown else { return }
            elector.handle(message, request)
        }
    }

    /// Returns the rank of a session's peer; nil if the peer is not a monitor of the monmap.
    func rank(of session: Session) -> Int? {
        guard session.name.type == .mon else { return nil }
        let number = Int(session.name.number)
        let isRank = addressesByRank.indices.contains(number)
        guard !session.addresses.addresses.isEmpty else { return isRank ? number : nil }
        // The rank that the peer states is correct except while ranks are changing.
        if isRank, addressesByRank[number] == session.addresses { return number }
        return rank(of: session.addresses)
    }

    private func dispatchToService(_ request: Request) {
        for service in services where service.handles(request.message.body) {
            return pass(
                request, to: service,
                version: (request.message.body as? any PaxosServiceMessage)?.paxos.version ?? 0,
                read: { try service.preprocess(request) ? .answered : nil },
                change: { try service.prepare(request) })
        }
        environment.log(1, .mon, "no service takes \(type(of: request.message.body))")
    }

    // MARK: Replies

    /// Sends the one reply to a request, through the forwarding peon if there is one.
    public func reply(to request: Request, _ body: any CephMessage) {
        guard request.takeAnswer() else { return }
        let envelope = MessageEnvelope(
            body, tid: request.message.tid, source: EntityName(.mon, Int64(rank)))
        if let localReply = request.localReply {
            localReply(envelope)
        } else if let proxy = request.session.proxy {
            sendRoute(envelope, for: request, to: proxy)
        } else {
            environment.send(envelope, on: request.session.connection)
        }
    }

    /// Replies to a command.
    /// - Parameter version: the Paxos version with the change, if this monitor has not stored it yet.
    public func reply(to request: Request, _ answer: CommandReply, version: UInt64? = nil) {
        guard !request.isAnswered, let command = request.message.body.as(MMonCommand.self) else { return }
        var ack = MMonCommandAck(
            result: answer.code, resultString: answer.status, command: command.command, data: answer.output)
        ack.paxos.version = version ?? paxos.lastCommitted
        reply(to: request, ack)
    }

    /// Sends a session a message that is not a reply, such as a map update.
    public func push(_ body: any CephMessage, to session: Session) {
        environment.send(
            MessageEnvelope(body, source: EntityName(.mon, Int64(rank))), on: session.connection)
    }
}
