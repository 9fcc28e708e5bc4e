import CephCluster
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// Quorum members in virtual time. A new network has a full quorum that has committed the value "one".
final class TestNetwork {
    private(set) var monmap = MonMap()
    let options: [String: String]
    private(set) var members: [TestMember] = []
    private(set) var time = Duration.seconds(100)
    /// Messages from and to these ranks are lost.
    var isolated: Set<Int> = []
    /// Messages are lost in this direction only.
    var cut: (from: Int, to: Int)?
    var sites: [Set<Int>] = []
    /// Connections to these ranks are refused.
    var rejected: Set<Int> = []
    /// The time that messages from and to a rank take.
    var latency: [Int: Duration] = [:]
    var onSend: (any CephMessage) -> Void = { _ in }
    /// Selects messages that are lost.
    var loses: (any CephMessage) -> Bool = { _ in false }
    private var events: [(id: UInt64, due: Duration, action: () -> Void)] = []
    private var lastEvent: UInt64 = 0

    /// - Parameter cephMon: the rank that presents itself as ceph-mon, so that the quorum uses Ceph's leases.
    init(
        count: Int = 3, options: [String: String] = [:], cephMon: Int? = nil,
        _ edit: (inout MonMap) -> Void = { _ in }
    ) throws {
        self.options = options
        for (index, name) in "abcde".prefix(count).enumerated() {
            monmap.add(
                MonInfo(
                    name: String(name),
                    publicAddresses: try #require(EntityAddressVector("v2:127.0.0.\(index + 1):3300/0"))))
        }
        monmap.epoch = 1
        edit(&monmap)
        members = (0..<count).map { TestMember($0, of: self) }
        if let cephMon { members[cephMon].program = .cephMon(.newest) }
        for member in members { try member.start() }
        run(10)
        members.first { $0.member.isLeader }?.propose("one")
        run(0.1)
        try #require(values == Array(repeating: "one", count: count))
    }

    subscript(rank: Int) -> TestMember { members[rank] }

    /// The committed value in each store.
    var values: [String] {
        members.map { $0.memory.value(of: StoreKey("test", "key")).map { String(buffer: $0) } ?? "" }
    }

    var isIdle: Bool { events.isEmpty }

    var readable: [Bool] { members.map { $0.paxos.isReadable() } }

    /// Isolates a member, and resets the connections of the others to it.
    func reject(_ rank: Int) {
        isolated.insert(rank)
        rejected.insert(rank)
        for other in members { other.member.peerReset(other.member.addressesByRank[rank]) }
    }

    func run(_ seconds: Double) {
        let end = time + .seconds(seconds)
        while let next = events.indices.min(by: { events[$0].due < events[$1].due }), events[next].due <= end
        {
            time = events[next].due
            events.remove(at: next).action()
        }
        time = end
    }

    @discardableResult
    func schedule(after delay: Duration = .zero, _ action: @escaping () -> Void) -> TimerID {
        lastEvent += 1
        events.append((lastEvent, time + delay, action))
        return TimerID(lastEvent)
    }

    func cancel(_ timer: TimerID) { events.removeAll { $0.id == timer.rawValue } }

    func send(_ body: any CephMessage, from sender: Int, to rank: Int) {
        onSend(body)
        if loses(body) { return }
        guard isolated.isDisjoint(with: [sender, rank]), cut?.from != sender || cut?.to != rank else {
            return
        }
        let member = members[rank].member
        let peer = MonitorPeer(
            connection: ConnectionID(UInt64(sender)), number: sender,
            addresses: member.addressesByRank[sender], features: .own)
        schedule(after: latency[sender] ?? latency[rank] ?? .milliseconds(1)) {
            member.turn { _ = member.receive(body, from: peer) }
        }
    }

    /// The messages of one type that are sent within some seconds after `action`.
    func messages<Message>(_: Message.Type, within seconds: Double = 1, after action: () -> Void = {})
        -> [Message]
    {
        var messages: [Message] = []
        onSend = { if let message = $0 as? Message { messages.append(message) } }
        action()
        run(seconds)
        onSend = { _ in }
        return messages
    }
}
