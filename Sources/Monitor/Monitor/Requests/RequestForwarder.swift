import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import DequeModule
import MonitorServices
import NIOCore
import StoreModel

/// Forwards to the leader the requests that only it can execute.
///
/// A forwarded request is valid only in the election epoch in which it was sent. The leader drops requests
/// from earlier epochs, and the peon resends them once it knows what the quorum has committed. A leader may
/// die after proposing a request's change, and that request must not run twice. Each Paxos value therefore
/// names the requests that it executes (``RequestMark``), and the client's monitor looks for its requests in
/// every committed value.
final class RequestForwarder: MonitorComponent {
    /// A request that the leader executes for a client of this monitor.
    private struct RoutedRequest {
        let request: Request
        /// The election epoch in which the request was last forwarded.
        let epoch: UInt32
    }

    unowned let monitor: Monitor
    /// The forwarded requests that have no reply yet, by number. Bounded by the senders' budgets (`MemoryBudget`).
    private var routed: [UInt64: RoutedRequest] = [:]
    private var lastRequestNumber: UInt64 = 0
    /// The outcome of requests up to this number is unknown, because a full sync skipped their marks.
    private var lastUnknownMark: UInt64 = 0
    /// On the leader: the requests that peons forwarded in this election epoch.
    private var forwardsSeen = ForwardsSeen()
    /// Whether the requests of earlier quorums have been passed on to this one.
    private var hasResent = false

    /// Replies to commands that wait until this monitor has applied a version. Bounded like `routed`.
    private var heldReplies = Deque<(version: UInt64, send: () -> Void)>()

    init(monitor: Monitor) { self.monitor = monitor }

    func quorumFormed() { forwardsSeen = ForwardsSeen() }

    /// Replies to all commands that are committed, because this monitor may not join a quorum again, as after its own removal.
    /// The other commands hold back their clients' later writes until they are resent.
    func quorumEnded() {
        hasResent = false
        releaseReplies(upTo: .max)
        for (tid, entry) in routed.sorted(by: { $0.key < $1.key }) {
            if entry.request.committedMark != nil, answerIfApplied(entry.request) {
                routed[tid] = nil
            } else {
                monitor.writeQueues.takeBack(entry.request)
            }
        }
    }

    func fullSyncStarted() { lastUnknownMark = lastRequestNumber }

    // MARK: The peon's side

    /// Whether a write goes to the leader without waiting until this monitor is up to date. A request that was forwarded before
    /// must wait, because it may have been executed.
    func mayForwardAtOnce(_ request: Request) -> Bool { monitor.isPeon && hasResent && request.number == nil }

    /// Sends a request to the leader, which replies through this monitor (`forward_request_leader`).
    func forward(_ request: Request) {
        // A request is never forwarded a second hop. The peon that sent it resends it after the next
        // election.
        guard request.session.proxy == nil else {
            monitor.finish(request)
            return
        }
        // Messages that only monitors may send are never forwarded on another sender's behalf.
        guard type(of: request.message.body).access.isForwardable else {
            return monitor.endWithoutReply(request)
        }
        guard monitor.isPeon else { return monitor.settle(request) { .retry(.whenInQuorum) } }
        guard !request.isLocal || request.command == nil else {
            return monitor.gate.refuse(request, CommandError(.again, "this monitor is not the leader"))
        }
        monitor.writeQueues.remove(request)
        let tid = number(request)
        request.isForwarded = true
        request.mark("forwarded to mon.\(monitor.leader)", at: environment.monotonicTime)
        routed[tid] = RoutedRequest(request: request, epoch: monitor.electionEpoch)
        environment.log(10, .mon, "forward_request \(tid) request \(request.message.logged)")
        sendForward(request, tid)
    }

    private func sendForward(_ request: Request, _ tid: UInt64) {
        let session = request.session
        var message = request.message
        message.source = session.name
        var forward = MForward(message: EmbeddedMessage(message))
        forward.tid = tid
        forward.clientType = session.name.type
        forward.clientAddresses = session.addresses
        forward.clientSocketAddress = session.socketAddress
        forward.clientCaps = session.caps
        forward.connectionFeatures = session.features
        forward.entityName = session.authName
        monitor.member.send(forward, toRank: monitor.leader, tid: UInt64(monitor.electionEpoch))
    }

