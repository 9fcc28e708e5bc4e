import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore

/// Receiving requests and sending replies.
extension Monitor {
    /// Handles a message from a connection. The environment must open a session first
    /// (``sessionOpened(_:)``).
    /// - Parameters:
    ///   - size: the size of the message in bytes.
    ///   - reservation: the message's share of the receive budgets, held until the request is finished.
    package func receive(
        _ message: MessageEnvelope, on connection: ConnectionID, size: Int = 0,
        holding reservation: AnyObject? = nil
    ) {
        MessageDispatcher(monitor: self).receive(message, on: connection, size: size, holding: reservation)
    }

    /// Runs a command for a caller in this process.
    /// - Parameter done: called with the reply, possibly before this method returns.
    package func execute(
        _ arguments: CommandArguments, input: ByteBuffer = ByteBuffer(), session: Session,
        done: @escaping (CommandReply) -> Void
    ) {
        CommandDispatcher(monitor: self).execute(arguments, input: input, session: session, done: done)
    }

    /// Runs a handler and acts on its outcome: replies, forwards, retries or proposes.
    package func settle(
        _ request: Request, _ service: (any PaxosService)? = nil, _ handle: () throws -> RequestOutcome
    ) {
        gate.settle(request, service, handle)
    }

    // MARK: Replies

    /// Marks a request as finished, and claims the right to reply. Returns true only on the first call.
    @discardableResult
    func finish(_ request: Request) -> Bool {
        guard request.claimReply() else { return false }
        writeQueues.remove(request)
        return true
    }

    /// Sends the one reply to a request, through the forwarding peon if there is one.
    package func reply(to request: Request, _ body: any CephMessage) {
        guard finish(request) else { return }
        let envelope = MessageEnvelope(
            body, tid: request.message.tid, source: EntityName(.mon, Int64(rank)))
        if let localReply = request.localReply {
            localReply(envelope)
        } else if let proxy = request.session.proxy {
            forwarder.sendRoute(envelope, for: request, to: proxy)
        } else {
            send(envelope, toSenderOf: request)
        }
    }

    /// Sends a reply on its request's connection. A command that ran while the sender's key was being replaced may have
    /// printed the new key, so a revoked session gets no output, except that of its own rotation.
    func send(_ reply: MessageEnvelope, toSenderOf request: Request) {
        var reply = reply
        if request.session.isRevoked, let ack = reply.body.as(MMonCommandAck.self),
            ack.data.readableBytes > 0,
            !request.rotatesOwnKey
        {
            let refusal = CommandReply(
                CommandError(.accessDenied, "the key of this session was removed or replaced"))
            reply = MessageEnvelope(
                MMonCommandAck(result: refusal.code, resultString: refusal.status, command: ack.command),
                tid: reply.tid, source: reply.source)
        }
        environment.send(reply, on: request.session.connection)
    }

    /// Replies to a command, after the updates that its change causes. A manager would otherwise overwrite its next write.
    /// - Parameter version: the Paxos version with the change, if this monitor has not stored it yet.
    package func reply(to request: Request, _ answer: CommandReply, version: UInt64? = nil) {
        guard !request.hasReply, let command = request.message.body.as(MMonCommand.self) else { return }
        var ack = MMonCommandAck(
            result: answer.code, resultString: answer.status, command: command.command, data: answer.output)
        ack.paxos.version = version ?? paxos.lastCommitted
        services.publishNow(to: request.session)
        reply(to: request, ack)
    }

    /// Finishes a request that gets no reply, and notifies the forwarding peon if there is one.
    package func endWithoutReply(_ request: Request) {
        guard finish(request), let proxy = request.session.proxy else { return }
        forwarder.sendRoute(nil, for: request, to: proxy)
    }
}

extension Request {
    fileprivate var rotatesOwnKey: Bool {
        guard let arguments = command?.arguments, arguments.prefix == "auth rotate" else { return false }
        return (try? arguments.string("entity")).flatMap { AuthEntityName($0) } == session.authName
    }
}
