import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import MonitorStore
import Testing

@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// A manager overwrites its cache with each update, so an update that followed the reply would undo the next write.
@Suite struct ReplyOrderTests {
    /// The value carries the reply to `set`. The leader sends the empty reply to `config set` in a message of its own.
    private static let commands = [
        ("kv:", #"{"prefix": "config-key set", "key": "k", "val": "v"}"#),
        ("config", #"{"prefix": "config set", "who": "global", "name": "debug_ms", "value": "1"}"#),
    ]

    @Test(arguments: [0, 1], commands)
    func `the updates of a commit precede its reply`(rank: Int, command: (String, String)) throws {
        let quorum = try SteppedQuorum(settings: [:])
        let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
        session.authName = AuthEntityName(.client, "admin")
        let monitor = quorum.monitors[rank]
        let subscribe = MMonSubscribe(what: [command.0: .init(start: 0)])
        monitor.receive(MessageEnvelope(subscribe), on: session.connection)
        try quorum.advance(seconds: 1)
        let earlier = quorum.sent.count
        let request = MMonCommand(fsid: monitor.monmap.fsid, command: [command.1])
        monitor.receive(MessageEnvelope(request), on: session.connection)
        try quorum.advance(seconds: 2)
        let received = quorum.sent.dropFirst(earlier).map(\.message.body)
        #expect(received.map { $0 is MMonCommandAck } == [false, true])
        #expect((received.last as? MMonCommandAck)?.result == 0)
    }

    @Test(arguments: [
        (StorePrefix.configKeys, false), (StorePrefix.config, true), (StorePrefix.osdMap, true),
    ])
    func `only a change of config-keys cannot update a client that does not follow them`(
        prefix: String, mayUpdate: Bool
    ) throws {
        let quorum = try SteppedQuorum(settings: [:])
        let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: 1)
        var value = StoreTransaction()
        value.put(.lastCommitted(StorePrefix.keyValues), version: 1)
        value.put(StoreKey(prefix, "k"), version: 1)
        #expect(quorum.monitors[1].services.audience(of: value)(session) == mayUpdate)
    }

    @Test(arguments: [0, 1])
    func `the reply to a removal precedes the monmap that sends its client away`(rank: Int) throws {
        let quorum = try SteppedQuorum(settings: [:])
        let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
        let monitor = quorum.monitors[rank]
        monitor.receive(MessageEnvelope(MMonSubscribe(what: ["monmap": .init()])), on: session.connection)
        try quorum.advance(seconds: 1)
        // The leader's own reply may arrive only after the peon has left the quorum.
        quorum.loses = { $0 is MRoute }
        let earlier = quorum.sent.count
        let command = #"{"prefix": "mon rm", "name": "\#(monitor.name)"}"#
        let request = MMonCommand(fsid: monitor.monmap.fsid, command: [command])
        monitor.receive(MessageEnvelope(request), on: session.connection)
        try quorum.advance(seconds: 2)
        #expect(quorum.sent.dropFirst(earlier).first?.message.body is MMonCommandAck)
    }
}
