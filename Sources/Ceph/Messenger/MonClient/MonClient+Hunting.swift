import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import Glibc
import NIOConcurrencyHelpers
import NIOCore

// Finding a monitor, and handling its messages.

extension MonClient {
    /// Tries the next monitor.
    func hunt() {
        enum Next {
            case connect(EntityAddressVector, attempt: Int)
            case pause
            case none
            case noMonitors
        }
        let next: Next = state.withLockedValue { state in
            guard state.phase != .shutDown, state.connection == nil else { return .none }
            let isFirst = state.phase != .hunting
            state.phase = .hunting
            state.isAuthenticated = false
            state.exchange = nil
            if state.candidates.isEmpty {
                guard isFirst else { return .pause }
                state.candidates = candidates(state)
            }
            guard let candidate = state.candidates.popLast() else { return .noMonitors }
            state.attempt += 1
            return .connect(candidate, attempt: state.attempt)
        }
        switch next {
        case .connect(let addresses, let attempt):
            // Connect on the connection's event loop, so that no event is delivered too early.
            if loop.inEventLoop {
                connect(to: addresses, attempt: attempt)
            } else {
                loop.execute { self.connect(to: addresses, attempt: attempt) }
            }
        case .pause:
            loop.scheduleTask(in: configuration.huntPause) { [weak self] in
                guard let self else { return }
                self.state.withLockedValue { $0.candidates = self.candidates($0) }
                self.hunt()
            }
        case .none: break
        case .noMonitors: fail(.noMonitors, isFinal: false)
        }
    }

    /// The monitors to try, last first. Until there is a monmap, the v1 addresses are tried too, because a host
    /// that is named without a port may run a monitor that speaks only msgr v1.
    func candidates(_ state: State) -> [EntityAddressVector] {
        var known = known(state)
        // The monitor that ended the last session may be stalled, and would cost a whole timeout.
        if let lost = known.firstIndex(where: { $0.addresses.contains { $0.socket == state.lostMonitor } }) {
            known.insert(known.remove(at: lost), at: 0)
        }
        let older = known.filter { $0.msgr2 != nil }.compactMap(\.legacy).map { EntityAddressVector([$0]) }
        // The user has chosen msgr v1, probably because the v2 ports are blocked and would each cost a timeout.
        if configuration.allowsUnencrypted, configuration.monitors.allSatisfy({ $0.msgr2 == nil }) {
            return known + older
        }
        return state.monMap == nil ? older + known : known
    }

    /// Orders monitors by priority, and randomly in proportion to their weights within one priority (RFC 2782).
    static func huntingOrder(of monitors: [MonInfo]) -> [MonInfo] {
        monitors.map { (monitor: $0, wait: -log(Double.random(in: 0..<1)) / max(Double($0.weight), 0.001)) }
            .sorted { ($0.monitor.priority, $0.wait) < ($1.monitor.priority, $1.wait) }.map(\.monitor)
    }

    /// All known monitors, best last: those of the monmap, or the configured ones before there is one.
    private func known(_ state: State) -> [EntityAddressVector] {
        let monitors =
            state.monMap?.monitors.values
            ?? configuration.monitors.map { addresses in
                configuration.discovered.first { $0.publicAddresses == addresses }
                    ?? MonInfo(publicAddresses: addresses)
            }
        let all = Self.huntingOrder(of: monitors).reversed().map(\.publicAddresses)
        guard let kind = configuration.onlyKind else { return all }
        return all.map { EntityAddressVector($0.addresses.filter { $0.kind == kind }) }
            .filter { !$0.addresses.isEmpty }
    }