    /// Returns the number that identifies a request in Paxos values, and assigns one on first use.
    private func number(_ request: Request) -> UInt64 {
        if let number = request.number { return number }
        if lastRequestNumber == 0 {
            // Start at a random number, so that marks from before a restart do not match new requests.
            let random = environment.randomBytes(4).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
            lastRequestNumber = (random << 24) | monitor.member.program.requestNumberBits
        }
        lastRequestNumber &+= 1
        monitor.operations.number(request, lastRequestNumber)
        return lastRequestNumber
    }

    /// Resends unanswered requests to the leader of the new quorum (`resend_routed_requests`).
    func resendRouted() {
        guard monitor.isInQuorum else { return }
        hasResent = true
        let waiting = routed.sorted { $0.key < $1.key }
        for (tid, entry) in waiting where entry.epoch != monitor.electionEpoch {
            routed[tid] = nil
            if entry.request.hasReply || answerIfApplied(entry.request) { continue }
            monitor.redispatch(entry.request)
        }
    }

    /// Relays the leader's reply to the client whose request was forwarded.
    func receiveRoute(_ message: MRoute, _ request: Request) {
        // Accept a reply only from the leader that has the request now. An earlier leader may have refused a
        // request that has since been resent and that the new leader executes.
        guard monitor.isPeon, monitor.rank(of: request.session) == monitor.leader,
            routed[message.sessionMonTid]?.epoch == monitor.electionEpoch,
            let routed = routed.removeValue(forKey: message.sessionMonTid)
        else { return }
        if message.sendOSDMapFirst > 0 { sendMaps(to: routed.request.session, from: message.sendOSDMapFirst) }
        guard let answer = message.message else { return monitor.endWithoutReply(routed.request) }
        guard answer.message.body.is(MMonCommandAck.self) else {
            return relay(answer.message, to: routed.request)
        }
        holdReply(until: paxos.announcedVersion) { [self] in
            monitor.services.publishNow(to: routed.request.session)
            relay(answer.message, to: routed.request)
        }
    }

    private func relay(_ reply: MessageEnvelope, to request: Request) {
        guard monitor.finish(request) else { return }
        if let localReply = request.localReply {
            localReply(reply)
        } else {
            monitor.send(reply, toSenderOf: request)
        }
    }

    /// The client's updates come from this monitor's store, and must precede the reply.
    private func holdReply(until version: UInt64, _ send: @escaping () -> Void) {
        if version <= paxos.lastCommitted { send() } else { heldReplies.append((version, send)) }
    }

    /// Sends the replies that have waited for this version or an earlier one.
    func releaseReplies(upTo version: UInt64) {
        for _ in heldReplies.indices {
            guard let reply = heldReplies.popFirst() else { return }
            if reply.version <= version { reply.send() } else { heldReplies.append(reply) }
        }
    }

    /// Sends maps on the leader's behalf, once this monitor has stored the commit that the sender is waiting for.
    private func sendMaps(to session: Session, from epoch: UInt32) {
        let maps = monitor.services.osdMaps
        if paxos.isReadable() {
            return monitor.turns.runOrPostpone { maps.pushMaps(to: session, from: epoch) }
        }
        paxos.waitForReadable { [self] reason in
            if reason != .cancelled, !session.isClosed { sendMaps(to: session, from: epoch) }
        }
    }

    // MARK: The leader's side

    /// Replies to a forwarded request by asking the peon to send its own copy of the maps (`send_osdmap_first`).
    func leaveMapsToPeon(for request: Request, from epoch: UInt32) {
        guard let proxy = request.session.proxy, monitor.finish(request) else { return }
        sendRoute(nil, for: request, to: proxy, mapsFrom: epoch)
    }

    func receiveForward(_ message: MForward, _ request: Request) {
        guard monitor.isLeader, isOfThisEpoch(request.message) else { return }
        let forwardedMessage = message.message.message
        guard type(of: forwardedMessage.body).access.isForwardable else {
            return environment.log(1, .mon, "\(forwardedMessage) must not be forwarded, ignored")
        }
        let peer = monitor.rank(of: request.session).flatMap { monmap.name(ofRank: $0) } ?? ""
        let isNew = forwardsSeen.insert(message.tid, from: peer)
        guard isNew else { return }
        environment.log(
            10, .mon,
            "from mon.\(peer): forward(\(forwardedMessage.logged) caps \(message.clientCaps) tid \(message.tid)"
                + " con_features \(message.connectionFeatures))")
        let session = Session(
            connection: request.session.connection,
            name: EntityName(message.clientType, forwardedMessage.source.number),
            authName: message.entityName, addresses: message.clientAddresses,
            socketAddress: message.clientSocketAddress, features: message.connectionFeatures)
        session.caps = message.clientCaps
        session.isAuthenticated = true
        session.proxy = Session.Proxy(connection: request.session.connection, tid: message.tid)
        session.proxyName = peer
        let forwarded = Request(
            forwardedMessage, session: session, received: request.received, epoch: monitor.electionEpoch)
        monitor.operations.begin(forwarded)
        MessageDispatcher(monitor: monitor).dispatch(forwarded)
    }

