import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Monitors in stepped time, with a network that delivers at once and can cut one of them off.
final class SteppedQuorum {
    private(set) var monitors: [Monitor] = []
    private(set) var environments: [TestEnvironment] = []
    private let addresses: [EntityAddressVector]
    /// Messages from and to this rank are lost.
    var isolated: Int?
    /// The clocks of this rank stand still.
    var frozen: Int?
    private let features: CephFeatures
    private var replaced: [Monitor] = []
    /// Selects further messages between monitors that are lost.
    var loses: (any CephMessage) -> Bool = { _ in false }
    /// The messages that the monitors have sent to peers other than monitors.
    private(set) var sent: [(message: MessageEnvelope, connection: ConnectionID)] = []
    /// The messages between monitors, including the lost ones.
    var peerMessages: [(message: MessageEnvelope, from: Int, to: Int)] = []
    /// The first connections are the monitors' ranks, and tests may use the others below this number.
    private var nextConnection: UInt64 = 1000

    init(settings: [String: String], release: CephRelease = .unknown, count: Int = 3) throws {
        addresses = (1...count).map {
            EntityAddressVector("[v2:127.0.0.\($0):3300/0,v1:127.0.0.\($0):6789/0]") ?? EntityAddressVector()
        }
        features = .all(of: max(release, .pacific))
        let names = "abcde".prefix(count).map(String.init)
        var map = MonMap()
        map.fsid = CephUUID(high: 1, low: 2)
        map.minMonRelease = release
        for (name, own) in zip(names, addresses) { _ = map.add(MonInfo(name: name, publicAddresses: own)) }
        let keyring = "[mon.]\n\tkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\n\tcaps mon = \"allow *\"\n"
        for name in names {
            let environment = TestEnvironment()
            try environment.memory.apply(
                MonitorMkfs(monmap: map, keyring: ByteBuffer(string: keyring)).transaction)
            let monitor = Monitor(
                name: name, monmap: try MonMap.stored(in: environment.store), environment: environment,
                options: MonitorOptions(settings))
            try monitor.load()
            monitor.start()
            monitors.append(monitor)
            environments.append(environment)
        }
        try advance(seconds: 10)
    }

    func advance(seconds: Int) throws {
        for _ in 0..<seconds * 4 {
            try advanceClocks()
            while try deliver() {}
        }
    }

    /// Lets a quarter of a second pass, without delivering messages.
    func advanceClocks() throws {
        for (rank, environment) in environments.enumerated() where rank != frozen {
            try environment.advance(by: .milliseconds(250))
        }
    }

    /// Restarts a monitor as self-repair does, without a word to its peers.
    func rebuild(_ rank: Int, with map: MonMap) throws {
        let (old, environment) = (monitors[rank], TestEnvironment())
        old.shutDown()
        replaced.append(old)
        try environment.memory.apply(Monitor.storeToRebuild(map))
        let monitor = Monitor(name: old.name, monmap: map, environment: environment)
        monitor.rebuildStore(advice: "", canGoBack: false)
        try monitor.load()
        monitor.start()
        (monitors[rank], environments[rank]) = (monitor, environment)
    }

    /// Runs a command on the leader, and lets the quorum settle.
    func run(_ prefix: String, _ arguments: [String: CommandValue]) throws {
        var reply: CommandReply?
        monitors.first(where: \.isLeader)?.execute(
            CommandArguments(prefix: prefix, arguments), session: .localAdministrator
        ) { reply = $0 }
        try advance(seconds: 15)
        guard reply?.code == 0 else {
            throw CommandError(.invalid, "\(prefix): \(reply?.status ?? "no reply")")
        }
    }

    /// Opens a session with all capabilities on one monitor.
    func connect(_ name: EntityName, at own: EntityAddressVector, to rank: Int) -> Session {
        nextConnection += 1
        return open(ConnectionID(nextConnection), name, own, rank)
    }

    private func open(
        _ connection: ConnectionID, _ name: EntityName, _ own: EntityAddressVector, _ rank: Int
    ) -> Session {
        let session = Session(connection: connection, name: name, addresses: own, features: features)
        session.caps = .allowAll
        session.isAuthenticated = true
        monitors[rank].sessionOpened(session)
        return session
    }

    /// Delivers the waiting messages, but not the replies to them.
    /// - Returns: whether any message was waiting.
    func deliver() throws -> Bool {
        var messages: [(message: MessageEnvelope, from: Int, to: Int)] = []
        for (rank, environment) in environments.enumerated() {
            try environment.completeWrites()
            for (message, target) in environment.sentToMonitors {
                if let peer = addresses.firstIndex(of: target) { messages.append((message, rank, peer)) }
            }
            for one in environment.sent {
                if one.connection.rawValue < addresses.count {
                    messages.append((one.message, rank, Int(one.connection.rawValue)))
                } else {
                    sent.append(one)
                }
            }
            (environment.sentToMonitors, environment.sent) = ([], [])
        }
        peerMessages += messages
        for (message, from, to) in messages where from != isolated && to != isolated && !loses(message.body) {
            let connection = ConnectionID(UInt64(from))
            if monitors[to].sessions[connection] == nil {
                _ = open(connection, EntityName(.mon, Int64(from)), addresses[from], to)
            }
            monitors[to].receive(message, on: connection)
        }
        return !messages.isEmpty
    }
}
