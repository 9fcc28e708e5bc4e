import CephEncoding
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import SystemPackage
import SystemSupport

// Outgoing connections.

extension Messenger {
    /// Returns the connection with a peer, and opens it if necessary. A lossless peer has a single connection;
    /// with a lossy policy, each call opens a new one.
    ///
    /// The first address of msgr v2 is used, or else that of v1. A side that listens with v1 alone uses v1 for lossless
    /// peers. Attempts continue until ``Connection/markDown()``.
    package func connect(to addresses: EntityAddressVector, type: EntityType) -> Connection {
        let policy = policy(for: type)
        let addresses = policy.isLossy ? addresses : registryKey(addresses)
        let (connection, isNew) = registry.withLockedValue { registry in
            if !policy.isLossy, let known = registry.byAddresses[addresses] { return (known, false) }
            let isUsable = !registry.isShutDown
            let state = ConnectionState(
                policy: policy, phase: isUsable ? .connecting : .closed,
                peer: EntityName(type, EntityName.anyNumber), addresses: addresses)
            let connection = Connection(
                id: registry.nextID(), messenger: self, target: addresses, state: state)
            if isUsable {
                if policy.isLossy {
                    registry.anonymous.insert(connection)
                } else {
                    registry.byAddresses[addresses] = connection
                }
            }
            return (connection, isUsable)
        }
        if isNew { connect(connection) }
        return connection
    }

    /// The addresses under which a lossless peer's connection is kept, whichever side opens it.
    ///
    /// A side that listens only on msgr v1 learns only the peer's v1 address from incoming connections. If it connected
    /// to that peer over v2, it would have two sessions where the peer has one, and each would close the other.
    private func registryKey(_ peer: EntityAddressVector) -> EntityAddressVector {
        let own = ownAddresses
        guard own.msgr2 == nil, own.legacy != nil, let legacy = peer.legacy else { return peer }
        return EntityAddressVector([legacy])
    }

    /// Begins the attempt that the connection's state asks for.
    func connect(_ connection: Connection) {
        let globalSeq = nextGlobalSeq()
        let attempt: (number: Int, addresses: EntityAddressVector, type: EntityType)? =
            connection.state.withLockedValue { state in
                guard state.phase == .connecting else { return nil }
                state.isBackingOff = false
                state.globalSeq = globalSeq
                return (state.attempt, state.peerAddresses, state.peerName.type)
            }
        guard let attempt else { return }
        let target = attempt.addresses.preferred
        let isV1 = target.kind == .legacy
        let loop = loop(for: attempt.type)
        let future = loop.makeCompletedFuture { try target.socketAddress() }.flatMap { address in
            self.bootstrap(on: loop, for: target)
                .connectTimeout(self.configuration.connectTimeout)
                .channelInitializer { channel in
                    channel.eventLoop.makeCompletedFuture {
                        let peer = isV1 ? target : target.with(kind: .msgr2)
                        try self.add(
                            to: channel, connection, attempt: attempt.number,
                            role: .client(peer: attempt.type), at: peer, isV1: isV1)
                    }
                }
                .connect(to: address)
        }
        future.whenFailure { error in
            self.connectFailed(connection, attempt: attempt.number, error)
        }
    }

    private func bootstrap(on loop: any EventLoop, for target: EntityAddress) -> ClientBootstrap {
        let bootstrap = ClientBootstrap(group: loop)
        guard configuration.socketOptions.bindsBeforeConnect else { return bootstrap }
        // The newest listener has the current address. The announced address may be translated, and so not local.
        var source = registry.withLockedValue { registry in
            registry.listeners.map(\.address).last {
                $0.socket.family == target.socket.family && registry.former[$0] == nil
            }
        }
        source?.socket.port = 0
        return (try? source?.socketAddress()).map(bootstrap.bind(to:)) ?? bootstrap
    }