    private func connect(to addresses: EntityAddressVector, attempt: Int) {
        guard let messenger else { return }
        let connection = messenger.connect(to: addresses, type: .mon)
        let isWanted = state.withLockedValue { state in
            guard state.phase == .hunting, state.attempt == attempt, state.connection == nil else {
                return false
            }
            state.connection = connection
            return true
        }
        guard isWanted else { return connection.markDown() }
        loop.scheduleTask(in: huntTimeout) { [weak self] in
            guard let self else { return }
            let isLate = self.state.withLockedValue { state in
                guard state.attempt == attempt, state.phase == .hunting else { return false }
                state.lateAttempts += 1
                return true
            }
            if isLate { self.lost(connection, .lossy) }
        }
    }

    /// The timeout for one attempt: `mon_client_hunt_interval_backoff`, `mon_client_hunt_interval_max_multiple`.
    private var huntTimeout: TimeAmount {
        let late = state.withLockedValue { min($0.lateAttempts, 6) }
        let factor = (0..<late).reduce(1.0) { factor, _ in min(factor * 1.5, 10) }
        return .nanoseconds(Int64(Double(configuration.huntInterval.nanoseconds) * factor))
    }

    /// Closes a failed connection, and tries the next monitor.
    func lost(_ connection: Connection, _ kind: ResetKind) {
        guard !endTell(connection, kind) else { return }
        let monitor = connection.peerAddresses.front.socket
        let isMine = state.withLockedValue { state in
            guard state.connection == connection else { return false }
            state.connection = nil
            if state.phase == .open {
                state.phase = .idle
                state.candidates = []
                state.lostMonitor = monitor
            }
            return true
        }
        connection.markDown()
        guard isMine else { return }
        if case .authenticationFailed(let errno) = kind {
            return fail(.authentication(errno: errno), isFinal: false)
        }
        hunt()
    }

    func ready(_ connection: Connection) {
        guard !beginTell(connection) else { return }
        let first: MessageEnvelope? = state.withLockedValue { state in
            guard state.connection == connection, state.phase == .hunting, !state.isAuthenticated,
                state.exchange == nil
            else { return nil }
            guard !connection.isV2 else {
                state.isAuthenticated = true
                return subscription(state)
            }
            let exchange = auth.makeMessageSession()
            state.exchange = exchange
            return Self.opening(of: exchange, state)
        }
        guard let first else { return }
        connection.send(first)
        openIfPossible(connection)
    }

    /// The first message to a monitor of msgr v1.
    static func opening(of exchange: KeyringMessageSession, _ state: State) -> MessageEnvelope {
        MessageEnvelope(MAuth(authPayload: exchange.begin(), monMapEpoch: state.monMap?.epoch ?? 0))
    }

    /// The subscriptions for the new monitor.
    private func subscription(_ state: State) -> MessageEnvelope {
        var what = state.subscriptions
        what["monmap"] = MMonSubscribe.Item(start: state.monMap.map { UInt64($0.epoch) + 1 } ?? 0)
        return MessageEnvelope(MMonSubscribe(what: what))
    }

    /// Commands can be sent once a monitor has authenticated this client and the cluster's id is known.
    private func openIfPossible(_ connection: Connection) {
        guard !moveToV2(from: connection) else { return }
        var isNew = false
        let (commands, waiters) = state.withLockedValue { state in
            guard state.connection == connection, state.phase == .hunting, state.isAuthenticated,
                state.monMap != nil
            else { return ([MessageEnvelope](), [@Sendable (Result<Void, MonClientError>) -> Void]()) }
            (state.phase, isNew) = (.open, true)
            state.candidates = []
            state.lateAttempts = 0
            state.movingTo = nil
            defer { state.waiters = [] }
            let fsid = state.fsid
            let commands = state.pending.sorted { $0.key < $1.key }.map {
                Self.message($0.value, tid: $0.key, fsid: fsid)
            }
            return (commands, state.waiters)
        }
        guard isNew else { return }
        // Subscriptions can carry secrets, so they have waited until it was clear that the client stays at msgr v1.
        if !connection.isV2 { connection.send(state.withLockedValue { subscription($0) }) }
        configuration.onSession?()
        for command in commands { connection.send(command) }
        for waiter in waiters { waiter(.success(())) }
        keepAlive(connection, since: .now())
    }

