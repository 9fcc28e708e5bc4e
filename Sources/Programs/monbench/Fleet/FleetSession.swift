import CephEncoding
import CephMessages
import Messenger
import NIOCore

/// The monitor session of one simulated daemon or client. Its events arrive on the main actor, in order.
@MainActor final class FleetSession {
    private enum Event {
        case opened
        case message(MessageEnvelope)
        case maps(ClosedRange<UInt32>, newest: UInt32, bytes: Int, isFull: Bool)
    }

    /// The epochs in a map message.
    struct Maps {
        let epochs: ClosedRange<UInt32>
        let newest: UInt32
        let beginsWithFullMap: Bool
    }

    var onOpen: () -> Void = {}
    var onMessage: (MessageEnvelope) -> Void = { _ in }
    var onMaps: (Maps) -> Void = { _ in }

    private let network: FleetNetwork
    private let client: MonClient
    private var receiver: Task<Void, Never>?
    private var wasOpen = false

    /// - Parameter readsMaps: whether map messages go to ``onMessage``. Otherwise their bytes are dropped on arrival.
    init(_ configuration: MonClientConfiguration, on network: FleetNetwork, readsMaps: Bool = false) {
        let (events, sink) = AsyncStream.makeStream(of: Event.self)
        var configuration = configuration
        configuration.onSession = { sink.yield(.opened) }
        configuration.onMessage = { sink.yield(readsMaps ? .message($0) : Self.withoutMaps($0)) }
        (self.network, client) = (network, MonClient(group: network.group, configuration: configuration))
        receiver = Task { for await event in events where !Task.isCancelled { handle(event) } }
    }

    private nonisolated static func withoutMaps(_ message: MessageEnvelope) -> Event {
        guard let maps = message.body as? MOSDMap else { return .message(message) }
        let epochs = maps.maps.keys + maps.incrementalMaps.keys
        guard let first = epochs.min(), let last = epochs.max() else { return .message(message) }
        let bytes = (maps.maps.values + maps.incrementalMaps.values).reduce(0) { $0 + $1.readableBytes }
        return .maps(first...last, newest: maps.newestMap, bytes: bytes, isFull: maps.maps.contains(first))
    }

    private func handle(_ event: Event) {
        switch event {
        case .opened:
            if wasOpen { network.droppedSessions += 1 }
            wasOpen = true
            onOpen()
        case .message(let message): onMessage(message)
        case .maps(let epochs, let newest, let bytes, let isFull):
            network.mapBytes += bytes
            onMaps(Maps(epochs: epochs, newest: newest, beginsWithFullMap: isFull))
        }
    }

    var globalID: UInt64 { client.globalID }
    var isOpen: Bool { client.connection != nil }

    func connect() async throws { try await client.connect() }

    /// Sends a message. Between two sessions it is lost, and the owner repeats it in ``onOpen``.
    func send(_ message: any CephMessage, tid: UInt64 = 0) {
        client.connection?.send(MessageEnvelope(message, tid: tid))
    }

    func requestMaps(from epoch: UInt32, once: Bool) {
        send(MMonSubscribe(what: ["osdmap": .init(start: UInt64(epoch), flags: once ? 1 : 0)]))
    }

    /// - Parameter arguments: the JSON members that follow the prefix.
    @discardableResult
    func command(
        _ prefix: String, _ arguments: String = #""format":"json""#, input: ByteBuffer = ByteBuffer()
    ) async throws -> MonClientReply {
        let reply = try await client.command(#"{"prefix":"\#(prefix)",\#(arguments)}"#, input: input)
        guard reply.code == 0 else { throw BenchError("\(prefix): \(reply.status) (\(reply.code))") }
        return reply
    }

    /// Returns when every monitor has applied the earlier commands. Until then, a peon of ceph-mon refuses a new key.
    func waitForPeons() async throws {
        // A peon accepts this entry only after it has applied the previous commit.
        try await command("log", #""logtext":["monbench has created keys"]"#)
    }

    func close() async {
        receiver?.cancel()
        await client.shutdown()
    }
}

/// The event loops and the totals of all sessions.
@MainActor final class FleetNetwork {
    let group: any EventLoopGroup
    /// The administrator's configuration.
    let target: MonClientConfiguration
    fileprivate(set) var droppedSessions = 0
    fileprivate(set) var mapBytes = 0

    init(_ target: MonClientConfiguration, _ group: any EventLoopGroup) {
        (self.target, self.group) = (target, group)
    }

    func adminSession(readsMaps: Bool = false) -> FleetSession {
        FleetSession(target, on: self, readsMaps: readsMaps)
    }
}
