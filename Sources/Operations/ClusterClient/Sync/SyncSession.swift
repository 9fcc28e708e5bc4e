import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ClusterArchive
import FoundationEssentials
import Messenger
import MonitorStore
import NIOCore

/// A connection on which a monitor provides its store as it does for a joining monitor (`MMonSync`), authenticated with the
/// `mon.` key. This causes no election, and clients do not notice it.
///
/// The store contains every key of the cluster. The connection is therefore encrypted, unless no monitor has a msgr v2
/// address or the configuration allows otherwise.
package final class SyncSession {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
        /// Whether retrying is pointless.
        package let isFinal: Bool
        let isTimeout: Bool

        package init(description: String, isFinal: Bool = false, isTimeout: Bool = false) {
            (self.description, self.isFinal, self.isTimeout) = (description, isFinal, isTimeout)
        }
    }

    /// The last Paxos version and the size of a finished copy.
    package struct Result {
        package var version: UInt64
        package var bytes = 0
    }

    /// Whether a part of a full copy has been written, so that another monitor cannot take over.
    private(set) var hasBegun = false
    private var configuration: MonClientConfiguration
    private let group: any EventLoopGroup
    private let callbacks: ClientCallbacks
    private let identity: SyncIdentity
    private let replies: SyncReplies
    private var events: AsyncStream<SyncReplies.Event>.Iterator
    private var messenger: Messenger?
    private var connection: Connection?
    /// Identifies the current wait, so that the timer of an earlier wait is ignored.
    private var waitNumber = 0

    package init(
        _ configuration: MonClientConfiguration, _ group: any EventLoopGroup,
        for purpose: SyncIdentity.Purpose, callbacks: ClientCallbacks
    ) throws {
        guard configuration.keyring.keys[AuthEntityName(.mon)] != nil else {
            throw Failure(
                description:
                    "the keyring has no key for mon.; pass --keyring /var/lib/ceph/mon/ceph-NAME/keyring, "
                    + "or a file with the output of 'ceph auth get mon.'")
        }
        (self.configuration, self.group, identity) = (configuration, group, SyncIdentity(purpose))
        self.callbacks = callbacks
        replies = SyncReplies()
        events = replies.events.makeAsyncIterator()
    }

    /// Reads the keyring again for the next connection, because upgrades rotate the `mon.` key.
    package func reloadKeyring() throws { try configuration.reloadKeyring() }

    /// Disconnects from the current monitor, and connects to another.
    package func open(_ monitor: EntityAddressVector) async throws {
        hasBegun = false
        guard !configuration.allowsUnencrypted else {
            return try await connect(to: monitor, modes: [.secure, .crc])
        }
        try await connectSecurely(to: monitor)
        guard connection?.isV2 == false else { return }
        let map = try await monMap()
        guard mustReopen(for: map) else { return }
        let own = map.v2Monitors.filter { $0 == map.addresses(ofMonitorAt: monitor) }
        try await move(toOneOf: own.isEmpty ? map.v2Monitors : own)
    }

    /// Whether the connection uses msgr v1, although this monmap offers an encrypted one.
    package func mustReopen(for map: MonMap) -> Bool {
        connection?.isV2 == false && !configuration.allowsUnencrypted && !map.v2Monitors.isEmpty
    }

    /// Replaces a msgr v1 connection with an encrypted one.
    private func move(toOneOf monitors: [EntityAddressVector]) async throws {
        var causes: [String] = []
        for monitor in monitors {
            do {
                return try await connectSecurely(to: monitor)
            } catch let failure as Failure where !failure.isFinal {
                causes.append("\(monitor.msgr2 ?? monitor.front): \(failure)")
            }
        }
        throw Failure(
            description:
                "msgr v1 would send every key of the cluster unencrypted, and msgr v2 cannot be reached "
                + "(\(causes.joined(separator: "; "))); make it reachable from this host, or pass --allow-unencrypted"
        )
    }

    /// Offers only the mode `secure`, whatever the `ms_*_mode` options say, so that no reconnection can choose another.
    /// msgr v1 has no modes.
    private func connectSecurely(to monitor: EntityAddressVector) async throws {
        do {
            try await connect(to: monitor, modes: [.secure])
        } catch let failure as Failure where failure.isFinal {
            // A refused mode looks like a refused key. A connection that requests nothing tells them apart.
            try await connect(to: monitor, modes: [.crc])
            await close()
            throw Failure(
                description:
                    "the monitor does not encrypt, so every key of the cluster would cross the network in clear text; "
                    + "enable cephx and add 'secure' to the monitors' ms_mon_cluster_mode, or pass --allow-unencrypted",
                isFinal: true)
        }
    }

    private func connect(to monitor: EntityAddressVector, modes: [ConnectionMode]) async throws {
        configuration.policy.monClusterModes = modes
        do {
            try await connect(
                to: monitor, nonce: monitor.msgr2 == nil ? identity.legacyNonce : identity.nonce)
        } catch let failure as Failure where failure.isTimeout {
            // After this host's clock was set back, a monitor drops connections from the usual address as stale.
            try await connect(to: monitor, nonce: identity.fallbackNonce)
        }
    }

    /// Each connection has its own messenger, whose connection counter starts at the current time. A counter that ran ahead
    /// would make the monitor reject the next process.
    private func connect(to monitor: EntityAddressVector, nonce: UInt32) async throws {
        await close()
        let messenger = Self.makeMessenger(configuration, group, replies, nonce: nonce)
        let connection = messenger.connect(to: monitor, type: .mon)
        (self.messenger, self.connection) = (messenger, connection)
        _ = try await next(connection, "no connection within 10 s", seconds: 10) { event in
            if case .ready = event { true } else { nil }
        }
    }

    package func close() async {
        connection?.markDown()
        await messenger?.shutdown()
        (messenger, connection) = (nil, nil)
    }

    package static func makeMessenger(
        _ configuration: MonClientConfiguration, _ group: any EventLoopGroup, _ dispatcher: any Dispatcher,
        nonce: UInt32
    ) -> Messenger {
        let monitors = AuthEntityName(.mon)
        let keys = KeyServer(keyring: configuration.keyring)
        var policy = configuration.policy
        policy.ownType = .mon
        let settled = policy
        let environment = MonitorAuthServer.Environment(
            now: {
                UTime(seconds: UTime.now.seconds)
            }, random: .system, policy: { settled }, keys: { keys }, allocateGlobalID: { $0(nil) })
        // A lossless client announces a new session, so the monitor discards its replies to an earlier process.
        var settings = MessengerConfiguration(
            name: EntityName(.mon, -1), nonce: nonce, policies: PolicySet(standard: .losslessClient()),
            authClient: MonitorPeerAuthClient(name: monitors, environment: environment))
        settings.authPolicy = settled
        return Messenger(group: group, configuration: settings, dispatcher: dispatcher)
    }

    /// Fetches the monitor's monmap. Offline edits change it without a commit.
    package func monMap() async throws -> MonMap {
        guard let connection else { throw Failure(description: "not connected to a monitor") }
        connection.send(MessageEnvelope(MMonGetMap()))
        let reply = try await next(connection, "no monmap within 30 s", seconds: 30) { event in
            if case .monMap(let reply, _) = event { reply } else { nil }
        }
        return try MonMap.decode(from: reply.monMap)
    }

    // MARK: Copying

    /// Fetches the entire store, or the commits after a known version.
    /// - Parameters:
    ///   - known: the last Paxos version that the caller has; nil requests a full copy.
    ///   - write: receives the transactions in order. After a known version, each transaction is one commit.
    ///   - pause: is called between two chunks of a full copy, which may take long. It may fetch commits itself.
    /// - Returns: nil if the monitor has trimmed the commits, or is synchronizing.
    package func copy(
        after known: UInt64?, write: (StoreTransaction) throws -> Void,
        pause: () async throws -> Void = {}
    ) async throws -> Result? {
        let stop = known == nil ? callbacks.deferStop() : nil
        defer { stop?.end() }
        let request =
            known.map { MMonSync(op: .getCookieRecent, lastCommitted: $0) } ?? MMonSync(op: .getCookieFull)
        let cookie = try await send(request)
        guard cookie.op == .cookie else { return nil }
        var result = Result(version: known ?? cookie.lastCommitted)
        var later: [UInt64: ByteBuffer] = [:]
        while true {
            let chunk = try await send(MMonSync(op: .getChunk, cookie: cookie.cookie))
            guard chunk.op == .chunk || chunk.op == .lastChunk else {
                guard known == nil, hasBegun else { return nil }
                throw Failure(
                    description: "the monitor aborted the copy after a timeout or an election; try again")
            }
            do {
                if stop?.isRequested == true { throw Failure(description: "interrupted", isFinal: true) }
                if let part = try take(chunk, &later, &result), known == nil {
                    hasBegun = true
                    try write(part)
                }
                if known != nil || chunk.op == .lastChunk {
                    try apply(&later, upTo: chunk.lastCommitted, &result, write)
                }
                if chunk.op == .lastChunk { return result }
                if known == nil { try await pause() }
            } catch {
                if known == nil, chunk.op == .chunk { await discardRest(of: cookie.cookie) }
                throw error
            }
        }
    }

    /// Decodes a chunk, and collects its Paxos values that are newer than the copy.
    private func take(
        _ chunk: MMonSync, _ later: inout [UInt64: ByteBuffer], _ result: inout Result
    ) throws -> StoreTransaction? {
        guard chunk.chunk.readableBytes > 0 else { return nil }
        let transaction = try CephDecoder.decode(StoreTransaction.self, from: chunk.chunk, named: "chunk")
        result.bytes += chunk.chunk.readableBytes
        for case .put(let key, let value) in transaction.operations where key.prefix == StorePrefix.paxos {
            // A full copy can contain an uncommitted proposal, which must not replace the committed value.
            guard let version = UInt64(key.key), version > result.version, version <= chunk.lastCommitted,
                later[version] == nil
            else { continue }
            later[version] = value
        }
        return transaction
    }

    /// Reads a full copy to its end. The protocol has no way to cancel: a monitor keeps its database iterator until the last
    /// chunk or a timeout, and Ceph 16.2 and 18.2 abort if they are stopped meanwhile.
    private func discardRest(of cookie: UInt64) async {
        while (try? await send(MMonSync(op: .getChunk, cookie: cookie)))?.op == .chunk {}
    }

    /// Writes the commits made during the copy, each with its effects, so that the store is consistent after every one.
    private func apply(
        _ values: inout [UInt64: ByteBuffer], upTo last: UInt64, _ result: inout Result,
        _ write: (StoreTransaction) throws -> Void
    ) throws {
        while result.version < last {
            let next = result.version + 1
            guard let value = values.removeValue(forKey: next) else {
                throw Failure(description: "the monitor did not send Paxos version \(next); try again")
            }
            try write(ArchivedCommit.transaction(next, value))
            result.version = next
        }
    }

    private func send(_ message: MMonSync) async throws -> MMonSync {
        guard let connection else { throw Failure(description: "not connected to a monitor") }
        connection.send(MessageEnvelope(message))
        return try await next(connection, "no reply within 30 s", seconds: 30) { event in
            if case .reply(let reply, _) = event { reply } else { nil }
        }
    }

    /// Waits for an event that `wanted` accepts, or fails with `timeoutMessage`.
    private func next<T>(
        _ connection: Connection, _ timeoutMessage: String, seconds: Int, _ wanted: (SyncReplies.Event) -> T?
    ) async throws -> T {
        waitNumber += 1
        let timer = Task { [waitNumber, queue = replies.queue] in
            try await Task.sleep(for: .seconds(seconds))
            queue.yield(.timedOut(waitNumber))
        }
        defer { timer.cancel() }
        while let event = await events.next() {
            switch event {
            case .timedOut(let step) where step == waitNumber:
                throw Failure(description: timeoutMessage, isTimeout: true)
            case .ended(let kind, connection):
                throw Failure(description: Self.text(kind), isFinal: Self.isFinal(kind))
            case .ready(connection), .reply(_, connection), .monMap(_, connection):
                if let found = wanted(event) { return found }
            default: break
            }
        }
        throw Failure(description: timeoutMessage)
    }

    private static func isFinal(_ kind: ResetKind) -> Bool {
        if case .authenticationFailed = kind { true } else { false }
    }

    private static func text(_ kind: ResetKind) -> String {
        switch kind {
        case .refused: "connection refused"
        case .authenticationFailed: "authentication failed: the monitor rejected the mon. key"
        case .lossy, .remote: "the connection was lost"
        }
    }
}

/// Queues the messenger's events for a ``SyncSession``.
final class SyncReplies: Dispatcher {
    enum Event: Sendable {
        case ready(Connection)
        case reply(MMonSync, Connection)
        case monMap(MMonMap, Connection)
        case ended(ResetKind, Connection)
        /// The wait with this number has timed out.
        case timedOut(Int)
    }

    let events: AsyncStream<Event>
    let queue: AsyncStream<Event>.Continuation

    init() { (events, queue) = AsyncStream.makeStream() }

    func messengerReady(_ connection: Connection) { queue.yield(.ready(connection)) }

    func received(_ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation) {
        if let reply = message.body as? MMonSync { queue.yield(.reply(reply, connection)) }
        if let reply = message.body as? MMonMap { queue.yield(.monMap(reply, connection)) }
    }

    func reset(_ connection: Connection, _ kind: ResetKind) { queue.yield(.ended(kind, connection)) }
}