    private func connectFailed(_ connection: Connection, attempt: Int, _ error: any Error) {
        let loss: ConnectionState.Loss? = connection.state.withLockedValue { state in
            guard state.attempt == attempt, state.phase == .connecting else { return nil }
            return lose(&state, mustWait: false)
        }
        guard let loss else { return }
        log(1, "cannot connect to \(connection): \(error)")
        let code = (error as? IOError).map { Errno(rawValue: $0.errnoCode) }
        dispatcher.failed(connection, code?.description ?? "no answer")
        if code == .connectionRefused { dispatcher.reset(connection, .refused) }
        handle(loss, connection)
    }

    private func lose(_ state: inout ConnectionState, mustWait: Bool) -> ConnectionState.Loss {
        state.loseTransport(
            initialBackoff: configuration.initialBackoff, maximumBackoff: configuration.maximumBackoff,
            mustWait: mustWait)
    }

    /// Handles the loss of a connection's socket.
    func lost(_ connection: Connection, over transport: UInt64, _ error: WireError, mustWait: Bool) {
        let wasAccepting = registry.withLockedValue { $0.accepting.remove(connection) != nil }
        var wasOpen = false
        let loss: ConnectionState.Loss? = connection.state.withLockedValue { state in
            guard state.transport?.id == transport, state.phase != .closed else { return nil }
            guard !wasAccepting else {
                state.phase = .closed
                state.transport = nil
                return .standby
            }
            wasOpen = state.phase == .ready
            return lose(&state, mustWait: mustWait)
        }
        guard let loss else { return }
        // Before there is a session, any error other than a closed socket is suspicious, and is always logged.
        log(wasAccepting && !error.isEnd ? 0 : 1, "\(connection): \(error)")
        guard !wasAccepting else { return }
        if let errno = error.authenticationErrno {
            dispatcher.reset(connection, .authenticationFailed(errno: errno))
        }
        if wasOpen, loss != .ended { dispatcher.interrupted(connection) }
        handle(loss, connection)
    }

    private func handle(_ loss: ConnectionState.Loss, _ connection: Connection) {
        switch loss {
        case .standby: break
        case .ended:
            registry.withLockedValue { $0.remove(connection) }
            dispatcher.reset(connection, .lossy)
        case .reconnect(let delay):
            guard delay > .zero else { return connect(connection) }
            let attempt = connection.state.withLockedValue { $0.attempt }
            group.next().scheduleTask(in: delay) {
                let isCurrent = connection.state.withLockedValue { $0.attempt == attempt }
                if isCurrent { self.connect(connection) }
            }
        }
    }

    /// Closes a connection after flushing its queued messages. Later messages use a new connection.
    func retire(_ connection: Connection) {
        registry.withLockedValue { $0.remove(connection) }
        guard let transport = connection.state.withLockedValue({ $0.transport }) else {
            return close(connection, notifying: .lossy)
        }
        transport.run { [self] handler in
            if !handler.isProcessing { handler.flush() }
            close(connection, notifying: .lossy)
        }
    }

    /// Closes the connections to unreachable monitors whose addresses are not in `known`.
    package func giveUpMonitors(except known: Set<EntityAddressVector>) {
        let known = Set(known.map(registryKey))
        for connection in connections where connection.peerType == .mon {
            let isLost = connection.state.withLockedValue { $0.phase != .ready }
            if isLost, !known.contains(connection.peerAddresses) { close(connection, notifying: .lossy) }
        }
    }

    /// Closes a connection.
    /// - Parameter kind: the reason for the dispatcher; nil to skip the notification.
    func close(_ connection: Connection, notifying kind: ResetKind?) {
        registry.withLockedValue { $0.remove(connection) }
        let (isNew, transport) = connection.state.withLockedValue { state in
            guard state.phase != .closed else { return (false, nil as Transport?) }
            state.phase = .closed
            state.attempt += 1
            state.session.reset()
            defer { state.transport = nil }
            return (true, state.transport)
        }
        transport?.abandon()
        guard isNew, let kind else { return }
        let loop = transport?.channel.eventLoop ?? group.next()
        loop.execute { self.dispatcher.reset(connection, kind) }
    }
}

extension EntityAddressVector {
    /// The address to connect to: the first of msgr v2, or else the first of all.
    var preferred: EntityAddress { msgr2 ?? front }
}