    private func keepAlive(_ connection: Connection, since opened: NIODeadline) {
        loop.scheduleTask(in: configuration.pingInterval) { [weak self] in
            guard let self, self.connection == connection else { return }
            let acknowledged = connection.lastKeepaliveAcknowledgement
            let silence = Int64(UTime.now.seconds) - Int64(acknowledged.seconds)
            let isSilent =
                acknowledged.isZero
                ? NIODeadline.now() - opened > self.configuration.pingTimeout
                : TimeAmount.seconds(silence) > self.configuration.pingTimeout
            guard !isSilent else { return self.lost(connection, .lossy) }
            connection.sendKeepalive()
            self.keepAlive(connection, since: opened)
        }
    }

    // MARK: messages

    func received(_ message: MessageEnvelope, on connection: Connection) {
        if let ack = message.body.as(MMonCommandAck.self) {
            let pending = state.withLockedValue { $0.pending.removeValue(forKey: message.tid) }
            pending?.completion(
                .success(MonClientReply(code: ack.result, status: ack.resultString, output: ack.data)))
            return
        }
        switch message.body {
        case let reply as MAuthReply: authenticate(reply, connection)
        case let map as MMonMap: take(map, connection)
        case let reply as MCommandReply:
            let answer = MonClientReply(code: reply.result, status: reply.resultString, output: reply.data)
            finishTell(connection, .success(answer))
        default:
            configuration.onMessage?(message)
        }
    }

    private func take(_ message: MMonMap, _ connection: Connection) {
        guard let map = try? CephDecoder.decode(MonMap.self, from: message.monMap) else {
            configuration.log?(0, "cannot decode the monmap from \(connection)")
            return lost(connection, .lossy)
        }
        state.withLockedValue { state in
            if map.epoch >= state.monMap?.epoch ?? 0 { state.monMap = map }
        }
        openIfPossible(connection)
    }

    private func authenticate(_ reply: MAuthReply, _ connection: Connection) {
        var exchange = state.withLockedValue {
            $0.connection == connection ? $0.exchange : $0.tells[connection]?.exchange
        }
        guard exchange != nil else { return }
        do {
            let step = try exchange?.handle(
                method: AuthMethod(rawValue: reply.protocolNumber), result: reply.result,
                globalID: reply.globalID, payload: reply.resultPayload)
            let epoch = monMap?.epoch ?? 0
            switch step {
            case .send(let payload):
                let kept = exchange
                state.withLockedValue {
                    if $0.connection == connection {
                        $0.exchange = kept
                    } else {
                        $0.tells[connection]?.exchange = kept
                    }
                }
                connection.send(
                    MessageEnvelope(
                        MAuth(
                            protocolNumber: reply.protocolNumber, authPayload: payload, monMapEpoch: epoch)))
            case .done:
                guard !sendTell(connection) else { return }
                state.withLockedValue { state in
                    state.exchange = nil
                    state.isAuthenticated = true
                }
                if monMap == nil { connection.send(MessageEnvelope(MMonGetMap())) }
                openIfPossible(connection)
            case nil: break
            }
        } catch {
            lost(connection, .authenticationFailed(errno: error.errno))
        }
    }

    // MARK: failure

    /// Fails all pending commands and connection requests.
    func fail(_ error: MonClientError, isFinal: Bool) {
        if isFinal { endAllTells(error) }
        let (pending, waiters, connection) = state.withLockedValue { state in
            state.phase = isFinal ? .shutDown : .idle
            state.candidates = []
            defer {
                state.pending = [:]
                state.waiters = []
                state.connection = nil
            }
            return (Array(state.pending.values), state.waiters, state.connection)
        }
        connection?.markDown()
        for waiter in waiters { waiter(.failure(error)) }
        for command in pending { command.completion(.failure(error)) }
    }
}
