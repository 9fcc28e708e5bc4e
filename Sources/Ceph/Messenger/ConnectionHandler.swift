import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore

/// Connects a socket with its connection: passes bytes to the protocol, acts on its events, and writes what
/// is queued. All of it runs on the socket's event loop.
final class ConnectionHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The id of this socket, which also identifies its authentication exchange.
    let id: UInt64
    let messenger: Messenger
    /// The socket's connection. For an accepted socket this may change to an existing connection of the same
    /// peer.
    private(set) var connection: Connection
    var wire: any WireProtocol
    let isServer: Bool
    /// The number of the connection's attempt that led to this socket.
    private let attempt: Int
    let peerAddress: EntityAddress

    private(set) var context: ChannelHandlerContext?
    /// The socket's file descriptor, cached because fetching it from the channel costs as much as sending a message.
    var descriptor: CInt?
    /// Whether events are being handled. Messages that are sent meanwhile go out afterwards.
    private(set) var isProcessing = false
    var needsFlush = false
    var isPaused = false
    var isDetached = false
    /// Whether the socket is about to change its event loop. Nothing is read from it then, and nothing written.
    var isMoving = false
    /// Whether the peer has authenticated but its socket is still on the event loop for unauthenticated peers.
    var mustMove = false
    var lastActivity = NIODeadline.now()
    var hasBegun = false
    private var isAcknowledgementDue = false
    /// The session's negotiated settings, cached because every message needs them and reading ``wire`` copies it.
    private(set) var isLossless = false
    private var features = CephFeatures()
    private var messagesAcknowledge = false
    /// The link through which timers reach this handler while its socket is open.
    let link = HandlerLink()
    /// The number of writes that the channel has not finished.
    var unfinishedWrites = 0
    var writtenBytes = 0
    var isBacklogWatched = false
    var awaitsMapSlot = false
    /// Whether the peer has authenticated, or this side opened the connection.
    var isAuthenticated: Bool
    /// The number of bytes that the peer has sent before authenticating.
    var unauthenticatedBytes = 0
    /// The message that was announced and is not complete.
    var arrival: Arrival?
    var isArrivalCounted = false
    var isArrivalWatched = false
    /// The progress of the last message through the throttles.
    var admission: Admission?
    /// The throttles for this peer's messages; nil until its first message after authentication.
    var throttles: [MessageThrottle]?
    /// The message that waits for throttle capacity.
    private(set) var admitted: WireMessage?
    /// The performance counters of the socket's event loop.
    let counters: LoopCounters
    var isCountedActive = false

    init(
        id: UInt64, messenger: Messenger, connection: Connection, wire: any WireProtocol, isServer: Bool,
        attempt: Int, peerAddress: EntityAddress, counters: LoopCounters
    ) {
        self.id = id
        self.messenger = messenger
        self.connection = connection
        self.wire = wire
        self.isServer = isServer
        isAuthenticated = !isServer
        self.attempt = attempt
        self.peerAddress = peerAddress
        self.counters = counters
    }

    // MARK: the socket

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        link.handler = self
        if descriptor == nil {
            descriptor = try? context.pipeline.syncOperations.withUnsafeTransportIfAvailable(of: CInt.self) {
                $0
            }
        }
        if context.channel.isActive { begin() }
    }

    func channelActive(context: ChannelHandlerContext) { if hasBegun { settle() } else { begin() } }

    private func begin() {
        guard !hasBegun, let context else { return }
        hasBegun = true
        counters.createdConnections.add()
        let transport = Transport(self, on: context.channel)
        guard connection.attach(transport, attempt: attempt, at: peerAddress, isV2: wire is WireV2) else {
            return abandon()
        }
        registerUnauthenticated(transport)
        watch(after: messenger.configuration.readyTimeout)
        wire.start()
        if isServer, let banner = readEarlyBanner() { receive(banner) }
        writeOutput()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { receive(unwrapInboundIn(data)) }

    private func receive(_ bytes: ByteBuffer) {
        lastActivity = .now()
        counters.receivedBytes.add(bytes.readableBytes)
        guard countUnauthenticated(bytes.readableBytes) else { return }
        counters.receiving.measure {
            wire.receive(bytes)
            if !isPaused { handleEvents() }
            awaitRest()
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) { finishTurn() }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        guard context.channel.isWritable else { return }
        connection.socketIsFree(over: id)
        if wire.isReady { flush() }
    }

    func channelInactive(context: ChannelHandlerContext) { fail(.end("the peer closed the socket")) }
    func errorCaught(context: ChannelHandlerContext, error: any Error) { fail(.end("\(error)")) }

    func handlerRemoved(context: ChannelHandlerContext) {
        if !isDetached { fail(.end("the socket is closed")) }
        (self.context, descriptor, link.handler) = (nil, nil, nil)
    }

    // MARK: events

    func process() {
        handleEvents()
        finishTurn()
    }

    /// Handles all events in the bytes received so far.
    private func handleEvents() {
        guard !isProcessing, !isDetached else { return }
        isProcessing = true
        defer { isProcessing = false }
        do {
            while !isPaused, !isMoving, !isDetached {
                if let message = admitted {
                    admitted = nil
                    try deliver(message)
                } else if let event = try wire.next() {
                    try handle(event)
                } else {
                    break
                }
            }
        } catch {
            fail(error)
        }
    }

    /// Sends the output of the handled events in one write.
    private func finishTurn() {
        guard !isProcessing else { return }
        if needsFlush { flush() }
        writeOutput()
        moveIfDue()
    }

    private func handle(_ event: WireEvent) throws(WireError) {
        switch event {
        case .hello(let type, let ownAddress):
            // A client that is dropped after its authentication comes back with an id but no ticket, and gets a permission error.
            if isServer, type != .mon, messenger.sockets.isFull { throw limitError }
            if !isServer { messenger.learn(ownAddress) }
            connection.recordPeer(type: type, policy: messenger.policies[type], over: id)
        case .authenticate(let request): authenticate(request)
        case .sessionWanted:
            try openSession()
        case .sessionAnswered(let answer): try handle(answer)
        case .sessionRequested(let request): try decide(request)
        case .ready(let acknowledged): becomeReady(acknowledged)
        case .announced(let size): try announce(size)
        case .message(let message):
            endArrival()
            admitted = message
            admit(message.size)
        case .acknowledged(let seq):
            guard isLossless else { break }
            counters.acknowledgements.measure { connection.acknowledge(seq, over: id) }
        case .keepalive: connection.state.withLockedValue { $0.lastKeepalive = .now() }
        case .keepaliveAcknowledged(let time):
            connection.state.withLockedValue { $0.lastKeepaliveAcknowledgement = time }
        case .closed: fail(WireError("the peer closed the session"))
        }
    }

    private func authenticate(_ request: AuthServerRequest) {
        guard let server = messenger.configuration.authServer, let context else {
            return fail(WireError("cannot accept connections: no keys are available to authenticate peers"))
        }
        let transport = Transport(self, on: context.channel)
        server.authenticate(request) { reply in
            transport.run { $0.authenticated(reply) }
        }
    }

    private func authenticated(_ reply: AuthServerReply) {
        guard !isDetached else { return }
        guard !messenger.isClosed else { return fail(WireError("the messenger is shutting down")) }
        if case .refused(_, let reason) = reply {
            messenger.log(0, "refused \(peerAddress): \(reason)")
        }
        do {
            try wire.answer(reply)
        } catch {
            return fail(error)
        }
        if wire.authentication != nil { markAuthenticated() }
        process()
    }

    private func becomeReady(_ acknowledged: UInt64?) {
        // A session of msgr v2 that is resumed on another socket keeps its features.
        if wire.features.isEmpty { wire.features = connection.features }
        guard connection.becameReady(wire, acknowledged: acknowledged, over: id) else { return abandon() }
        noteOpenSession()
        messenger.log(1, "\(connection) is open, \(wire is WireV2 ? "v2" : "v1") \(wire.mode.name ?? "")")
        if isLossless, let timeout = messenger.configuration.unsentTimeout {
            context?.channel.setUnsentTimeout(timeout)
        }
        if isLossless, messenger.configuration.socketOptions.prioritizesMonitors {
            context?.channel.setMinimumDelay()
        }
        messenger.dispatcher.messengerReady(connection)
        needsFlush = true
    }

    // MARK: sessions

    func noteOpenSession() {
        (isLossless, features) = (!connection.isLossy, wire.features)
        messagesAcknowledge = wire.messagesAcknowledge
        if isServer, !isLossless { context?.channel.limitUnsentBytes(to: MapSendQueue.largeMessage) }
        isCountedActive = true
        counters.activeConnections.add()
    }

    private func openSession() throws(WireError) {
        guard let opening = connection.makeOpening(peerAddress, messenger, over: id) else { return abandon() }
        try wire.open(opening)
    }

    private func handle(_ answer: SessionReply) throws(WireError) {
        switch connection.apply(answer, messenger, over: id) {
        case nil: abandon()
        case .agreed: break
        case .again(let isReset):
            if isReset { messenger.dispatcher.reset(connection, .remote) }
            try openSession()
        case .wait: lose(WireError("connection race: waiting for the peer's attempt"), mustWait: true)
        }
    }

    private func decide(_ request: SessionRequest) throws(WireError) {
        guard let context else { return }
        let transport = Transport(self, on: context.channel)
        let verdict = try messenger.decide(request, from: connection, over: transport, wire)
        connection = verdict.connection
        if verdict.isReset { messenger.dispatcher.reset(connection, .remote) }
        try wire.answer(verdict.answer)
    }

    // MARK: incoming messages

    private func deliver(_ message: WireMessage) throws(WireError) {
        let reservation = takeReservation()
        counters.receivedMessages.add()
        let envelope: MessageEnvelope
        do {
            envelope = try MessageEnvelope(
                message.original(features: features), tid: message.header.tid,
                priority: message.header.priority,
                source: connection.senderName(claimed: message.header.source))
        } catch {
            messenger.log(
                0, "\(connection): cannot decode a message of type \(message.header.type.rawValue): \(error)")
            throw WireError("cannot decode a message of type \(message.header.type.rawValue): \(error)")
        }
        let connection = connection
        connection.delivery.withLock {
            guard connection.receive(message.header, over: id) else { return }
            messenger.dispatcher.received(envelope, on: connection, reservation: reservation)
        }
        scheduleAcknowledgement()
    }

    private func scheduleAcknowledgement() {
        guard !isAcknowledgementDue, !isDetached, isLossless, connection.owesAcknowledgement else { return }
        isAcknowledgementDue = true
        let delay = messenger.acknowledgementDelay
        _ = context?.eventLoop.assumeIsolated().scheduleTask(in: delay) { [link] in
            link.handler?.isAcknowledgementDue = false
            link.handler?.flush()
            link.handler?.sendAcknowledgement()
        }
    }

    private func sendAcknowledgement() {
        guard !isDetached, wire.isReady, let seq = connection.takeAcknowledgement(over: id) else { return }
        do {
            try wire.writeAcknowledgement(seq)
        } catch {
            return fail(error)
        }
        writeOutput()
    }

    // MARK: outgoing messages

    /// Writes queued messages for as long as the socket is writable.
    func flush(slot: MapSendQueue.Slot? = nil) {
        needsFlush = false
        guard !isDetached, !isMoving, let context else { return }
        counters.sending.measure { flush(to: context, slot) }
    }

    private func flush(to context: ChannelHandlerContext, _ granted: MapSendQueue.Slot?) {
        var granted = granted
        do {
            while context.channel.isWritable {
                let slot = granted.take()
                guard let batch = connection.takeBatch(over: id, withLargeMaps: slot != nil) else { break }
                try write(batch)
                writeOutput()
                guard context.channel.isWritable else {
                    connection.socketHolds(SocketLoad(batch, slot), over: id)
                    break
                }
                if let size = batch.nextMapSize { return requestMapSlot(size: size, context) }
                // A message queued from now on triggers another flush.
                if !batch.isFull { return }
            }
            if !context.channel.isWritable { watchBacklog() }
        } catch {
            fail(error)
        }
    }

    private func write(_ batch: OutgoingBatch) throws(WireError) {
        if batch.hasKeepalive { try wire.writeKeepalive(at: UTime.now) }
        let (now, name) = (NIODeadline.now(), messenger.name)
        for sent in batch.messages {
            counters.queueing.add(Duration(now - sent.item.queued))
            let message = sent.item.message.encoded(batch.features, seq: sent.seq, source: name)
            try wire.write(message, acknowledging: batch.inSeq)
        }
        counters.sentMessages.add(batch.messages.count)
        guard !batch.messages.isEmpty, batch.owesAcknowledgement, messagesAcknowledge else { return }
        connection.acknowledgementSent(batch.inSeq, over: id)
    }

    // MARK: closing

    func fail(_ error: WireError) { lose(error, mustWait: false) }

    private func lose(_ error: WireError, mustWait: Bool) {
        guard !isDetached else { return }
        // Send pending output, such as a refusal, before closing.
        writeOutput()
        leave()
        messenger.lost(connection, over: id, error, mustWait: mustWait)
    }

    /// Closes the socket without notifying the connection.
    func abandon() {
        guard !isDetached else { return }
        leave()
    }

    private func leave() {
        isDetached = true
        if isCountedActive { counters.activeConnections.subtract() }
        admitted = nil
        endArrival()
        _ = takeReservation()
        if isServer { messenger.sockets.leave(id) }
        if isServer { messenger.configuration.authServer?.connectionClosed(id) }
        context?.close(promise: nil)
    }
}