    /// Replies through the peon that forwarded a request; nil means that there will be no reply (`no_reply`).
    func sendRoute(
        _ answer: MessageEnvelope?, for request: Request, to proxy: Session.Proxy, mapsFrom epoch: UInt32 = 0
    ) {
        var route = MRoute(sessionMonTid: proxy.tid)
        route.sendOSDMapFirst = epoch
        route.message = answer.map { EmbeddedMessage($0) }
        environment.send(
            MessageEnvelope(route, tid: UInt64(request.epoch), source: EntityName(.mon, Int64(monitor.rank))),
            on: proxy.connection)
    }

    /// Whether a forwarded request was sent in the current election epoch. ceph-mon sends 0 instead of an
    /// epoch, which is accepted: its messages arrive in order and do not outlive their connection.
    private func isOfThisEpoch(_ message: MessageEnvelope) -> Bool {
        message.tid == 0 || message.tid == UInt64(monitor.electionEpoch)
    }

    // MARK: Marks

    /// The mark by which a Paxos value names a request; nil if the request may run again, or is from within this process.
    func mark(for request: Request, _ answer: CommandReply?) -> RequestMark? {
        guard request.runsOnlyOnce else { return nil }
        if let proxy = request.session.proxy {
            return request.session.proxyName.map {
                RequestMark(monitor: $0, number: proxy.tid, reply: answer, request: request)
            }
        }
        guard !request.isLocal else { return nil }
        return RequestMark(monitor: monitor.name, number: number(request), reply: answer)
    }

    /// Finds this monitor's requests among the marks of a committed value and records that they were
    /// executed.
    func noteMarks(in transaction: StoreTransaction) {
        guard monitor.operations.hasNumbered else { return }
        let mayUpdate = monitor.services.audience(of: transaction)
        for mark in RequestMark.all(of: monitor.name, in: transaction) {
            monitor.operations.request(number: mark.number)?.committedMark = mark
            answerRouted(by: mark, mayUpdate: mayUpdate)
        }
    }

    /// Replies to a forwarded request with the reply in its mark. The value is committed, and no monitor serves reads from
    /// the state before it, so only a client that the value may update waits until this monitor has applied it.
    private func answerRouted(by mark: RequestMark, mayUpdate: (Session) -> Bool) {
        guard monitor.isPeon, mark.number & MonitorProgram.readByPeonBit != 0, let answer = mark.reply,
            routed[mark.number]?.epoch == monitor.electionEpoch,
            let entry = routed.removeValue(forKey: mark.number)
        else { return }
        let version = paxos.lastCommitted + 1
        guard mayUpdate(entry.request.session) else {
            return monitor.reply(to: entry.request, answer, version: version)
        }
        holdReply(until: version) { [monitor] in monitor.reply(to: entry.request, answer) }
    }

    /// Finishes a request whose change was committed although its leader never replied.
    /// - Returns: whether the request is finished and must not be executed again.
    func answerIfApplied(_ request: Request) -> Bool {
        guard request.runsOnlyOnce, let number = request.number else { return false }
        guard let mark = request.committedMark else {
            guard number <= lastUnknownMark else { return false }
            // The outcome is unknown, so close the connection and leave the retry to the client.
            if monitor.finish(request) { environment.close(request.session.connection) }
            return true
        }
        environment.log(5, .mon, "request \(number) was executed by an earlier leader")
        monitor.reply(to: request, mark.reply ?? CommandReply())
        monitor.endWithoutReply(request)
        return true
    }
}

extension Request {
    /// Whether a second run would repeat the request's effect. All other messages run again after an election, as in Ceph: their
    /// handlers recognize a change that is committed, and send the reply that the old leader owed.
    fileprivate var runsOnlyOnce: Bool {
        command != nil || message.body.is(MMonCommand.self) || message.body.is(MLog.self)
    }
}
