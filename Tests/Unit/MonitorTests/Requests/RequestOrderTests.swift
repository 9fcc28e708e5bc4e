import CephCluster
import CephEncoding
import CephMessages
import MonitorStore
import NIOCore
import SeededRandom
import TestClusters
import TestSupport
import Testing

@testable import Consensus
@testable import Monitor
@testable import MonitorServices

@Suite struct RequestOrderTests {
    @Test(arguments: [0, 1], ["0", "1"])
    func `requests that an election has interrupted run before those that arrive during it`(
        rank: Int, shortLease: String
    ) throws {
        let quorum = try SteppedQuorum(settings: ["mon_short_lease": shortLease])
        let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
        let monitor = quorum.monitors[rank]
        func set(_ value: Int) throws {
            let command = #"{"prefix": "config-key set", "key": "k", "val": "\#(value)"}"#
            monitor.receive(
                MessageEnvelope(MMonCommand(fsid: monitor.monmap.fsid, command: [command])),
                on: session.connection)
            try quorum.environments[rank].advance(by: .milliseconds(1))
        }
        quorum.loses = { $0 is MForward || $0 is MMonPaxos }
        for value in 1...3 { try set(value) }
        while try quorum.deliver() {}
        quorum.loses = { _ in false }
        monitor.turn { monitor.member.startElection() }
        try set(4)
        try quorum.advance(seconds: 20)
        #expect(quorum.sent.count { $0.message.body is MMonCommandAck } == 4)
        #expect(try monitor.services.keyValues.storedValue("k").map { String(buffer: $0) } == "4")
    }

    private func set(_ key: String, to value: Int, from session: Session, on monitor: Monitor) {
        let command = #"{"prefix": "config-key set", "key": "\#(key)", "val": "\#(value)"}"#
        let message = MMonCommand(fsid: monitor.monmap.fsid, command: [command])
        monitor.receive(MessageEnvelope(message, tid: UInt64(value)), on: session.connection)
    }

    private func storedValue(in monitor: Monitor) throws -> Int {
        try monitor.services.keyValues.storedValue("k").flatMap { Int(String(buffer: $0)) } ?? 0
    }

    @Test(arguments: [0, 1], ["0", "1"])
    func `a key never steps back, whenever its writes and the elections come`(rank: Int, shortLease: String)
        throws
    {
        let quorum = try SteppedQuorum(settings: ["mon_short_lease": shortLease])
        let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
        var random = SeededRandom(seed: 1)
        var written = 0
        var stored = 0
        for step in 0..<1500 {
            if step % 30 == 0 {
                let caller = try #require(quorum.monitors.randomElement(using: &random))
                caller.turn { caller.member.startElection() }
            }
            if Int.random(in: 0..<6, using: &random) == 0 {
                written += 1
                set("k", to: written, from: session, on: quorum.monitors[rank])
            }
            for environment in quorum.environments { try environment.advance(by: .milliseconds(1)) }
            _ = try quorum.deliver()
            let newest = try storedValue(in: quorum.monitors[0])
            try #require(newest == stored || newest == stored + 1, "step \(step)")
            stored = newest
        }
        try quorum.advance(seconds: 20)
        #expect(quorum.sent.count { $0.message.body is MMonCommandAck } == written)
        #expect(try storedValue(in: quorum.monitors[0]) == written)
    }

    @Test(arguments: [0, 1]) func `ten times as many writes to one key take ten times as long`(rank: Int)
        throws
    {
        func time(of count: Int) throws -> Duration {
            let quorum = try SteppedQuorum(settings: [:])
            let session = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
            let time = try cpuTime {
                for value in 1...count { set("k", to: value, from: session, on: quorum.monitors[rank]) }
                try quorum.advance(seconds: 5)
            }
            #expect(try storedValue(in: quorum.monitors[0]) == count)
            return time
        }
        #expect(try time(of: 1000) < time(of: 100) * 20)
    }

    @Test(arguments: [0, 1]) func `a client does not wait for the pipelined writes of another`(rank: Int)
        throws
    {
        let quorum = try SteppedQuorum(settings: [:])
        let busy = quorum.connect(EntityName(.client, 9), at: EntityAddressVector(), to: rank)
        let other = quorum.connect(EntityName(.client, 10), at: EntityAddressVector(), to: rank)
        for value in 1...50 { set("k", to: value, from: busy, on: quorum.monitors[rank]) }
        set("other", to: 1, from: other, on: quorum.monitors[rank])
        try quorum.advance(seconds: 5)
        let replies = quorum.sent.filter { $0.message.body is MMonCommandAck }
        #expect(replies.prefix(4).contains { $0.connection == other.connection })
    }
}
